package dev.drover.daemon.simulation.cases;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.daemon.simulation.GivenFile;
import dev.drover.daemon.simulation.Operator;
import dev.drover.daemon.simulation.ScriptedCluster;
import dev.drover.daemon.simulation.Setup;
import dev.drover.daemon.simulation.SimulatedRequests;
import dev.drover.daemon.simulation.Step;
import dev.drover.format.InputException;
import dev.drover.levels.TestLevel;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests what daemons in virtual time do about the keys with which clients answer. */
@Tag(TestLevel.SWEEPS)
class ValidatorKeyTest {
  private static final GivenFile PAIR =
      GivenFile.at("src/test/simulation/validators/peer-and-citizen.yaml");
  private static final GivenFile ROLES =
      GivenFile.at("src/test/simulation/validators/role-commands.yaml");
  private static final Duration INTERVAL = Duration.ofSeconds(5);
  private static final Duration PAUSE = Duration.ofSeconds(30);
  private static final String DETECTION = "answers with the validator's key";
  private static final String OTHER_SIGNER = "another signer was detected";
  private static final String SHARED_KEY = "reports the same key";

  private ScriptedCluster cluster;

  private void start(GivenFile file) {
    cluster = new ScriptedCluster(Setup.of(1, file, Set.of()));
    cluster.boot("pcmk1", "pcmk2");
    cluster.awaitLeader();
    cluster.runFor(INTERVAL);
    cluster.succeed("config-apply", forced(file.text()));
    cluster.await("a node signs", () -> signs("pcmk1") || signs("pcmk2"));
    if (!signs("pcmk1")) {
      setAttribute("pcmk2", "standby", true);
      setAttribute("pcmk2", "standby", false);
    }
    cluster.runFor(PAUSE);
  }

  @AfterEach
  void closeCluster() {
    cluster.close();
  }

  /** The simulated fence agent lacks the parameters of a real one. */
  private static Map<String, String> forced(String text) {
    return Map.of("name", "cluster.yaml", "text", text, "force", "yes");
  }

  private boolean signs(String node) {
    return cluster.machine(node).signer.canSign();
  }

  private SimulatedRequests clientOn(String node) {
    return cluster.machine(node).services.requests;
  }

  private void setAttribute(String node, String name, boolean value) {
    cluster.succeed("amend", Operator.nodeAttribute(node, name, Boolean.toString(value)));
    cluster.runFor(PAUSE);
  }

  private void cleanUp(String resource) {
    cluster.succeed("cleanup", Map.of("resource", resource));
    cluster.runFor(PAUSE);
  }

  @Test
  void followerWithTheKeyStaysStoppedUntilACleanup() {
    start(PAIR);
    long starts = cluster.countCalls("start ctzservice");
    clientOn("pcmk2").followerHasKey = true;
    cluster.runFor(INTERVAL);
    assertThat(cluster.isRunning("ctzservice", "pcmk2")).isFalse();
    cluster.runFor(PAUSE);
    assertThat(signs("pcmk1")).isTrue();

    for (String node : List.of("pcmk2", "pcmk1")) {
      cluster.machine(node).reset();
      cluster.runFor(Duration.ofMinutes(6));
    }
    assertThat(cluster.countCalls("start ctzservice")).isEqualTo(starts);
    cluster.awaitProblem("ctzservice on pcmk2 answered with the validator's key");

    clientOn("pcmk2").followerHasKey = false;
    cleanUp("ctzservice");
    assertThat(signs("pcmk1") || signs("pcmk2")).isTrue();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void lastSignerWaitsAfterItsOwnFollowerOnlyIfThatHadTheKey(boolean hasKey) {
    start(PAIR);
    cluster.begin(Step.Kind.HALT_CHAIN, "pcmk1");
    setAttribute("pcmk2", "standby", true);
    clientOn("pcmk1").followerHasKey = hasKey;
    long starts = cluster.countCalls("start ctzservice pcmk1");
    cluster.succeed(
        "config-apply", forced(PAIR.text().replace("priority: 10", "target-role: Stopped")));
    cluster.runFor(PAUSE);
    assertThat(cluster.countCalls("start ctzservice pcmk1")).isEqualTo(starts + 1);

    cluster.succeed("config-apply", forced(PAIR.text()));
    cluster.runFor(PAUSE);

    assertThat(signs("pcmk1")).isEqualTo(!hasKey);
  }

  @Test
  void detectionDuringTheStartOfTheSignerIsNoRefusalOfThatStart() {
    start(PAIR);
    clientOn("pcmk1").followerHasKey = true;
    cluster.machine("pcmk2").services.callTimes.put("start peerservice", Duration.ofSeconds(15));

    cluster.begin(Step.Kind.SWITCHOVER, "pcmk2", "Peer");
    cluster.awaitProblem("It stays stopped");

    assertThat(cluster.status()).doesNotContain("safety gate");
    cluster.awaitLog("peerservice on pcmk2: monitor succeeded");
    cluster.runFor(PAUSE);
    assertThat(signs("pcmk2")).isTrue();
    assertThat(cluster.log()).doesNotContain("safety gate");
  }

  @Test
  void cleanupBeforeTheFollowerHasStoppedEndsNothing() {
    start(PAIR);
    cluster.machine("pcmk2").services.callTimes.put("stop ctzservice", Duration.ofSeconds(15));
    clientOn("pcmk2").followerHasKey = true;
    cluster.awaitProblem("It has not stopped yet");

    cleanUp("ctzservice");

    cluster.awaitProblem("It stays stopped");
    assertThat(cluster.countLogLines(DETECTION)).isOne();
    assertThat(signs("pcmk1")).isTrue();
  }

  @Test
  void keyThatOutlastsTheFollowerStopsTheSignerWhichThenNeedsANewBlock() {
    start(PAIR);
    clientOn("pcmk2").hasStrayClient = true;
    cluster.runFor(INTERVAL.multipliedBy(2));
    assertThat(signs("pcmk1")).isFalse();
    cluster.awaitProblem(OTHER_SIGNER);

    cluster.runFor(PAUSE);
    Runnable resume = cluster.begin(Step.Kind.HALT_CHAIN, "pcmk1");
    clientOn("pcmk2").hasStrayClient = false;
    cleanUp("ctzservice");
    cleanUp("peerservice");
    assertThat(signs("pcmk1") || signs("pcmk2")).isFalse();

    resume.run();
    cluster.await("a node signs", () -> signs("pcmk1") || signs("pcmk2"));
  }

  @Test
  void keyThatHasAnsweredInMaintenanceMakesTheLastSignerWait() {
    start(PAIR);
    cluster.begin(Step.Kind.HALT_CHAIN, "pcmk1");
    setAttribute("pcmk2", "maintenance", true);
    clientOn("pcmk2").hasStrayClient = true;
    setAttribute("pcmk1", "standby", true);
    clientOn("pcmk2").hasStrayClient = false;
    setAttribute("pcmk2", "maintenance", false);

    setAttribute("pcmk1", "standby", false);

    assertThat(signs("pcmk1")).isFalse();
  }

  @Test
  void answerThatArrivesDuringTheStopOfTheFollowerCounts() {
    start(PAIR);
    cluster.machine("pcmk2").services.callTimes.put("stop ctzservice", Duration.ofSeconds(15));
    clientOn("pcmk2").keyDelay = Duration.ofMillis(4900);
    cluster.runFor(INTERVAL);
    cluster.succeed("amend", Operator.nodeAttribute("pcmk2", "standby", "true"));
    cluster.awaitCall("stop ctzservice pcmk2");

    clientOn("pcmk2").followerHasKey = true;

    cluster.awaitLog(DETECTION);
  }

  @Test
  void maintenanceOnlyReportsTheKey() {
    start(PAIR);
    setAttribute("pcmk2", "maintenance", true);
    long stops = cluster.countCalls("stop");
    clientOn("pcmk2").followerHasKey = true;
    cluster.runFor(PAUSE);
    cluster.awaitProblem("The key of peerservice answers on pcmk2");
    assertThat(cluster.countCalls("stop")).isEqualTo(stops);

    setAttribute("pcmk2", "maintenance", false);

    assertThat(cluster.isRunning("ctzservice", "pcmk2")).isFalse();
    assertThat(signs("pcmk1")).isTrue();
  }

  @Test
  void signerWithAnotherKeyOrWithoutAnAnswerIsOnlyReported() {
    start(PAIR);
    clientOn("pcmk1").signerLacksKey = true;
    cluster.awaitProblem("peerservice on pcmk1 has loaded another key");

    clientOn("pcmk1").isRefusing = true;
    cluster.runFor(INTERVAL);

    assertThat(cluster.status()).doesNotContain("has loaded").contains("does not report its key");
    assertThat(signs("pcmk1")).isTrue();
  }

  @Test
  void lateAnswerOfTheSignerIsNotAttributedToWhatPrecededIt() {
    start(PAIR);
    clientOn("pcmk1").keyDelay = Duration.ofMillis(4900);
    clientOn("pcmk2").keyDelay = Duration.ofMillis(4900);

    for (String node : List.of("pcmk1", "pcmk2")) {
      setAttribute(node, "standby", true);
      setAttribute(node, "standby", false);
    }

    assertThat(signs("pcmk1")).isTrue();
    assertThat(cluster.log()).doesNotContain(DETECTION, OTHER_SIGNER);
  }

  @Test
  void onlyTheUnpromotedInstanceWithTheKeyIsStopped() {
    start(ROLES);
    clientOn("pcmk2").followerHasKey = true;
    cluster.runFor(PAUSE);
    assertThat(cluster.isRunning("validator", "pcmk2")).isFalse();
    assertThat(cluster.countCalls("demote validator pcmk1")).isZero();

    clientOn("pcmk2").followerHasKey = false;
    cleanUp("validators");

    assertThat(cluster.isRunning("validator", "pcmk2")).isTrue();
  }

  private static GivenFile withoutKeyOptions(String replacement) throws InputException {
    return PAIR.withText(
        PAIR.text()
            .replaceFirst("x-drover-validator-address: .*", replacement)
            .replaceFirst("x-drover-follower-key-file: .*", ""));
  }

  @Test
  void sharedKeyIsReportedWithoutAnAddressAndItsRemedyStopsTheFollower() throws InputException {
    start(withoutKeyOptions(""));
    for (String node : List.of("pcmk1", "pcmk2")) {
      setAttribute(node, "standby", true);
      setAttribute(node, "standby", false);
    }
    assertThat(cluster.status()).doesNotContain(SHARED_KEY);

    clientOn("pcmk2").followerHasKey = true;
    cluster.awaitProblem("The follower on pcmk2 reports the same key as peerservice");
    cluster.runFor(PAUSE);
    assertThat(cluster.isRunning("ctzservice", "pcmk2")).isTrue();
    assertThat(cluster.status())
        .contains(SHARED_KEY, "x-drover-validator-address=hx" + SimulatedRequests.VALIDATOR_DIGITS);

    cluster.succeed("config-apply", forced(PAIR.text()));
    cluster.runFor(PAUSE);
    assertThat(cluster.isRunning("ctzservice", "pcmk2")).isFalse();
    assertThat(cluster.status()).doesNotContain(SHARED_KEY);
    assertThat(signs("pcmk1")).isTrue();
  }

  @Test
  void sharedKeyIsNoProblemWithARemoteSigner() throws InputException {
    start(withoutKeyOptions(""));
    clientOn("pcmk2").followerHasKey = true;
    cluster.awaitStatus(SHARED_KEY);

    cluster.succeed(
        "config-apply", forced(withoutKeyOptions("x-drover-remote-signer: true").text()));
    cluster.runFor(PAUSE);

    assertThat(cluster.status()).contains("Nothing is wrong");
  }

  @Test
  void addressIsRejectedIfInvalidOrUnknownToAMember() {
    start(PAIR);
    assertThat(cluster.send("config-apply", forced(PAIR.text().replace(": hx", ": cx"))).text())
        .contains("expected `hx` and 40 hexadecimal digits");
  }
}
