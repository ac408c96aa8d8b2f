package dev.drover.daemon.command.reports;

import dev.drover.analysis.diagnosis.FailedUnit;
import dev.drover.daemon.command.QueryThread;
import dev.drover.daemon.command.ReaderResponseMasking;
import dev.drover.daemon.command.surveys.ClusterObserver;
import dev.drover.daemon.command.surveys.ClusterObserver.UndecidedObservation;
import dev.drover.daemon.command.surveys.NodeSurvey;
import dev.drover.daemon.command.surveys.NodeSurvey.Question;
import dev.drover.daemon.core.NodeContext;
import dev.drover.daemon.messaging.NodeProtocolVersions;
import dev.drover.executor.systemd.UnitJournal;
import dev.drover.format.PrintableText;
import dev.drover.model.plan.Decision;
import dev.drover.model.status.ClusterState;
import dev.drover.protocol.ArgumentBinding;
import dev.drover.protocol.Capability;
import dev.drover.protocol.ClusterMessage.CommandRequest;
import dev.drover.protocol.ClusterMessage.CommandResponse;
import dev.drover.protocol.CommandArguments;
import dev.drover.protocol.MemberRequest.ReadJournal;
import dev.drover.protocol.OperatorRequest.ShowJournal;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Fetches the last lines of failed units from their nodes. A program may log anything, so the lines
 * go only to the operator who asks. On the event loop only.
 */
public final class JournalHandler {
  private static final int MAX_JOURNALS = 2;
  private static final int MAX_LINE_LENGTH = 300;

  private final ClusterObserver observer;
  private final NodeSurvey survey;
  private final NodeProtocolVersions versions;
  private final QueryThread queryThread;
  private final NodeContext context;

  public JournalHandler(
      ClusterObserver observer,
      NodeSurvey survey,
      NodeProtocolVersions versions,
      QueryThread queryThread,
      NodeContext context) {
    this.versions = versions;
    this.observer = observer;
    this.survey = survey;
    this.queryThread = queryThread;
    this.context = context;
  }

  /** Responds with a paragraph for each journal; the text is empty if there is none. */
  public void show(CommandRequest command, Consumer<CommandResponse> respond) {
    String subject =
        ArgumentBinding.read(ShowJournal.class, new CommandArguments(command.arguments()))
            .subject();
    UndecidedObservation observation = observer.observe();
    List<String> reachable =
        survey.answeringNodes().stream()
            .filter(node -> !versions.hasReportedOlder(node, Capability.JOURNAL))
            .toList();
    Instant now = context.clock().instant();
    queryThread.compute(
        () -> findQuestions(subject, observation, reachable, now),
        questions ->
            survey.ask(
                questions,
                command.requester(),
                answers -> queryThread.answer(() -> format(answers, observation.state()), respond)),
        respond);
  }

  private static List<Question> findQuestions(
      String subject, UndecidedObservation observation, List<String> reachable, Instant now) {
    List<FailedUnit> failed = FailedUnit.findAll(observation.state());
    if (failed.isEmpty()) {
      return List.of();
    }
    Decision decision = observation.planner().plan(observation.state(), now).decision();
    Set<String> primitives = decision.explanation().primitivesBehind(subject);
    Map<List<String>, Question> byUnitAndNode = new LinkedHashMap<>();
    failed.stream()
        .filter(each -> primitives.contains(each.primitive()) || each.node().equals(subject))
        .filter(each -> reachable.contains(each.node()))
        .forEach(each -> byUnitAndNode.putIfAbsent(List.of(each.unit(), each.node()), ask(each)));
    return byUnitAndNode.values().stream().limit(MAX_JOURNALS).toList();
  }

  /** The lines of a later run would displace those of the failure. */
  private static Question ask(FailedUnit failed) {
    long until = failed.runsAgain() ? failed.time().getEpochSecond() + 1 : 0;
    return new Question(failed.node(), new ReadJournal(failed.node(), failed.unit(), until));
  }

  private static CommandResponse format(
      Map<Question, CommandResponse> answers, ClusterState state) {
    List<String> paragraphs = new ArrayList<>();
    answers.forEach((question, answer) -> {
      if (question.request() instanceof ReadJournal asked && !answer.text().isBlank()) {
        paragraphs.add(format(asked, ReaderResponseMasking.secrets(state).maskText(answer.text())));
      }
    });
    return CommandResponse.ok(String.join("\n", paragraphs));
  }

  private static String format(ReadJournal asked, String lines) {
    String heading =
        "The journal of %s on %s%s:\n"
            .formatted(asked.unit(), asked.node(), asked.until() == 0 ? "" : ", until its failure");
    return heading
        + lines
            .lines()
            .limit(UnitJournal.MAX_LINES)
            .map(line -> "  " + PrintableText.inShortLine(line, MAX_LINE_LENGTH) + "\n")
            .collect(Collectors.joining());
  }
}
