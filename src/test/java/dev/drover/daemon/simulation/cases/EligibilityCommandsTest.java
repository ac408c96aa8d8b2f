package dev.drover.daemon.simulation.cases;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.daemon.simulation.ClusterFile;
import dev.drover.daemon.simulation.CommandCluster;
import dev.drover.daemon.simulation.Setup;
import dev.drover.daemon.simulation.SimulatedCluster;
import dev.drover.daemon.simulation.SimulatedServices.State;
import dev.drover.protocol.ClusterMessage.CommandResponse;
import java.io.InterruptedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Operates a pair whose primary on n1 has noted which data is eligible. */
class EligibilityCommandsTest {
  private static final Setup PAIR = Setup.of(2, 0, Setup.Feature.PROMOTABLE);
  private static final String NOTE = "n1,running,7";
  private static final String WAITING = "commits wait for a synchronous standby";

  @TempDir Path folder;
  private CommandCluster cluster;
  private SimulatedCluster simulation;
  private EligibilityTool primary;
  private EligibilityTool standby;

  @BeforeEach
  void start() throws Exception {
    cluster = CommandCluster.withSimulatedAgents(PAIR, folder);
    simulation = cluster.simulation();
    cluster.start();
    String text = new ClusterFile(PAIR).edit("prefer=n1+prefer-primary=n1").text();
    succeed("config apply --force " + Files.writeString(folder.resolve("cluster.yaml"), text));
    awaitPrimary("n1");
    primary = new EligibilityTool(simulation, "n1");
    standby = new EligibilityTool(simulation, "n2");
    assertThat(primary.writeNote("", NOTE).exitCode()).isZero();
  }

  @AfterEach
  void close() {
    cluster.close();
  }

  @ParameterizedTest
  @CsvSource({
    "property set maintenance-mode=true, property unset maintenance-mode",
    "node maintenance n1, node unmaintenance n1",
    "resource unmanage db-clone, resource manage db-clone"
  })
  void standbyOfAnUnmanagedPrimaryIsEligibleOnlyAfterTheNextWrite(String begin, String end) {
    succeed(begin);

    assertThat(primary.read().marked()).containsExactly("n2");
    assertThat(primary.read().version()).contains("-paused-[" + NOTE + "]");
    assertThat(primary.writeNote("", NOTE).text()).contains("is not managed");
    assertThat(run("status")).doesNotContain("only one copy");

    String paused = primary.read().version();
    succeed(end);

    assertThat(primary.read().marked()).containsExactly("n2");
    assertThat(primary.read().version()).contains("-resumed-[" + NOTE + "]");
    assertThat(primary.write(paused, "").exitCode()).isEqualTo(CommandResponse.REJECTED);
    assertThat(primary.writeNote("", NOTE).exitCode()).isZero();
  }

  @Test
  void maintenanceOfTheStandbyLeavesTheRecord() {
    String version = primary.read().version();

    succeed("node maintenance n2");

    assertThat(primary.query().text()).isEqualTo(version);
  }

  @Test
  void primaryThatIsLostInAMaintenanceIsReplacedOnlyWhenThatIsAccepted()
      throws InterruptedIOException {
    succeed("property set maintenance-mode=true");
    simulation.machine("n1").powerOff();
    pass(30);
    succeed("stonith confirm --it-is-off n1");
    succeed("property unset maintenance-mode");
    pass(45);

    assertThat(stateOn("n2")).isNotEqualTo(State.PROMOTED);
    assertThat(run("status")).contains("drover resource accept-data db n2");

    assertThat(run("resource accept-data db n1")).contains("once that node is back");
    succeed("resource accept-data db-clone n2");

    awaitPrimary("n2");
    assertThat(standby.read().version()).contains("[accepted]");
    assertThat(standby.read().marked()).containsExactly("n1");
  }

  @Test
  void dataIsNotAcceptedBesideAPrimary() {
    String before = primary.query().text();

    assertThat(run("resource accept-data db n2")).startsWith("1").contains("is promoted on n1");
    assertThat(run("resource accept-data db n9")).doesNotStartWith("0").contains("n9");
    assertThat(primary.query().text()).isEqualTo(before);
  }

  @Test
  void instanceLiftsOnlyItsOwnMarkAndOnlyWithoutAPrimary() throws InterruptedIOException {
    assertThat(primary.writeNote("n1 n2", NOTE).exitCode()).isZero();
    assertThat(standby.writeNote("n1", NOTE).text()).contains("not promoted on n2");

    succeed("node standby n1");

    assertThat(standby.writeNote("", NOTE).exitCode()).isEqualTo(CommandResponse.REJECTED);
    assertThat(stateOn("n2")).isEqualTo(State.STARTED);
    assertThat(standby.writeNote("n1", NOTE).exitCode()).isZero();
    awaitPrimary("n2");
  }

  @Test
  void waitIsTheFirstProblemAndItsCommandMarksTheStandby() {
    succeed("property set maintenance-mode=true");
    reportWaiting();

    assertThat(run("status")).containsSubsequence(WAITING, "drover resource continue-alone db");

    succeed("property unset maintenance-mode");
    assertThat(primary.writeNote("", NOTE).exitCode()).isZero();
    succeed("resource continue-alone db");

    assertThat(primary.read().marked()).containsExactly("n2");
    assertThat(primary.read().version()).contains("-released-[" + NOTE + "]");
  }

  @Test
  void waitWithoutALeaderNamesTheConfirmation() {
    cluster.breakFencing();
    simulation.machine("n2").powerOff();
    pass(20);
    reportWaiting();

    assertThat(run("status"))
        .containsSubsequence(
            WAITING, "has no leader", "stonith confirm --it-is-off n2", "no quorum");
  }

  private void reportWaiting() {
    primary.await(
        primary.begin(
            Map.of(
                "do",
                "set",
                "scope",
                "transient",
                "node",
                "n1",
                "name",
                "outage-db",
                "value",
                WAITING,
                "private",
                "true")));
    pass(1);
  }

  private State stateOn(String node) {
    return simulation.machine(node).services.state("db");
  }

  private void awaitPrimary(String node) throws InterruptedIOException {
    cluster.waitUntil(node + " is the primary", () -> stateOn(node) == State.PROMOTED);
    pass(20);
  }

  private void pass(int seconds) {
    simulation.time.runFor(Duration.ofSeconds(seconds));
  }

  private void succeed(String command) {
    assertThat(run(command)).startsWith("0");
    pass(5);
  }

  private String run(String command) {
    return cluster.run("ann", List.of(command.split(" "))).replaceAll("\\s+", " ");
  }
}
