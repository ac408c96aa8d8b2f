package dev.drover.simulator.reader;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.drover.format.InputException;
import dev.drover.format.InputException.InputProblem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FeatureOmissionCheckTest {
  private static final String STEPS =
      """
      Given the cluster in "cluster.yaml"
      Then the cluster has settled
      """;

  @TempDir private Path folder;
  private final List<InputProblem> warnings = new ArrayList<>();

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Wehn node \"ash\" loses power",
        "when node \"ash\" loses power",
        "WHEN quorum is lost",
        "When: quorum is lost",
        "Gvien the time is \"2026-01-31T12:00:00Z\"",
        "Adn 5 minutes pass",
        "Wehn node \"ash\" looses power",
        "Whennode \"ash\" loses power",
        "node \"ash\" loses power",
        "When\u00a0node \"ash\" loses power",
        "When\u202fnode\u00a0\"ash\" loses power",
        "When\tnode \"ash\" loses power",
        "\u200bWhen node \"ash\" loses power",
        "*\u00a0quorum is lost",
        "When\u00a0an unknown thing happens"
      })
  void firstStepThatGherkinReadsAsADescriptionIsAnError(String line) {
    String body = "Some prose.\n\n# a comment\n  " + line + "\n" + STEPS;
    assertEquals(List.of(6), errorLines("Feature: f\nScenario: s\n" + body));
    assertEquals(
        List.of(6), errorLines("Feature: f\nBackground:\n" + body + "Scenario: s\n" + STEPS));
    assertEquals(List.of(7), errorLines("Feature: f\nRule: r\nScenario: s\n" + body));
  }

  @Test
  void errorSuggestsTheKeyword() {
    InputProblem error = errors("Feature: f\nScenario: s\nWehn quorum is lost\n" + STEPS).get(0);
    assertEquals("Wehn quorum is lost", error.found());
    assertEquals("did you mean `When`?", error.suggestion());
  }

  @Test
  void keywordsAreThoseOfTheLanguage() {
    assertEquals(
        List.of(4),
        errorLines(
            """
            # language: de
            Funktionalität: f
            Szenario: s
            Wennn quorum is lost
            Angenommen the cluster in "cluster.yaml"
            """));
  }

  @Test
  void stepsBelowAMistypedHeadingAreErrors() {
    String rest = "Scenaro: skipped\n" + STEPS + "Scenario: s\n" + STEPS;
    assertEquals(List.of(3, 4), errorLines("Feature: f\n" + rest));
    assertEquals(List.of(4, 5), errorLines("Feature: f\nRule: r\n" + rest));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "The cluster has no quorum.",
        "The node \"ash\" loses power.",
        "They expect that \"web\" survives",
        "Whenever a node fails, its services move",
        "when a node fails, and",
        "Add a node first",
        "- no data is lost",
        "As an operator, I want\u00a0a pause"
      })
  void proseIsAccepted(String line) throws Exception {
    read("Feature: f\n" + line + "\nScenario: s\n" + line + "\n" + STEPS);
    assertEquals(List.of(), warnings);
  }

  @Test
  void introductionMayBeginWithAKeyword() throws Exception {
    read("Feature: f\nWhen a node fails, it is fenced,\nand quorum is lost\nScenario: s\n" + STEPS);
    assertEquals(List.of(), warnings);
  }

  @Test
  void lineThatMayBeAStepOrProseIsAWarning() throws Exception {
    read("Feature: f\nScenario: s\nIf node \"ash\" loses power\nquorum is lost\n" + STEPS);
    assertEquals(List.of(3, 4), warnings.stream().map(InputProblem::line).toList());
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "| node |\n", "| node |\n# | ash |\n"})
  void outlineWithoutRowsIsAnError(String table) {
    assertEquals(
        List.of(8),
        errorLines(
            "Feature: f\nScenario: s\n%1$sScenario Outline: o\n%1$sExamples:\n%2$s"
                .formatted(STEPS, table)));
  }

  @Test
  void emptyExamplesBesideOthersAreAWarning() throws Exception {
    read("Feature: f\nScenario Outline: o\n" + STEPS + "Examples:\n| a |\nExamples:\n| a |\n| 1 |");
    assertEquals(List.of(5), warnings.stream().map(InputProblem::line).toList());
  }

  private List<Integer> errorLines(String text) {
    return errors(text).stream().map(InputProblem::line).toList();
  }

  private List<InputProblem> errors(String text) {
    return assertThrows(InputException.class, () -> read(text)).problems();
  }

  private void read(String text) throws IOException, InputException {
    Files.writeString(folder.resolve("cluster.yaml"), "nodes: [ash, elm]");
    FeatureReader.read(Files.writeString(folder.resolve("test.feature"), text), warnings::add);
  }
}
