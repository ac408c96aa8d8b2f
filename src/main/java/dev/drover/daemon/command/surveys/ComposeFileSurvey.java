package dev.drover.daemon.command.surveys;

import dev.drover.change.ObservationCollector;
import dev.drover.daemon.command.surveys.NodeSurvey.Question;
import dev.drover.daemon.execution.ExaminationService;
import dev.drover.model.config.Configuration;
import dev.drover.model.fact.ExaminationKind;
import dev.drover.model.fact.ShellDependentMount;
import dev.drover.model.fact.SignerRestartPolicy;
import dev.drover.model.plan.ComposeFileExaminations;
import dev.drover.model.plan.Examination;
import dev.drover.model.plan.ExaminationResult;
import dev.drover.model.plan.ExaminationResult.Defect;
import dev.drover.model.status.ExaminationSubject;
import dev.drover.protocol.ClusterMessage.CommandResponse;
import dev.drover.protocol.JsonResponse;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/** Has the nodes examine Compose files for the checks, and turns the results into facts. */
final class ComposeFileSurvey {
  private final Map<Question, Examination> asked = new LinkedHashMap<>();

  /** Adds the questions about the resources that have some agents. */
  void ask(Configuration configuration, Predicate<String> isWanted, List<String> nodes) {
    for (Examination examination : new ComposeFileExaminations(configuration).forChecks()) {
      if (isWanted.test(String.valueOf(examination.agent()))) {
        for (String node : nodes) {
          asked.put(
              new Question(node, ExaminationService.toRequest(node, examination, true)),
              examination);
        }
      }
    }
  }

  List<Question> questions() {
    return List.copyOf(asked.keySet());
  }

  /** Leaves out the answers about a signer or project that a configuration does not have yet. */
  void evaluate(
      Map<Question, CommandResponse> answers,
      Configuration configuration,
      ObservationCollector collector) {
    if (asked.isEmpty()) {
      return;
    }
    List<Examination> present = new ComposeFileExaminations(configuration).forChecks();
    asked.forEach((question, examination) -> {
      if (present.contains(examination)) {
        ExaminationResult result =
            Optional.ofNullable(answers.get(question))
                .flatMap(answer -> JsonResponse.read(answer, ExaminationResult.class))
                .filter(each -> !each.gaveWay())
                .orElse(ExaminationResult.assumed("no answer"));
        add(examination.subject(), question.node(), result, collector);
      }
    });
  }

  private static void add(
      ExaminationSubject subject,
      String node,
      ExaminationResult result,
      ObservationCollector collector) {
    if (!result.assumption().isEmpty()) {
      collector.addUnchecked(
          "%s on %s: %s".formatted(subject.describe(), node, result.assumption()));
    }
    for (Defect defect : result.defects()) {
      if (defect.notice()) {
        collector.addFact(
            subject.kind() == ExaminationKind.MOUNTS
                ? new ShellDependentMount(subject.resource(), node, defect.reason())
                : new SignerRestartPolicy(subject.resource(), node, defect.reason()));
      }
    }
  }
}
