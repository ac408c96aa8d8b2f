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
import dev.drover.scheduler.IdlePeriodScheduler;
import dev.drover.simulator.exploration.DecisionCache;
import dev.drover.simulator.exploration.Exploration;
import dev.drover.simulator.exploration.Explorer;
import dev.drover.simulator.exploration.Fault;
import dev.drover.simulator.exploration.OutageSummary;
import dev.drover.simulator.exploration.StartingPoint;
import dev.drover.simulator.reader.ScenarioReader;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Compares the table of {@code drover explore} with timelines and with real daemons in the
 * simulated cluster, for each starter, shipped file and topology: where each service ends up, which
 * ones are disturbed, who is fenced, and how long each is down. {@link RowComparison} states the
 * tolerances.
 *
 * <p>{@code -Ddrover.rows=REGEX} selects faults by {@code CLUSTER TOPOLOGY: FAULT}, and {@code
 * -Ddrover.trace} prints the logs of the daemons and each downtime.
 */
@Execution(ExecutionMode.CONCURRENT)
@Tag(TestLevel.SWEEPS)
class ExploreMatchesDaemonsTest {
  /** The faults that each build tries. Each begins its rows, with the faults that it reveals. */
  private static final String SAMPLE =
      String.join(
          "|",
          "starter-icon pair: (node1 loses its network|check block of validator fails on node1)",
          "starter-cometbft pair: validator dies on node1",
          "starter-ethereum pair: (node1 loses its network|validator falls behind on node1)",
          "starter-postgresql pair: node1 (loses power|enters standby)",
          "starter-proxy pair: check up of haproxy fails on node1",
          "starter-unfenced-proxy pair: node1 loses its network",
          "starter-service pair: node1 enters standby",
          "validator-pair pair: (pcmk1 loses|pcmk1 stops|the network|peerservice dies).*",
          "validator-pair witness: (the network cuts off pcmk1|q loses power)",
          "role-commands three-members: pcmk1 enters standby",
          "postgresql pair: (the network splits|monitor of db hangs on node2)",
          "postgresql-pair pair: (node2 enters standby|check db-lag of db fails on node1)",
          "postgresql-pair pair: move to node2.*",
          "haproxy pair: (node1 loses power|the network|check up of haproxy fails everywhere).*",
          "no-lagging-backup pair: (pcmk1 receives no more blocks|peerservice falls behind.*)",
          "no-lagging-backup pair: (check height of peerservice stalls on.*|block-height.*)");

  private static final Pattern SELECTED =
      Pattern.compile(System.getProperty("drover.rows", Sweeps.IS_EXHAUSTIVE ? ".*" : SAMPLE));

  static Stream<Arguments> clusters() {
    return Stream.of(ShippedCluster.values())
        .filter(cluster -> !cluster.hasWitness())
        .flatMap(cluster ->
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
    Exploration exploration = assertAgreement(cluster.file(), topology, prefix(cluster, topology));
    assertThat(exploration.findings()).isEmpty();
    assertThat(avoidableOutages(exploration)).allMatch(outage -> isChosenBy(cluster, outage));
    if (cluster == ShippedCluster.FAILOVER_RESERVE) {
      // That policy leaves a service stopped, to keep a node free.
      assertThat(exploration.coverage().gaps())
          .singleElement()
          .asString()
          .endsWith("reports, which did not serve before the first fault.");
    } else {
      assertThat(exploration.coverage().isComplete()).isTrue();
    }
  }

  private static Stream<OutageSummary.Group> avoidableOutages(Exploration exploration) {
    return exploration.outages().lasting().stream().filter(group -> group.outage().isCounted());
  }

  /** Whether a lasting outage follows from what the file states. */
  private static boolean isChosenBy(ShippedCluster cluster, OutageSummary.Group outage) {
    // The citizen must not share the peer's node. Without a handover, it counts as any service.
    if (cluster == ShippedCluster.UNPROTECTED_PAIR && outage.services().equals(List.of("Ctz"))) {
      return true;
    }
    return outage.faults().stream().allMatch(fault -> waitsForOperator(cluster.file(), fault));
  }

  private static boolean waitsForOperator(GivenFile shipped, String fault) {
    return fault.contains(", start of ") && shipped.text().contains("x-drover-retry-after: 0");
  }

  static Stream<StarterFile> starters() {
    return Stream.of(StarterFile.values()).filter(starter -> maySelect(prefix(starter)));
  }

  private static String prefix(StarterFile starter) {
    return "starter-" + Step.word(starter) + " pair: ";
  }

  @ParameterizedTest
  @MethodSource("starters")
  void eachRowOfAStarterAgreesWithTheDaemons(StarterFile starter, @TempDir Path folder)
      throws IOException, InputException {
    Exploration exploration =
        assertAgreement(starter.writeTo(folder), Topology.PAIR, prefix(starter));

    assertThat(exploration.result()).isEqualTo(Exploration.Result.PASSED);
  }

  @Test
  void addressOfAPairWithoutFencingIsDownOnceItsMachineIsLost() throws InputException {
    GivenFile file =
        ShippedCluster.README
            .file()
            .withText(
                """
                cluster: unfenced
                nodes: [node1, node2]
                options: {fencing-enabled: false}
                resources:
                  - {primitive: address, agent: "ocf:heartbeat:IPaddr2", parameters: {ip: 192.0.2.10}, operations: {monitor: 10s}}
                """);
    Exploration exploration =
        assertAgreement(
            file,
            Topology.PAIR,
            fault ->
                fault.name().startsWith("node1 loses")
                    || isSelected("unfenced-address pair: ", fault));

    assertThat(exploration.outages().lasting().get(0).faults())
        .containsExactly("node1 loses power", "node1 loses its network");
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
        assertAgreement(unfenced, Topology.PAIR, fault -> losses.contains(fault.kind()));

    assertThat(exploration.result()).isEqualTo(Exploration.Result.STAYS_DOWN);
    assertThat(exploration.coverage().isComplete()).isTrue();
    assertThat(avoidableOutages(exploration).flatMap(outage -> outage.faults().stream()))
        .contains("pcmk1 loses power");
  }

  private static boolean isSelected(String prefix, Fault fault) {
    return SELECTED.matcher(prefix + fault.name()).matches();
  }

  private static Exploration assertAgreement(GivenFile file, Topology topology, String prefix)
      throws InputException {
    return assertAgreement(file, topology, fault -> isSelected(prefix, fault));
  }

  private static Exploration assertAgreement(
      GivenFile given, Topology topology, Predicate<Fault> isSelected) throws InputException {
    Setup setup = topology.setup(given);
    GivenFile file = setup.file();
    ClusterState read = ClusterFileReader.read(file.text(), file.path());
    ClusterState state =
        new ClusterState(
            StatedWitnesses.state(read.configuration(), topology.witnesses), read.status());
    // As in the command, each thread has its own.
    ThreadLocal<IdlePeriodScheduler> schedulers =
        ThreadLocal.withInitial(() -> new IdlePeriodScheduler(file.scheduler()));
    TransitionPlanner planner =
        (cluster, now) -> schedulers.get().decideWithAgentCalls(cluster, now);
    StartingPoint start =
        StartingPoint.of("shipped", state, ScenarioReader.DEFAULT_START_TIME, planner);
    Exploration exploration =
        Explorer.explore(
            planner,
            start,
            new Explorer.Limits(1, 10_000, Duration.ofHours(1), 1),
            (faults, done, total, findings) -> {},
            isSelected);

    assertThat(exploration.table().rows()).isNotEmpty();
    List<String> disagreements =
        new RowComparison(
                setup,
                new DecisionCache(planner, read.configuration()),
                start.scenario(),
                exploration.table())
            .findDisagreements();
    assertTrue(disagreements.isEmpty(), () -> String.join("\n", disagreements));
    return exploration;
  }
}
