package dev.drover.daemon.simulation.cases;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.daemon.simulation.ScriptedCluster;
import dev.drover.daemon.simulation.Setup;
import dev.drover.daemon.simulation.Setup.Feature;
import dev.drover.daemon.simulation.SimulatedExaminations;
import dev.drover.daemon.simulation.Step;
import dev.drover.levels.TestLevel;
import dev.drover.model.fact.ExaminationKind;
import dev.drover.model.plan.ExaminationResult;
import dev.drover.model.plan.ExaminationResult.Defect;
import dev.drover.protocol.ClusterMessage.CommandResponse;
import dev.drover.protocol.OperatorRequest;
import dev.drover.protocol.OperatorRequest.BeginSwitchover;
import dev.drover.protocol.OperatorRequest.PredictOutages;
import dev.drover.protocol.OperatorRequest.ShowReadiness;
import dev.drover.protocol.OperatorRequest.StopNodes;
import dev.drover.protocol.OperatorRequest.TestDevice;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Breaks the backup of simulated daemons, and reads what operators are told. */
@Tag(TestLevel.SWEEPS)
class ExaminationsTest {
  private static final String READY = "Nothing is wrong. Every service can fail over.";
  private static final String NO_KEY = "the key is missing";
  private static final String PROBLEM = "n2 is not ready for web: " + NO_KEY;
  private static final Duration ROUND = Duration.ofSeconds(90);
  private static final String FILE =
      """
      cluster: ring
      defaults: {resource: {resource-stickiness: 100}}
      nodes: [n1, n2]
      resources:
        - {primitive: web, agent: "ocf:test:web", parameters: {password: hunter22}, operations: {monitor: 10s}}
        - {primitive: power, agent: "stonith:fence_simulated", parameters: {pcmk_host_list: n1 n2}}
      constraints:
        - {locate: web, on: n1, score: 50}
      """;

  private final ScriptedCluster cluster =
      new ScriptedCluster(Setup.of(2, 0, Feature.NETWORK_CHECK));
  private final SimulatedExaminations backup = cluster.machine("n2").examinations;

  @BeforeEach
  void start() {
    cluster.simulation.monitorsReadiness = true;
    cluster.start(FILE);
    cluster.runFor(Duration.ofSeconds(25));
    assertThat(status()).startsWith(READY);
  }

  @AfterEach
  void close() {
    cluster.close();
  }

  private String status() {
    return cluster.succeed("status", Map.of("full", "yes")).replaceAll("\\s+", " ");
  }

  private String statusAfter(Duration time) {
    cluster.runFor(time);
    return status();
  }

  private CommandResponse send(OperatorRequest request) {
    return cluster.send(request.encode().verb(), request.encode().arguments().values());
  }

  private void breakBackup() {
    backup.results = examination -> ExaminationResult.failed(NO_KEY);
  }

  private void repairBackup() {
    backup.results = examination -> ExaminationResult.PASSED;
  }

  private static String withWeb(String settings) {
    return FILE.replace("primitive: web,", "primitive: web, " + settings + ",");
  }

  @Test
  void faultOutlastsACleanupButNotItsRepair() {
    assertThat(status())
        .contains(
            "n2, the agent of web: passed at",
            "n2, `validate-all` of web: assumed",
            "n2, the fencing of n1 by power: passed at",
            "n1, the `reach` addresses: passed at");
    breakBackup();
    assertThat(statusAfter(ROUND)).contains(PROBLEM, "web cannot fail over");
    cluster.succeed(
        OperatorRequest.verbOf(OperatorRequest.CleanUpResource.class), Map.of("resource", "web"));
    assertThat(statusAfter(Duration.ofSeconds(10))).contains(PROBLEM, "web cannot fail over");
    assertThat(cluster.events()).doesNotContain("no longer fails");
    repairBackup();
    assertThat(statusAfter(ROUND)).startsWith(READY);
    assertThat(cluster.countCalls("stop web")).isZero();
  }

  @Test
  void noticeOfAnAgentIsNotCalledAFailure() {
    ExaminationResult notice =
        ExaminationResult.of(List.of(new ExaminationResult.Defect("low disk", List.of(), true)));
    backup.results =
        examination ->
            examination.subject().kind() == ExaminationKind.VALIDATION
                ? notice
                : ExaminationResult.PASSED;
    cluster.apply(withWeb("options: {x-drover-examine: idle}"));

    assertThat(statusAfter(ROUND))
        .contains("n2, `validate-all` of web: passed at", "(notice: low disk)");
    assertThat(cluster.events()).contains("has a notice (low disk)");
  }

  @Test
  void switchoverIsRefusedAtOnce() {
    BeginSwitchover switchover =
        new BeginSwitchover("web", null, Duration.ofMinutes(5), false, false);
    breakBackup();
    assertThat(send(switchover).text()).contains("nothing was changed", PROBLEM);
    repairBackup();
    assertThat(send(switchover).succeeded()).isTrue();
  }

  @Test
  void plannedMoveIsWarnedOfAtOnce() {
    breakBackup();
    assertThat(send(new PredictOutages(new StopNodes(List.of("n1"), false, false).encode())).text())
        .contains("web would be down", PROBLEM);
  }

  @Test
  void waitDoesNotRelyOnAnEarlierResult() {
    assertThat(send(new ShowReadiness(true)).succeeded()).isTrue();
    breakBackup();
    assertThat(send(new ShowReadiness(true)).succeeded()).isFalse();
  }

  @Test
  void failoverIsStillTriedAndEndsTheFault() {
    breakBackup();
    cluster.runFor(ROUND);
    cluster.cutPower("n1");
    cluster.awaitRunning("web", "n2");
    assertThat(statusAfter(Duration.ofSeconds(10))).doesNotContain(NO_KEY);
    assertThat(cluster.events()).contains("no longer runs").doesNotContain("no longer fails");
  }

  @Test
  void hungExaminationFailsAndGivesWayToAStart() {
    backup.results = examination -> null;
    assertThat(statusAfter(Duration.ofSeconds(120))).contains("did not end within 10 s");
    cluster.await("an examination hangs", backup::isAnyRunning);
    cluster.begin(Step.Kind.STANDBY, "n1");
    cluster.awaitCall("start web n2");
    assertThat(backup.isAnyRunning()).isFalse();
  }

  @Test
  void restartedNodeIsNeverReadyByItsEarlierResults() {
    breakBackup();
    cluster.restart("n2");
    for (int i = 0; i < 100; i++) {
      cluster.runFor(Duration.ofMillis(300));
      assertThat(send(new ShowReadiness(false)).succeeded()).isFalse();
    }
    assertThat(status()).contains(PROBLEM);
  }

  @Test
  void newLeaderKeepsAFaultUntilItsRepair() {
    breakBackup();
    cluster.runFor(ROUND);
    cluster.begin(Step.Kind.KILL_DAEMON, cluster.awaitLeader()).run();
    assertThat(statusAfter(ROUND)).contains(PROBLEM);
    assertThat(cluster.events()).containsOnlyOnce("examination of");
    repairBackup();
    assertThat(statusAfter(ROUND)).doesNotContain(NO_KEY);
  }

  @Test
  void changingTextIsRecordedOnceAndWithoutSecrets() {
    backup.results =
        examination ->
            ExaminationResult.failed("hunter22 was refused at " + cluster.now().toMillis());
    assertThat(statusAfter(Duration.ofMinutes(5))).contains("*** was refused");
    assertThat(cluster.events()).containsOnlyOnce("examination of");
    assertThat(cluster.log()).doesNotContain("hunter22");
  }

  @Test
  void singleFailuresAreNotRecorded() {
    AtomicInteger runs = new AtomicInteger();
    backup.results =
        examination ->
            runs.incrementAndGet() % 2 == 1
                ? ExaminationResult.failed(NO_KEY)
                : ExaminationResult.PASSED;
    assertThat(statusAfter(Duration.ofMinutes(5))).startsWith(READY);
    assertThat(runs.get()).isBetween(6, 10);
    assertThat(cluster.events()).doesNotContain("examination of");
  }

  @Test
  void faultThatKeepsReturningStays() {
    AtomicInteger runs = new AtomicInteger();
    backup.results =
        examination ->
            runs.incrementAndGet() % 3 == 0
                ? ExaminationResult.PASSED
                : ExaminationResult.failed(NO_KEY);
    assertThat(statusAfter(Duration.ofMinutes(12))).contains(PROBLEM);
    assertThat(cluster.events().lines().filter(line -> line.contains("no longer fails")))
        .hasSize(2);
  }

  @Test
  void ownCheckRunsOnlyOnTheIdleNodeAndRestartsNoMonitor() {
    backup.results =
        examination ->
            examination.check().isPresent()
                ? ExaminationResult.failed("a typo")
                : ExaminationResult.PASSED;
    cluster.machine("n1").examinations.results = backup.results;
    long operations = cluster.countLogLines("web on n1");
    cluster.apply(withWeb("checks: {config: {command: nginx -t, role: Stopped}}"));
    assertThat(statusAfter(Duration.ofSeconds(10)))
        .contains("n2 is not ready for web: the check `config` fails: a typo")
        .doesNotContain("n1 is not ready");
    cluster.apply(FILE);
    assertThat(statusAfter(Duration.ofSeconds(5))).startsWith(READY);
    assertThat(cluster.countLogLines("web on n1")).isEqualTo(operations);
  }

  @Test
  void optionChoosesWhereTheAgentIsAsked() {
    cluster.machine("n1").examinations.results =
        examination ->
            ExaminationResult.of(
                List.of(
                    new Defect(
                        "role " + examination.options().get("drover-examination"),
                        List.of(),
                        true)));
    cluster.apply(withWeb("options: {x-drover-examine: always}"));
    assertThat(statusAfter(Duration.ofSeconds(10)))
        .contains("web on n1 needs attention: role Started", "Every service can fail over");
    cluster.machine("n1").examinations.results = examination -> ExaminationResult.failed("a typo");
    assertThat(statusAfter(ROUND))
        .contains("n1 is not ready for web", "web, after a failure on n1: runs on n2");
    breakBackup();
    cluster.apply(withWeb("options: {x-drover-examine: never}"));
    assertThat(statusAfter(ROUND)).startsWith(READY).contains("n2, the agent of web: assumed");
  }

  @Test
  void serviceNeedNotBeInstalledWhereItIsBanned() {
    breakBackup();
    cluster.apply(FILE + "  - {locate: web, on: n2, score: -INFINITY}\n");
    assertThat(statusAfter(ROUND)).startsWith("Nothing is wrong.").contains(NO_KEY);
  }

  @Test
  void brokenDeviceIsNoticedWithoutAMonitor() {
    Runnable repair = cluster.breakFencing();
    assertThat(statusAfter(Duration.ofMinutes(6)))
        .contains("n2 could not fence n1 with power", "n1 cannot be fenced");
    repair.run();
    assertThat(statusAfter(Duration.ofMinutes(6))).startsWith(READY);
    assertThat(cluster.simulation.powerSwitch.askedNodes).isEmpty();
  }

  @Test
  void resultOfATestIsRecorded() {
    Supplier<CommandResponse> test =
        () -> cluster.sendTo("n2", TestDevice.VERB, Map.of("device", "power"));
    Runnable repair = cluster.breakFencing();
    assertThat(test.get().succeeded()).isFalse();
    assertThat(statusAfter(Duration.ofSeconds(3)))
        .contains("n1 cannot be fenced")
        .doesNotContain("n1 could not fence");
    repair.run();
    assertThat(test.get().succeeded()).isTrue();
    assertThat(statusAfter(Duration.ofSeconds(3))).startsWith(READY);
    cluster.simulation.powerSwitch.reportsOff = true;
    assertThat(test.get().text()).contains("reports n1 as off");
    assertThat(status()).contains("reports n1 as off");
  }

  @Test
  void verifyChecksTheReachOfBothMembers() {
    String verb = OperatorRequest.VerifyConfiguration.VERB;
    assertThat(cluster.send(verb, Map.of()).text()).doesNotContain("reach address");
    try (ScriptedCluster without = ScriptedCluster.started(2)) {
      assertThat(without.send(verb, Map.of()).text())
          .contains("of n1 has no reach address", "of n2 has no reach address");
    }
  }

  @Test
  void switchoverWaitsForASlowCheck() {
    cluster.apply(withWeb("checks: {config: {command: nginx -t, role: Stopped, timeout: 20s}}"));
    cluster.runFor(Duration.ofSeconds(5));
    backup.results =
        examination -> examination.check().isPresent() ? null : ExaminationResult.PASSED;
    assertThat(send(new BeginSwitchover("web", null, Duration.ofMinutes(5), false, false)).text())
        .contains("nothing was changed", "did not end within 20 s");
  }

  @Test
  void switchoverIsRefusedIfTheExaminationsDoNotEnd() {
    String checks =
        IntStream.range(0, 5)
            .mapToObj("c%d: {command: nginx -t, role: Stopped, timeout: 30s}"::formatted)
            .collect(Collectors.joining(", "));
    cluster.apply(withWeb("checks: {" + checks + "}"));
    cluster.runFor(Duration.ofSeconds(5));
    backup.results =
        examination -> examination.check().isPresent() ? null : ExaminationResult.PASSED;
    assertThat(send(new BeginSwitchover("web", null, Duration.ofMinutes(5), false, false)).text())
        .contains("nothing was changed: the examinations have not ended");
  }

  @Test
  void failingDeviceIsAskedLessOftenUntilItWorks() {
    Runnable repair = cluster.breakFencing();
    cluster.runFor(Duration.ofMinutes(11));
    int asked = backup.countDeviceQuestions();
    cluster.runFor(Duration.ofMinutes(8));
    assertThat(backup.countDeviceQuestions()).isEqualTo(asked);
    repair.run();
    assertThat(statusAfter(Duration.ofMinutes(3))).startsWith(READY);
    cluster.runFor(Duration.ofMinutes(5));
    assertThat(backup.countDeviceQuestions()).isEqualTo(asked + 2);
  }

  @Test
  void deviceThatRefusesSessionsBrieflyHasNotFailed() {
    int asked = backup.countDeviceQuestions();
    cluster.runFor(Duration.ofMinutes(4));
    Runnable endSession = cluster.breakFencing();
    cluster.await("the device is asked", () -> backup.countDeviceQuestions() > asked);
    cluster.runFor(Duration.ofSeconds(8));
    endSession.run();
    cluster.runFor(Duration.ofSeconds(30));
    assertThat(cluster.events()).doesNotContain("examination of");
  }

  @Test
  void assumptionDoesNotRefuteAFailedTest() {
    cluster.apply(
        FILE.replace("n1 n2}", "n1 n2, pcmk_status_action: other, pcmk_monitor_action: list}"));
    cluster.runFor(Duration.ofSeconds(20));
    Runnable repair = cluster.breakFencing();
    cluster.sendTo("n2", TestDevice.VERB, Map.of("device", "power"));
    send(new ShowReadiness(true));
    assertThat(statusAfter(Duration.ofSeconds(3))).contains("n2 could not fence n1");
    repair.run();
    cluster.sendTo("n2", TestDevice.VERB, Map.of("device", "power"));
    assertThat(statusAfter(Duration.ofSeconds(3))).doesNotContain("could not fence");
  }

  @Test
  void waitAsksNoneOfManyDevices() {
    String device = FILE.lines().filter(line -> line.contains("stonith")).findFirst().orElseThrow();
    cluster.apply(
        FILE.replace(
            device,
            IntStream.range(0, 4)
                .mapToObj(i -> device.replace("power", "power" + i))
                .collect(Collectors.joining("\n"))));
    cluster.runFor(Duration.ofSeconds(45));
    int asked = backup.countDeviceQuestions();
    assertThat(send(new ShowReadiness(true)).succeeded()).isTrue();
    assertThat(backup.countDeviceQuestions()).isEqualTo(asked);
  }

  @Test
  void noEventCallsTheClusterReadyBeforeItsExaminationsHaveEnded() {
    long before = cluster.countLogLines("readiness: Every service");
    backup.results = examination -> null;
    cluster.restart(cluster.awaitLeader());
    assertThat(statusAfter(ROUND)).contains("web cannot fail over");
    assertThat(cluster.countLogLines("readiness: Every service")).isEqualTo(before);
  }
}
