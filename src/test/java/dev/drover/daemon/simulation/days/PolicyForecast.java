package dev.drover.daemon.simulation.days;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Checks the forecast for new rules, which lists the outcome for each resource and no actions. */
final class PolicyForecast {
  private static final Pattern OUTCOME =
      Pattern.compile(
          "(?m)^ *now: ([^\\s:]+)\\S* (does not run|runs on|restarts on|is promoted on|is not promoted on|is) ?([\\w-]*)");

  private static final String RULE =
      """
      import dev.drover.model.fact.*;

      rule "Services leave a retired node"
      when
        NodeAttribute($n : node, name == "retired")
        Resource($r : id, parent == "")
      then
        insertLogical(new Ban($r, $n, "its retirement"));
      end
      """;

  private PolicyForecast() {}

  /**
   * Writes a copy of the built-in rules that also clears each node with the attribute "retired".
   */
  static Path writeEditedRules(Path folder) throws IOException {
    Path rules = Path.of("rules");
    try (Stream<Path> files = Files.walk(rules)) {
      for (Path file : files.toList()) {
        Files.copy(file, folder.resolve(file));
      }
    }
    Files.writeString(folder.resolve("rules/3-score/retired.drl"), RULE);
    return folder.resolve(rules);
  }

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
