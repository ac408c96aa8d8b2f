package dev.drover.daemon.simulation.cases;

import static dev.drover.daemon.simulation.cases.IconPair.READY;
import static dev.drover.daemon.simulation.cases.IconPair.STARTER;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.drover.daemon.simulation.Operator;
import dev.drover.daemon.simulation.ScriptedCluster;
import dev.drover.format.InputException;
import dev.drover.levels.TestLevel;
import dev.drover.model.fact.ExaminationKind;
import dev.drover.model.plan.ExaminationResult;
import dev.drover.protocol.ClusterMessage.CommandResponse;
import java.time.Duration;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Gives the clients of the starter for ICON two databases. The cluster checks their votes. */
@Tag(TestLevel.SWEEPS)
class DataDirectoryTest {
  private static final String WITHOUT_OPTION =
      STARTER.text().replaceFirst("x-drover-data-directory: .*", "");
  private static final Duration PAUSE = Duration.ofSeconds(30);
  private static final Duration LONG_WAIT = Duration.ofMinutes(3);

  private IconPair pair;
  private ScriptedCluster cluster;
  private String active;
  private String backup;

  private void start(String text) throws InputException {
    pair = new IconPair(text);
    cluster = pair.cluster;
    active = pair.active;
    backup = pair.backup;
  }

  @AfterEach
  void closeCluster() {
    pair.close();
  }

  private void moveFollower() {
    pair.databaseOn(backup).moveFollower(cluster.simulation.chain);
    cluster.runFor(PAUSE);
  }

  private void evacuateActiveNode() {
    cluster.succeed("amend", Operator.nodeAttribute(active, "standby", "true"));
    cluster.runFor(LONG_WAIT);
  }

  private void examineBackupWith(@Nullable ExaminationResult result) {
    pair.examineWith(backup, ExaminationKind.DATABASE, result);
  }

  @Test
  void onlyTheOptionPreventsASecondVote() throws InputException {
    start(WITHOUT_OPTION);
    moveFollower();
    assertThatThrownBy(this::evacuateActiveNode).hasMessageContaining("signed-once");

    start(STARTER.text());
    moveFollower();
    evacuateActiveNode();
    assertThat(pair.signs(backup)).isFalse();
  }

  @Test
  void followerInAnotherDirectoryIsReportedAndRefusesASwitchover() throws InputException {
    start(STARTER.text());
    assertThat(pair.status()).contains("Nothing is wrong", READY);
    long stops = cluster.countCalls("stop");

    moveFollower();

    String cause =
        "follower on %s has its database in /srv/copy, not in /var/lib/goloop".formatted(backup);
    assertThat(pair.status()).contains(cause, "Its blocks do not count").doesNotContain(READY);
    CommandResponse response = pair.switchOver();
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
    assertThat(pair.signs(backup)).isFalse();
    assertThat(pair.status())
        .contains("reports no block time that counts", "has its database in /srv/copy");

    pair.databaseOn(backup).repair();
    cluster.await("the backup signs", () -> pair.signs(backup));
  }

  @Test
  void newOptionAppliesToTheRunningFollowerAndRestartsNothing() throws InputException {
    start(WITHOUT_OPTION);
    moveFollower();
    long changes = cluster.countCalls("stop") + cluster.countCalls("start");

    pair.apply(STARTER.text());
    cluster.awaitProblem("has its database in /srv/copy");

    assertThat(cluster.countCalls("stop") + cluster.countCalls("start")).isEqualTo(changes);
    evacuateActiveNode();
    assertThat(pair.signs(backup)).isFalse();
  }

  @Test
  void runningSignerInAnotherDirectoryIsOnlyReported() throws InputException {
    start(STARTER.text());
    long stops = cluster.countCalls("stop");

    pair.databaseOn(active).moveSigner(cluster.simulation.chain);
    cluster.runFor(LONG_WAIT);

    assertThat(pair.status()).contains("validator on " + active + " has its database in /srv/copy");
    assertThat(cluster.countCalls("stop")).isEqualTo(stops);
  }

  @Test
  void signerReturnsToItsOtherDirectoryOnlyAfterACleanup() throws InputException {
    start(STARTER.text());
    pair.databaseOn(active).moveSigner(cluster.simulation.chain);
    cluster.runFor(PAUSE);
    cluster.cutPower(active).run();
    cluster.await("the backup signs", () -> pair.signs(backup));
    cluster.runFor(LONG_WAIT);
    assertThat(pair.status()).contains("when it last ran on " + active).doesNotContain(READY);

    cluster.succeed("amend", Operator.nodeAttribute(backup, "standby", "true"));
    cluster.runFor(LONG_WAIT);
    assertThat(pair.signs(active)).isFalse();

    pair.databaseOn(active).repair();
    cluster.succeed("cleanup", Map.of("resource", "validator"));
    cluster.await("it signs again", () -> pair.signs(active));
  }

  @Test
  void signerWhoseUnitShowsAnotherDirectoryStartsOnlyAfterItsRepair() throws InputException {
    start(STARTER.text());
    pair.databaseOn(backup).moveSigner(cluster.simulation.chain);
    examineBackupWith(ExaminationResult.failed("the signer would have its database in /srv/copy"));
    assertThat(pair.switchOver().text()).contains("would have its database in /srv/copy");

    cluster.cutPower(active);
    cluster.runFor(LONG_WAIT);
    assertThat(pair.signs(backup)).isFalse();
    assertThat(pair.status()).contains("would have its database in /srv/copy");

    pair.databaseOn(backup).repair();
    examineBackupWith(ExaminationResult.PASSED);
    assertThat(pair.signs(backup)).isTrue();
  }

  @Test
  void nodeThatCannotLookSaysSoAndStillTakesOver() throws InputException {
    start(STARTER.text());
    pair.databaseOn(backup).isHidden = true;
    examineBackupWith(null);
    assertThat(pair.status()).contains("cannot see whether follower on " + backup, READY);

    cluster.cutPower(active);

    cluster.await("the backup signs", () -> pair.signs(backup));
  }
}
