package dev.drover.executor.systemd;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.drover.executor.AgentCall;
import dev.drover.executor.AgentResult;
import dev.drover.levels.TestLevel;
import dev.drover.model.AgentId;
import dev.drover.model.plan.TimerVariables;
import dev.drover.model.status.OcfExitCode;
import dev.drover.model.status.OperationResult;
import dev.drover.model.task.Task;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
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
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that a timer's resource includes its job, with a real systemd. */
@Tag(TestLevel.SYSTEMD)
class TimerJobTest {
  private static final OperationResult OK = OperationResult.exited(OcfExitCode.OK);
  private static final String AT_ONCE = "OnActiveSec=10ms";
  private static final String RARELY = "OnCalendar=2199-01-01";

  /** Runs until {@link #letJobFinish}. */
  private static final String UNTIL_TOLD =
      "Type=oneshot\nExecStart=/bin/sh -c 'until [ -e /run/%n.finish ]; do sleep 0.1; done; touch /run/%n.done'";

  @RegisterExtension static final LoneSystemd SYSTEMD = new LoneSystemd();
  private static int units;

  private final String timer = "nightly" + ++units + ".timer";
  private final String job = "report" + units + ".service";
  private final Path folder = SYSTEMD.runDirectory().resolve("systemd/system");
  private final SystemdAgent agent =
      new SystemdAgent(SYSTEMD.busAddress(), Duration.ofSeconds(20), folder, folder);
  private final FakeEngine engine = new FakeEngine(SYSTEMD.runDirectory(), "engine" + units);
  private final Map<String, String> variables = new HashMap<>();
  private Duration timeout = Duration.ofMinutes(1);

  @AfterEach
  void disconnect() {
    agent.close();
  }

  @Test
  void stopWaitsForTheJob() throws Exception {
    startWithRunningJob(UNTIL_TOLD);

    CompletableFuture<AgentResult> stop = begin(Task.STOP, Duration.ZERO);
    assertThatThrownBy(() -> stop.get(2, TimeUnit.SECONDS)).isInstanceOf(TimeoutException.class);
    letJobFinish();

    assertThat(stop.get(20, TimeUnit.SECONDS).operationResult()).isEqualTo(OK);
    assertThat(fileOfJob("done")).exists();
    assertThat(probe().exitCode()).isEqualTo(OcfExitCode.NOT_RUNNING);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Type=oneshot\nExecStart=/bin/sleep 999\nExecStopPost=/bin/false",
        "Type=oneshot\nExecStart=/bin/sh -c 'trap \"\" TERM; sleep 999'",
        "Type=oneshot\nRemainAfterExit=yes\nExecStart=/bin/sh -c 'trap \"\" TERM; sleep 999'",
        "ExecStart=/bin/sleep 999\nRestart=always",
        "KillMode=process\nExecStart=/bin/sh -c 'sleep 999 & exec sleep 998'"
      })
  void stopInterruptsALongJobInTime(String settings) throws Exception {
    startWithRunningJob(settings);
    timeout = Duration.ofSeconds(12);

    OperationResult stop = run(Task.STOP);

    assertThat(stop.exitCode()).as(stop.reason()).isEqualTo(OcfExitCode.OK);
    assertThat(stop.reason()).contains(job + "` was interrupted");
    assertThat(stateOf(job)).isIn("inactive", "failed");
    assertThat(probe().exitCode()).isEqualTo(OcfExitCode.NOT_RUNNING);
  }

  @Test
  void urgentStopDoesNotWaitAndLeavesNoFailure() throws Exception {
    startWithRunningJob(UNTIL_TOLD);
    variables.put(TimerVariables.INTERRUPTS_JOB, "true");
    timeout = Duration.ofMinutes(10);

    assertThat(run(Task.STOP).reason()).contains("was interrupted");

    install(RARELY, UNTIL_TOLD);
    assertThat(run(Task.START)).isEqualTo(OK);
    assertThat(monitor()).isEqualTo(OK);
  }

  @Test
  void jobThatRemainsActiveIsStoppedWithoutAWait() throws Exception {
    install(AT_ONCE, "Type=oneshot\nRemainAfterExit=yes\nExecStart=/bin/true");
    run(Task.START);
    awaitJob("active");

    assertThat(run(Task.STOP)).isEqualTo(OK);

    assertThat(stateOf(job)).isEqualTo("inactive");
  }

  @Test
  void jobIsFoundAfterTheFileOfItsTimerIsGone() throws Exception {
    startWithRunningJob(UNTIL_TOLD);
    Files.delete(folder.resolve(timer));
    systemctl("daemon-reload");
    variables.put(TimerVariables.INTERRUPTS_JOB, "true");

    assertThat(run(Task.STOP).reason()).contains("was interrupted");
  }

  @Test
  void jobThatIsAResourceIsLeftAlone() throws Exception {
    variables.put(TimerVariables.UNIT_RESOURCES, timer + " " + job.replace(".service", ""));
    startWithRunningJob(UNTIL_TOLD);

    assertThat(run(Task.STOP)).isEqualTo(OK);

    assertThat(probe().exitCode()).isEqualTo(OcfExitCode.NOT_RUNNING);
    assertThat(stateOf(job)).isEqualTo("activating");
  }

  @Test
  void jobOfAnotherRunningTimerIsLeftAlone() throws Exception {
    startWithRunningJob(UNTIL_TOLD);
    String other = "other-" + timer;
    Files.writeString(folder.resolve(other), "[Timer]\n%s\nUnit=%s\n".formatted(RARELY, job));
    systemctl("start", other);
    agent.permitRunning(List.of(other)).join();

    assertThat(run(Task.STOP)).isEqualTo(OK);

    assertThat(stateOf(job)).isEqualTo("activating");
  }

  @Test
  void jobWithoutItsTimerIsARunningCopy() throws Exception {
    install(RARELY, UNTIL_TOLD);
    startJobByHand();

    assertThat(probe().exitCode()).isEqualTo(OcfExitCode.OK);
    assertThat(monitor().reason()).contains(job + "` still runs");
  }

  @Test
  void startOfTheJobIsNoticed() throws Exception {
    install(RARELY, UNTIL_TOLD);
    CompletableFuture<Boolean> noticed = new CompletableFuture<>();
    agent.watch(timer, variables, () -> noticed.complete(true));

    startJobByHand();

    assertThat(noticed).succeedsWithin(Duration.ofSeconds(10));
  }

  @Test
  void onlyTheRunThatTheLastReleaseHasLeftIsSpared() throws Exception {
    install(RARELY, UNTIL_TOLD);
    Files.createDirectory(folder.resolve(timer + ".d"));
    startJobByHand();

    assertThat(probe().exitCode()).isEqualTo(OcfExitCode.NOT_RUNNING);
    assertThat(run(Task.STOP)).isEqualTo(OK);
    assertThat(stateOf(job)).isEqualTo("activating");

    systemctl("stop", job);
    startJobByHand();
    assertThat(probe().exitCode()).isEqualTo(OcfExitCode.OK);
  }

  @Test
  void guardAdmitsTheJobOnlyWhileTheTimerRuns() throws Exception {
    install("OnActiveSec=3", "Type=oneshot\nExecStart=/bin/touch /run/%n.done");
    Path dropIns = Files.createDirectory(folder.resolve(job + ".d"));
    Files.writeString(
        dropIns.resolve(UnitGuards.FILE_NAME), GuardFiles.dropInOfJob(List.of(timer)));
    systemctl("daemon-reload");
    systemctl("start", job);
    assertThat(fileOfJob("done")).doesNotExist();

    run(Task.START);
    awaitInside("rm /run/" + job + ".done");

    assertThat(run(Task.STOP)).isEqualTo(OK);
    systemctl("start", job);
    assertThat(fileOfJob("done")).doesNotExist();
  }

  @Test
  void failedJobOnlyDegradesItsTimer() throws Exception {
    install(AT_ONCE, "Type=oneshot\nExecStart=/bin/sh -c 'exit 3'\nExecStopPost=/bin/false");
    run(Task.START);
    awaitJob("failed");

    assertThat(monitor())
        .isEqualTo(
            new OperationResult(
                OperationResult.DONE, OcfExitCode.DEGRADED, "`" + job + "` exited with status 3"));
    assertThat(probe()).isEqualTo(OK);
    assertThat(run(Task.STOP)).isEqualTo(OK);
    assertThat(probe().exitCode()).isEqualTo(OcfExitCode.NOT_RUNNING);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void oldStampCausesARunOnlyIfTheTimerCatchesUp(boolean catchesUp) throws Exception {
    // No test runs at this time of a leap day.
    install("OnCalendar=*-02-29 03:17:41\nPersistent=true", UNTIL_TOLD);
    inside("mkdir", "-p", "/var/lib/systemd/timers");
    inside("touch", "--date=2020-01-01", "/var/lib/systemd/timers/stamp-" + timer);
    variables.put(TimerVariables.CATCHES_UP, Boolean.toString(catchesUp));

    assertThat(run(Task.START)).isEqualTo(OK);

    if (catchesUp) {
      awaitJob("activating");
    } else {
      assertThat(systemctl("show", "--value", "-p", "LastTriggerUSec", timer)).isIn("", "n/a");
      assertThat(stateOf(job)).isEqualTo("inactive");
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "ExecStart=DOCKER run --rm --name report image",
        "ExecStart=/bin/true\nExecStart=DOCKER run --name report image\nExecStart=/bin/true",
        "ExecStartPre=DOCKER run --rm --name report image\nExecStart=/bin/true",
        "ExecStart=-DOCKER run --rm --tty --name report image",
        "RemainAfterExit=yes\nExecStart=DOCKER run --rm --name report image",
        "ExecStart=/bin/sh -c 'DOCKER compose run --rm --name report reporter'",
        "ExecStart=DOCKER compose up"
      })
  void stopEndsTheContainerOfAOneshotJob(String commands) throws Exception {
    startWithRunningContainer(commands);
    variables.put(TimerVariables.INTERRUPTS_JOB, "true");

    OperationResult stop = run(Task.STOP);

    assertThat(stop.exitCode()).as(stop.reason()).isEqualTo(OcfExitCode.OK);
    assertThat(engine.runsContainer()).isFalse();
    engine.shutDown();
    assertThat(probe().exitCode()).isEqualTo(OcfExitCode.NOT_RUNNING);
  }

  @Test
  void containerThatHasOutlivedItsClientIsARunningCopy() throws Exception {
    startWithRunningContainer("ExecStart=DOCKER run --rm --name report image");
    systemctl("stop", timer, job);

    assertThat(probe().exitCode()).isEqualTo(OcfExitCode.OK);
    assertThat(monitor().reason()).contains("the container `report` is `running`");
    assertThat(run(Task.STOP).reason()).contains("was interrupted");
    assertThat(engine.runsContainer()).isFalse();
  }

  @ParameterizedTest
  @ValueSource(strings = {"oneshot", "simple"})
  void stopEndsTheContainerThatAScriptHasStarted(String type) throws Exception {
    startWithContainerOfScript(type);
    variables.put(TimerVariables.INTERRUPTS_JOB, "true");

    OperationResult stop = run(Task.STOP);

    assertThat(stop.exitCode()).as(stop.reason()).isEqualTo(OcfExitCode.OK);
    assertThat(engine.runsContainer()).isFalse();
    engine.shutDown();
    assertThat(probe().exitCode()).isEqualTo(OcfExitCode.NOT_RUNNING);
  }

  @Test
  void containerOfAScriptIsRememberedAfterItsClientWasKilled() throws Exception {
    startWithContainerOfScript("oneshot");
    assertThat(monitor()).isEqualTo(OK);
    systemctl("stop", timer, job);

    assertThat(probe().exitCode()).isEqualTo(OcfExitCode.OK);
    assertThat(run(Task.STOP).reason()).contains("was interrupted");
    assertThat(engine.runsContainer()).isFalse();
  }

  @Test
  void clientThatHasEndedBeforeItsScriptIsForgotten() throws Exception {
    startWithContainerOfScript("oneshot");
    assertThat(monitor()).isEqualTo(OK);
    // The script goes on, and the container of that name now belongs to something else.
    inside("pkill", "--signal=KILL", "--full", "engine%d/docker run".formatted(units));
    awaitInside("test -e /run/%s.continued".formatted(job));
    variables.put(TimerVariables.INTERRUPTS_JOB, "true");

    assertThat(run(Task.STOP).exitCode()).isEqualTo(OcfExitCode.OK);
    assertThat(engine.runsContainer()).isTrue();
  }

  @Test
  void killedClientNeedsTheAnswerOfItsEngine() throws Exception {
    startWithRunningContainer("ExecStart=DOCKER run --rm --name report image");
    systemctl("stop", timer, job);
    engine.shutDown();

    assertThat(probe().reason()).contains("engine has not confirmed");
    timeout = Duration.ofSeconds(2);
    assertThat(run(Task.STOP).exitCode()).isNotEqualTo(OcfExitCode.OK);
  }

  @Test
  void containerWithoutANameFailsTheStop() throws Exception {
    startWithRunningContainer("ExecStart=DOCKER run --rm image");
    systemctl("stop", timer, job);

    assertThat(monitor().reason()).contains("--name");
    timeout = Duration.ofSeconds(2);
    assertThat(run(Task.STOP).exitCode()).isNotEqualTo(OcfExitCode.OK);
    assertThat(engine.runsContainer()).isTrue();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "ExecStart=DOCKER run --rm --name report image exit 0",
        "ExecStart=DOCKER run --rm --name report image exit 3",
        "ExecStart=DOCKER run --rm image exit 0",
        "ExecStart=/missing/docker run --rm --name report image"
      })
  void runThatHasEndedNeedsNoEngine(String commands) throws Exception {
    install(RARELY, withEngine(commands));
    run(Task.START);
    systemctl("start", job);
    engine.shutDown();

    assertThat(run(Task.STOP)).isEqualTo(OK);
    assertThat(probe().exitCode()).isEqualTo(OcfExitCode.NOT_RUNNING);
  }

  @Test
  void detachedContainerIsNoPartOfTheJob() throws Exception {
    install(RARELY, withEngine("ExecStart=DOCKER run --detach --name report image"));
    run(Task.START);
    systemctl("start", job);

    assertThat(run(Task.STOP)).isEqualTo(OK);

    assertThat(probe().exitCode()).isEqualTo(OcfExitCode.NOT_RUNNING);
    assertThat(engine.runsContainer()).isTrue();
  }

  private void startWithRunningContainer(String commands) throws Exception {
    startWithRunningJob(withEngine(commands));
    awaitInside("test -e /run/engine" + units + "/running");
  }

  private void startWithContainerOfScript(String type) throws Exception {
    String directory = engine.install().replace("/docker", "");
    Files.writeString(
        fileOfJob("sh"),
        "name=report\ndocker run --rm --name $name image --visible\ntouch /run/%s.continued\nsleep 999\n"
            .formatted(job));
    startWithRunningJob(
        "Type=%s\nTimeoutStopSec=200ms\nEnvironment=PATH=%s:/usr/bin:/bin\nExecStart=/bin/sh /run/%s.sh"
            .formatted(type, directory, job));
    awaitInside("test -e " + directory + "/running");
  }

  private String withEngine(String commands) throws Exception {
    return "Type=oneshot\nTimeoutStopSec=200ms\n" + commands.replace("DOCKER", engine.install());
  }

  private void install(String schedule, String settingsOfJob) throws Exception {
    Files.writeString(
        folder.resolve(timer), "[Timer]\nAccuracySec=1ms\n%s\nUnit=%s\n".formatted(schedule, job));
    Files.writeString(folder.resolve(job), "[Service]\n" + settingsOfJob + "\n");
    systemctl("daemon-reload");
  }

  private void startWithRunningJob(String settingsOfJob) throws Exception {
    install(AT_ONCE, settingsOfJob);
    assertThat(run(Task.START)).isEqualTo(OK);
    awaitJob("activ.*");
  }

  private void startJobByHand() throws Exception {
    systemctl("start", "--no-block", job);
    awaitJob("activating");
  }

  private void letJobFinish() throws Exception {
    Files.createFile(fileOfJob("finish"));
  }

  private Path fileOfJob(String suffix) {
    return SYSTEMD.runDirectory().resolve(job + "." + suffix);
  }

  private OperationResult probe() throws Exception {
    return run(Task.MONITOR);
  }

  private OperationResult monitor() throws Exception {
    return begin(Task.MONITOR, Duration.ofSeconds(10)).get(25, TimeUnit.SECONDS).operationResult();
  }

  /** The limit is below the time for which a stop waits by default. */
  private OperationResult run(Task task) throws Exception {
    return begin(task, Duration.ZERO).get(25, TimeUnit.SECONDS).operationResult();
  }

  private CompletableFuture<AgentResult> begin(Task task, Duration interval) {
    AgentId id = new AgentId("systemd", null, timer);
    CompletableFuture<AgentResult> result = new CompletableFuture<>();
    agent.start(
        new AgentCall(id, "nightly", task, interval, timeout, Map.of(), Map.copyOf(variables)),
        result::complete);
    return result;
  }

  private void awaitJob(String statePattern) throws Exception {
    awaitInside("systemctl is-active %s | grep -qx '%s'".formatted(job, statePattern));
  }

  private static void awaitInside(String condition) throws Exception {
    String loop = "until %s; do sleep 0.1; done; echo reached".formatted(condition);
    assertThat(inside("timeout", "20", "sh", "-c", loop)).as(condition).endsWith("reached");
  }

  private static String stateOf(String unit) throws Exception {
    return systemctl("is-active", unit);
  }

  private static String systemctl(String... arguments) throws Exception {
    List<String> command = new ArrayList<>(List.of("systemctl"));
    command.addAll(List.of(arguments));
    return inside(command.toArray(String[]::new));
  }

  private static String inside(String... command) throws Exception {
    List<String> all = new ArrayList<>(List.of("nsenter", "-t", SYSTEMD.pid(), "--all"));
    all.addAll(List.of(command));
    Process process = new ProcessBuilder(all).redirectErrorStream(true).start();
    String output = new String(process.getInputStream().readAllBytes(), UTF_8);
    process.waitFor();
    return output.strip();
  }
}
