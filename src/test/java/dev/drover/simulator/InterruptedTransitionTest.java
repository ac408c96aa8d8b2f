package dev.drover.simulator;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.drover.cli.common.SchedulerLoader;
import dev.drover.format.InputException;
import dev.drover.format.cib.TestCibFiles;
import dev.drover.levels.TestLevel;
import dev.drover.policy.Sweeps;
import dev.drover.scheduler.Scheduler;
import dev.drover.simulator.reader.TestScenarioFiles;
import dev.drover.simulator.scenario.Scenario;
import dev.drover.simulator.scenario.Scenario.QuorumRule;
import dev.drover.simulator.scenario.Scenario.Step;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

/**
 * Tests that transitions keep their guarantees whatever happens while an action is running.
 *
 * <p>By default this interrupts the shipped scenarios that {@link Sweeps} includes, and {@link
 * #ALWAYS_INCLUDED}. {@code -Ddrover.inputs=PATH,…} takes other scenarios or CIBs, such as
 * Pacemaker's scheduler tests. {@code -Ddrover.seed=N} draws other events, and {@code
 * -Ddrover.interruptions=N} more of them.
 */
@Tag(TestLevel.SWEEPS)
class InterruptedTransitionTest {
  private static final long SEED = Long.getLong("drover.seed", 1);

  /** How many actions of a scenario get a run of their own, with any relevant event. */
  private static final int MAX_RELEVANT_EVENTS =
      Integer.getInteger(
          "drover.interruptions", System.getProperty("drover.inputs") == null ? 1 : 4);

  /** Scenarios in which operations run between attempts at fencing, or a member of a pair waits. */
  private static final Set<Path> ALWAYS_INCLUDED =
      Set.of(
          Path.of("scenarios/fencing/survivor-restarts-in-place.yaml"),
          Path.of("scenarios/haproxy/haproxy-pulled-cable.yaml"),
          Path.of("scenarios/haproxy/haproxy-split.yaml"),
          Path.of("scenarios/quorum/pair-while-fencing-fails.yaml"),
          Path.of("scenarios/quorum/pair-with-storage-fencing.yaml"),
          Path.of("scenarios/quorum/pair-without-fencing.yaml"));

  private final Scheduler scheduler = SchedulerLoader.create(Path.of("rules"));

  @TestFactory
  Stream<DynamicTest> transitionsKeepTheirGuarantees() throws IOException {
    List<Path> files = new ArrayList<>();
    for (String input : System.getProperty("drover.inputs", "scenarios").split(",", -1)) {
      try (Stream<Path> found = Files.walk(Path.of(input))) {
        found
            .filter(file -> file.toString().matches(".*\\.(yaml|xml)"))
            .filter(file -> !file.endsWith("cluster.yaml"))
            .filter(file -> System.getProperty("drover.inputs") != null || isInSample(file))
            .sorted()
            .forEach(files::add);
      }
    }
    // CIBs beside scenarios are their clusters.
    if (files.stream().anyMatch(file -> file.toString().endsWith(".yaml"))) {
      files.removeIf(file -> file.toString().endsWith(".xml"));
    }
    return files.stream().map(file -> DynamicTest.dynamicTest(file.toString(), () -> check(file)));
  }

  private static boolean isInSample(Path file) {
    return Sweeps.includes(file) || ALWAYS_INCLUDED.contains(file);
  }

  private void check(Path file) throws IOException, InputException {
    ScenarioInterrupter interrupter =
        new ScenarioInterrupter(
            scheduler::decideWithAgentCalls,
            read(file),
            SEED + file.getFileName().toString().hashCode());
    assertEquals(List.of(), interrupter.tryIrrelevantEvents(), file + ", seed " + SEED);
    assertEquals(
        List.of(), interrupter.tryRelevantEvents(MAX_RELEVANT_EVENTS), file + ", seed " + SEED);
    if (file.toString().endsWith(".xml")) {
      // Pacemaker cannot carry out such a transition either.
      assumeTrue(interrupter.deadlocks().isEmpty(), interrupter.deadlocks()::toString);
    }
    assertEquals(List.of(), interrupter.deadlocks(), file + ", seed " + SEED);
  }

  private static Scenario read(Path file) throws IOException, InputException {
    return file.toString().endsWith(".yaml")
        ? TestScenarioFiles.read(file)
        : new Scenario(
            file.toString(),
            "",
            TestCibFiles.read(file),
            QuorumRule.AS_REPORTED,
            Instant.parse("2026-01-01T00:00:00Z"),
            List.of(),
            List.of(new Step(null, List.of(), List.of())),
            Scenario.Origin.NONE);
  }
}
