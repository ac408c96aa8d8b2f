package dev.drover.simulator.exploration;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.cli.common.SchedulerLoader;
import dev.drover.controller.TransitionPlanner;
import dev.drover.format.InputException;
import dev.drover.format.yaml.ClusterFileReader;
import dev.drover.levels.TestLevel;
import dev.drover.policy.Sweeps;
import dev.drover.scheduler.IdlePeriodScheduler;
import dev.drover.scheduler.Scheduler;
import dev.drover.simulator.ScenarioSimulator;
import dev.drover.simulator.Violation;
import dev.drover.simulator.cluster.MachineSnapshot;
import dev.drover.simulator.exploration.SequenceRunner.Trial;
import dev.drover.simulator.reader.ScenarioReader;
import dev.drover.simulator.scenario.Scenario;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Compares the search for two faults with one that skips no known state, and reuses no decision for
 * another time or block. With {@code -Ddrover.exhaustive}, any fault can be the first one.
 */
@Tag(TestLevel.SWEEPS)
class ExplorerShortcutsTest {
  private static final Scheduler SCHEDULER = SchedulerLoader.create(Path.of("rules"));
  private static final int FAULTS = 2;
  private static final String FENCED =
      """
      nodes: [a, b]
      witnesses: []
      options: {priority-fencing-delay: 15s}
      resources:
        - {primitive: power, agent: "stonith:fence_apc", parameters: {pcmk_host_list: a b}}
        - primitive: web
          agent: systemd:web
          operations: {monitor: 10s}
          options: {priority: 1, migration-threshold: 2, failure-timeout: 5min}
      """;
  private static final String UNFENCED =
      """
      nodes: [a, b]
      witnesses: [w]
      options: {fencing-enabled: false}
      resources: [{primitive: web, agent: "systemd:web", operations: {monitor: 10s}}]
      """;
  private static final String SIGNER =
      """
      nodes: [a, b]
      witnesses: []
      options: {priority-fencing-delay: 15s}
      resources:
        - {primitive: power, agent: "stonith:fence_apc", parameters: {pcmk_host_list: a b}}
        - primitive: signer
          agent: systemd:signer
          options: {priority: 1, x-drover-handover-margin: 5s, migration-threshold: 1}
          operations: {monitor: 10s}
          checks: {block: %1$s}
        - {primitive: follower, agent: "systemd:follower", operations: {monitor: 10s}, checks: {block: %1$s}}
      constraints: [{colocate: follower, with: signer, score: -INFINITY, influence: false}]
      """
          .formatted(
              "{http: 'http://127.0.0.1:9000/', block-time: icon, interval: 10s, advances-within: 20s, startup: 10s, failures: 1}");

  /** How a sequence ends, and with which fault. */
  private record Ending(
      String lastFault, MachineSnapshot machines, List<Violation.Key> violations) {
    static Ending of(Trial trial) {
      List<Fault> faults =
          trial.sequence().faults().stream().filter(fault -> fault.kind().counts()).toList();
      return new Ending(
          faults.get(faults.size() - 1).description(),
          trial.machines(),
          trial.violations().stream().map(Violation::key).toList());
    }
  }

  static Stream<Arguments> clusters() {
    return Stream.of(
        Arguments.of("fenced", FENCED, "a loses power|a stops answering|monitor of web .*"),
        Arguments.of("unfenced", UNFENCED, "a stops answering|web dies on a|monitor of web .*"),
        Arguments.of("signer", SIGNER, "a (loses power|stops answering)"));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("clusters")
  void noEndingIsLeftOut(String name, String cluster, String sample) throws InputException {
    Predicate<Fault> isFirst = fault -> Sweeps.IS_EXHAUSTIVE || fault.name().matches(sample);
    TransitionPlanner rules = SCHEDULER::decideWithAgentCalls;
    StartingPoint start =
        StartingPoint.of(
            name, ClusterFileReader.read(cluster, name), ScenarioReader.DEFAULT_START_TIME, rules);
    ThreadLocal<IdlePeriodScheduler> reusing =
        ThreadLocal.withInitial(() -> new IdlePeriodScheduler(SCHEDULER));
    Map<FaultSequence, Ending> found = new HashMap<>();

    Exploration exploration =
        Explorer.explore(
            (state, now) -> reusing.get().decideWithAgentCalls(state, now),
            start,
            new Explorer.Limits(FAULTS, 100_000, Duration.ofHours(1), 1),
            (faults, done, total, findings) -> {},
            isFirst,
            trial -> found.put(trial.sequence(), Ending.of(trial)));

    Map<FaultSequence, Ending> all = searchAll(rules, start.scenario(), isFirst);
    assertThat(exploration.coverage().isComplete()).isTrue();
    assertThat(all).containsAllEntriesOf(found);
    assertThat(new HashSet<>(found.values())).containsAll(new HashSet<>(all.values()));
  }

  private static Map<FaultSequence, Ending> searchAll(
      TransitionPlanner rules, Scenario start, Predicate<Fault> isFirst) {
    ScenarioSimulator settled = new ScenarioSimulator(rules, start);
    start.steps().forEach(settled::runUnchecked);
    FaultCatalogue catalogue = new FaultCatalogue(start.cluster().configuration(), Map.of());
    SequenceRunner runner =
        new SequenceRunner(rules, start, catalogue, start.permanentExpectations());
    Map<FaultSequence, Ending> endings = new HashMap<>();
    catalogue.whileIdle(settled, FaultSequence.EMPTY).stream()
        .filter(isFirst)
        .forEach(fault -> search(runner, FaultSequence.EMPTY.plus(fault), endings));
    return endings;
  }

  private static void search(
      SequenceRunner runner, FaultSequence sequence, Map<FaultSequence, Ending> endings) {
    boolean continues =
        sequence.count() < FAULTS && !sequence.faults().get(0).kind().isTriedAlone();
    for (Trial trial : runner.run(sequence, continues, SequenceRunner.Detail.TABLE)) {
      endings.put(trial.sequence(), Ending.of(trial));
      Stream.concat(trial.duringStep().stream(), trial.whileIdle().stream())
          .forEach(fault -> search(runner, trial.sequence().plus(fault), endings));
    }
  }
}
