package dev.drover.simulator.warning;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.format.InputException;
import dev.drover.format.yaml.DiagnosticCatalogue;
import dev.drover.simulator.reader.AnnotatedFeature;
import dev.drover.simulator.reader.FeatureSentences;
import dev.drover.simulator.report.TestResult;
import dev.drover.simulator.scenario.ScenarioWarning;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

class ScenarioWarningsTest {
  private static AnnotatedFeature feature;
  private static List<ScenarioWarning> warnings;

  @BeforeAll
  static void simulate() throws IOException, InputException {
    feature = AnnotatedFeature.run("warnings.feature");
    warnings = feature.results().stream().flatMap(result -> result.warnings().stream()).toList();
  }

  @Test
  void warningsChangeNoResult() {
    assertThat(feature.results().stream().flatMap(result -> result.failures().stream())).isEmpty();
  }

  @Test
  void onlyTheMarkedLinesHaveWarnings() {
    Map<Integer, String> texts = new HashMap<>();
    for (TestResult result : feature.results()) {
      List<String> described = result.describeWarnings();
      for (int i = 0; i < described.size(); i++) {
        texts.merge(result.warnings().get(i).line(), described.get(i), String::concat);
      }
    }
    assertThat(feature.compare("# warning: ", texts)).isEmpty();
  }

  @Test
  void suggestedStepsExist() {
    assertThat(warnings.stream().flatMap(warning -> Stream.ofNullable(warning.betterStep())))
        .allMatch(step -> FeatureSentences.shipped().format(step, false).isPresent());
  }

  @Test
  void everyKindHasACaseAndCanBeExplained() {
    assertThat(warnings.stream().map(ScenarioWarning::kind))
        .contains(ScenarioWarning.Kind.values());
    assertThat(Stream.of(ScenarioWarning.Kind.values()).map(ScenarioWarning.Kind::label))
        .containsExactlyInAnyOrderElementsOf(DiagnosticCatalogue.TEST_WARNINGS.readIds());
  }
}
