package dev.drover.simulator.reader;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.drover.format.InputException;
import dev.drover.format.Prose;
import dev.drover.simulator.reader.FeatureSentences.Sentence;
import dev.drover.simulator.scenario.Expectation;
import dev.drover.simulator.scenario.Scenario;
import dev.drover.simulator.scenario.Scenario.QuorumRule;
import dev.drover.simulator.scenario.ScenarioEvent;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FeatureReaderTest {
  private static final String HEAD =
      """
      Feature: f

        Scenario: s
          Given the cluster in "cluster.yaml"
      """;

  @TempDir private Path folder;

  @BeforeEach
  void writeCluster() throws IOException {
    Files.writeString(
        folder.resolve("cluster.yaml"),
        """
        nodes: [node1, node2, node3]
        resources:
          - {primitive: web, agent: "systemd:nginx", checks: {up: {command: "true"}}}
          - {primitive: db, agent: "systemd:postgresql"}
          - {clone: all, of: {primitive: ntp, agent: "systemd:chrony"}}
          - {primitive: fence-node1, agent: "stonith:fence_ipmilan"}
        constraints: [{locate: web, on: node1, score: 5}]
        """);
  }

  private List<Scenario> read(String text) throws IOException, InputException {
    Path file = folder.resolve("features/test.feature");
    Files.createDirectories(file.getParent());
    return FeatureReader.read(Files.writeString(file, text), warning -> {});
  }

  /** Returns the problems of a scenario with these steps, without the folder. */
  private String problems(String... steps) {
    String text = HEAD + "    " + String.join("\n    ", steps) + "\n";
    InputException invalid = assertThrows(InputException.class, () -> read(text));
    return invalid.getMessage().replace(folder + "/", "");
  }

  @Test
  void eventsBeforeAnExpectationHappenTogether() throws IOException, InputException {
    Scenario scenario =
        read(HEAD
                + """
                    And after every step, "web" was never active twice
                    When node "node1" loses power
                    And 10 minutes pass
                    Then "web" runs on "node2"
                    And node "node1" was fenced
                    When node "node1" comes up
                """)
            .get(0);
    assertEquals("s", scenario.name());
    assertEquals(QuorumRule.MAJORITY, scenario.quorumRule());
    assertEquals(
        List.of("web is never active twice"),
        scenario.permanentExpectations().stream().map(Expectation::description).toList());
    assertEquals(
        List.of("the start of the cluster", "node1 loses power, 600 s pass", "node1 comes up"),
        scenario.steps().stream().map(Scenario.Step::description).toList());
    Scenario.Step step = scenario.steps().get(1);
    assertEquals(6, step.lines().first());
    assertEquals(List.of(8, 9), step.expectations().stream().map(step.lines()::of).toList());
  }

  @Test
  void eventsCanAffectTheFirstStartAndFollowEachOther() throws IOException, InputException {
    Scenario scenario =
        read(HEAD
                + """
                    And before the cluster starts, the start of "web" hangs on "node1"
                    Then "web" runs on "node2"
                    When node "node2" loses power
                    And the cluster has settled
                    And node "node2" comes up
                    When nothing happens
                    Then the cluster has settled
                    And "web" runs on "node3"
                    When nothing happens
                    Then nothing was done
                """)
            .get(0);
    assertEquals(
        List.of(
            "start of web hangs on node1: web runs on node2",
            "node2 loses power: ",
            "node2 comes up: web runs on node3",
            "no event: the cluster does nothing"),
        scenario.steps().stream()
            .map(step ->
                step.description()
                    + ": "
                    + step.expectations().stream()
                        .map(Expectation::description)
                        .collect(Collectors.joining(", ")))
            .toList());
  }

  @Test
  void acceptsADocumentMarkerAndAllResources() throws IOException, InputException {
    String cluster = "Given the cluster\n\"\"\"\n# mine\n\n---\nnodes: [a]\n\"\"\"\n";
    assertEquals(1, read("Feature: f\n  Scenario: s\n" + cluster + "When 1 minute passes").size());
    assertEquals(1, read(HEAD + "When \"all\" dies").size());
  }

  @Test
  void everyExampleIsValid() throws IOException, InputException {
    for (Sentence sentence : FeatureSentences.shipped().all()) {
      String text = sentence.takesText() ? "\n\"\"\"\nnodes: a\n\"\"\"" : "";
      read(HEAD + sentence.kind().keyword() + " " + sentence.example() + text);
    }
  }

  @Test
  void outlinesGiveAScenarioForEachExample() throws IOException, InputException {
    List<Scenario> scenarios =
        read(
            """
            Feature: f
              Scenario Outline: loss of a node
                Given the cluster
                  \"""
                  nodes: [<node>]
                  \"""
                When node "<node>" loses power
                Examples:
                  | node |
                  | a    |
                  | b    |
            """);
    assertEquals(
        List.of("loss of a node", "loss of a node (2)"),
        scenarios.stream().map(Scenario::name).toList());
    assertEquals(
        "b loses power",
        scenarios.get(1).steps().get(1).events().stream()
            .map(ScenarioEvent::description)
            .findFirst()
            .orElseThrow());
  }

  @Test
  void unknownNamesAndSentencesAreReportedTogetherWithTheirPositions() {
    assertEquals(
        """
        features/test.feature:5:15: found `nod1`, expected the name of a node
        hint: did you mean `node1`?
        features/test.feature:6:36: found `ndoe2`, expected the name of a node
        hint: did you mean `node2`?\
        """,
        problems("When node \"nod1\" loses power", "Then \"web\" runs on \"node1\" and \"ndoe2\""));
    assertEquals(
        """
        features/test.feature:5:10: found `node "node1" looses its power`, expected a step that `drover test --steps` lists
        hint: did you mean `node "node1" loses power`?\
        """,
        problems("When node \"node1\" looses its power"));
    assertEquals(
        """
        features/test.feature:5:38: found `node "node1" looses its power`, expected a step that `drover test --steps` lists
        hint: did you mean `node "node1" loses power`?\
        """,
        problems("Given before the cluster starts, node \"node1\" looses its power"));
  }

  @Test
  void similarStepOfAnotherKindIsSuggestedWithItsKeyword() {
    assertThat(problems("When node \"node1\" is fenced"))
        .endsWith("did you mean `Then node \"node1\" was fenced`?");
  }

  @Test
  void problemsInTheTextOfAStepHaveTheirPositionInTheFile() {
    assertEquals(
        "features/test.feature:7:7: found `node`, expected one of",
        problems("And the cluster", "  \"\"\"", "  node: a", "  \"\"\"").split(" cluster,")[0]);
  }

  @Test
  void missingTextAndNeedlessTableAreReported() {
    assertEquals(
        "features/test.feature:5:9: found `the cluster` without a text, expected a text below it, between lines with `\"\"\"`",
        problems("And the cluster"));
    assertEquals(
        "features/test.feature:6:7: found a table, expected a step without a table; only `Examples:` has one",
        problems("When quorum is lost", "  | a |"));
  }

  @Test
  void misspelledKeywordsAreReported() {
    assertEquals(
        """
        features/test.feature:5: found `Whenn node "node1" loses power`, expected a line of a feature, such as `Scenario: …` or `When …`
        hint: did you mean `When`?\
        """,
        problems("Whenn node \"node1\" loses power"));
  }

  @Test
  void scenarioWithoutClusterIsReported() {
    InputException invalid =
        assertThrows(
            InputException.class,
            () -> read("Feature: f\n  Scenario: s\n    When quorum is lost\n"));
    assertEquals(new Prose("a scenario without a cluster"), invalid.problems().get(0).found());
  }
}
