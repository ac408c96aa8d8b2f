package dev.drover.executor.systemd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.drover.executor.AgentCall;
import dev.drover.executor.AgentResult;
import dev.drover.executor.process.TestPrograms;
import dev.drover.levels.TestLevel;
import dev.drover.model.AgentId;
import dev.drover.model.guard.StartGuard;
import dev.drover.model.status.OcfExitCode;
import dev.drover.model.status.OperationResult;
import dev.drover.model.task.Task;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests the default guard and the timeouts of units, with a real systemd. */
@Tag(TestLevel.SYSTEMD)
class UnitDefaultsTest {
  private static final OperationResult OK = OperationResult.exited(OcfExitCode.OK);
  private static final Duration UNLIMITED = Duration.ofMinutes(10);

  @RegisterExtension static final LoneSystemd SYSTEMD = new LoneSystemd();
  private static int units;

  private final String unit = "defaults" + ++units + ".service";
  private final Path folder = SYSTEMD.runDirectory().resolve("systemd/system");
  private final SystemdAgent agent =
      new SystemdAgent(SYSTEMD.busAddress(), Duration.ofSeconds(20), folder, folder);

  @AfterEach
  void disconnect() {
    agent.close();
  }

  @Test
  void restartIsAllowedUntilTheStop() throws Exception {
    install("");
    startAndGuard();
    assertThat(run(Task.MONITOR).wasRestarted()).isFalse();

    assertThat(systemctl("restart")).isTrue();
    assertThat(run(Task.MONITOR).wasRestarted()).isTrue();
    assertThat(systemctl("stop")).isTrue();
    CompletableFuture<AgentResult> waiting = begin(Task.MONITOR);
    assertThatThrownBy(() -> waiting.get(1, TimeUnit.SECONDS)).isInstanceOf(TimeoutException.class);
    assertThat(systemctl("start")).isTrue();
    assertThat(TestPrograms.await(waiting).operationResult()).isEqualTo(OK);

    assertThat(run(Task.STOP).operationResult()).isEqualTo(OK);
    assertThat(systemctl("start")).isFalse();
  }

  @Test
  void monitorThatEndsTheClaimRevokesThePermit() throws Exception {
    install("");
    startAndGuard();
    run(Task.MONITOR);
    assertThat(systemctl("kill", "--signal=KILL")).isTrue();

    int exitCode = OcfExitCode.OK;
    for (int attempt = 0; attempt < 100 && exitCode == OcfExitCode.OK; attempt++) {
      exitCode = run(Task.MONITOR).operationResult().exitCode();
    }

    assertThat(exitCode).isEqualTo(OcfExitCode.NOT_RUNNING);
    assertThat(systemctl("start")).isFalse();
  }

  @ParameterizedTest
  @EnumSource
  void unitThatRanBeforeItsGuardRestartsUnlessThatIsStrict(StartGuard kind) throws Exception {
    install("");
    assertThat(systemctl("start")).isTrue();
    agent.permitRunning(List.of(unit)).join();
    guard(kind);

    assertThat(systemctl("restart")).isEqualTo(!kind.isStrict());
  }

  @Test
  void unitThatIsLeftToAnOperatorStartsDespiteItsMonitor() throws Exception {
    install("");
    guard(StartGuard.DEFAULT);
    agent.leaveToOperator(unit, true);

    assertThat(run(Task.MONITOR).operationResult().exitCode()).isEqualTo(OcfExitCode.NOT_RUNNING);

    assertThat(systemctl("start")).isTrue();
  }

  @Test
  void probeOrLeaderTakesAnUnmanagedUnitBack() throws Exception {
    install("");
    guard(StartGuard.DEFAULT);
    agent.leaveToOperator(unit, true);
    probe();
    assertThat(systemctl("start")).isFalse();

    agent.leaveToOperator(unit, true);
    agent.leaveToOperator(unit, false);
    run(Task.MONITOR);
    assertThat(systemctl("start")).isFalse();
  }

  @Test
  void stoppedUnitGetsNoPermit() throws Exception {
    install("");
    agent.permitRunning(List.of(unit)).join();
    guard(StartGuard.DEFAULT);

    assertThat(systemctl("start")).isFalse();
  }

  @Test
  void copyBehindAnUmbrellaIsFoundAndStopped() throws Exception {
    String member = installUmbrella("/bin/true");
    assertThat(systemctl("start")).isFalse();

    assertThat(probe().operationResult()).isEqualTo(OK);
    assertThat(run(Task.MONITOR).operationResult().reason()).contains(member + "` still runs");
    assertThat(run(Task.STOP).operationResult()).isEqualTo(OK);
    assertThat(probe().operationResult().exitCode()).isEqualTo(OcfExitCode.NOT_RUNNING);
  }

  @Test
  void startBehindAnUmbrellaIsNoticed() throws Exception {
    installUmbrella("/bin/true");
    CompletableFuture<Boolean> noticed = new CompletableFuture<>();
    agent.watch(unit, Map.of(), () -> noticed.complete(true));

    assertThat(systemctl("start")).isFalse();

    assertThat(noticed).succeedsWithin(Duration.ofSeconds(10));
  }

  @Test
  void stopOfAnUmbrellaWaitsForItsMembers() throws Exception {
    String member = installUmbrella("/bin/true");
    Files.createFile(StartPermits.standingFileOf(folder, unit));
    assertThat(systemctl("start")).isTrue();

    assertThat(run(Task.STOP).operationResult()).isEqualTo(OK);

    assertThat(SYSTEMD.runDirectory().resolve(member + ".stopped")).exists();
  }

  @Test
  void helperOfALauncherIsNoCopy() throws Exception {
    installUmbrella("/bin/sleep 0");
    assertThat(systemctl("start")).isFalse();

    assertThat(probe().operationResult().exitCode()).isEqualTo(OcfExitCode.NOT_RUNNING);
  }

  @ParameterizedTest
  @CsvSource({
    "TimeoutStopSec=70, STOP, 70",
    "TimeoutStopSec=70;ExecStop=/bin/true, STOP, 140",
    "TimeoutStopSec=infinity;ExecStop=/bin/true, STOP, 600",
    "TimeoutStartSec=40;ExecStartPre=/bin/true, START, 80",
    "TimeoutSec=40, MONITOR, 110"
  })
  void timeoutIsTheUnitsOwn(String settings, Task task, long seconds) throws Exception {
    install(settings.replace(';', '\n'));

    assertThat(agent.findTimeout(unit, task, UNLIMITED).join())
        .contains(Duration.ofSeconds(seconds));
  }

  @Test
  void missingUnitHasNoTimeout() {
    assertThat(agent.findTimeout(unit, Task.STOP, UNLIMITED).join()).isEmpty();
  }

  private void install(String settings) throws Exception {
    Files.writeString(
        folder.resolve(unit), "[Service]\nExecStart=/bin/sleep infinity\n" + settings);
    assertThat(inside(List.of("systemctl", "daemon-reload"))).isTrue();
  }

  /** Installs a guarded oneshot unit with a part that is slow to stop, and returns that part. */
  private String installUmbrella(String command) throws Exception {
    String member = "part-of-" + unit;
    Files.writeString(
        folder.resolve(member),
        """
        [Unit]
        PartOf=%1$s
        Before=%1$s
        [Service]
        ExecStart=/bin/sleep infinity
        ExecStop=/bin/sh -c "sleep 2; touch /run/%%n.stopped"
        """
            .formatted(unit));
    Files.writeString(
        folder.resolve(unit),
        "[Unit]\nWants=%s\n[Service]\nType=oneshot\nRemainAfterExit=yes\nExecStart=%s\n"
            .formatted(member, command));
    guard(StartGuard.DEFAULT);
    return member;
  }

  /** This systemd has other process ids than the test, so it cannot see a one-time permit. */
  private void startAndGuard() throws Exception {
    assertThat(run(Task.START).operationResult()).isEqualTo(OK);
    guard(StartGuard.DEFAULT);
  }

  private void guard(StartGuard kind) throws Exception {
    Path dropIns = Files.createDirectories(folder.resolve(unit + ".d"));
    Files.writeString(dropIns.resolve(UnitGuards.FILE_NAME), GuardFiles.dropIn(unit, "web", kind));
    Files.writeString(folder.resolve(GuardFiles.explainerName(kind)), GuardFiles.explainer(kind));
    assertThat(inside(List.of("systemctl", "daemon-reload"))).isTrue();
  }

  private CompletableFuture<AgentResult> begin(Task task) {
    return begin(task, Duration.ofSeconds(task == Task.MONITOR ? 10 : 0));
  }

  private AgentResult probe() throws Exception {
    return begin(Task.MONITOR, Duration.ZERO).get(20, TimeUnit.SECONDS);
  }

  private CompletableFuture<AgentResult> begin(Task task, Duration interval) {
    AgentId id = new AgentId("systemd", null, unit);
    CompletableFuture<AgentResult> result = new CompletableFuture<>();
    agent.start(
        new AgentCall(id, "web", task, interval, Duration.ofMinutes(1), Map.of(), Map.of()),
        result::complete);
    return result;
  }

  /** The limit is below the time for which a monitor waits after an operator's stop. */
  private AgentResult run(Task task) throws Exception {
    return begin(task).get(20, TimeUnit.SECONDS);
  }

  private boolean systemctl(String... arguments) throws Exception {
    List<String> command = new ArrayList<>(List.of("systemctl"));
    command.addAll(List.of(arguments));
    command.add(unit);
    return inside(command);
  }

  private static boolean inside(List<String> command) throws Exception {
    List<String> all = new ArrayList<>(List.of("nsenter", "-t", SYSTEMD.pid(), "--all"));
    all.addAll(command);
    return new ProcessBuilder(all).start().waitFor() == 0;
  }
}
