package dev.drover.executor.systemd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.drover.executor.AgentResult;
import dev.drover.executor.LsbAgent;
import dev.drover.executor.ResourceAgent;
import dev.drover.executor.process.LocalProgramRunner;
import dev.drover.executor.process.TestPrograms;
import dev.drover.levels.TestLevel;
import dev.drover.model.AgentId;
import dev.drover.model.config.StopWaiver;
import dev.drover.model.signer.OtherSignerCodes;
import dev.drover.model.status.OcfExitCode;
import dev.drover.model.status.OperationResult;
import dev.drover.model.status.SignerConflict;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Stops many kinds of unit under a real systemd in namespaces of its own. Needs root.
 *
 * <p>A file stands for a service outside the unit, which {@code UP} creates and {@code DOWN}
 * removes. {@code NEEDED} is a directory that exists only after the step {@code need}.
 */
@Tag(TestLevel.SYSTEMD)
class UnitStopLabTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(4);
  private static final Duration PATIENT_TIMEOUT = Duration.ofSeconds(20);

  @RegisterExtension static final LoneSystemd SYSTEMD = new LoneSystemd();

  private static Path run;
  private static SystemdAgent agent;
  private static int units;

  private String unit;
  private ResourceAgent testedAgent = agent;
  private Duration timeout = TIMEOUT;
  private List<StopWaiver> waivers = List.of();
  private Map<String, String> options = Map.of();

  @BeforeAll
  static void connect() throws IOException {
    run = SYSTEMD.runDirectory();
    Files.createDirectory(run.resolve("fake"));
    Files.createSymbolicLink(run.resolve("fake/docker"), Path.of("/usr/bin/env"));
    agent =
        new SystemdAgent(
            SYSTEMD.busAddress(),
            SystemdAgent.DEFAULT_RECONNECT_TIMEOUT,
            run.resolve("systemd/system"));
    // The first call loads classes and connects, which must not use up the timeout of a test.
    CompletableFuture<AgentResult> result = new CompletableFuture<>();
    agent.start(SystemdAgentTest.createCall("dbus", "monitor", PATIENT_TIMEOUT), result::complete);
    TestPrograms.await(result);
  }

  @AfterAll
  static void disconnect() {
    if (agent != null) {
      agent.close();
    }
  }

  @BeforeEach
  void nameUnit() {
    unit = "u" + ++units;
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          start      | ONESHOT, ExecStart=UP, ExecStop=false
          start      | ONESHOT, ExecStart=UP, ExecStop=sleep 99
          start      | ONESHOT, ExecStart=UP, ExecStop=-sleep 99
          start      | ONESHOT, ExecStart=UP, ExecStop=true, ExecStop=false, ExecStop=DOWN
          start      | ONESHOT, ExecStart=UP, ExecStop=/missing
          start      | ONESHOT, ExecStart=UP, ExecStopPost=false
          start      | ONESHOT, ExecStart=UP, ExecStart=false, ExecStop=false
          start      | RemainAfterExit=yes, ExecStart=UP, ExecStop=false
          start      | Type=forking, RemainAfterExit=yes, ExecStart=UP, ExecStop=false
          start      | KillMode=none, ExecStart=sleep 99
          start      | KillMode=none, ExecStart=sleep 99, ExecStop=false
          start      | KillMode=process, ExecStart=sh -c 'sleep 99 & exec sleep 98'
          start kill | KillMode=process, ExecStart=sh -c 'sleep 99 & exec sleep 98'
          start      | SendSIGKILL=no, ExecStart=sh -c 'trap "" TERM; sleep 99'
          start      | ExecStart=/run/fake/docker sh -c 'trap "" TERM; sleep 99'
          start      | ONESHOT, ExecStart=UP, ExecStop=false, [Unit], CollectMode=inactive-or-failed
          foreign    | ONESHOT, ExecStart=UP, ExecStop=false, [Unit], CollectMode=inactive-or-failed
          start      | ONESHOT, ExecStart=UP, ExecStart=false, ExecStop=false, [Unit], CollectMode=inactive-or-failed
          start      | ONESHOT, ExecStart=sh -c 'UP; exit 200', ExecStop=sh -c 'exit 200'
          start      | ONESHOT, ExecStart=/bin/sh -c 'UP; exit 203', ExecStop=false
          start      | ONESHOT, ExecStart=UP, ExecStart=/missing, ExecStop=/missing
          need start lose         | ONESHOT, WorkingDirectory=NEEDED, ExecStart=UP, ExecStop=DOWN
          need start lose         | ONESHOT, EnvironmentFile=NEEDED/file, ExecStart=UP, ExecStop=DOWN
          need start lose restart | ONESHOT, WorkingDirectory=NEEDED, ExecStart=UP, ExecStop=DOWN
          need start lose restart | ONESHOT, EnvironmentFile=NEEDED/file, ExecStart=UP, ExecStop=DOWN
          need foreign lose restart | ONESHOT, EnvironmentFile=NEEDED/file, ExecStart=UP, ExecStop=DOWN
          need start | ONESHOT, WorkingDirectory=NEEDED, ExecStart=UP, ExecStart=rm -r NEEDED, ExecStart=true, ExecStop=DOWN
          need start | ONESHOT, EnvironmentFile=NEEDED/file, ExecStartPre=UP, ExecStartPre=rm -r NEEDED, ExecStart=true, ExecStop=DOWN
          """)
  void stopAndLaterProbeFail(String steps, String settings) throws Exception {
    prepare(steps, settings);
    // A stop waits for a process until its timeout.
    timeout = settings.matches("(KillMode|SendSIGKILL)=.*") ? TIMEOUT : PATIENT_TIMEOUT;
    assertFalse(succeeds("stop"));
    systemctl("daemon-reload");
    assertEquals(1, runTask("monitor").exitCode());
    assertFalse(succeeds("stop"));
    assertEquals(1, runTask("monitor").exitCode());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          none         | ONESHOT, ExecStart=UP, ExecStop=false
          start        | ONESHOT, ExecStart=UP, ExecStop=-false, ExecStop=DOWN
          start        | ONESHOT, ExecStart=false
          start        | ONESHOT, ExecStart=false, ExecStop=DOWN
          start        | ONESHOT, ExecStart=UP, ExecStart=false, ExecStop=DOWN
          start        | ONESHOT, ExecStart=UP, ExecStartPost=false, ExecStop=DOWN
          start        | ONESHOT, ExecStart=UP, ExecStart=sleep 99, ExecStop=DOWN
          start        | ONESHOT, ExecStart=UP, ExecStart=sleep 99, TimeoutStartSec=1, ExecStop=DOWN
          start reload | ONESHOT, ExecStart=UP, ExecReload=sleep 99, ExecStop=DOWN
          start        | RemainAfterExit=yes, ExecStart=sh -c 'UP; exit 1', ExecStop=DOWN
          start        | Type=forking, RemainAfterExit=yes, ExecStart=sh -c 'UP; sleep 99', ExecStop=DOWN
          start        | Type=forking, ExecStart=sh -c 'UP; exit 1', ExecStop=DOWN
          start        | Type=forking, ExecStart=false, ExecStop=false
          start        | Type=forking, ExecStart=sh -c 'sleep 99 &', ExecStop=false
          start        | ExecStartPre=UP, ExecStartPre=false, ExecStart=sleep 99, ExecStop=DOWN
          start        | ExecStart=sh -c 'trap "exit 143" TERM; sleep 99 & wait'
          start        | RemainAfterExit=yes, ExecStart=sh -c 'trap "exit 143" TERM; sleep 99 & wait', ExecStop=true
          start        | ExecStart=sh -c 'trap "" TERM; sleep 99'
          start        | ExecStart=sleep 99, ExecStop=false
          start        | ExecStart=sleep 99, ExecStop=sleep 99
          start kill   | ExecStart=sleep 99, ExecStop=kill $MAINPID
          start kill   | RemainAfterExit=yes, ExecStart=sleep 99, ExecStop=kill $MAINPID
          start        | ExecStart=true, ExecStop=kill $MAINPID
          start        | Type=notify, ExecStart=false, ExecStop=kill $MAINPID
          start        | Type=notify, ExecStart=sleep 99, ExecStop=kill $MAINPID
          start        | KillMode=none, ExecStart=sh -c 'trap "sleep 1; exit" TERM; while sleep 0.1; do :; done', ExecStop=kill $MAINPID
          start kill   | ExecStart=/run/fake/docker sh -c 'UP; exec sleep 99', ExecStop=DOWN
          start kill   | ExecStart=/run/fake/docker sh -c 'UP; exec sleep 99', ExecStop=DOWN, Restart=always, RestartSec=0
          start kill   | ExecStart=/run/fake/docker sleep 99, ExecStop=false
          start        | ExecStart=/run/fake/docker sh -c 'trap "exit 143" TERM; sleep 99 & wait', ExecStop=true
          start        | ONESHOT, WorkingDirectory=NEEDED, ExecStart=UP, ExecStop=DOWN
          start        | ONESHOT, EnvironmentFile=NEEDED/file, ExecStart=UP, ExecStop=DOWN
          start        | ONESHOT, User=missing, ExecStart=UP, ExecStop=DOWN
          start        | ONESHOT, Group=missing, ExecStart=UP, ExecStopPost=DOWN
          start        | ONESHOT, ReadWritePaths=NEEDED, ExecStart=UP, ExecStop=DOWN
          start        | ONESHOT, StandardOutput=append:NEEDED/log, ExecStart=UP, ExecStop=DOWN
          start        | ONESHOT, ExecStart=/missing start, ExecStop=/missing stop
          start        | ONESHOT, ExecStart=/missing, ExecStop=false
          start reread | ONESHOT, User=missing, ExecStartPre=-true, ExecStartPre=UP, ExecStart=UP, ExecStop=DOWN
          start        | Type=forking, RemainAfterExit=yes, WorkingDirectory=NEEDED, ExecStart=UP, ExecStop=DOWN
          start        | RemainAfterExit=yes, EnvironmentFile=NEEDED/file, ExecStart=UP, ExecStop=DOWN
          start        | ONESHOT, User=missing, ExecStart=UP, ExecStop=DOWN, [Unit], CollectMode=inactive-or-failed
          foreign reread | ONESHOT, WorkingDirectory=NEEDED, ExecStart=UP, ExecStop=DOWN
          foreign      | ONESHOT, EnvironmentFile=NEEDED/file, ExecStart=UP, ExecStop=DOWN
          start stop start | ONESHOT, WorkingDirectory=NEEDED, ExecStart=UP, ExecStop=DOWN
          need start stop lose start | ONESHOT, EnvironmentFile=NEEDED/file, ExecStart=UP, ExecStop=DOWN
          start        | ExecStart=/missing/docker run --name a busybox
          start        | ExecStartPre=false, ExecStart=/run/fake/docker run --name a busybox
          """)
  void stopSucceedsAndLeavesNothing(String steps, String settings) throws Exception {
    prepare(steps, settings);
    timeout = PATIENT_TIMEOUT;
    assertEquals(OperationResult.exited(0), runTask("stop"));
    assertFalse(isUp());
    assertEquals(7, runTask("monitor").exitCode());
    assertEquals(OperationResult.exited(0), runTask("stop"));
  }

  @Test
  void failsIfContainerOfForegroundClientWasNotStopped() throws Exception {
    prepare("start", "ExecStart=/run/fake/docker sleep 99, ExecStop=false");
    assertFalse(succeeds("stop"));
    assertEquals(1, runTask("monitor").exitCode());
  }

  @Test
  void repeatedStopSucceedsAfterRepairAndUnitStartsAgain() throws Exception {
    prepare("start", "ONESHOT, ExecStart=UP, ExecStop=test -e /run/repaired, ExecStop=DOWN");
    assertFalse(succeeds("stop"));
    Files.createFile(run.resolve("repaired"));
    assertTrue(succeeds("stop"));
    assertFalse(isUp());
    assertTrue(succeeds("start"));
    assertTrue(isUp());
  }

  @Test
  void operatorConfirmsStopWithResetFailed() throws Exception {
    prepare("start", "ONESHOT, ExecStart=UP, ExecStop=false");
    assertFalse(succeeds("stop"));
    systemctl("reset-failed", unit);
    assertEquals(7, runTask("monitor").exitCode());
  }

  @Test
  void stopStartsNeitherServiceNorDependencies() throws Exception {
    write(unit + "b.service", "ONESHOT, ExecStart=UP");
    write(unit + ".service.d/zzzz.conf", "ExecStartPre=UP");
    prepare(
        "start", "ONESHOT, ExecStart=false, ExecStop=true, [Unit], Wants=" + unit + "b.service");
    systemctl("stop", unit + "b");
    Files.delete(run.resolve(unit));
    assertFalse(succeeds("stop"));
    Files.delete(run.resolve("systemd/system/" + unit + ".service.d/zzzz.conf"));
    assertTrue(succeeds("stop"));
    assertFalse(isUp());
  }

  @Test
  void failsIfStopCommandsWereDeletedWithTheFile() throws Exception {
    prepare("start", "ONESHOT, ExecStart=UP, ExecStop=DOWN");
    Files.delete(run.resolve("systemd/system/" + unit + ".service"));
    assertFalse(succeeds("stop"));
    assertEquals(0, runTask("monitor").exitCode());
  }

  /** The stop command starts a unit that wants this one, and fails if it runs twice. */
  @ParameterizedTest
  @ValueSource(strings = {"ONESHOT, ExecStart=true", "ExecStart=sleep 99"})
  void stopSucceedsDespiteRefusedForeignStart(String settings) throws Exception {
    timeout = PATIENT_TIMEOUT;
    write(unit + "b.service", "ExecStart=sleep 99, [Unit], Wants=NAME.service");
    prepare(
        "start",
        settings
            + ", TimeoutStopSec=15, ExecStartPost=UP, ExecStop=rm /run/NAME"
            + ", ExecStop=systemctl start --no-block NAMEb, ExecStop=sleep 2"
            + ", [Unit], AssertPathExists=!/run/NAME.guarded");
    Files.createFile(run.resolve(unit + ".guarded"));
    assertEquals(OperationResult.exited(0), runTask("stop"));
    assertEquals(7, runTask("monitor").exitCode());
    systemctl("is-active", unit + "b");
  }

  /** The unit is ordered before Drover through another one, as containerd is through Docker. */
  @Test
  void stopsUnitThatWaitsForDrover() throws Exception {
    write("engine.service", "ONESHOT, ExecStart=true, [Unit], After=" + unit + ".service");
    write(
        "drover.service",
        "ONESHOT, ExecStart=true, ExecStop=sleep 99, TimeoutStopSec=30, [Unit], After=engine.service");
    prepare("start", "ONESHOT, ExecStart=UP, ExecStop=DOWN");
    systemctl("start", "drover", "engine");
    systemctl("stop", "--no-block", "--job-mode=replace-irreversibly", "drover", "engine", unit);
    OperationResult result = runTask("stop");
    systemctl("kill", "drover");
    assertEquals(OperationResult.exited(0), result);
    assertFalse(isUp());
  }

  /** The script passes its tasks to systemctl, which runs it again through a generated unit. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          UP             | DOWN                        | true
          UP             | exit 1                      | false
          UP; exit 1     | DOWN                        | true
          UP; exit 1     | exit 1                      | false
          UP; sleep 99 & | DOWN                        | false
          UP; sleep 99 & echo $! >/run/pid | DOWN; kill $(cat /run/pid) | true
          """)
  void initScriptIsStoppedOnlyIfSystemdAgrees(
      String start, String stop, boolean isStopped, @TempDir Path folder) throws Exception {
    TestPrograms.writeExecutable(
        run.resolveSibling("etc/init.d").resolve(unit),
        """
        #!/bin/sh
        . /lib/lsb/init-functions
        case $1 in
          start) %s
            ;;
          stop) %s ;;
        esac
        """
            .formatted(start, stop)
            .replace("UP", "touch /run/" + unit)
            .replace("DOWN", "rm -f /run/" + unit));
    runInside(
        "sh",
        "-ec",
        "mkdir /run/$0.d; /lib/systemd/system-generators/systemd-sysv-generator /run/$0.d /run/$0.d /run/$0.d; (cat /run/$0.d/$0.service; printf '[Unit]\\nDefaultDependencies=no\\n') >/run/systemd/system/$0.service",
        unit);
    systemctl("daemon-reload");
    TestPrograms.writeExecutable(
        folder.resolve(unit),
        "#!/bin/sh\nexec nsenter -t %s -m -p /etc/init.d/%s $1\n".formatted(SYSTEMD.pid(), unit));
    try (LocalProgramRunner programs = new LocalProgramRunner(TestPrograms.LIMITS)) {
      testedAgent = new LsbAgent(folder, programs, agent);
      assertEquals(7, runTask("monitor").exitCode());
      runTask("start");
      assertTrue(isUp());
      runInside("/etc/init.d/" + unit, "stop"); // the script alone always reports success

      assertEquals(isStopped, succeeds("stop"));
      assertEquals(isStopped ? 7 : 1, runTask("monitor").exitCode());
      assertFalse(isStopped && isUp());
    }
  }

  @ParameterizedTest
  @CsvSource({
    "override.conf,Restart=always",
    "zzzz.conf,Restart=on-failure",
    "override.conf,RestartForceExitStatus=SIGKILL"
  })
  void monitorFindsCrashDespiteLaterDropIn(String file, String setting) throws Exception {
    timeout = PATIENT_TIMEOUT;
    write(unit + ".service.d/" + file, setting + ", RestartSec=0");
    prepare("start", "ExecStart=sleep 99");
    killMainProcess();
    assertEquals(7, runTask("monitor").exitCode());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          [Unit], ConditionPathExists=/missing | `ConditionPathExists=/missing` is not met
          [Unit], ConditionPathExists=!/run    | `ConditionPathExists=!/run` is not met
          [Unit], AssertPathExists=/missing    | `AssertPathExists=/missing` is not met
          ExecCondition=/bin/false             | `ExecCondition=/bin/false` is not met
          [Unit], ConditionPathExists=/run     | set `RemainAfterExit=yes`
          """)
  void startSaysWhyUnitIsInactive(String settings, String reason) throws Exception {
    prepare("none", "Type=oneshot, ExecStart=true, " + settings);
    assertThat(runTask("start").reason()).contains(reason);
    assertTrue(succeeds("stop"));
  }

  @ParameterizedTest
  @CsvSource({"sleep 1,true", "false,false"})
  void targetIsStoppedOnlyWithItsParts(String firstStopCommand, boolean isStopped)
      throws Exception {
    String service = unit;
    Files.writeString(
        run.resolve("systemd/system/" + unit + ".target"), "[Unit]\nWants=" + unit + ".service\n");
    prepare(
        "none",
        "ONESHOT, TimeoutStopSec=3, ExecStart=UP, ExecStop=%s, ExecStop=DOWN, [Unit], PartOf=NAME.target"
            .formatted(firstStopCommand));
    unit = service + ".target";
    assertTrue(succeeds("start"));
    assertEquals(0, runTask("monitor").exitCode());
    assertEquals(isStopped, succeeds("stop"));
    assertEquals(isStopped, Files.notExists(run.resolve(service)));
    assertEquals(isStopped ? 7 : 1, runTask("monitor").exitCode());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "KillMode=none, ExecStart=sleep 99",
        "SendSIGKILL=no, ExecStart=sh -c '(trap \"\" TERM; sleep 99) & exec sleep 98'",
        "ONESHOT, ExecStart=UP, ExecStop=false"
      })
  void waiverForLeftoversCoversNothingElse(String settings) throws Exception {
    waivers = List.of(StopWaiver.LEFTOVER_PROCESSES);
    prepare("start", settings);
    assertFalse(succeeds("stop"));
  }

  @Test
  void cronWithRunningJobStopsOnlyWithWaiver() throws Exception {
    install("cron.service");
    unit = "cron";
    runInside(
        "sh",
        "-c",
        "rm -f /etc/crontab /etc/cron.d/*; echo '@reboot root sleep 777' >/etc/cron.d/job");
    assertTrue(succeeds("start"));
    awaitInside("pgrep -fx 'sleep 777'");
    assertThat(runTask("stop").reason()).contains("still runs");
    assertEquals(1, runTask("monitor").exitCode());

    waivers = List.of(StopWaiver.LEFTOVER_PROCESSES);
    assertEquals(7, runTask("monitor").exitCode());
    assertTrue(succeeds("stop"));
    assertTrue(succeeds("start"));
    assertTrue(succeeds("stop"));
    runInside("sh", "-c", "pgrep -fx 'sleep 777' && ! pgrep -fx '/usr/sbin/cron -f'");
  }

  @Test
  void sshWithOpenConnectionStopsOnlyWithWaiver() throws Exception {
    install("ssh.service");
    unit = "ssh";
    runInside("ip", "link", "set", "lo", "up");
    assertTrue(succeeds("start"));
    assertTrue(succeeds("stop"));
    assertTrue(succeeds("start"));
    runInside("systemd-run", "bash", "-c", "exec 3<>/dev/tcp/127.0.0.1/22; sleep 99");
    awaitInside("pgrep -f '^sshd: .accepted'");
    assertFalse(succeeds("stop"));
    waivers = List.of(StopWaiver.LEFTOVER_PROCESSES);
    assertTrue(succeeds("stop"));

    runInside("touch", "/etc/ssh/sshd_not_to_be_run");
    assertThat(runTask("start").reason()).contains("sshd_not_to_be_run` is not met");
  }

  @Test
  void nginxStopsAfterStartAndAfterInvalidConfiguration() throws Exception {
    install("nginx.service");
    unit = "nginx";
    timeout = PATIENT_TIMEOUT;
    runInside("mkdir", "/var/log/nginx", "/var/lib/nginx");
    assertTrue(succeeds("start"));
    assertTrue(succeeds("stop"));
    runInside("sh", "-c", "! pgrep nginx && echo invalid >>/etc/nginx/nginx.conf");
    assertFalse(succeeds("start"));
    assertTrue(succeeds("stop"));
    assertEquals(7, runTask("monitor").exitCode());
  }

  /** Its stop command fails if the interface is absent. */
  @Test
  void wireGuardStopsAfterFailedStartOnlyWithWaiver() throws Exception {
    install("wg-quick@.service");
    unit = "wg-quick@missing";
    timeout = PATIENT_TIMEOUT;
    assertFalse(succeeds("start"));
    assertFalse(succeeds("stop"));
    waivers = List.of(StopWaiver.UNCONFIRMED_STOP);
    assertEquals(7, runTask("monitor").exitCode());
    assertEquals(OperationResult.exited(0), runTask("stop"));
    assertFalse(succeeds("start"));
    assertEquals(OperationResult.exited(0), runTask("stop"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "ExecStart=docker run --name NAME busybox serve NAME",
        "ExecStart=/usr/bin/docker container run --rm --name=NAME busybox serve NAME",
        "ExecStart=docker run --rm -t --name NAME busybox serve NAME, ExecStop=-docker stop other",
        "ExecStartPre=-docker create --name NAME busybox serve NAME, ExecStart=docker start -a NAME",
        "ExecStart=sh -c 'docker start -a NAME || exec docker run --name NAME busybox serve NAME'",
        "ExecStart=sh -c 'n=NAME; exec docker run --name \"$n\" busybox serve NAME 2>&1'",
        "EnvironmentFile=/run/NAME.env, ExecStart=docker run $OPTIONS busybox serve NAME",
        "User=nobody, Group=docker, ExecStart=docker run --name %N busybox serve NAME",
        "WorkingDirectory=/run/NAME.project, ExecStart=/usr/bin/docker-compose up",
        "ExecStart=sh -c 'cd /run/NAME.project && exec docker-compose up app'",
        "ExecStart=podman run --name NAME busybox serve NAME",
        "ExecStart=podman run --rm --name NAME busybox sleep 99NUMBER",
        "KillMode=process, ExecStartPre=-podman create --name NAME busybox serve NAME, ExecStart=podman start -a NAME"
      })
  void stopEndsContainerOfKilledClientAndServiceRunsAgain(String settings) throws Exception {
    startEngines();
    Files.writeString(run.resolve(unit + ".env"), "OPTIONS=\"--name " + unit + "\"\n");
    Files.writeString(
        Files.createDirectory(run.resolve(unit + ".project")).resolve("docker-compose.yml"),
        "services: {app: {image: busybox, network_mode: none, command: serve %s}}".formatted(unit));
    // Compose 1 is slow to start.
    timeout = PATIENT_TIMEOUT.multipliedBy(settings.contains("compose") ? 5 : 1);
    startContainer(settings.replace("NUMBER", unit.substring(1)));
    killMainProcess();
    // Podman passes the signal that systemd sends to its monitor on to the container.
    if (!settings.startsWith("ExecStart=podman run --name")) {
      assertThat(runTask("monitor").reason()).containsPattern("container `.*` is|still runs");
    }
    assertEquals(OperationResult.exited(0), runTask("stop"));
    assertNoContainer();
    assertEquals(7, runTask("monitor").exitCode());

    assertTrue(succeeds("start"));
    awaitContainer();
    assertEquals(OperationResult.exited(0), runTask("stop"));
    assertNoContainer();
  }

  /** For systemd, such an end is no failure, and it forgets the unit. */
  @ParameterizedTest
  @ValueSource(strings = {"--sig-proxy=false", "-d"})
  void stopEndsContainerOfClientThatEndedCleanly(String option) throws Exception {
    startEngines();
    prepare("start", "ExecStart=/usr/bin/docker run " + option + " --name NAME busybox serve NAME");
    awaitContainer();
    runInside("sh", "-c", "systemctl kill --kill-who=main $0 || true", unit);
    awaitInside("! systemctl is-active " + unit);
    assertEquals(1, runTask("monitor").exitCode());
    assertEquals(OperationResult.exited(0), runTask("stop"));
    assertNoContainer();
  }

  @Test
  void doubtStaysWhileEngineDoesNotAnswer() throws Exception {
    startEngines();
    startContainer("ExecStart=docker run --name NAME busybox serve NAME");
    killMainProcess();
    runInside("mv", "/run/docker.sock", "/run/hidden.sock");
    try {
      timeout = Duration.ofSeconds(8);
      assertThat(runTask("stop").reason()).contains("its container engine has not");
      assertEquals(1, runTask("monitor").exitCode());
    } finally {
      runInside("mv", "/run/hidden.sock", "/run/docker.sock");
    }
    timeout = PATIENT_TIMEOUT;
    assertEquals(OperationResult.exited(0), runTask("stop"));
    assertNoContainer();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "ExecStart=docker run --sig-proxy=false --name NAME busybox serve NAME",
        "ExecStart=sh -c 'docker run -d --name NAME busybox serve NAME; exec docker wait NAME'"
      })
  void stopOfClientThatForwardsNoSignalNeedsTheEngine(String settings) throws Exception {
    startEngines();
    startContainer(settings);
    runInside("mv", "/run/docker.sock", "/run/hidden.sock");
    try {
      timeout = Duration.ofSeconds(8);
      assertThat(runTask("stop").reason()).contains("its container engine has not");
      awaitContainer();
    } finally {
      runInside("mv", "/run/hidden.sock", "/run/docker.sock");
    }
    timeout = PATIENT_TIMEOUT;
    assertEquals(OperationResult.exited(0), runTask("stop"));
    assertNoContainer();
  }

  /** The shell exits with 143, so the unit fails although its stop command has succeeded. */
  @ParameterizedTest
  @CsvSource({"docker stop NAME,true", "-false,false"})
  void onlyStopCommandConfirmsDetachedContainerBehindSourcedFile(String stop, boolean isStopped)
      throws Exception {
    startEngines();
    startContainer(
        "TimeoutStopSec=15, ExecStart=sh -c '. /dev/null; trap \"exit 143\" TERM; docker run -d --name NAME busybox serve NAME; docker wait NAME; sleep 99', ExecStop="
            + stop);
    timeout = isStopped ? PATIENT_TIMEOUT : TIMEOUT;
    assertEquals(isStopped, succeeds("stop"));
    assertEquals(isStopped ? 7 : 1, runTask("monitor").exitCode());
    runInside("docker", "rm", "--force", unit);
  }

  /** The shell exits with 143, as newer clients of Docker do. */
  @ParameterizedTest
  @ValueSource(strings = {"docker", "podman"})
  void stopEndsContainerThatOutlivesStopFromOutside(String engine) throws Exception {
    startEngines();
    startContainer(
        "KillMode=process, ExecStart=sh -c 'trap \"kill $$!; exit 143\" TERM; ENGINE run -d --name NAME busybox serve NAME; ENGINE wait NAME & touch /run/NAME; wait'"
            .replace("ENGINE", engine));
    awaitInside("test -e /run/" + unit);
    systemctl("stop", unit);
    assertEquals(1, runTask("monitor").exitCode());
    assertEquals(OperationResult.exited(0), runTask("stop"));
    assertNoContainer();
  }

  @Test
  void containerWithoutNameKeepsDoubtUntilItIsGone() throws Exception {
    startEngines();
    runInside("docker", "run", "-d", "--name", "older", "busybox", "serve", "older");
    startContainer("ExecStart=docker run --label NAME busybox serve NAME");
    killMainProcess();
    timeout = Duration.ofSeconds(8);
    assertThat(runTask("stop").reason()).contains("name the unit's container with `--name`");
    awaitContainer();
    runInside("sh", "-c", "docker stop $(docker ps -q --filter label=$0)", unit);
    assertEquals(OperationResult.exited(0), runTask("stop"));
    runInside("docker", "kill", "older");
  }

  @Test
  void dockerItselfStops() throws Exception {
    startEngines();
    unit = "docker";
    assertEquals(0, runTask("monitor").exitCode());
    assertEquals(OperationResult.exited(0), runTask("stop"));
    assertEquals(OperationResult.exited(0), runTask("start"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          start        | monitor | true  | ExecStart=sh -c 'sleep 0.1; exit 2'
          start reread | monitor | true  | Restart=always, ExecStart=sh -c 'sleep 0.1; exit 70'
          foreign      | monitor | true  | ExecStart=sh -c 'exit 2'
          start        | stop    | true  | ExecStart=sh -c 'sleep 0.1; exit 2'
          reread       | start   | true  | Type=notify, ExecStart=sh -c 'exit 2'
          start stop   | start   | true  | Type=notify, ExecStart=sh -c 'exit 2'
          start        | monitor | false | ExecStart=sh -c 'exit 7'
          start kill   | monitor | false | ExecStart=sleep 99
          start        | stop    | true  | ExecStart=sh -c 'trap "exit 2" TERM; sleep 99 & wait'
          start        | stop    | false | ExecStart=sh -c 'trap "exit 3" TERM; sleep 99 & wait'
          """)
  void exitCodeForAnotherSignerIsReportedUntilAStop(
      String steps, String task, boolean isConflict, String settings) throws Exception {
    prepare(steps, settings);
    if (task.equals("monitor")) {
      awaitInside("! systemctl is-active " + unit);
    }
    options = Map.of(OtherSignerCodes.OPTION, "2, 9, 70");

    OperationResult result = runTask(task);

    assertEquals(
        isConflict,
        SignerConflict.isReportedBy(new AgentId("systemd", null, unit), result),
        result::toString);
    assertEquals(0, runTask("stop").exitCode());
    assertEquals(7, runTask("monitor").exitCode());
  }

  @Test
  void failedStopReportsAnotherSigner() throws Exception {
    prepare("start", "KillMode=process, ExecStart=sh -c 'sleep 99 & sleep 0.1; exit 2'");
    awaitInside("! systemctl is-active " + unit);
    options = Map.of(OtherSignerCodes.OPTION, "2");

    assertEquals(OcfExitCode.OTHER_SIGNER, runTask("stop").exitCode());
  }

  private void prepare(String steps, String settings) throws Exception {
    write(unit + ".service", settings);
    systemctl("daemon-reload");
    for (String step : steps.split(" ", -1)) {
      switch (step) {
        case "start" -> runTask("start");
        case "stop" -> assertTrue(succeeds("stop"));
        case "foreign", "restart" -> runInside("sh", "-c", "systemctl restart $0 || true", unit);
        case "reread" -> systemctl("daemon-reload");
        case "need" -> runInside("sh", "-c", "mkdir $0; touch $0/file", neededFolder());
        case "lose" -> runInside("rm", "-r", neededFolder());
        case "kill" -> systemctl("kill", "--kill-who=main", "--signal=KILL", unit);
        case "reload" -> systemctl("reload", "--no-block", unit);
        default -> {}
      }
      // systemd does not wait for a simple service, so its shell may not have run yet.
      new ProcessBuilder("sleep", "0.3").start().waitFor();
    }
  }

  private void write(String name, String settings) throws IOException {
    Path file = run.resolve("systemd/system").resolve(name);
    Files.createDirectories(file.getParent());
    Files.writeString(
        file,
        ("[Service], TimeoutStopSec=1, " + settings + ", ")
            .replace("ONESHOT", "Type=oneshot, RemainAfterExit=yes")
            .replace("UP", "touch /run/" + unit)
            .replace("DOWN", "rm -f /run/" + unit)
            .replace("NEEDED", neededFolder())
            .replace("NAME", unit)
            .replace(", ", "\n"));
  }

  private String neededFolder() {
    return "/run/" + unit + ".needed";
  }

  /** Copies a unit of a Debian package, and skips the test if that is not installed. */
  private static void install(String name) throws Exception {
    Path file = Path.of("/lib/systemd/system", name);
    assumeTrue(Files.exists(file), name + " is not installed");
    Files.copy(file, run.resolve("systemd/system").resolve(name));
    systemctl("daemon-reload");
  }

  private void startEngines() throws Exception {
    assumeTrue(
        Stream.of("/usr/sbin/dockerd", "/usr/bin/podman", "/usr/bin/docker-compose", "/bin/busybox")
            .allMatch(program -> Files.exists(Path.of(program))),
        "the engines are not installed");
    if (!Files.exists(run.resolve("image"))) {
      runInside(Path.of("src/test/lab/bin/container-engines").toAbsolutePath().toString());
    }
    systemctl("start", "docker");
    timeout = PATIENT_TIMEOUT;
  }

  private void startContainer(String settings) throws Exception {
    write(unit + ".service", settings);
    systemctl("daemon-reload");
    assertEquals(OperationResult.exited(0), runTask("start"));
    awaitContainer();
  }

  private void awaitContainer() throws Exception {
    awaitInside("pgrep -f '%s'".formatted(containerProcess()));
  }

  private void assertNoContainer() throws Exception {
    runInside("sh", "-c", "! pgrep -fa '%s'".formatted(containerProcess()));
  }

  private String containerProcess() {
    return "^(/bin/sh /bin/serve %s|sleep 99%s)$".formatted(unit, unit.substring(1));
  }

  private void killMainProcess() throws Exception {
    systemctl("kill", "--kill-who=main", "--signal=KILL", unit);
    awaitInside("! systemctl is-active " + unit);
  }

  private static void awaitInside(String condition) throws Exception {
    runInside(
        "timeout",
        "60",
        "sh",
        "-c",
        "until %s; do sleep 0.2; done >/dev/null".formatted(condition));
  }

  private boolean isUp() {
    return Files.exists(run.resolve(unit));
  }

  private static void systemctl(String... arguments) throws Exception {
    runInside(Stream.concat(Stream.of("systemctl"), Stream.of(arguments)).toArray(String[]::new));
  }

  private static void runInside(String... arguments) throws Exception {
    List<String> command = new ArrayList<>(List.of("nsenter", "-t", SYSTEMD.pid(), "--all"));
    command.addAll(List.of(arguments));
    assertEquals(0, new ProcessBuilder(command).inheritIO().start().waitFor());
  }

  private boolean succeeds(String task) {
    return runTask(task).equals(OperationResult.exited(0));
  }

  private OperationResult runTask(String task) {
    CompletableFuture<AgentResult> result = new CompletableFuture<>();
    Map<String, String> all = new HashMap<>(options);
    waivers.forEach(waiver -> all.put(waiver.option(), "true"));
    testedAgent.start(SystemdAgentTest.createCall(unit, task, timeout, all), result::complete);
    return result.orTimeout(timeout.toSeconds() * 2, TimeUnit.SECONDS).join().operationResult();
  }
}
