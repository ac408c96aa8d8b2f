package dev.drover.daemon.simulation.days;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.drover.controller.TransitionPlanner;
import dev.drover.daemon.simulation.GivenFile;
import dev.drover.daemon.simulation.Setup;
import dev.drover.daemon.simulation.Step;
import dev.drover.format.InputException;
import dev.drover.format.yaml.ClusterFileReader;
import dev.drover.levels.TestLevel;
import dev.drover.model.config.StatedWitnesses;
import dev.drover.model.status.ClusterState;
import dev.drover.policy.Sweeps;
import dev.drover.simulator.exploration.Effect;
import dev.drover.simulator.exploration.Exploration;
import dev.drover.simulator.exploration.Explorer;
import dev.drover.simulator.exploration.Fault;
import dev.drover.simulator.exploration.FaultTable.Row;
import dev.drover.simulator.exploration.StartingPoint;
import dev.drover.simulator.reader.ScenarioReader;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Compares the table of {@code drover explore} with real daemons in the simulated cluster, for each
 * shipped file and topology: where each service ends up, which ones are disturbed, and who is
 * fenced. {@code -Ddrover.rows=REGEX} selects faults by {@code CLUSTER TOPOLOGY: FAULT}, and {@code
 * -Ddrover.trace} prints the logs of the daemons.
 */
@Execution(ExecutionMode.CONCURRENT)
@Tag(TestLevel.SWEEPS)
class ExploreMatchesDaemonsTest {
  private static final Consumer<String> TRACE =
      Boolean.getBoolean("drover.trace") ? System.out::println : line -> {};

  /** The faults that each build tries. Each begins its rows, with the faults that it reveals. */
  private static final String SAMPLE =
      String.join(
          "|",
          "validator-pair pair: (pcmk1 loses|pcmk1 stops|the network|peerservice dies).*",
          "validator-pair witness: (the network cuts off pcmk1|q loses power)",
          "role-commands three-members: pcmk1 enters standby",
          "postgresql pair: (the network splits|monitor of db hangs on node2)",
          "postgresql-pair pair: (node2 enters standby|check db-lag of node-check fails on node1)",
          "postgresql-pair pair: move to node2.*",
          "haproxy pair: (node1 loses power|the network|check up of haproxy fails everywhere).*",
          "no-lagging-backup pair: (pcmk1 receives no more blocks|peerservice falls behind.*)",
          "no-lagging-backup pair: (check height of peerservice stalls on.*|block-height.*)");

  private static final Pattern SELECTED =
      Pattern.compile(System.getProperty("drover.rows", Sweeps.IS_EXHAUSTIVE ? ".*" : SAMPLE));

  static Stream<Arguments> clusters() {
    return Stream.of(ShippedCluster.values())
        .filter(cluster -> !cluster.hasWitness())
        .flatMap(
            cluster ->
                Stream.of(Topology.values())
                    .filter(topology -> topology.suits(cluster.file()))
                    .filter(topology -> maySelect(prefix(cluster, topology)))
                    .map(topology -> Arguments.of(cluster, topology)));
  }

  private static String prefix(ShippedCluster cluster, Topology topology) {
    return Step.word(cluster) + " " + Step.word(topology) + ": ";
  }

  private static boolean maySelect(String prefix) {
    Matcher matcher = SELECTED.matcher(prefix);
    return matcher.matches() || matcher.hitEnd();
  }

  @ParameterizedTest
  @MethodSource("clusters")
  void eachRowAgreesWithTheDaemons(ShippedCluster cluster, Topology topology)
      throws InputException {
    Setup setup = topology.setup(withShorterTimeouts(cluster.file()));
    String prefix = prefix(cluster, topology);
    Exploration exploration =
        explore(setup.file(), topology, fault -> SELECTED.matcher(prefix + fault.name()).matches());
    if (cluster == ShippedCluster.FAILOVER_RESERVE) {
      // That policy leaves a service stopped, to keep a node free.
      assertThat(exploration.result()).isEqualTo(Exploration.Result.INCOMPLETE);
      assertThat(exploration.coverage().gaps())
          .singleElement()
          .asString()
          .endsWith("reports, which did not serve before the first fault.");
    } else {
      assertThat(exploration.result()).isEqualTo(Exploration.Result.PASSED);
    }
    assertAgreement(setup, exploration);
  }

  /** An operation that hangs for a day would take the daemons too long, even in virtual time. */
  private static GivenFile withShorterTimeouts(GivenFile file) throws InputException {
    return file.withText(file.text().replace("timeout: 24h", "timeout: 5min"));
  }

  @Test
  void pairWithoutFencingNeverFailsOver() throws InputException {
    GivenFile shipped = ShippedCluster.VALIDATOR_PAIR.file();
    GivenFile unfenced =
        shipped.withText(
            shipped.text().replace("priority-fencing-delay: 15s", "fencing-enabled: false"));
    Set<Fault.Kind> losses =
        Set.of(Fault.Kind.POWER_LOSS, Fault.Kind.DAEMON_LOSS, Fault.Kind.SPLIT);
    Exploration exploration =
        explore(unfenced, Topology.PAIR, fault -> losses.contains(fault.kind()));
    assertThat(exploration.result()).isEqualTo(Exploration.Result.PASSED);
    assertAgreement(Topology.PAIR.setup(unfenced), exploration);
  }

  private static void assertAgreement(Setup setup, Exploration exploration) {
    assertThat(exploration.table().rows()).isNotEmpty();
    // The outcomes of a fencing race have a row each, and the daemons may have any of them.
    Map<List<Fault>, List<Row>> predictions = new LinkedHashMap<>();
    for (Row row : exploration.table().rows()) {
      row.sequences().stream()
          .limit(Sweeps.IS_EXHAUSTIVE ? Long.MAX_VALUE : 1)
          .map(
              each ->
                  each.faults().stream().filter(fault -> fault.kind() != Fault.Kind.FENCING_RACE))
          .forEach(
              faults ->
                  predictions
                      .computeIfAbsent(faults.toList(), first -> new ArrayList<>())
                      .add(row));
    }
    List<String> disagreements = new ArrayList<>();
    predictions.forEach(
        (faults, rows) ->
            compare(setup, exploration.table().services(), faults, rows)
                .ifPresent(disagreements::add));
    assertTrue(disagreements.isEmpty(), () -> String.join("\n", disagreements));
  }

  private static Exploration explore(GivenFile file, Topology topology, Predicate<Fault> isSelected)
      throws InputException {
    ClusterState read = ClusterFileReader.read(file.text(), file.path());
    ClusterState state =
        new ClusterState(
            StatedWitnesses.state(read.configuration(), topology.witnesses), read.status());
    TransitionPlanner planner = file.scheduler()::decideWithAgentCalls;
    return Explorer.explore(
        planner,
        StartingPoint.of("shipped", state, ScenarioReader.DEFAULT_START_TIME, planner),
        new Explorer.Limits(1, 10_000, Duration.ofHours(1), 1),
        (faults, done, total, findings) -> {},
        isSelected);
  }

  private static Optional<String> compare(
      Setup setup, List<String> services, List<Fault> faults, List<Row> rows) {
    List<FaultOutcome> predicted = rows.stream().map(FaultOutcome::of).toList();
    Duration downtime =
        Collections.max(
            rows.stream().flatMap(row -> row.effects().stream()).map(Effect::downtime).toList());

    try (DaemonTrial trial = new DaemonTrial(setup, services, TRACE)) {
      FaultOutcome actual = trial.run(faults, downtime);
      return predicted.contains(actual)
          ? Optional.empty()
          : Optional.of(
              "%s%n  explore: %s%n  daemons: %s"
                  .formatted(faults.stream().map(Fault::description).toList(), predicted, actual));
    }
  }
}
