package dev.drover.explanation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.cli.common.SchedulerLoader;
import dev.drover.format.InputException;
import dev.drover.model.plan.DecisionExplanation;
import dev.drover.simulator.ScenarioSimulator;
import dev.drover.simulator.TestPlanners;
import dev.drover.simulator.reader.ScenarioReader;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Tests that long chains of resources are explained within the stack of the daemon's threads. */
class LongChainsTest {
  private static final int LENGTH = 150;
  private static final int STACK_BYTES = 512 << 10;

  @Test
  void lastMemberOfALongGroupIsExplainedByTheFirst() throws Exception {
    assertThat(
            explainLast(
                "[{group: all, members: [%s]}]"
                    .formatted(list("{primitive: r%1$d, agent: \"systemd:r%1$d\"}", 0)),
                ""))
        .containsExactly(
            "r149 runs on a: all as a whole scores highest there, because of the constraint `home`.",
            "r149 does not run: r0, which must be on the same node, does not run: it is disabled (target-role=Stopped).");
  }

  @Test
  void longChainOfColocationsIsCutShort() throws Exception {
    assertThat(
            explainLast(
                "[%s]".formatted(list("{primitive: r%1$d, agent: \"systemd:r%1$d\"}", 0)),
                list("{colocate: r%d, with: r%d, score: INFINITY}", 1)))
        .satisfiesExactly(
            running ->
                assertThat(running)
                    .startsWith("r149 runs on a: r118, which must be on the same node"),
            stopped ->
                assertThat(stopped).endsWith("it depends on further resources that do not run."));
  }

  /** Fills in a pattern with each number and its predecessor. */
  private static String list(String pattern, int first) {
    return IntStream.range(first, LENGTH)
        .mapToObj(i -> pattern.formatted(i, i - 1))
        .collect(Collectors.joining(", "));
  }

  /**
   * Returns the first sentences about the last resource, before and after the first is disabled.
   */
  private static List<String> explainLast(String resources, String constraints) throws Exception {
    List<DecisionExplanation> steps = simulate(resources, constraints);
    FutureTask<List<String>> sentences =
        new FutureTask<>(() ->
            steps.stream()
                .map(step -> step.explain("r" + (LENGTH - 1)).orElseThrow().sentence())
                .toList());
    new Thread(null, sentences, "why", STACK_BYTES).start();
    return sentences.get();
  }

  private static List<DecisionExplanation> simulate(String resources, String constraints)
      throws InputException {
    String text =
        """
        scenario: chain
        cluster:
          options: {fencing-enabled: false}
          nodes: [a, b]
          resources: %s
          constraints: [{locate: r0, on: a, score: 10, id: home}, %s]
        steps:
          - when: []
          - when: [{resource-options: {resource: r0, values: {target-role: Stopped}}}]
        """
            .formatted(resources, constraints);
    return ScenarioSimulator.run(
            TestPlanners.withScores(SchedulerLoader.create(Path.of("rules"))),
            ScenarioReader.read(text, "scenario.yaml", Path.of(".")))
        .stream()
        .map(step -> step.views().get(0).decision().explanation())
        .toList();
  }
}
