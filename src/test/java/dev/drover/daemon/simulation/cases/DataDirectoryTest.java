package dev.drover.daemon.simulation.cases;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.drover.daemon.simulation.GivenFile;
import dev.drover.daemon.simulation.Operator;
import dev.drover.daemon.simulation.ScriptedCluster;
import dev.drover.daemon.simulation.Setup;
import dev.drover.daemon.simulation.SimulatedDatabase;
import dev.drover.format.InputException;
import dev.drover.levels.TestLevel;
import dev.drover.model.fact.ExaminationKind;
import dev.drover.model.plan.ExaminationResult;
import dev.drover.protocol.ClusterMessage.CommandResponse;
import dev.drover.protocol.OperatorRequest;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Gives the clients of the starter for ICON two databases. The cluster checks their votes. */
@Tag(TestLevel.SWEEPS)
class DataDirectoryTest {
  private static final GivenFile STARTER =
      GivenFile.at("src/test/simulation/validators/quick-start.yaml");
  private static final String WITHOUT_OPTION =
      STARTER.text().replaceFirst("x-drover-data-directory: .*", "");
  private static final Duration PAUSE = Duration.ofSeconds(30);
  private static final Duration LONG_WAIT = Duration.ofMinutes(3);
  private static final String READY = "Every service can fail over";

  private ScriptedCluster cluster;
  private String active;
  private String backup;

  private void start(String text) throws InputException {
    cluster = new ScriptedCluster(Setup.of(1, STARTER.withText(text), Set.of()));
    cluster.simulation.monitorsReadiness = true;
    cluster.boot("pcmk1", "pcmk2");
    cluster.awaitLeader();
    apply(text);
    cluster.await("a node signs", () -> signs("pcmk1") || signs("pcmk2"));
    active = signs("pcmk1") ? "pcmk1" : "pcmk2";
    backup = signs("pcmk1") ? "pcmk2" : "pcmk1";
    cluster.runFor(PAUSE);
  }

  @AfterEach
  void closeCluster() {
    cluster.close();
  }

  /** The simulated fence agent lacks the parameters of a real one. */
  private void apply(String text) {
    cluster.succeed("config-apply", Map.of("name", "cluster.yaml", "text", text, "force", "yes"));
  }

  private boolean signs(String node) {
    return cluster.machine(node).signer.canSign();
  }

  private SimulatedDatabase databaseOn(String node) {
    return cluster.machine(node).database;
  }

  private void moveFollower() {
    databaseOn(backup).moveFollower(cluster.simulation.chain);
    cluster.runFor(PAUSE);
  }

  private void evacuateActiveNode() {
    cluster.succeed("amend", Operator.nodeAttribute(active, "standby", "true"));
    cluster.runFor(LONG_WAIT);
  }

  private CommandResponse switchOver() {
    OperatorRequest.Encoded request =
        new OperatorRequest.BeginSwitchover("validator", null, LONG_WAIT, false, false).encode();
    return cluster.send(request.verb(), request.arguments().values());
  }

  private String status() {
    return cluster.status().replaceAll("\\s+", " ");
  }

  private void examineBackupWith(@Nullable ExaminationResult result) {
    cluster.machine(backup).examinations.results =
        each ->
            each.subject().kind() == ExaminationKind.DATABASE ? result : ExaminationResult.PASSED;
    cluster.runFor(LONG_WAIT);
  }

  @Test
  void onlyTheOptionPreventsASecondVote() throws InputException {
    start(WITHOUT_OPTION);
    moveFollower();
    assertThatThrownBy(this::evacuateActiveNode).hasMessageContaining("signed-once");

    start(STARTER.text());
    moveFollower();
    evacuateActiveNode();
    assertThat(signs(backup)).isFalse();
  }

  @Test
  void followerInAnotherDirectoryIsReportedAndRefusesASwitchover() throws InputException {
    start(STARTER.text());
    assertThat(status()).contains("Nothing is wrong", READY);
    long stops = cluster.countCalls("stop");

    moveFollower();

    String cause =
        "follower on %s has its database in /srv/copy, not in /var/lib/goloop".formatted(backup);
    assertThat(status()).contains(cause, "Its blocks do not count").doesNotContain(READY);
    CommandResponse response = switchOver();
    assertThat(response.exitCode()).isEqualTo(CommandResponse.REJECTED);
    assertThat(response.text()).contains(cause);
    cluster.runFor(LONG_WAIT);
    assertThat(cluster.countCalls("stop")).isEqualTo(stops);
  }

  @Test
  void failoverWaitsUntilTheFollowerIsRepaired() throws InputException {
    start(STARTER.text());
    moveFollower();

    cluster.cutPower(active);
    cluster.runFor(LONG_WAIT);
    assertThat(signs(backup)).isFalse();
    assertThat(status())
        .contains("reports no block time that counts", "has its database in /srv/copy");

    databaseOn(backup).repair();
    cluster.await("the backup signs", () -> signs(backup));
  }

  @Test
  void newOptionAppliesToTheRunningFollowerAndRestartsNothing() throws InputException {
    start(WITHOUT_OPTION);
    moveFollower();
    long changes = cluster.countCalls("stop") + cluster.countCalls("start");

    apply(STARTER.text());
    cluster.awaitProblem("has its database in /srv/copy");

    assertThat(cluster.countCalls("stop") + cluster.countCalls("start")).isEqualTo(changes);
    evacuateActiveNode();
    assertThat(signs(backup)).isFalse();
  }

  @Test
  void runningSignerInAnotherDirectoryIsOnlyReported() throws InputException {
    start(STARTER.text());
    long stops = cluster.countCalls("stop");

    databaseOn(active).moveSigner(cluster.simulation.chain);
    cluster.runFor(LONG_WAIT);

    assertThat(status()).contains("validator on " + active + " has its database in /srv/copy");
    assertThat(cluster.countCalls("stop")).isEqualTo(stops);
  }

  @Test
  void signerWhoseUnitShowsAnotherDirectoryStartsOnlyAfterItsRepair() throws InputException {
    start(STARTER.text());
    databaseOn(backup).moveSigner(cluster.simulation.chain);
    examineBackupWith(ExaminationResult.failed("the signer would have its database in /srv/copy"));
    assertThat(switchOver().text()).contains("would have its database in /srv/copy");

    cluster.cutPower(active);
    cluster.runFor(LONG_WAIT);
    assertThat(signs(backup)).isFalse();
    assertThat(status()).contains("would have its database in /srv/copy");

    databaseOn(backup).repair();
    examineBackupWith(ExaminationResult.PASSED);
    assertThat(signs(backup)).isTrue();
  }

  @Test
  void nodeThatCannotLookSaysSoAndStillTakesOver() throws InputException {
    start(STARTER.text());
    databaseOn(backup).isHidden = true;
    examineBackupWith(null);
    assertThat(status()).contains("cannot see whether follower on " + backup, READY);

    cluster.cutPower(active);

    cluster.await("the backup signs", () -> signs(backup));
  }
}
