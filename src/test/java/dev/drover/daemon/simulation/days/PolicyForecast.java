package dev.drover.daemon.simulation.days;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.drover.model.config.CheckConfig;
import dev.drover.model.config.Configuration;
import dev.drover.model.config.ResourceConfig;
import dev.drover.simulator.exploration.FaultTable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Checks the forecast for new rules, which lists the outcome for each resource and no actions. */
final class PolicyForecast {
  private static final Pattern TARGET = Pattern.compile("^moves to ([\\w-]+)");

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
   * Checks that the agents of just the listed services are called, and bring about each move.
   *
   * @param comparison the JSON of {@code explore --against}
   */
  static void check(String comparison, List<String> calls, Configuration configuration)
      throws IOException {
    Map<String, String> outcomes = new HashMap<>();
    for (JsonNode difference : new ObjectMapper().readTree(comparison).path("differences")) {
      if (difference.at("/faults/0").asText().equals("without any fault")) {
        difference
            .path("changes")
            .valueStream()
            .filter(change -> change.path("kind").asText().equals("service"))
            .forEach(change ->
                outcomes.put(change.path("subject").asText(), change.at("/after/text").asText()));
      }
    }
    for (ResourceConfig service : FaultTable.findServices(configuration).toList()) {
      List<String> own =
          calls.stream().filter(call -> service.findPart(call.split(" ", -1)[1]) != null).toList();
      boolean hasAgent =
          service
              .selfAndDescendants()
              .noneMatch(part -> CheckConfig.NODE_AGENT.equals(part.agent()));
      String outcome = outcomes.get(service.id());
      assertThat(own.isEmpty()).as("%s%s", outcomes, calls).isEqualTo(outcome == null || !hasAgent);
      Matcher target = TARGET.matcher(String.valueOf(outcome));
      if (target.find()) {
        assertThat(own).anyMatch(call -> call.matches("(start|promote) \\S+ " + target.group(1)));
      }
    }
  }
}
