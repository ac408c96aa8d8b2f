package dev.drover.simulator.warning;

import dev.drover.format.report.transition.ExplanationReport;
import dev.drover.model.plan.Action;
import dev.drover.model.plan.Decision;
import dev.drover.model.plan.Decision.ResourcePlacement;
import dev.drover.model.plan.NodeAssessment;
import dev.drover.model.plan.SubjectExplanation;
import dev.drover.simulator.DecisionReasons;
import dev.drover.simulator.StepReport;
import dev.drover.simulator.StepReport.DecisionRound;
import dev.drover.simulator.StepReport.PartitionView;
import dev.drover.simulator.cluster.PerformedAction;
import dev.drover.simulator.cluster.ServiceNames;
import dev.drover.simulator.scenario.Expectation;
import dev.drover.simulator.scenario.Expectation.ActionPattern;
import dev.drover.simulator.scenario.ScenarioWarning;
import dev.drover.simulator.scenario.ScenarioWarning.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds expected reasons whose action did not happen, or whose words belong to something else. */
final class ReasonWarnings {
  private ReasonWarnings() {}

  static Optional<ScenarioWarning> find(
      Expectation.ReasonGiven expected, PassedExpectation passed) {
    StepReport step = passed.step();
    String words = expected.reason();
    if (words.isBlank()) {
      return Optional.of(
          passed.warn(
              Kind.CANNOT_FAIL,
              "every reason contains an empty text",
              "quote words from `drover why`"));
    }
    ActionPattern action = expected.action().orElse(null);
    if (action != null && CompleteAction.attempts(action, step).isEmpty()) {
      return Optional.of(
          passed
              .warn(
                  Kind.UNRELATED_REASON,
                  "the cluster did not attempt `%s` in this step".formatted(action.description()),
                  "name an action that happens, or ask about the state, as in")
              .withStep(SuggestedSteps.reason(action.target(), words)));
    }
    // The later sources are expensive, and seldom needed.
    List<Supplier<Stream<String>>> sources =
        action == null ? sourcesFor(expected.subject(), step) : sourcesFor(action, step);
    if (sources.stream().anyMatch(source -> DecisionReasons.anyContains(source.get(), words))) {
      return Optional.empty();
    }
    String problem =
        "\"%s\" occurs in the decision, but in no reason for `%s`"
            .formatted(words, expected.subject());
    return sources.stream()
        .flatMap(Supplier::get)
        .findFirst()
        .map(reason ->
            passed
                .warn(Kind.UNRELATED_REASON, problem, "quote its own reason, as in")
                .withStep(SuggestedSteps.reason(expected.subject(), reason)))
        .or(() ->
            Optional.of(
                passed.warn(Kind.UNRELATED_REASON, problem, "quote words from `drover why`")));
  }

  private static List<Supplier<Stream<String>>> sourcesFor(ActionPattern pattern, StepReport step) {
    List<PerformedAction> attempts = CompleteAction.attempts(pattern, step);
    List<Supplier<Stream<String>>> sources = new ArrayList<>();
    for (DecisionRound round : step.rounds()) {
      Decision decision = round.decision();
      for (PerformedAction attempt : round.performedActions()) {
        if (attempts.contains(attempt)) {
          Action action = attempt.action();
          String name = Objects.requireNonNullElse(action.resource(), pattern.target());
          sources.add(() -> decision.explanation().explainAction(action).stream());
          sources.add(() -> Stream.ofNullable(action.reason()));
          sources.add(() -> statedReasons(decision, name));
          sources.add(() -> decision.explanation().scoresInFavourOf(action));
          sources.add(() -> explainedReasons(decision, name, action.node()));
        }
      }
    }
    sources.add(() -> notesAbout(pattern.target(), step));
    return sources;
  }

  private static List<Supplier<Stream<String>>> sourcesFor(String subject, StepReport step) {
    List<String> names =
        Stream.concat(Stream.of(subject), ServiceNames.primitivesOf(step.configuration(), subject))
            .distinct()
            .toList();
    List<Decision> decisions =
        Stream.concat(
                step.views().stream().map(PartitionView::decision),
                step.rounds().stream().map(DecisionRound::decision))
            .toList();
    List<Supplier<Stream<String>>> sources = new ArrayList<>();
    for (String name : names) {
      for (Decision decision : decisions) {
        sources.add(() -> statedReasons(decision, name));
        sources.add(() -> reasonsOfActions(decision, name));
      }
      sources.add(() -> notesAbout(name, step));
      decisions.forEach(decision -> sources.add(() -> explainedReasons(decision, name, null)));
    }
    return sources;
  }

  private static Stream<String> reasonsOfActions(Decision decision, String name) {
    return decision.transition().actions().stream()
        .filter(
            action -> name.equals(action.resource() == null ? action.node() : action.resource()))
        .flatMap(action -> Stream.ofNullable(action.reason()));
  }

  private static Stream<String> statedReasons(Decision decision, String name) {
    Stream<String> recorded =
        Stream.concat(
            decision.assessment().findNode(name).map(NodeAssessment::uncleanReason).stream(),
            Optional.ofNullable(decision.placements().get(name))
                .map(ResourcePlacement::reason)
                .stream());
    return Stream.concat(decision.explanation().sentencesAbout(name), recorded);
  }

  /**
   * Returns the rules, facts and scores with which {@code drover why} supports its answer.
   *
   * @param node the node of an action, whose obstacles count; null for all nodes and their scores
   */
  private static Stream<String> explainedReasons(
      Decision decision, String name, @Nullable String node) {
    SubjectExplanation explanation = decision.explanation().explain(name).orElse(null);
    if (explanation == null) {
      return Stream.empty();
    }
    Stream<String> ofNodes =
        explanation.nodes().stream()
            .filter(each -> node == null || node.equals(each.node()))
            .flatMap(each -> node == null ? textsOf(each) : obstaclesOf(each));
    Stream<String> causes =
        Stream.concat(
                explanation.causes().stream(),
                explanation.scoreRules().stream().filter(rule -> node == null))
            .flatMap(ReasonWarnings::textsOf);
    return Stream.of(Stream.ofNullable(explanation.detail()), ofNodes, causes)
        .flatMap(texts -> texts);
  }

  private static Stream<String> textsOf(SubjectExplanation.NodeSuitability node) {
    return Stream.concat(
        obstaclesOf(node),
        Stream.concat(node.parts().stream(), node.promotionParts().stream())
            .flatMap(part -> Stream.of(part.name(), part.description())));
  }

  private static Stream<String> obstaclesOf(SubjectExplanation.NodeSuitability node) {
    return Stream.concat(
        Stream.ofNullable(node.obstacle()), Stream.ofNullable(node.promotionObstacle()));
  }

  private static Stream<String> textsOf(SubjectExplanation.Cause cause) {
    return Stream.concat(
        Stream.of(cause.text()), cause.causes().stream().flatMap(ReasonWarnings::textsOf));
  }

  private static Stream<String> notesAbout(String name, StepReport step) {
    return step.notes().stream().filter(note -> ExplanationReport.containsWord(note, name));
  }
}
