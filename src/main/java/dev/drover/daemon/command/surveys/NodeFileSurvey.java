package dev.drover.daemon.command.surveys;

import dev.drover.change.ObservationCollector;
import dev.drover.daemon.command.surveys.NodeSurvey.Question;
import dev.drover.daemon.execution.ExaminationService;
import dev.drover.model.config.Configuration;
import dev.drover.model.fact.MountedAtBoot;
import dev.drover.model.fact.ShellDependentMount;
import dev.drover.model.fact.SignerRestartPolicy;
import dev.drover.model.fact.UnfencedDrbd;
import dev.drover.model.plan.Examination;
import dev.drover.model.plan.ExaminationResult;
import dev.drover.model.plan.ExaminationResult.Defect;
import dev.drover.model.plan.NodeFileExaminations;
import dev.drover.model.status.ExaminationSubject;
import dev.drover.protocol.ClusterMessage.CommandResponse;
import dev.drover.protocol.JsonResponse;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/** Has the nodes examine their files for the checks, and turns the results into facts. */
final class NodeFileSurvey {
  private final Map<Question, Examination> asked = new LinkedHashMap<>();

  /** Adds the questions about the resources that have some agents. */
  void ask(Configuration configuration, Predicate<String> isWanted, List<String> nodes) {
    for (Examination examination : new NodeFileExaminations(configuration).forChecks()) {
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

  /** Leaves out the answers about a resource that a configuration does not have yet. */
  void evaluate(
      Map<Question, CommandResponse> answers,
      Configuration configuration,
      ObservationCollector collector) {
    if (asked.isEmpty()) {
      return;
    }
    List<Examination> present = new NodeFileExaminations(configuration).forChecks();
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
        collector.addFact(toFact(subject, node, defect.reason()));
      }
    }
  }

  private static Object toFact(ExaminationSubject subject, String node, String description) {
    String resource = subject.resource();
    return switch (subject.kind()) {
      case MOUNTS -> new ShellDependentMount(resource, node, description);
      case RESTART_POLICY -> new SignerRestartPolicy(resource, node, description);
      case FSTAB -> new MountedAtBoot(resource, node, description);
      case DRBD -> new UnfencedDrbd(resource, node, description);
      default -> throw new IllegalArgumentException(subject.describe());
    };
  }
}
