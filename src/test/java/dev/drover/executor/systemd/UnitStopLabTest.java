package dev.drover.executor.systemd;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import dev.drover.executor.AgentResult;
import dev.drover.executor.LsbAgent;
import dev.drover.executor.ResourceAgent;
import dev.drover.executor.process.LocalProgramRunner;
import dev.drover.executor.process.TestPrograms;
import dev.drover.model.status.OperationResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Stops many kinds of unit under a real systemd in namespaces of its own. Needs root and {@code
 * -Ddrover.lab}.
 *
 * <p>A file stands for a service outside the unit, which {@code UP} creates and {@code DOWN}
 * removes.
 */
@EnabledIfSystemProperty(named = "drover.lab", matches = ".*")
class UnitStopLabTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(4);

  private static Process systemd;
  private static String pid;
  private static Path run;
  private static SystemdAgent agent;
  private static int units;

  private String unit;
  private ResourceAgent testedAgent = agent;

  @BeforeAll
  static void startSystemd() throws IOException {
    systemd = new ProcessBuilder("src/test/lab/bin/lone-systemd").start();
    pid = systemd.inputReader(UTF_8).readLine();
    assumeFalse(pid.startsWith("skipped"), pid);
    run = Path.of("/proc", pid, "root/run");
    Files.createSymbolicLink(run.resolve("docker"), Path.of("/usr/bin/env"));
    agent =
        new SystemdAgent(
            "unix:path=" + run.resolve("dbus/system_bus_socket"),
            SystemdAgent.DEFAULT_RECONNECT_TIMEOUT,
            run.resolve("systemd/system"));
  }

  @AfterAll
  static void stopSystemd() throws Exception {
    if (agent != null) {
      agent.close();
    }
    systemd.getOutputStream().close();
    assertTrue(systemd.waitFor(30, TimeUnit.SECONDS));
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
          start      | ExecStart=/run/docker sh -c 'trap "" TERM; sleep 99'
          """)
  void stopAndLaterProbeFail(String steps, String settings) throws Exception {
    prepare(steps, settings);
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
          start kill   | ExecStart=/run/docker sh -c 'UP; exec sleep 99', ExecStop=DOWN
          start kill   | ExecStart=/run/docker sh -c 'UP; exec sleep 99', ExecStop=DOWN, Restart=always, RestartSec=0
          start kill   | ExecStart=/run/docker sleep 99, ExecStop=false
          start        | ExecStart=/run/docker sh -c 'trap "exit 143" TERM; sleep 99 & wait', ExecStop=true
          """)
  void stopSucceedsAndLeavesNothing(String steps, String settings) throws Exception {
    prepare(steps, settings);
    assertEquals(OperationResult.exited(0), runTask("stop"));
    assertFalse(isUp());
    assertEquals(7, runTask("monitor").exitCode());
    assertEquals(OperationResult.exited(0), runTask("stop"));
  }

  @Test
  void failsIfContainerOfForegroundClientWasNotStopped() throws Exception {
    prepare("start", "ExecStart=/run/docker sleep 99, ExecStop=false");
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
        "#!/bin/sh\nexec nsenter -t %s -m -p /etc/init.d/%s $1\n".formatted(pid, unit));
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

  private void prepare(String steps, String settings) throws Exception {
    write(unit + ".service", settings);
    systemctl("daemon-reload");
    for (String step : steps.split(" ", -1)) {
      switch (step) {
        case "start" -> runTask("start");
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
            .replace(", ", "\n"));
  }

  private boolean isUp() {
    return Files.exists(run.resolve(unit));
  }

  private static void systemctl(String... arguments) throws Exception {
    runInside(Stream.concat(Stream.of("systemctl"), Stream.of(arguments)).toArray(String[]::new));
  }

  private static void runInside(String... arguments) throws Exception {
    List<String> command = new ArrayList<>(List.of("nsenter", "-t", pid, "-m", "-p"));
    command.addAll(List.of(arguments));
    assertEquals(0, new ProcessBuilder(command).inheritIO().start().waitFor());
  }

  private boolean succeeds(String task) {
    return runTask(task).equals(OperationResult.exited(0));
  }

  private OperationResult runTask(String task) {
    CompletableFuture<AgentResult> result = new CompletableFuture<>();
    testedAgent.start(SystemdAgentTest.createCall(unit, task, TIMEOUT), result::complete);
    return TestPrograms.await(result).operationResult();
  }
}
