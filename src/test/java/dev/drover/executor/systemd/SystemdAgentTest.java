package dev.drover.executor.systemd;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.drover.executor.AgentCall;
import dev.drover.executor.AgentResult;
import dev.drover.executor.ResourceAgent.RunningCall;
import dev.drover.executor.process.TestPrograms;
import dev.drover.executor.systemd.SystemdService.UnitProcess;
import dev.drover.levels.TestLevel;
import dev.drover.model.AgentId;
import dev.drover.model.config.StopWaiver;
import dev.drover.model.status.OperationResult;
import dev.drover.model.task.TaskName;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.freedesktop.dbus.types.UInt32;
import org.freedesktop.dbus.types.Variant;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the requests to systemd and the handling of its responses, over a real bus. */
@Tag(TestLevel.REAL)
class SystemdAgentTest {
  private static final Duration SHORT_TIMEOUT = Duration.ofMillis(300);

  @TempDir Path folder;

  private PrivateBus bus;
  private FakeSystemd systemd;
  private SystemdAgent agent;
  private Path dropInFolder;

  @BeforeEach
  void startBusAndAgent() throws Exception {
    bus = PrivateBus.start(folder);
    systemd = new FakeSystemd(bus.address());
    dropInFolder = Files.createDirectory(folder.resolve("drop-ins"));
    agent = new SystemdAgent(bus.address(), SystemdAgent.DEFAULT_RECONNECT_TIMEOUT, dropInFolder);
  }

  @AfterEach
  void close() {
    if (agent != null) {
      agent.close();
      systemd.close();
      bus.close();
    }
  }

  @Test
  void startsUnitAndWaitsForJob() {
    systemd.addUnit("a.service", "inactive dead");
    assertEquals(OperationResult.exited(0), runTask("a", "start"));
    assertEquals(List.of("Subscribe", "Reload", "start a.service replace"), systemd.requests);
  }

  @Test
  void writesDropInForStartedService() throws Exception {
    systemd.addUnit("a.service", "inactive dead");
    runTask("a", "start");
    String dropIn = Files.readString(dropInFolder.resolve("a.service.d/50-drover-order.conf"));
    String settings = Files.readString(dropInFolder.resolve("a.service.d/~drover.conf"));
    assertTrue(settings.contains("Restart=no"), settings);
    assertTrue(dropIn.contains("Before=drover.service"), dropIn);
    runTask("a", "start");
    assertEquals(1, systemd.requests.stream().filter("Reload"::equals).count());
  }

  @Test
  void unitThatWasFoundRunningGetsDropInWithRecurringMonitor() {
    systemd.addUnit("a.service", "active running");
    Path dropIn = dropInFolder.resolve("a.service.d/50-drover-order.conf");
    runTask("a", "monitor");
    assertTrue(Files.notExists(dropIn));

    CompletableFuture<AgentResult> result = new CompletableFuture<>();
    agent.start(
        createCall("a", "monitor", Duration.ofSeconds(10), TestPrograms.LONG_TIMEOUT),
        result::complete);
    assertEquals(OperationResult.exited(0), TestPrograms.await(result).operationResult());
    assertTrue(Files.exists(dropIn));
    assertEquals(1, systemd.requests.stream().filter("Reload"::equals).count());
  }

  @Test
  void writesOnlyOrderingForOtherUnitTypes() throws Exception {
    systemd.addUnit("a.mount", "inactive dead").stateAfterJob = "active mounted";
    runTask("a.mount", "start");
    String dropIn = Files.readString(dropInFolder.resolve("a.mount.d/50-drover-order.conf"));
    assertTrue(dropIn.contains("Before=drover.service"), dropIn);
    assertTrue(!dropIn.contains("[Service]"), dropIn);
  }

  @Test
  void removesDropInBeforeStop() throws Exception {
    systemd.addUnit("a.service", "inactive dead");
    runTask("a", "start");
    systemd.stateAfterJob = "inactive dead";
    runTask("a", "stop");
    assertTrue(Files.notExists(dropInFolder.resolve("a.service.d/50-drover-order.conf")));
    assertTrue(Files.notExists(dropInFolder.resolve("a.service.d/~drover.conf")));
    systemd.awaitRequests(6);
    assertEquals(
        List.of("Reload", "stop a.service replace", "Reload"), systemd.requests.subList(3, 6));
  }

  @Test
  void startsUnitIfDropInCannotBeWritten() throws Exception {
    Files.delete(dropInFolder);
    systemd.addUnit("a.service", "inactive dead");
    assertEquals(OperationResult.exited(0), runTask("a", "start"));
    assertEquals(List.of("Subscribe", "start a.service replace"), systemd.requests);
  }

  @Test
  void stopsUnitAndWaitsForJob() {
    systemd.addUnit("a.service", "active running").stateAfterJob = "inactive dead";
    assertEquals(OperationResult.exited(0), runTask("a.service", "stop"));
    assertEquals(List.of("Subscribe", "stop a.service replace"), systemd.requests);
  }

  @ParameterizedTest
  @CsvSource({"oneshot,exit-code", "oneshot,timeout", "forking,exit-code", "simple,signal"})
  void failsStopAndProbeIfStopCommandOfLauncherFails(String type, String result) {
    systemd.addUnit("a.service", "active exited").stateAfterJob = "failed failed";
    systemd.defineService(type, true, "launch", "halt").endService(result, 0);
    String reason =
        "`a.service` is `failed` (failed) with the result `%s`, and no stop command has confirmed that its service is gone; hint: see `journalctl -u a.service`"
            .formatted(result);
    assertEquals(new OperationResult(4, 1, reason), runTask("a", "stop"));
    assertEquals(new OperationResult(0, 1, reason), runTask("a", "monitor"));
  }

  @ParameterizedTest
  @CsvSource({"false,exit-code,143", "true,exit-code,143", "false,exit-code,1", "false,timeout,0"})
  void stopsForegroundServiceThatEndsAsFailed(boolean remains, String result, int exitCode) {
    systemd.addUnit("a.service", "active running").stateAfterJob = "failed failed";
    systemd.defineService("simple", remains, "serve", "halt").endService(result, exitCode);
    assertEquals(OperationResult.exited(0), runTask("a", "stop"));
    assertEquals(7, runTask("a", "monitor").exitCode());
  }

  @Test
  void failsStopIfClientOfContainerEngineWasKilled() {
    systemd.addUnit("a.service", "active running").stateAfterJob = "failed failed";
    systemd
        .defineService("simple", false, "/usr/bin/docker run a", "halt")
        .endService("timeout", 0);
    assertEquals(
        1, TestPrograms.await(startTask("a", "stop", SHORT_TIMEOUT)).operationResult().exitCode());
  }

  @Test
  void failsStopAndProbeWhileProcessIsLeft() {
    systemd.addUnit("a.service", "active running").stateAfterJob = "inactive dead";
    systemd.processes.add(new UnitProcess("/system.slice/a.service", new UInt32(57), "serve"));
    assertEquals(
        2, TestPrograms.await(startTask("a", "stop", SHORT_TIMEOUT)).operationResult().status());
    assertEquals(
        new OperationResult(
            0, 1, "`a.service` is `inactive` (dead), but its process 57 still runs"),
        runTask("a", "monitor"));
  }

  @ParameterizedTest
  @CsvSource({
    "failed failed,inactive dead,0",
    "failed failed,failed failed,1",
    "activating start,inactive dead,0"
  })
  void runsStopCommandsThatSystemdHasSkipped(String state, String finalState, int exitCode) {
    Path dropIn = dropInFolder.resolve("a.service.d/zzz-drover-stop.conf");
    systemd.addUnit("a.service", state).defineService("oneshot", true, "launch", "halt");
    systemd.stateAfterJob = "failed failed";
    systemd.whenRequested =
        request -> {
          if (request.equals("Reload")) {
            boolean isEmpty = Files.exists(dropIn);
            systemd.defineService("oneshot", true, isEmpty ? "/bin/true" : "launch", "halt");
            systemd.stateAfterJob = isEmpty ? "active exited" : finalState;
          }
        };
    assertEquals(exitCode, runTask("a", "stop").exitCode());
    assertEquals(
        List.of(
            "Subscribe",
            "stop a.service replace",
            "Reload",
            "start a.service ignore-dependencies",
            "Reload",
            "stop a.service replace"),
        systemd.requests);
    assertTrue(Files.notExists(dropIn));
  }

  @Test
  void stopNeverRunsStartCommands() {
    systemd.addUnit("a.service", "failed failed").stateAfterJob = "failed failed";
    systemd.defineService("oneshot", true, "launch", "halt");
    assertEquals(1, runTask("a", "stop").exitCode());
    assertTrue(systemd.requests.stream().noneMatch(request -> request.startsWith("start")));
  }

  @Test
  void failsStopOfLauncherWhoseFileIsGone() {
    systemd.addUnit("a.service", "active exited").stateAfterJob = "inactive dead";
    systemd.loadState = "not-found";
    assertEquals(1, runTask("a", "stop").exitCode());
    assertEquals(List.of("Subscribe"), systemd.requests);
  }

  @ParameterizedTest
  @CsvSource({"drover.service,true", "other.service,false"})
  void ignoresOrderOfUnitsOnlyIfDroverIsStopping(String stoppingUnit, boolean ignoresOrder) {
    systemd.addUnit("a.service", "active running").jobResult = FakeSystemd.NEVER;
    systemd.stoppingUnits.add(stoppingUnit);
    systemd.whenRequested =
        request -> {
          if (request.endsWith("ignore-dependencies")) {
            systemd.stateAfterJob = "inactive dead";
            systemd.jobResult = "done";
          }
        };
    Duration timeout = ignoresOrder ? TestPrograms.LONG_TIMEOUT : SHORT_TIMEOUT;
    OperationResult result = TestPrograms.await(startTask("a", "stop", timeout)).operationResult();
    assertEquals(ignoresOrder, result.equals(OperationResult.exited(0)), result.reason());
  }

  @Test
  void reportsJobThatFailsLater() throws Exception {
    systemd.addUnit("a.service", "active running").jobResult = FakeSystemd.NEVER;
    CompletableFuture<AgentResult> started = startTask("a", "start", TestPrograms.LONG_TIMEOUT);
    runTask("a", "monitor");
    systemd.jobResult = "failed";
    systemd.endJob();
    assertEquals(
        new OperationResult(
            4,
            1,
            "systemd's start of `a.service` completed with the result `failed`; hint: see `journalctl -u a.service`"),
        TestPrograms.await(started).operationResult());
  }

  @ParameterizedTest
  @ValueSource(strings = {"failed", "canceled", "dependency", "skipped"})
  void reportsUnsuccessfulJob(String jobResult) {
    systemd.addUnit("a.service", "failed failed").jobResult = jobResult;
    OperationResult result = runTask("a", "start");
    assertEquals(4, result.status());
    assertTrue(
        result.reason().contains("completed with the result `" + jobResult + "`"), result.reason());
  }

  @Test
  void failedUnitIsReportedWithItsExitStatus() {
    systemd.addUnit("a.service", "failed failed").jobResult = "failed";
    systemd.stateAfterJob = "failed failed";
    systemd.defineService("simple", false, "serve", "").endService("exit-code", 78);

    assertEquals(
        new OperationResult(0, 7, "`a.service` exited with status 78"), runTask("a", "monitor"));
    assertEquals(
        new OperationResult(4, 1, "`a.service` exited with status 78"), runTask("a", "start"));
  }

  @Test
  void killedUnitIsReportedWithItsSignal() {
    systemd.addUnit("a.service", "failed failed");
    systemd.defineService("simple", false, "serve", "").endService("oom-kill", 9);
    systemd.set("ExecMainCode", new Variant<>(2));

    assertEquals(
        "`a.service` was killed by signal 9, with the result `oom-kill`",
        runTask("a", "monitor").reason());
  }

  @Test
  void processThatSystemdEndsAfterAFailedCommandIsNotBlamed() {
    systemd.addUnit("a.service", "failed failed");
    systemd.defineService("simple", false, "serve", "").endService("exit-code", 143);
    systemd.endCommand("ExecStartPost", "register", 3);

    assertEquals(
        "`ExecStartPost` of `a.service` ended with status 3", runTask("a", "monitor").reason());
  }

  @Test
  void failedDependencyIsNotBlamedOnAnEarlierExit() {
    systemd.addUnit("a.service", "failed failed").jobResult = "dependency";
    systemd.defineService("simple", false, "serve", "").endService("exit-code", 78);

    assertTrue(runTask("a", "start").reason().contains("with the result `dependency`"));
  }

  @Test
  void reportsJobTimeout() {
    systemd.addUnit("a.service", "failed failed").jobResult = "timeout";
    assertEquals(
        new OperationResult(2, 1, "systemd's start of `a.service` timed out"),
        runTask("a", "start"));
  }

  @Test
  void failsStartIfServiceExits() {
    systemd.addUnit("a.service", "inactive dead").stateAfterJob = "inactive dead";
    assertEquals(
        new OperationResult(
            4,
            1,
            "`a.service` is `inactive` (dead) after its start; hint: set `RemainAfterExit=yes` if its process exits after the start"),
        runTask("a", "start"));
  }

  @Test
  void checksUnitIfSignalIsMissed() {
    systemd.addUnit("a.service", "inactive dead").sendsSignals = false;
    assertEquals(OperationResult.exited(0), runTask("a", "start"));
  }

  @Test
  void ignoresSignalOfOtherJob() throws Exception {
    systemd.addUnit("a.service", "inactive dead").jobResult = FakeSystemd.NEVER;
    CompletableFuture<AgentResult> first = startTask("a", "start", TestPrograms.LONG_TIMEOUT);
    runTask("a", "monitor");
    systemd.jobResult = "done";
    runTask("a", "stop");
    systemd.addUnit("a.service", "active running");
    assertEquals(OperationResult.exited(0), TestPrograms.await(first).operationResult());
  }

  @ParameterizedTest
  @CsvSource({"active running,0", "reloading reload,0", "inactive dead,7"})
  void reportsUnitState(String state, int rc) {
    systemd.addUnit("a.service", state);
    assertEquals(OperationResult.exited(rc), runTask("a", "monitor"));
    assertEquals(OperationResult.exited(rc), runTask("a", "status"));
  }

  @Test
  void reportsFailedUnitAsNotRunning() {
    systemd.addUnit("a.service", "failed failed");
    assertEquals(
        new OperationResult(0, 7, "`a.service` is `failed` (failed)"), runTask("a", "monitor"));
  }

  @ParameterizedTest
  @CsvSource({"activating start-pre,active running,0", "deactivating stop,inactive dead,7"})
  void waitsWhileUnitChangesState(String passing, String state, int rc) {
    systemd.addUnit("a.service", state).transitionalStates.addAll(List.of(passing, passing));
    assertEquals(OperationResult.exited(rc), runTask("a", "monitor"));
  }

  @Test
  void reportsTimeoutIfUnitKeepsChangingState() {
    systemd.addUnit("a.service", "activating auto-restart");
    assertEquals(
        new OperationResult(
            2,
            1,
            "monitor of `a.service` did not complete within 300 ms: `a.service` is `activating`"
                + " (auto-restart)"),
        TestPrograms.await(startTask("a", "monitor", SHORT_TIMEOUT)).operationResult());
  }

  @Test
  void cancelsJobAfterTimeout() {
    systemd.addUnit("a.service", "activating start").jobResult = FakeSystemd.NEVER;
    assertEquals(
        2, TestPrograms.await(startTask("a", "start", SHORT_TIMEOUT)).operationResult().status());
    runTask("a", "monitor-of-nothing");
    runTask("b", "monitor");
    assertEquals(
        List.of("Subscribe", "Reload", "start a.service replace", "cancel 1"), systemd.requests);
  }

  @Test
  void reportsCancelledOperation() {
    systemd.addUnit("a.service", "activating start");
    CompletableFuture<AgentResult> result = new CompletableFuture<>();
    RunningCall monitor =
        agent.start(createCall("a", "monitor", TestPrograms.LONG_TIMEOUT), result::complete);
    monitor.cancel();
    assertEquals(
        new OperationResult(1, 1, "monitor was cancelled"),
        TestPrograms.await(result).operationResult());
  }

  @Test
  void closeCancelsRunningOperations() {
    systemd.addUnit("a.service", "activating start");
    CompletableFuture<AgentResult> result = startTask("a", "monitor", TestPrograms.LONG_TIMEOUT);
    agent.close();
    assertEquals(
        new OperationResult(1, 1, "monitor was cancelled"),
        TestPrograms.await(result).operationResult());
    assertEquals(
        new OperationResult(4, 1, "operations cannot start after the shutdown"),
        runTask("a", "monitor"));
  }

  @Test
  void reportsMissingUnitButAcceptsItsStop() {
    assertEquals(new OperationResult(7, 5, "Unit no.service not found"), runTask("no", "start"));
    assertEquals(
        new OperationResult(7, 5, "the unit `no.service` does not exist"),
        runTask("no", "monitor"));
    assertEquals(OperationResult.exited(0), runTask("no", "stop"));
  }

  @ParameterizedTest
  @CsvSource({
    "dbus@,`dbus@.service` is a template",
    "a b,`a b.service` is not a valid unit name",
    ".service,`.service` is not a valid unit name"
  })
  void reportsInvalidUnitNameButAcceptsItsStop(String name, String reason) {
    OperationResult result = runTask(name, "start");
    assertEquals(5, result.exitCode());
    assertTrue(result.reason().startsWith(reason), result.reason());
    assertEquals(OperationResult.exited(0), runTask(name, "stop"));
    assertEquals(List.of(), systemd.requests);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "a.socket",
        "a.mount",
        "a.timer",
        "a.path",
        "a.target",
        "a.swap",
        "a.automount",
        "a@1.service"
      })
  void keepsSuffixOfOtherUnitTypes(String name) {
    systemd.addUnit(name, "inactive dead");
    runTask(name, "start");
    assertEquals(List.of("Subscribe", "Reload", "start " + name + " replace"), systemd.requests);
  }

  @Test
  void reportsMaskedUnitAsNotInstalled() {
    systemd.addUnit("a.service", "inactive dead").jobResult = FakeSystemd.REJECTED;
    systemd.loadState = "masked";
    assertEquals(new OperationResult(7, 5, "Job is refused"), runTask("a", "start"));
  }

  @Test
  void reportsUnsupportedReload() {
    systemd.addUnit("a.service", "active running").jobResult = FakeSystemd.REJECTED;
    assertEquals(new OperationResult(3, 3, "Job is refused"), runTask("a", "reload"));
  }

  @Test
  void reportsRejectedStart() {
    systemd.addUnit("a.service", "inactive dead").jobResult = FakeSystemd.REJECTED;
    assertEquals(new OperationResult(4, 1, "Job is refused"), runTask("a", "start"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"start", "restart"})
  void unitWithQueuedStartIsNotStoppedUntilAStopReplacesTheJob(String jobType) {
    systemd.addUnit("a.service", "inactive dead").stateAfterJob = "inactive dead";
    assertEquals(7, runTask("a", "monitor").exitCode());
    systemd.queuedJobType = jobType;
    assertMonitorTimesOut();

    assertEquals(OperationResult.exited(0), runTask("a", "stop"));
    assertTrue(systemd.requests.contains("stop a.service replace"));
    assertEquals(7, runTask("a", "monitor").exitCode());
  }

  @Test
  void monitorFindsUnitRunningAfterItsQueuedStart() {
    systemd.addUnit("a.service", "active running").queuedJobType = "start";
    systemd.transitionalStates.addAll(List.of("inactive dead", "inactive dead"));
    assertEquals(OperationResult.exited(0), runTask("a", "monitor"));
  }

  @Test
  void queuedStartIsAwaitedOnlyIfItCanPassTheGuard() throws Exception {
    Path permit = StartPermits.fileOf(dropInFolder, "a.service");
    Path other = folder.resolve("other");
    List<Object[]> asserts =
        List.of(
            new Object[] {"AssertPathExists", true, false, permit.toString(), 0},
            new Object[] {"AssertPathExists", true, false, other.toString(), 0});
    systemd.addUnit("a.service", "inactive dead").queuedJobType = "start";
    systemd.set("Asserts", new Variant<>(asserts, "a(sbbsi)"));
    assertEquals(7, runTask("a", "monitor").exitCode());

    Files.createFile(other);
    assertMonitorTimesOut();
  }

  private void assertMonitorTimesOut() {
    OperationResult result =
        TestPrograms.await(startTask("a", "monitor", Duration.ofSeconds(1))).operationResult();
    assertEquals(OperationResult.TIMEOUT, result.status());
    assertEquals(1, result.exitCode());
  }

  @Test
  void rejectsUnsupportedTask() {
    assertEquals(
        new OperationResult(3, 3, "systemd units do not support `promote`"),
        runTask("a", "promote"));
  }

  private OperationResult runTask(String type, String task) {
    return TestPrograms.await(startTask(type, task, TestPrograms.LONG_TIMEOUT)).operationResult();
  }

  private CompletableFuture<AgentResult> startTask(String type, String task, Duration timeout) {
    CompletableFuture<AgentResult> result = new CompletableFuture<>();
    agent.start(createCall(type, task, timeout), result::complete);
    return result;
  }

  static AgentCall createCall(String type, String task, Duration timeout) {
    return createCall(type, task, Duration.ZERO, timeout);
  }

  static AgentCall createCall(
      String type, String task, Duration timeout, List<StopWaiver> waivers) {
    return createCall(
        type,
        task,
        timeout,
        waivers.stream().collect(Collectors.toMap(StopWaiver::option, waiver -> "true")));
  }

  static AgentCall createCall(
      String type, String task, Duration timeout, Map<String, String> options) {
    return new AgentCall(
        new AgentId("systemd", null, type),
        "web",
        TaskName.of(task),
        Duration.ZERO,
        timeout,
        Map.of(),
        options);
  }

  private static AgentCall createCall(
      String type, String task, Duration interval, Duration timeout) {
    return new AgentCall(
        new AgentId("systemd", null, type),
        "web",
        TaskName.of(task),
        interval,
        timeout,
        Map.of(),
        Map.of());
  }
}
