package dev.drover.executor.systemd;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.executor.AgentCall;
import dev.drover.executor.AgentResult;
import dev.drover.levels.TestLevel;
import dev.drover.model.AgentId;
import dev.drover.model.guard.GuardedUnits;
import dev.drover.model.status.OperationResult;
import dev.drover.model.task.Task;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs guarded units that start containers, with a real systemd and a real Docker. */
@Tag(TestLevel.SYSTEMD)
class GuardedContainersTest {
  private static final OperationResult OK = OperationResult.exited(0);
  private static final OperationResult NOT_RUNNING = OperationResult.exited(7);
  private static final String RUNNING =
      "docker ps --format '{{.Names}}' --filter 'name=^NAME(-|$)'";
  private static final String UP = "ExecStart=/usr/bin/docker-compose up -d";
  private static final String POLICY =
      "docker inspect -f '{{.HostConfig.RestartPolicy.Name}}' NAME";
  private static final String PROJECT =
      """
      version: "3"
      services:
        node: {image: busybox, command: serve, network_mode: none, container_name: NAME, restart: always}
        side: {image: busybox, command: serve, network_mode: none, container_name: NAME-side}
        init: {image: busybox, command: sleep 0, network_mode: none, container_name: NAME-init}
      """;

  @RegisterExtension static final LoneSystemd SYSTEMD = new LoneSystemd();
  private static SystemdAgent agent;
  private static int units;
  private String name;

  @BeforeAll
  static void startEngines() throws Exception {
    runInside(Path.of("src/test/lab/bin/container-engines").toAbsolutePath().toString());
    agent =
        new SystemdAgent(SYSTEMD.busAddress(), Duration.ofSeconds(20), unitFolder(), unitFolder());
  }

  private static Path unitFolder() {
    return SYSTEMD.runDirectory().resolve("systemd/system");
  }

  @AfterAll
  static void disconnect() {
    if (agent != null) {
      agent.close();
    }
  }

  @BeforeEach
  void writeProject() throws Exception {
    name = "guarded" + ++units;
    Path directory = Files.createDirectory(SYSTEMD.runDirectory().resolve(name));
    Files.writeString(directory.resolve("docker-compose.yml"), PROJECT.replace("NAME", name));
  }

  @Test
  void containerStartsWithoutAPolicyAndItsDeathIsNoticed() throws Exception {
    install(name, UP, "ExecStartPost=/bin/sh -c \"" + POLICY + " >policy\"");

    assertThat(run(Task.START)).isEqualTo(OK);
    assertThat(shell("cat /run/NAME/policy")).isEqualTo("no");
    assertThat(guard(name + ".service")).isEmpty();
    shell("docker wait NAME-init");
    assertThat(run(Task.MONITOR)).isEqualTo(OK);
    shell("docker rm NAME-init; echo invalid >/run/NAME/docker-compose.yml");
    assertThat(run(Task.MONITOR)).isEqualTo(OK);

    shell("docker kill NAME; docker wait NAME");
    assertThat(run(Task.MONITOR).reason()).endsWith("is `exited` (exit code 137)");
    shell("docker rm NAME");
    assertThat(run(Task.MONITOR).reason()).endsWith("is gone");
  }

  @Test
  void onlyContainerMustNotExitEvenWithZero() throws Exception {
    install(name, "Environment=SERVICE=init", UP + " $SERVICE");
    assertThat(run(Task.START)).isEqualTo(OK);
    shell("docker wait NAME-init");

    assertThat(run(Task.MONITOR).reason()).endsWith("none of its containers runs");
  }

  @Test
  void runningContainerIsCorrectedWithoutARestart() throws Exception {
    install(name, UP + " node");
    String process = "docker inspect -f '{{.State.Pid}}' NAME";
    String before = shell("systemctl start NAME; " + process);
    assertThat(shell(POLICY)).isEqualTo("always");

    assertThat(guard(name + ".service")).isEmpty();

    assertThat(shell(POLICY)).isEqualTo("no");
    assertThat(shell(process)).isEqualTo(before);
  }

  @Test
  void containerOfAStoppedUnitIsACopyThatIsNoticedAndStopped() throws Exception {
    install(name, UP + " node");
    assertThat(probe()).isEqualTo(NOT_RUNNING);
    CompletableFuture<Boolean> noticed = new CompletableFuture<>();
    agent.watch(name + ".service", Map.of(), () -> noticed.complete(true));

    shell("cd /run/NAME; docker-compose up -d node side");
    guard(name + ".service");

    assertThat(noticed).isCompleted();
    assertThat(shell(POLICY)).isEqualTo("no");
    assertThat(probe().exitCode()).isZero();
    assertThat(run(Task.MONITOR).reason()).endsWith("its container `%s` runs".formatted(name));
    assertThat(run(Task.STOP)).isEqualTo(OK);
    assertThat(shell(RUNNING)).isEqualTo(name + "-side");
    assertThat(probe()).isEqualTo(NOT_RUNNING);
  }

  @Test
  void containerOfAnotherResourceOrOfComposeRunIsNoCopy() throws Exception {
    install(name, UP + " node");
    install(name + "-twin", UP + " node");
    writeGuard(name);
    writeGuard(name + "-twin");

    shell("cd /run/NAME; docker-compose run -d --name NAME-once node");
    assertThat(probe()).isEqualTo(NOT_RUNNING);
    shell("systemctl start NAME-twin");
    assertThat(probe()).isEqualTo(NOT_RUNNING);
    assertThat(run(Task.STOP)).isEqualTo(OK);

    assertThat(shell(RUNNING).lines()).containsExactlyInAnyOrder(name, name + "-once");
  }

  @Test
  void containerOfAUnitThatIsNoResourceIsACopy() throws Exception {
    install(name, UP + " node");
    install(name + "-old", UP + " node");
    writeGuard(name);
    shell("systemctl start NAME-old");

    assertThat(probe().exitCode()).isZero();
  }

  @Test
  void copyOfAnAttachedUnitIsStoppedEvenWithoutItsFile() throws Exception {
    install(name, "Type=simple", "RemainAfterExit=no", "ExecStart=/usr/bin/docker-compose up node");
    shell("cd /run/NAME; docker-compose up -d node");
    assertThat(probe().exitCode()).isZero();
    shell("rm /run/NAME/docker-compose.yml");

    assertThat(run(Task.STOP)).isEqualTo(OK);

    assertThat(shell(RUNNING)).isEmpty();
  }

  @Test
  void startFailsIfAPolicyRemainsAfterwards() throws Exception {
    shell(
        """
        mkdir /etc/NAME
        printf '#!/bin/sh\\n[ $1 = update ] || exec /usr/bin/docker "$@"\\n' >/etc/NAME/docker
        chmod +x /etc/NAME/docker
        """);
    install(name, "Environment=PATH=/etc/NAME:/usr/bin", UP + " --force-recreate node");

    assertThat(run(Task.START).reason()).contains("may have a restart policy", "still has one");
  }

  @Test
  void restartPoliciesOfTheFileAreNamed() throws Exception {
    install(name, UP + " node");
    install(name + "-side", UP + " side");

    assertThat(findPolicies(name)).hasValue(List.of("the service `node` has `restart: always`"));
    assertThat(findPolicies(name + "-side")).hasValue(List.of());
    shell("echo invalid >/run/NAME/docker-compose.yml");
    assertThat(findPolicies(name)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          /bin/sh -c 'docker-compose down; docker-compose up -d node'                      | set `restart: "no"`
          /usr/bin/docker run -d --network none --restart always --name NAME busybox serve | remove `--restart`
          """)
  void policyThatCanOnlyBeRemovedAfterTheStartIsReported(String command, String remedy)
      throws Exception {
    install(name, "ExecStart=" + command);

    assertThat(guard(name + ".service")).contains("may start at boot", remedy);
    assertThat(run(Task.START)).isEqualTo(OK);
    assertThat(shell(POLICY)).isEqualTo("no");
  }

  @Test
  void remedyEndsTheReport() throws Exception {
    install(name, UP + " --force-recreate");
    shell("sed -i 's/always/\"no\"/' /run/NAME/docker-compose.yml");

    assertThat(guard(name + ".service", "missing.service", "dbus.service")).isEmpty();
  }

  @Test
  void scriptThatStartsContainersIsReported(@TempDir Path directory) throws Exception {
    Path script = Files.writeString(directory.resolve("up"), "#!/bin/sh\n# docker compose up\n");
    install(name, "ExecStart=" + script);
    assertThat(guard(name + ".service")).isEmpty();

    Path inner = directory.resolve("inner");
    Files.writeString(script, "#!/bin/sh\nexec " + inner);
    Files.writeString(inner, "#!/bin/sh\n# That's all.\ndocker compose \\\n  up -d\n");
    assertThat(guard(name + ".service")).contains("cannot tell which containers");
  }

  @Test
  void unitDoesNotStartIfItsContainersCannotBePrepared() throws Exception {
    install(name, "ExecStartPre=/bin/mkdir started", UP + " unknown");

    assertThat(run(Task.START).reason()).contains("was not started");
    assertThat(SYSTEMD.runDirectory().resolve(name + "/started")).doesNotExist();
    assertThat(run(Task.STOP)).isEqualTo(OK);
  }

  @Test
  void unitThatProvidesTheFileStartsFirst() throws Exception {
    shell("cd /run/NAME; mv docker-compose.yml later");
    install(name + "-file", "ExecStart=/bin/mv later docker-compose.yml");
    install(name, UP + " node", "[Unit]", "Requires=NAME-file.service", "After=NAME-file.service");

    assertThat(run(Task.START)).isEqualTo(OK);
  }

  @Test
  void otherServicesOfTheFileKeepTheirPolicyUnlessTheUnitNeedsThem() throws Exception {
    install(name, UP + " side");
    shell("cd /run/NAME; docker-compose up --no-start node");
    assertThat(guard(name + ".service")).isEmpty();
    assertThat(shell(POLICY)).isEqualTo("always");

    shell("sed -i 's/side: {/&depends_on: [node], /' /run/NAME/docker-compose.yml");
    assertThat(guard(name + ".service")).isEmpty();
    assertThat(shell(POLICY)).isEqualTo("no");
  }

  @Test
  void missingFilesOfAStoppedUnitAreADangerOnlyWhileAContainerHasAPolicy() throws Exception {
    install(name, "EnvironmentFile=/run/NAME/missing", UP);
    shell("cd /run/NAME; docker-compose up --no-start node; rm docker-compose.yml");
    assertThat(guard(name + ".service")).contains("may start at boot");

    shell("docker update --restart=no NAME");
    assertThat(guard(name + ".service")).isEmpty();
  }

  @Test
  void fileWithoutAPolicyIsLeftToTheUnit() throws Exception {
    install(name, "ExecStartPre=/bin/mkdir data", UP + " side");
    shell(
        "sed -i 's|side: {|&volumes: [{type: bind, source: ./data, target: /d}], |' /run/NAME/*.yml");

    assertThat(run(Task.START)).isEqualTo(OK);
  }

  @Test
  void containersThatEndWithTheirEngineAreNoticed() throws Exception {
    install(name, UP + " node");
    assertThat(run(Task.START)).isEqualTo(OK);
    assertThat(run(Task.MONITOR)).isEqualTo(OK);
    try {
      shell("systemctl stop docker.socket docker");
      assertThat(run(Task.MONITOR).reason()).contains("its engine is down");
    } finally {
      shell("systemctl start docker");
    }
  }

  private void install(String unit, String... lines) throws Exception {
    String common = "[Service]\nType=oneshot\nRemainAfterExit=yes\nWorkingDirectory=/run/NAME\n";
    Files.writeString(
        SYSTEMD.runDirectory().resolve("systemd/system/" + unit + ".service"),
        (common + String.join("\n", lines) + "\n").replace("NAME", name));
    shell("systemctl daemon-reload");
  }

  private static void writeGuard(String unit) throws Exception {
    Path folder = Files.createDirectories(unitFolder().resolve(unit + ".service.d"));
    Files.writeString(folder.resolve(UnitGuards.FILE_NAME), "");
  }

  private Optional<List<String>> findPolicies(String unit) throws Exception {
    AgentCall call = callOf(Task.VALIDATE_ALL, Duration.ZERO, Duration.ofMinutes(1));
    return agent.findRestartPolicies(call, unit + ".service").get(2, TimeUnit.MINUTES);
  }

  private OperationResult probe() throws Exception {
    return run(Task.MONITOR, Duration.ZERO, Duration.ofMinutes(1));
  }

  private OperationResult run(Task task) throws Exception {
    return run(task, Duration.ofSeconds(task == Task.MONITOR ? 10 : 0), Duration.ofMinutes(1));
  }

  private OperationResult run(Task task, Duration interval, Duration timeout) throws Exception {
    CompletableFuture<AgentResult> result = new CompletableFuture<>();
    agent.start(callOf(task, interval, timeout), result::complete);
    return result.get(2, TimeUnit.MINUTES).operationResult();
  }

  private AgentCall callOf(Task task, Duration interval, Duration timeout) {
    return new AgentCall(
        new AgentId("systemd", null, name),
        name,
        task,
        interval,
        timeout,
        Map.of(),
        Map.of(GuardedUnits.OPTION, "true"));
  }

  private static String guard(String... guardedUnits) throws Exception {
    CompletableFuture<GuardedContainers> found = new CompletableFuture<>();
    agent.guardContainers(Set.of(guardedUnits), Runnable::run, found::complete);
    return found.get(1, TimeUnit.MINUTES).danger().orElse("");
  }

  private String shell(String script) throws Exception {
    return runInside(script.replace("NAME", name));
  }

  private static String runInside(String script) throws Exception {
    Process process =
        new ProcessBuilder(
                "nsenter", "-t", SYSTEMD.pid(), "--all", "timeout", "120", "sh", "-ec", script)
            .redirectErrorStream(true)
            .start();
    String output = new String(process.getInputStream().readAllBytes(), UTF_8).strip();
    assertThat(process.waitFor()).as(output).isZero();
    return output;
  }
}
