package dev.drover.simulator.warning;

import dev.drover.simulator.scenario.Expectation;
import dev.drover.simulator.scenario.Expectation.ActionPattern;
import dev.drover.simulator.scenario.Expectation.ActionPattern.ActionType;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Writes the Gherkin steps that warnings suggest, without their keywords. */
final class SuggestedSteps {
  private static final Map<ActionType, String> PARTICIPLES =
      Map.of(
          ActionType.START,
          "started",
          ActionType.STOP,
          "stopped",
          ActionType.PROMOTE,
          "promoted",
          ActionType.DEMOTE,
          "demoted",
          ActionType.MONITOR,
          "monitored",
          ActionType.PROBE,
          "probed",
          ActionType.FENCE,
          "fenced",
          ActionType.UNFENCE,
          "unfenced");

  private SuggestedSteps() {}

  static String quote(String text) {
    return "\"" + text.replace("\"", "\\\"") + "\"";
  }

  static String happened(ActionPattern action) {
    String participle = PARTICIPLES.get(action.type());
    if (participle == null) {
      return "the expectation {happens: %s} is met".formatted(action.description());
    }
    String node = action.node();
    return (action.type().targetsNode() ? "node " : "")
        + quote(action.target())
        + " was "
        + participle
        + (node == null ? "" : " on " + quote(node));
  }

  static String inOrder(List<ActionPattern> actions) {
    return actions.stream()
        .map(ActionPattern::description)
        .collect(Collectors.joining(", ", "in this order: ", ""));
  }

  static String timePasses(Duration time) {
    return time.plusMillis(999).toSeconds() + " seconds pass";
  }

  static String reason(String subject, String words) {
    return "the reason for %s contains %s".formatted(quote(subject), quote(words));
  }

  static String holds(Expectation.Invariant invariant) {
    if (invariant instanceof Expectation.NeverActiveTwice twice) {
      return quote(twice.resource()) + " was never active twice";
    } else if (invariant instanceof Expectation.NeverTogether apart) {
      String attribute = apart.attribute();
      return "%s and %s were never on %s"
          .formatted(
              quote(apart.resource()),
              quote(apart.other()),
              attribute == null ? "the same node" : "nodes with the same " + quote(attribute));
    } else if (invariant instanceof Expectation.AtMostOnNode limit) {
      String names =
          limit.resources().stream().map(SuggestedSteps::quote).collect(Collectors.joining(", "));
      String node = limit.node();
      return "at most %d %s ran on %s at a time"
          .formatted(
              limit.count(),
              names.isEmpty() ? "resources" : "of " + names,
              node == null ? "a node" : "node " + quote(node));
    }
    return "the cluster did nothing unsafe";
  }
}
