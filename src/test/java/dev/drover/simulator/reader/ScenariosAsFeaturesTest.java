package dev.drover.simulator.reader;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.drover.format.InputException;
import dev.drover.format.yaml.ProblemCollector;
import dev.drover.format.yaml.YamlNode;
import dev.drover.format.yaml.YamlNodes;
import dev.drover.format.yaml.YamlTreeReader;
import dev.drover.simulator.scenario.Scenario;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Translates each scenario file into a feature, and checks that it means the same. */
class ScenariosAsFeaturesTest {
  private static final Map<String, String> SETTINGS =
      Map.of(
          "start: online",
          "all members are up",
          "start: unseen",
          "the state of the nodes is unknown",
          "remote-nodes: connections",
          "remote nodes are simulated as connections",
          "quorum: majority",
          "quorum needs a majority",
          "quorum: two-node",
          "one of two members is enough for quorum",
          "quorum: given",
          "quorum is as the cluster file says");

  @TempDir private Path folder;

  @Test
  void everyScenarioFileCanBeSaidAsAFeature() throws IOException, InputException {
    for (Path file : scenarioFiles()) {
      ProblemCollector problems = new ProblemCollector(file.toString());
      YamlNode.Mapping notation =
          (YamlNode.Mapping) YamlTreeReader.parse(YamlTreeReader.load(file, problems), problems);
      Path feature = Files.writeString(folder.resolve("s.feature"), toFeature(notation, file));
      Scenario expected = TestScenarioFiles.read(file);
      Scenario read = FeatureReader.read(feature, warning -> {}).get(0);
      assertEquals(expected.quorumRule(), read.quorumRule(), file::toString);
      assertEquals(expected.usesConnections(), read.usesConnections(), file::toString);
      assertEquals(expected.startTime(), read.startTime(), file::toString);
      assertEquals(expected.cluster(), read.cluster(), file::toString);
      assertEquals(expected.permanentExpectations(), read.permanentExpectations(), file::toString);
      assertEquals(content(expected), content(read), file::toString);
    }
  }

  private static List<Path> scenarioFiles() throws IOException {
    try (Stream<Path> shipped = Files.walk(Path.of("scenarios"));
        Stream<Path> recipes = Files.walk(Path.of("docs/recipes"))) {
      return Stream.concat(shipped, recipes)
          .filter(file -> file.toString().endsWith(".yaml") && !file.endsWith("cluster.yaml"))
          .sorted()
          .toList();
    }
  }

  /** Returns the events and expectations of each step. */
  private static List<List<Object>> content(Scenario scenario) {
    return scenario.steps().stream()
        .map(step -> List.<Object>of(step.events(), step.expectations()))
        .toList();
  }

  private static String toFeature(YamlNode.Mapping scenario, Path file) {
    List<String> lines = new ArrayList<>(List.of("Feature: f", "Scenario: s"));
    YamlNode cluster = YamlNodes.get(scenario, "cluster");
    if (cluster instanceof YamlNode.Scalar path) {
      lines.add(
          "Given the cluster in \"%s\""
              .formatted(file.resolveSibling(path.value()).toAbsolutePath()));
    } else {
      lines.addAll(List.of("Given the cluster", "```", YamlNodes.toLine(cluster), "```"));
    }
    for (String setting : List.of("start", "quorum", "remote-nodes")) {
      String value = YamlNodes.getText(scenario, setting);
      if (value != null) {
        lines.add("And " + SETTINGS.get(setting + ": " + value));
      }
    }
    if (YamlNodes.get(scenario, "witnesses") instanceof YamlNode.Sequence witnesses) {
      String names =
          witnesses.items().stream()
              .map(name -> "'" + YamlNodes.toLine(name) + "'")
              .collect(Collectors.joining(", "));
      lines.add(
          "And the cluster has " + (names.isEmpty() ? "no witness" : "the witnesses " + names));
    }
    String clock = YamlNodes.getText(scenario, "clock");
    if (clock != null) {
      lines.add("And the time is \"" + clock + "\"");
    }
    for (YamlNode expectation : YamlNodes.items(YamlNodes.get(scenario, "always"))) {
      lines.add("And after every step, " + expectation(expectation));
    }
    boolean isFirst = true;
    for (YamlNode each : YamlNodes.items(YamlNodes.get(scenario, "steps"))) {
      YamlNode.Mapping step = (YamlNode.Mapping) each;
      List<YamlNode> events = YamlNodes.items(YamlNodes.get(step, "when"));
      for (YamlNode event : events) {
        lines.add(
            "When %sthe event %s happens"
                .formatted(isFirst ? "before the cluster starts, " : "", YamlNodes.toLine(event)));
      }
      if (events.isEmpty() && !isFirst) {
        lines.add("When nothing happens");
      }
      for (YamlNode expectation : YamlNodes.items(YamlNodes.get(step, "then"))) {
        lines.add("Then " + expectation(expectation));
      }
      lines.add("Then the cluster has settled");
      isFirst = false;
    }
    return String.join("\n", lines);
  }

  private static String expectation(YamlNode expectation) {
    return "the expectation " + YamlNodes.toLine(expectation) + " is met";
  }
}
