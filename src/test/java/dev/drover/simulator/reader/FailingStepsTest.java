package dev.drover.simulator.reader;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.format.InputException;
import dev.drover.format.yaml.YamlNode;
import dev.drover.simulator.StepReport.ExpectationResult;
import dev.drover.simulator.reader.FeatureSentences.Sentence;
import dev.drover.simulator.reader.FeatureSentences.SentenceKind;
import dev.drover.simulator.report.TestResult;
import dev.drover.simulator.scenario.Expectation;
import dev.drover.simulator.scenario.Expectation.ActionPattern.ActionType;
import java.io.IOException;
import java.util.Collections;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Requires for each step and expectation that checks something a case in which it fails. */
class FailingStepsTest {
  private static final String ADVICE =
      "these need a failing case in src/test/resources/steps/failing.feature";

  /** The keys of the events and settings that can fail a scenario. */
  private static final Set<String> CHECKING_KEYS = Set.of("always", "during", "wait-skipped");

  private static final Set<String> CHECK_NOTHING =
      Set.of("the cluster has settled", "if {string} occurs, meanwhile {event}");

  private static AnnotatedFeature feature;
  private static Map<Integer, String> failures;

  @BeforeAll
  static void simulate() throws IOException, InputException {
    feature = AnnotatedFeature.run("failing.feature");
    failures =
        feature.results().stream()
            .flatMap(result -> result.failures().stream())
            .collect(
                Collectors.toMap(
                    TestResult.Failure::line, TestResult.Failure::found, String::concat));
  }

  @Test
  void eachCaseFailsForItsStatedReason() {
    assertThat(feature.compare("# found: ", failures)).isEmpty();
  }

  @Test
  void everyStepThatChecksSomethingHasFailed() {
    Set<Sentence> failed = failedSentences();
    assertThat(
            FeatureSentences.shipped().all().stream()
                .filter(each ->
                    each.kind() == SentenceKind.EXPECTATION
                        || !Collections.disjoint(keysOf(each), CHECKING_KEYS))
                .filter(each -> !failed.contains(each))
                .map(each -> each.expression().getSource())
                .filter(text -> !CHECK_NOTHING.contains(text)))
        .as(ADVICE)
        .isEmpty();
  }

  @Test
  void everyKeyOfAnExpectationHasFailed() {
    ExpectationReader.EXPECTATION_KEYS.forEach((type, keys) ->
        assertThat(
                failedSentences().stream()
                    .map(FailingStepsTest::keysOf)
                    .filter(used -> used.contains(type))
                    .flatMap(Set::stream))
            .as(ADVICE)
            .contains(Stream.concat(Stream.of(type), keys.stream()).toArray(String[]::new)));
  }

  @Test
  void everyTypeOfExpectationHasFailed() {
    assertThat(recordsOf(Expectation.class).filter(type -> failed(type).findAny().isEmpty()))
        .as(ADVICE)
        .isEmpty();
  }

  @Test
  void everyStateAndActionHasFailed() {
    assertThat(failed(Expectation.NodeIs.class).map(Expectation.NodeIs::condition))
        .as(ADVICE)
        .contains(Expectation.NodeCondition.values());
    assertThat(failed(Expectation.ResourceIs.class).map(Expectation.ResourceIs::condition))
        .as(ADVICE)
        .contains(Expectation.ResourceCondition.values());
    assertThat(failed(Expectation.ActionNotDone.class).map(never -> never.action().type()))
        .as(ADVICE)
        .contains(ActionType.values());
  }

  private static Stream<Class<?>> recordsOf(Class<?> type) {
    return type.isSealed()
        ? Stream.of(type.getPermittedSubclasses()).flatMap(FailingStepsTest::recordsOf)
        : Stream.of(type);
  }

  private static <T> Stream<T> failed(Class<T> type) {
    return feature.results().stream()
        .flatMap(result -> result.steps().stream())
        .flatMap(step -> step.expectationResults().stream())
        .filter(result -> !result.holds())
        .map(ExpectationResult::expectation)
        .filter(type::isInstance)
        .map(type::cast);
  }

  private static Set<Sentence> failedSentences() {
    return failures.keySet().stream()
        .map(line -> feature.lines().get(line - 1).strip().split(" ", 2)[1])
        .flatMap(text ->
            FeatureSentences.shipped().all().stream()
                .filter(each -> each.expression().match(text) != null)
                .limit(1))
        .collect(Collectors.toSet());
  }

  private static Set<String> keysOf(Sentence sentence) {
    return sentence.meaning() instanceof YamlNode.Mapping map ? map.entries().keySet() : Set.of();
  }
}
