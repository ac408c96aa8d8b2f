package dev.drover.daemon.simulation.days;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Checks the forecast of a rollback, which lists the outcome for each resource and no actions. */
final class RollbackForecast {
  private static final Pattern OUTCOME =
      Pattern.compile(
          "(?m)^ *now: ([^\\s:]+)\\S* (does not run|runs on|restarts on|is promoted on|is not promoted on|is) ?([\\w-]*)");

  private RollbackForecast() {}

  /**
   * Checks that the agents of just the listed resources are called, and bring about each outcome.
   */
  static void check(String forecast, List<String> calls, Predicate<String> hasAgent) {
    List<MatchResult> outcomes =
        OUTCOME.matcher(forecast).results().filter(each -> hasAgent.test(each.group(1))).toList();
    assertThat(outcomes.stream().map(each -> each.group(1)).distinct())
        .as("%s%s", forecast, calls)
        .containsExactlyInAnyOrderElementsOf(
            calls.stream().map(call -> call.split(" ", -1)[1]).distinct().toList());
    for (MatchResult outcome : outcomes) {
      String resource = " " + outcome.group(1) + " ";
      String expected =
          switch (outcome.group(2)) {
            case "does not run" -> "stop" + resource;
            case "runs on", "restarts on" -> "start" + resource + outcome.group(3);
            case "is promoted on" -> "promote" + resource + outcome.group(3);
            case "is not promoted on" -> "demote" + resource + outcome.group(3);
            default -> resource;
          };
      assertThat(calls).as("%s", forecast).anyMatch(call -> call.contains(expected), expected);
    }
  }
}
