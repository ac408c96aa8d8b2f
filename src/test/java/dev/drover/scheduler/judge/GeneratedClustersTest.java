package dev.drover.scheduler.judge;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.levels.TestLevel;
import dev.drover.scheduler.judge.Finding.Kind;
import dev.drover.scheduler.judge.Trial.Variant;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

/**
 * Tests the goals of placement on generated clusters. {@code src/test/placement/run --print SEED}
 * shows the scenario of a finding.
 */
class GeneratedClustersTest {
  private static final int SCENARIOS = 200;

  /** Only every fifth scenario is shuffled and interrupted, which more than doubles its cost. */
  private static final int REPEAT_INTERVAL = 5;

  private static final List<Integer> SEEDS_THAT_ONCE_FAILED =
      List.of(
          // A group whose last member is not critical has to make room.
          21830,
          24868,
          // A colocation outweighs a negative score, and another resource wants the room.
          30330,
          // Only its dependents make a node acceptable for an instance of a clone.
          32179,
          // A displaced primary would return at the cost of a more important dependent.
          32295,
          33787,
          // The second replica fits only if it is the promoted one.
          33736);

  @TestFactory
  @Tag(TestLevel.SWEEPS)
  Stream<DynamicTest> theJudgeFindsNothing() {
    Function<Cluster, SimulatedCluster> drover = DroverCluster.withRules(Path.of("rules"));
    Tally tally = new Tally();
    for (int seed = 1; seed <= SCENARIOS; seed++) {
      boolean isRepeated = seed % REPEAT_INTERVAL == 0;
      tally.run(seed, drover, isRepeated ? EnumSet.allOf(Variant.class) : Set.of(Variant.PLAIN));
    }
    return expectNoFindings(tally);
  }

  @TestFactory
  Stream<DynamicTest> seedsThatOnceFailedPass() {
    Function<Cluster, SimulatedCluster> drover = DroverCluster.withRules(Path.of("rules"));
    Tally tally = new Tally();
    SEEDS_THAT_ONCE_FAILED.forEach(seed -> tally.run(seed, drover, Set.of(Variant.PLAIN)));
    return expectNoFindings(tally);
  }

  private static Stream<DynamicTest> expectNoFindings(Tally tally) {
    return Stream.of(Kind.values())
        .map(kind ->
            DynamicTest.dynamicTest(
                Cluster.lowerCase(kind),
                () -> assertThat(tally.seedsWith(kind)).as("seeds with %s", kind).isEmpty()));
  }
}
