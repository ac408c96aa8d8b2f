package dev.drover.executor.systemd;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.executor.AgentResult;
import dev.drover.executor.process.TestPrograms;
import dev.drover.executor.systemd.SystemdService.UnitProcess;
import dev.drover.levels.TestLevel;
import dev.drover.model.config.StopWaiver;
import dev.drover.model.signer.OtherSignerCodes;
import dev.drover.model.status.OcfExitCode;
import dev.drover.model.status.OperationResult;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.freedesktop.dbus.types.UInt32;
import org.freedesktop.dbus.types.UInt64;
import org.freedesktop.dbus.types.Variant;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests which evidence and waivers let a stop succeed. {@link UnitStopLabTest} shows that a real
 * systemd and real engines report these states.
 */
@Tag(TestLevel.REAL)
class StopEvidenceTest {
  private static final Duration SHORT_TIMEOUT = Duration.ofMillis(500);
  private static final long STARTED_AT_SECONDS = 1000;

  @TempDir Path folder;

  private PrivateBus bus;
  private FakeSystemd systemd;
  private SystemdAgent agent;
  private Path dropIns;
  private String unit = "a.service";
  private List<StopWaiver> waivers = List.of();

  /** The state of the engine's only container; null if there is none. */
  private volatile @Nullable String container;

  private volatile long createdAtSeconds = STARTED_AT_SECONDS + 1;
  private volatile boolean doesEngineAnswer = true;
  private volatile boolean answersOnlyOnce;
  private volatile boolean areVariablesReadable = true;
  private final List<Object> usersOfQueries = new CopyOnWriteArrayList<>();

  @BeforeEach
  void start() throws Exception {
    bus = PrivateBus.start(folder);
    systemd = new FakeSystemd(bus.address()).addUnit(unit, "inactive dead").beginInvocation(1);
    systemd.whenCommandRuns = this::runEngine;
    dropIns = Files.createDirectory(folder.resolve("drop-ins"));
    agent = new SystemdAgent(bus.address(), SystemdAgent.DEFAULT_RECONNECT_TIMEOUT, dropIns);
  }

  @AfterEach
  void close() {
    if (agent != null) {
      agent.close();
      systemd.close();
      bus.close();
    }
  }

  @ParameterizedTest
  @CsvSource({"200,200,0", "217,217,0", "200,0,1", "1,1,1"})
  void failedStartNeedsNoStopCommandIfSystemdCanRunNoCommand(
      int codeOfStart, int codeOfEmptyStart, int codeOfStop) {
    systemd.defineService("oneshot", true, "launch", "halt").endService("exit-code", codeOfStart);
    failStart();
    systemd.whenRequested =
        request -> {
          boolean isEmpty = Files.exists(dropIns.resolve("a.service.d/zzz-drover-stop.conf"));
          systemd.defineService("oneshot", true, isEmpty ? "/bin/true" : "launch", "halt");
          systemd.stateAfterJob = isEmpty ? "active exited" : "failed failed";
          if (request.startsWith("start")) {
            systemd.beginInvocation(2).endService("exit-code", codeOfEmptyStart);
          }
        };
    assertThat(run("stop").exitCode()).isEqualTo(codeOfStop);
    assertThat(run("monitor").exitCode()).isEqualTo(codeOfStop == 0 ? 7 : 1);
  }

  @ParameterizedTest
  @CsvSource({"false,0", "true,1"})
  void startWithoutProcessIsEvidenceUnlessServiceRanBefore(boolean ranBefore, int codeOfStop) {
    systemd.defineService("oneshot", true, "launch", "halt");
    if (ranBefore) {
      assertThat(run("start").exitCode()).isZero();
    }
    systemd.beginInvocation(2).set("Result", new Variant<>("resources"));
    systemd.set("StateChangeTimestampMonotonic", new Variant<>(new UInt64(5)));
    failStart();
    assertThat(run("stop").exitCode()).isEqualTo(codeOfStop);
  }

  @ParameterizedTest
  @CsvSource({"2,true", "3,false", "'',false"})
  void onlyAListedExitCodeMeansAnotherSigner(String codes, boolean isConflict) {
    systemd.addUnit(unit, "failed failed").endService("exit-code", 2);
    CompletableFuture<AgentResult> result = new CompletableFuture<>();
    agent.start(
        SystemdAgentTest.createCall(
            unit, "monitor", Duration.ofSeconds(10), Map.of(OtherSignerCodes.OPTION, codes)),
        result::complete);
    assertThat(TestPrograms.await(result).operationResult().exitCode() == OcfExitCode.OTHER_SIGNER)
        .isEqualTo(isConflict);
  }

  @Test
  void waiverAcceptsFailedStopCommand() {
    systemd.defineService("oneshot", true, "launch", "halt").endService("exit-code", 1);
    failStart();
    assertThat(run("stop").exitCode()).isEqualTo(1);
    waivers = List.of(StopWaiver.UNCONFIRMED_STOP);
    assertThat(run("monitor").exitCode()).isEqualTo(7);
    assertThat(run("stop").exitCode()).isZero();
  }

  @ParameterizedTest
  @CsvSource({"process,58,7", "none,58,7", "none,57,1", "control-group,58,1"})
  void waiverAcceptsSparedProcessExceptTheMainOne(String killMode, int process, int codeOfProbe) {
    systemd.set("KillMode", new Variant<>(killMode));
    systemd.set("ExecMainPID", new Variant<>(new UInt32(57)));
    systemd.processes.add(new UnitProcess("/a.service", new UInt32(process), "job"));
    systemd.stateAfterJob = "inactive dead";
    assertThat(run("monitor").exitCode()).isEqualTo(1);
    waivers = List.of(StopWaiver.LEFTOVER_PROCESSES);
    assertThat(run("monitor").exitCode()).isEqualTo(codeOfProbe);
    assertThat((codeOfProbe == 7 ? run("stop") : runBriefly("stop")).exitCode())
        .isEqualTo(codeOfProbe == 7 ? 0 : 1);
  }

  @Test
  void unitIsKeptFromForgettingItsFailureUntilItsStopIsConfirmed() throws IOException {
    systemd.addUnit(unit, "active exited").defineService("oneshot", true, "launch", "halt");
    systemd.set("CollectMode", new Variant<>("inactive-or-failed")).stateAfterJob = "failed failed";
    assertThat(run("stop").exitCode()).isEqualTo(1);
    assertThat(systemd.requests).containsExactly("Subscribe", "Reload", "stop a.service replace");
    assertThat(Files.readAllLines(dropIns.resolve("a.service.d/~drover.conf")))
        .contains("CollectMode=inactive");
  }

  /** The stop commands have run for the first start, but not for a second one that is under way. */
  @ParameterizedTest
  @CsvSource({"deactivating stop,1,false", "active exited,2,false", "activating start,2,true"})
  void canceledStopIsQueuedAgain(String state, int invocation, boolean needsEmptyStart) {
    systemd.addUnit(unit, "active exited").defineService("oneshot", true, "launch", "halt");
    systemd.whenRequested =
        request -> {
          boolean isEmpty = Files.exists(dropIns.resolve("a.service.d/zzz-drover-stop.conf"));
          systemd.defineService("oneshot", true, isEmpty ? "/bin/true" : "launch", "halt");
          if (request.startsWith("stop") && !systemd.requests.contains(request)) {
            systemd.beginInvocation(invocation).jobResult = "canceled";
            systemd.stateAfterJob = state;
          } else {
            systemd.jobResult = "done";
            systemd.stateAfterJob = isEmpty ? "active exited" : "inactive dead";
          }
        };
    assertThat(run("stop")).isEqualTo(OperationResult.exited(0));
    assertThat(systemd.requests.contains("start a.service ignore-dependencies"))
        .isEqualTo(needsEmptyStart);
  }

  @Test
  void stopThatIsAlwaysCanceledEndsAtItsTimeout() {
    systemd.addUnit(unit, "active running").jobResult = "canceled";
    assertThat(runBriefly("stop").status()).isEqualTo(OperationResult.TIMEOUT);
  }

  @Test
  void skippedStartNamesItsCondition() {
    Object[] condition = {"ConditionPathExists", false, true, "/etc/off", -1};
    systemd.set("Conditions", new Variant<>(List.<Object[]>of(condition), "a(sbbsi)"));
    systemd.stateAfterJob = "inactive dead";
    assertThat(run("start").reason()).contains("`ConditionPathExists=!/etc/off` is not met");
  }

  @Test
  void targetIsNotStoppedWhileItsPartRuns() {
    systemd.addUnit(unit, "active running").addUnit("all.target", "inactive dead");
    systemd.set("ConsistsOf", new Variant<>(List.of(unit), "as")).stateAfterJob = "inactive dead";
    unit = "all.target";
    assertThat(run("monitor").reason()).contains("`a.service` still runs");
    assertThat(run("stop").exitCode()).isZero();
    assertThat(run("monitor").exitCode()).isEqualTo(7);
  }

  @ParameterizedTest
  @CsvSource({
    "docker run --name peer img,failed failed,",
    "docker run --name peer img,inactive dead,",
    "podman start -a peer,failed failed,exited",
    "docker compose up,failed failed,exited"
  })
  void stopEndsContainerOfDeadClient(String command, String state, @Nullable String left) {
    systemd.set("User", new Variant<>("app"));
    loseClient(command, state);
    assertThat(run("monitor").reason()).contains("the container `peer` is `running`");
    assertThat(run("stop").exitCode()).isZero();
    assertThat(container).isEqualTo(left);
    assertThat(usersOfQueries).containsOnly("app");
    doesEngineAnswer = false;
    assertThat(run("monitor").exitCode()).isEqualTo(7);
  }

  @Test
  void olderContainerOfTheSameNameIsStoppedButKept() {
    createdAtSeconds = STARTED_AT_SECONDS - 1;
    loseClient("docker run --name peer img", "failed failed");
    assertThat(run("stop").exitCode()).isZero();
    assertThat(container).isEqualTo("exited");
  }

  @Test
  void doubtStaysUntilEngineAnswersOrOperatorConfirms() {
    loseClient("docker run --name peer img", "failed failed");
    doesEngineAnswer = false;
    assertThat(runBriefly("stop").exitCode()).isEqualTo(1);
    assertThat(run("monitor").reason()).contains("engine has not confirmed");
    systemd.addUnit(unit, "inactive dead");
    assertThat(run("monitor").exitCode()).isEqualTo(7);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          docker run --name peer img                                | ""   | 0
          docker run --sig-proxy=false --name peer img              | ""   | 1
          docker run -t img                                         | ""   | 1
          docker run $OPTIONS --name peer img                       | ""   | 1
          sh -c 'docker run -d --name peer img; docker wait peer'   | ""   | 1
          su app -c 'docker start peer; docker logs -f peer'        | ""   | 1
          su app -c 'docker run --name peer img'                    | ""   | 0
          su app -c 'docker start peer; docker logs -f peer'        | halt | 0
          docker run --sig-proxy=false --name peer img              | halt | 0
          """)
  void stopWithoutEngineNeedsForwardedSignalOrStopCommand(String start, String stop, int code) {
    startClient(start, stop);
    doesEngineAnswer = false;
    systemd.stateAfterJob = "inactive dead";
    assertThat((code == 0 ? run("stop") : runBriefly("stop")).exitCode()).isEqualTo(code);
    assertThat(run("monitor").exitCode()).isEqualTo(code == 0 ? 7 : 1);
  }

  /** A variable may keep the signal from the container. Its query can time out on a busy node. */
  @Test
  void stopWithoutEngineNeedsTheVariablesOfItsClient() {
    startClient("docker run $OPTIONS --name peer img", "");
    doesEngineAnswer = false;
    areVariablesReadable = false;
    systemd.stateAfterJob = "inactive dead";
    assertThat(runBriefly("stop").exitCode()).isEqualTo(1);
    assertThat(run("monitor").exitCode()).isEqualTo(1);
  }

  @ParameterizedTest
  @CsvSource({"ExecStop,0", "ExecStopPost,0", "ExecStopPost,1"})
  void stopCommandOfFailedUnitCountsOnlyIfItHasSucceeded(String setting, int code) {
    startClient("docker run -t --name peer img", "");
    doesEngineAnswer = false;
    systemd.endCommand(setting, "halt", code);
    systemd.stateAfterJob = "failed failed";
    assertThat((code == 0 ? run("stop") : runBriefly("stop")).exitCode()).isEqualTo(code);
  }

  @Test
  void containerOfPreparationNeedsAnswerAlthoughMainCommandHasNotRun() {
    systemd.defineService("simple", false, "docker wait peer", "");
    systemd.endCommand("ExecStartPre", "docker run -d --name peer img", 0);
    failStart();
    doesEngineAnswer = false;
    assertThat(runBriefly("stop").exitCode()).isEqualTo(1);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          docker run --sig-proxy=false --name peer img
          docker run --name peer img
          sh -c 'docker run -d --name peer img; docker logs -f peer'
          sh -c 'docker run -d --name peer img; docker run other; docker wait peer'
          """)
  void containerThatOutlivesStopFromOutsideIsFoundAndStopped(String command) {
    stopFromOutside(command);
    assertThat(run("monitor").reason()).contains("the container `peer` is `running`");
    assertThat(run("stop").exitCode()).isZero();
    assertThat(container).isNull();
  }

  @ParameterizedTest
  @CsvSource({"--sig-proxy=false,1", "--rm,7"})
  void stopFromOutsideCountsWithoutEngineOnlyIfSignalWasForwarded(String option, int code) {
    stopFromOutside("docker run " + option + " --name peer img");
    doesEngineAnswer = false;
    assertThat(run("monitor").exitCode()).isEqualTo(code);
    assertThat((code == 7 ? run("stop") : runBriefly("stop")).exitCode())
        .isEqualTo(code == 7 ? 0 : 1);
  }

  @Test
  void containerWithoutNameIsNeverStopped() {
    loseClient("docker run img", "failed failed");
    assertThat(runBriefly("stop").exitCode()).isEqualTo(1);
    assertThat(run("monitor").reason()).contains("--name");
    assertThat(container).isEqualTo("running");
    container = "exited";
    assertThat(run("stop").exitCode()).isZero();
  }

  /** The last queries of a stop have hardly any time, so even a healthy engine may miss them. */
  @Test
  void failedStopNamesTheContainerAlthoughLaterQueriesFail() {
    loseClient("docker run img", "failed failed");
    answersOnlyOnce = true;
    assertThat(run("stop", Duration.ofSeconds(8)).reason())
        .contains("the container `peer` is `running`", "--name", "engine has not confirmed");
  }

  @Test
  void probeOfUnitThatHasNotRunAsksNoEngine() {
    systemd.defineService("simple", false, "docker run --name peer img", "");
    container = "running";
    assertThat(run("monitor").exitCode()).isEqualTo(7);
    assertThat(usersOfQueries).isEmpty();
  }

  private void failStart() {
    systemd.jobResult = "failed";
    systemd.stateAfterJob = "failed failed";
    assertThat(run("start").exitCode()).isEqualTo(1);
    systemd.jobResult = "done";
  }

  private void stopFromOutside(String command) {
    loseClient(command, "failed failed");
    long askedAt = (STARTED_AT_SECONDS + 10) * 1_000_000;
    systemd.set("ActiveExitTimestampMonotonic", new Variant<>(new UInt64(askedAt)));
    systemd.set("ExecMainExitTimestampMonotonic", new Variant<>(new UInt64(askedAt + 1)));
    systemd.endService("exit-code", 143);
  }

  private void loseClient(String command, String state) {
    startClient(command, "");
    systemd.addUnit(unit, state).stateAfterJob = state;
  }

  private void startClient(String command, String stopCommand) {
    systemd.defineService("simple", false, command, stopCommand);
    for (String time :
        List.of("ConditionTimestamp", "InactiveExitTimestamp", "ExecMainStartTimestampMonotonic")) {
      systemd.set(time, new Variant<>(new UInt64(STARTED_AT_SECONDS * 1_000_000)));
    }
    assertThat(run("start").exitCode()).isZero();
    container = "running";
  }

  private boolean runEngine(List<String> command, Map<String, Object> settings) {
    usersOfQueries.add(settings.getOrDefault("User", "root"));
    String output = "";
    if (command.contains("--null")) {
      if (!areVariablesReadable) {
        return false;
      }
      output = "OPTIONS=--sig-proxy=false\0";
    } else if (!doesEngineAnswer) {
      return false;
    } else if (command.contains("ps") && container != null) {
      output = "ab12\n";
    } else if (command.contains("inspect")) {
      if (answersOnlyOnce) {
        doesEngineAnswer = false;
      }
      output =
          "ab12|/peer|%s|\"%s\"|localhost/img:latest|0|\"0001-01-01T00:00:00Z\"||||web\n"
              .formatted(container, Instant.ofEpochSecond(createdAtSeconds));
    } else if (command.contains("stop")) {
      container = "exited";
    } else if (command.contains("rm")) {
      container = null;
    }
    try {
      Path file = Path.of(String.valueOf(settings.get("StandardOutputFile")));
      Files.writeString(dropIns.resolve(file.getFileName()), output);
      return true;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private OperationResult run(String task) {
    return run(task, TestPrograms.LONG_TIMEOUT);
  }

  private OperationResult runBriefly(String task) {
    return run(task, SHORT_TIMEOUT);
  }

  private OperationResult run(String task, Duration timeout) {
    CompletableFuture<AgentResult> result = new CompletableFuture<>();
    agent.start(SystemdAgentTest.createCall(unit, task, timeout, waivers), result::complete);
    return TestPrograms.await(result).operationResult();
  }
}
