package dev.drover.daemon.simulation.days;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.controller.TransitionPlanner;
import dev.drover.daemon.simulation.GivenFile;
import dev.drover.daemon.simulation.Setup;
import dev.drover.daemon.simulation.SimulatedCluster;
import dev.drover.daemon.simulation.Step;
import dev.drover.format.InputException;
import dev.drover.format.yaml.ClusterFileReader;
import dev.drover.levels.TestLevel;
import dev.drover.model.config.StatedWitnesses;
import dev.drover.model.status.ClusterState;
import dev.drover.simulator.ScenarioSimulator;
import dev.drover.simulator.StepReport;
import dev.drover.simulator.cluster.SimulatedMachines;
import dev.drover.simulator.exploration.StartingPoint;
import dev.drover.simulator.reader.ScenarioReader;
import dev.drover.simulator.scenario.Scenario;
import dev.drover.simulator.scenario.ScenarioEvent;
import dev.drover.simulator.scenario.ScenarioEvent.NodeEvent;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Compares the simulator with daemons in faults that {@code explore} does not try by themselves.
 */
@Tag(TestLevel.SWEEPS)
class PartialFaultsMatchDaemonsTest {
  private static final Duration SETTLING_TIME = Duration.ofSeconds(60);

  @TempDir Path folder;

  @ParameterizedTest
  @CsvSource({
    "WITNESS, node1, node2",
    "WITNESS, node1, " + Setup.WITNESS,
    "WITNESS, node2, " + Setup.WITNESS,
    "THREE_MEMBERS, node1, node2",
    "THREE_MEMBERS, node1, third",
    "THREE_MEMBERS, node2, third"
  })
  void onlyAMemberThatTheLeaderDoesNotReachIsFenced(Topology topology, String one, String other)
      throws IOException, InputException {
    Setup setup = topology.setup(StarterFile.SERVICE.writeTo(folder));
    List<String> nodes = setup.file().nodeNames();
    try (SimulatedCluster daemons = boot(setup)) {
      String leader =
          nodes.stream()
              .filter(name ->
                  daemons.machine(name).member().map(member -> member.activeLeader()).isPresent())
              .findFirst()
              .orElseThrow();
      Step cut =
          new Step(daemons.time.millis(), Step.Trigger.NOW, Step.Kind.SEPARATE, one, other, 0);
      daemons.faults.begin(cut, daemons.machine(one));
      daemons.time.runFor(SETTLING_TIME.multipliedBy(2));

      ScenarioSimulator simulator = settle(setup.file(), topology);
      for (int i = 0; i < nodes.indexOf(leader); i++) {
        run(simulator, new ScenarioEvent.LeaderChanges());
      }
      StepReport step = run(simulator, new ScenarioEvent.LinkBreaks(one, other));

      assertThat(simulator.machines().poweredOff()).isEqualTo(daemons.powerSwitch.fencedNodes);
      assertThat(SimulatedMachines.rolesByMachine(step.servicesAfter(), "gitea").keySet())
          .hasSize(1)
          .containsExactlyElementsOf(hostsOf("gitea", daemons));
    }
  }

  @Test
  void memberThatTookOverKeepsItsCopyWhenTheOtherDaemonReturns()
      throws IOException, InputException {
    Setup setup = Topology.PAIR.setup(StarterFile.UNFENCED_PROXY.writeTo(folder));
    try (SimulatedCluster daemons = boot(setup)) {
      daemons.machine("node1").killDaemonAndStartWithin(SETTLING_TIME.plusSeconds(10));
      daemons.time.runFor(SETTLING_TIME);
      assertThat(hostsOf("address", daemons)).containsExactly("node1", "node2");

      assertThat(
              daemons.time.runUntil(
                  () -> !hostsOf("address", daemons).contains("node2"), SETTLING_TIME))
          .isFalse();
      assertThat(hostsOf("address", daemons)).containsExactly("node2");
    }
    ScenarioSimulator simulator = settle(setup.file(), Topology.PAIR);
    run(simulator, new NodeEvent.DaemonFails("node1"));

    StepReport step = run(simulator, new NodeEvent.AnswersAgain("node1"));

    assertThat(step.performedActions())
        .noneMatch(action -> action.stops("address", List.of("node2")));
    assertThat(SimulatedMachines.rolesByMachine(step.servicesAfter(), "address"))
        .containsOnlyKeys("node2");
  }

  private static SimulatedCluster boot(Setup setup) {
    SimulatedCluster daemons =
        new SimulatedCluster(
            setup, Boolean.getBoolean("drover.trace") ? System.out::println : line -> {});
    daemons.powerSwitch.leavesOff = true;
    daemons.boot();
    daemons.time.runFor(SETTLING_TIME);
    return daemons;
  }

  private static List<String> hostsOf(String service, SimulatedCluster daemons) {
    return daemons.setup.file().nodeNames().stream()
        .filter(name -> daemons.machine(name).services.runs(service))
        .toList();
  }

  private static ScenarioSimulator settle(GivenFile file, Topology topology) throws InputException {
    ClusterState read = ClusterFileReader.read(file.text(), file.path());
    ClusterState state =
        new ClusterState(
            StatedWitnesses.state(read.configuration(), topology.witnesses), read.status());
    TransitionPlanner planner = file.scheduler()::decideWithAgentCalls;
    Scenario start =
        StartingPoint.of("test", state, ScenarioReader.DEFAULT_START_TIME, planner).scenario();
    ScenarioSimulator simulator = new ScenarioSimulator(planner, start);
    start.steps().forEach(simulator::runUnchecked);
    return simulator;
  }

  private static StepReport run(ScenarioSimulator simulator, ScenarioEvent event) {
    return simulator.runUnchecked(new Scenario.Step("event", List.of(event), List.of()));
  }
}
