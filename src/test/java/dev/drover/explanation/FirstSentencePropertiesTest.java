package dev.drover.explanation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.cli.common.SchedulerLoader;
import dev.drover.explanation.reason.Answer.State;
import dev.drover.explanation.reason.Sentences;
import dev.drover.format.InputException;
import dev.drover.format.cib.CibReader;
import dev.drover.levels.TestLevel;
import dev.drover.model.plan.Decision;
import dev.drover.model.plan.DecisionExplanation;
import dev.drover.model.plan.NodeAssessment;
import dev.drover.model.plan.ResourceAssessment;
import dev.drover.model.plan.StoppedResource;
import dev.drover.model.status.InstanceName;
import dev.drover.policy.Parallel;
import dev.drover.policy.ScenarioRun;
import dev.drover.scheduler.Scheduler;
import dev.drover.simulator.WaitingPairExplanation;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/** Tests that the first sentence about any resource or node is short, and argues in no circle. */
class FirstSentencePropertiesTest {
  @Test
  void holdAfterEachStepOfTheShippedScenarios() {
    List<String> violations =
        Parallel.toList(
            ScenarioRun.all().stream()
                .flatMap(run ->
                    run.reports().stream()
                        .flatMap(step -> step.views().stream())
                        .flatMap(view -> findViolations(run.name(), view.decision()))));
    assertThat(violations).isEmpty();
  }

  @Test
  @EnabledIfSystemProperty(named = "drover.inputs", matches = ".+")
  @Tag(TestLevel.SLOW)
  void holdForOtherCibs() throws IOException, InputException {
    Scheduler scheduler = SchedulerLoader.create(Path.of("rules"));
    List<String> violations = new ArrayList<>();
    try (Stream<Path> files = Files.list(Path.of(System.getProperty("drover.inputs")))) {
      for (Path file : files.sorted().toList()) {
        try (InputStream cib = Files.newInputStream(file)) {
          Decision decision =
              scheduler.decide(
                  CibReader.read(cib, file.toString(), warning -> {}),
                  Instant.parse("2026-01-01T00:00:00Z"));
          findViolations(file.toString(), decision).forEach(violations::add);
        }
      }
    }
    assertThat(violations).isEmpty();
  }

  private static Stream<String> findViolations(String input, Decision decision) {
    if (decision.explanation() instanceof WaitingPairExplanation waiting) {
      return Stream.concat(
          findViolations(input, decision.withExplanation(waiting.byRules())),
          findLongSentencesOfStatus(waiting).map(sentence -> input + ": " + sentence));
    }
    if (!(decision.explanation() instanceof OnDemandExplanation explanation)) {
      return Stream.of(input + " has a decision without an explanation");
    }
    Stream<String> subjects =
        Stream.concat(
            decision.assessment().allResources().map(ResourceAssessment::id),
            decision.assessment().nodes().stream().map(NodeAssessment::name));
    Stream<String> circles =
        subjects
            .flatMap(subject -> explanation.answer(subject).stream())
            .flatMap(answer -> {
              String sentence = Sentences.first(answer);
              Set<String> names =
                  Set.copyOf(List.of(answer.subject(), InstanceName.primitiveOf(answer.subject())));
              boolean isCircle = answer.state() != State.NODE && answer.reason().leadsTo(names);
              return isCircle || isTooLong(sentence) ? Stream.of(sentence) : Stream.empty();
            });
    return Stream.concat(circles, findLongSentencesOfStatus(explanation))
        .map(sentence -> input + ": " + sentence);
  }

  private static Stream<String> findLongSentencesOfStatus(DecisionExplanation explanation) {
    return explanation.stoppedResources().stream()
        .map(StoppedResource::sentence)
        .filter(FirstSentencePropertiesTest::isTooLong);
  }

  /** A sentence that had to be cut off does not count as short. */
  private static boolean isTooLong(String sentence) {
    return sentence.split(" ", -1).length > 30 || sentence.contains("…");
  }
}
