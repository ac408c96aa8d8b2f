package dev.drover.scheduler.judge;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.scheduler.judge.Finding.Kind;
import dev.drover.scheduler.judge.Trial.Variant;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/**
 * Tests the goals of placement on generated clusters. {@code src/test/placement/run --print SEED}
 * shows the scenario of a finding.
 */
class GeneratedClustersTest {
  private static final int SCENARIOS = 200;

  /** Only every fifth scenario is shuffled and interrupted, which more than doubles its cost. */
  private static final int REPEAT_INTERVAL = 5;

  @TestFactory
  Stream<DynamicTest> theJudgeFindsNothing() {
    Function<Cluster, SimulatedCluster> drover = DroverCluster.withRules(Path.of("rules"));
    Tally tally = new Tally();
    for (int seed = 1; seed <= SCENARIOS; seed++) {
      boolean isRepeated = seed % REPEAT_INTERVAL == 0;
      tally.run(seed, drover, isRepeated ? EnumSet.allOf(Variant.class) : Set.of(Variant.PLAIN));
    }
    return Stream.of(Kind.values())
        .map(
            kind ->
                DynamicTest.dynamicTest(
                    Cluster.lowerCase(kind),
                    () -> assertThat(tally.seedsWith(kind)).as("seeds with %s", kind).isEmpty()));
  }
}
