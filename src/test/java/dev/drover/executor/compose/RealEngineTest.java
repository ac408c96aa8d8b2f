package dev.drover.executor.compose;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.drover.executor.AgentCall;
import dev.drover.executor.AgentResult;
import dev.drover.executor.process.LocalProgramRunner;
import dev.drover.executor.process.LocalProgramRunner.ProcessLimits;
import dev.drover.executor.process.TimeLimitedProgram;
import dev.drover.levels.TestLevel;
import dev.drover.model.AgentId;
import dev.drover.model.plan.ExaminationResult.Defect;
import dev.drover.model.status.OperationResult;
import dev.drover.model.task.Task;
import dev.drover.model.task.TaskName;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfEnvironmentVariable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Runs projects with a real engine. Only {@code src/test/compose/run} enables these tests. It
 * starts an engine of its own, and names the folder with its programs in {@link #PROGRAMS}.
 */
@EnabledIfEnvironmentVariable(named = RealEngineTest.PROGRAMS, matches = ".+")
@Tag(TestLevel.CONTAINERS)
class RealEngineTest {
  static final String PROGRAMS = "DROVER_TEST_ENGINE";

  private static final Duration TIMEOUT = Duration.ofMinutes(2);
  private static final OperationResult OK = OperationResult.exited(0);
  private static final OperationResult NOT_RUNNING = OperationResult.exited(7);

  /** Exits on the first signal, so that no stop waits for its timeout. */
  private static final String SLEEPER =
      "image: busybox, command: [sh, -c, 'trap exit TERM; sleep 600 & wait']";

  @TempDir Path folder;

  private final Path programs = Path.of(Objects.requireNonNull(System.getenv(PROGRAMS)));
  private final String runtime = Files.exists(programs.resolve("podman")) ? "podman" : "docker";
  private final LocalProgramRunner supervisor = new LocalProgramRunner(ProcessLimits.defaults(1));

  @BeforeEach
  void writeProject() throws IOException {
    writeServices("web: {%1$s, depends_on: [db]}, db: {%1$s}");
  }

  @AfterEach
  void removeContainers() throws Exception {
    supervisor.close();
    for (String id : run(runtime, "ps", "--all", "--quiet").output().lines().toList()) {
      run(runtime, "rm", "--force", id);
    }
  }

  @Test
  void startsMonitorsAndStopsProject() throws Exception {
    assertEquals(NOT_RUNNING, runTask("monitor"));
    assertEquals(OK, runTask("start"));
    assertEquals(List.of("db", "web"), runningServices());
    assertEquals(OK, runTask("monitor"));
    String web = containerOf("web");
    run(runtime, "stop", web);
    assertEquals(
        new OperationResult(0, 1, "container `" + web + "` is `exited`"), runTask("monitor"));
    assertStopRemovesAllContainers("");
    assertEquals(NOT_RUNNING, runTask("monitor"));
  }

  @Test
  void stopsRenamedService() throws Exception {
    assertEquals(OK, runTask("start"));
    writeServices("www: {%1$s}, db: {%1$s}");
    assertStopRemovesAllContainers("");
  }

  @Test
  void stopsDependenciesOfConfiguredServices() throws Exception {
    assertEquals(OK, runTask("start", "web"));
    assertEquals(List.of("db", "web"), runningServices());
    assertStopRemovesAllContainers("web");
  }

  @Test
  void keepsServicesOfAnotherResource() throws Exception {
    assertEquals(OK, runTask("start", "db"));
    assertEquals(OK, runTask("start", "web"));
    assertEquals(OK, runTask("stop", "web"));
    assertEquals(List.of("db"), runningServices());
    assertEquals(NOT_RUNNING, runTask("monitor", "web"));
    assertStopRemovesAllContainers("db");
  }

  @Test
  void stopsProjectWithoutItsFile() throws Exception {
    assertEquals(OK, runTask("start"));
    Files.delete(folder.resolve("compose.yaml"));
    assertEquals(OK, runTask("monitor"));
    assertStopRemovesAllContainers("");
  }

  @Test
  void ignoresOneOffContainer() throws Exception {
    assertEquals(OK, runTask("start"));
    String output = compose("run", "-T", "--no-deps", "db", "true").output();
    assertEquals(3, run(runtime, "ps", "--all", "--quiet").output().lines().count(), output);
    assertEquals(OK, runTask("monitor"));
    assertStopRemovesAllContainers("");
  }

  @Test
  void appliesOverrideFile() throws Exception {
    Files.writeString(
        folder.resolve("compose.override.yaml"), "services: {cache: {%s}}\n".formatted(SLEEPER));
    assertEquals(OK, runTask("start"));
    assertEquals(List.of("cache", "db", "web"), runningServices());
    assertEquals(OK, runTask("monitor"));
  }

  @Test
  void runsNoContainerWithRestartPolicy() throws Exception {
    writeServices("web: {%1$s, restart: always}, db: {%1$s, restart: on-failure}");
    OperationResult start = runTask("start");
    if (canRemovePolicies()) {
      assertEquals(OK, start);
      assertEquals(List.of("no", "no"), List.of(policyOf("web"), policyOf("db")));
    } else {
      assertTrue(start.reason().contains("the engine would restart"), start.toString());
      assertEquals(List.of(), runningServices());
    }
  }

  private boolean canRemovePolicies() throws Exception {
    return !run(runtime, "--version").output().matches("podman version ([34]|5\\.[0-3])\\..*");
  }

  private String policyOf(String service) throws Exception {
    String format = "{{.HostConfig.RestartPolicy.Name}}";
    return run(runtime, "inspect", "--format", format, containerOf(service)).output();
  }

  @Test
  void imageThatIsBuiltAtEachCallDoesNotBringThePolicyBack() throws Exception {
    assumeTrue(canRemovePolicies() && isComposeCurrent(), "Compose 1 has no `pull_policy`");
    Files.writeString(folder.resolve("Dockerfile"), "FROM busybox\nCOPY Dockerfile /built\n");
    writeServices(
        "web: {build: {context: ., no_cache: true}, pull_policy: build,"
            + " command: [sh, -c, 'trap exit TERM; sleep 600 & wait'], restart: always}");

    assertEquals(OK, runTask("start"));

    assertEquals("no", policyOf("web"));
  }

  private boolean isComposeCurrent() throws Exception {
    return compose("version").output().contains("Docker Compose version");
  }

  @Test
  void policyOfContainersThatWereStartedByHandIsFoundAndRemoved() throws Exception {
    assumeTrue(canRemovePolicies());
    writeServices("web: {%1$s, restart: on-failure}, db: {%1$s, restart: on-failure}");
    assertEquals(0, compose("up", "--detach").exitCode());
    assertEquals(runtime.equals("docker"), isStartedAtBoot());

    String project = runtime.equals("docker") ? "shop" : "podman:shop";
    assertEquals(
        Optional.empty(), new ProjectPolicyRemover(List.of(programs), supervisor).remove(project));

    assertEquals(List.of("no", "no"), List.of(policyOf("web"), policyOf("db")));
    assertFalse(isStartedAtBoot());
  }

  @Test
  void serviceWithoutReplicasNeedsNoContainer() throws Exception {
    assumeTrue(runtime.equals("docker") || isComposeCurrent());
    writeServices("web: {%1$s}, worker: {%1$s, deploy: {replicas: 0}}");
    assertEquals(OK, runTask("start"));
    assertEquals(OK, runTask("monitor"));

    writeServices("web: {%1$s}, worker: {%1$s}");
    assertEquals("service `worker` has no container", runTask("monitor").reason());
  }

  @ParameterizedTest
  @ValueSource(strings = {"~/%s", "${HOME}/..%s", "$PWD/..%s", "${DATA}"})
  void mountThatDependsOnTheShellIsNamedWithThePathInUse(String source) throws Exception {
    assumeTrue(!source.startsWith("~") || isComposeCurrent(), "others use the real home directory");
    // Without these variables, each path is below the temporary directory.
    String data = folder + "/data";
    Files.writeString(folder.resolve(".env"), "# ~/old\nDATA=${HOME}/..%s\n".formatted(data));
    Files.writeString(
        folder.resolve("compose.yaml"),
        """
        services:
          db: {%1$s, volumes: ["./fixed~:/data"]}
          web: {%1$s, volumes: ["%2$s:/data"]}
        """
            .formatted(SLEEPER, source.formatted(data)));

    List<Defect> defects = examineMounts();

    assertEquals(OK, runTask("start"));
    String used =
        run(runtime, "inspect", "--format", "{{(index .Mounts 0).Source}}", containerOf("web"))
            .output();
    String line = source.equals("${DATA}") ? ".env, line 2" : "compose.yaml, line 3";
    assertEquals(
        List.of("the service `web` mounts %s at /data (%s/%s)".formatted(used, folder, line)),
        defects.stream().map(Defect::reason).toList());
  }

  private List<Defect> examineMounts() {
    return new MountExaminer(List.of(programs), InstantSource.system())
        .examine(examinationCall(), supervisor, true)
        .defects();
  }

  @Test
  void restartPoliciesOfTheFileAreNamed() throws Exception {
    writeServices("web: {%1$s, restart: unless-stopped}, db: {%1$s, restart: 'no'}");

    assertEquals(
        Optional.of(List.of("the service `web` has `restart: unless-stopped`")),
        new ComposeAgent(List.of(programs), supervisor)
            .findRestartPolicies(examinationCall())
            .join());
  }

  @Test
  void startWaitsForHealthCheck() throws Exception {
    assumeTrue(runtime.equals("docker"), "podman needs systemd for health checks");
    writeServices(
        "web: {%1$s, healthcheck: {interval: 1s, retries: 100,"
            + " test: 'sleep 3; touch /checked'}}");
    assertEquals(OK, runTask("start"));
    assertEquals(0, run(runtime, "exec", containerOf("web"), "test", "-e", "/checked").exitCode());
    assertStopRemovesAllContainers("");
    writeServices("web: {%1$s, healthcheck: {interval: 1s, retries: 1, test: 'false'}}");
    OperationResult start = runTask("start");
    assertTrue(start.exitCode() == 1 && start.reason().contains("unhealthy"), start.toString());
  }

  @Test
  void findsProjectThatDockerStartsAtBoot() throws Exception {
    assumeTrue(runtime.equals("docker"));
    assertEquals(OK, runTask("start"));
    assertFalse(isStartedAtBoot());
    run(runtime, "update", "--restart=always", containerOf("db"));
    assertTrue(isStartedAtBoot());
  }

  private boolean isStartedAtBoot() {
    CompletableFuture<Optional<Set<String>>> found = new CompletableFuture<>();
    new RestartedProjectFinder(List.of(programs), supervisor)
        .find(List.of("shop"), found::complete);
    return found.join().orElseThrow().contains("shop");
  }

  @Test
  void examinationFindsBrokenProjectsAndStartsNothing() throws Exception {
    assertEquals(Optional.empty(), examine());
    writeServices("web: {%1$s, env_file: /no/disk/web.env}");
    if (runtime.equals("docker")) {
      // Only Docker Compose is known to read that file before a start.
      assertEquals(List.of("/no/disk/web.env"), examine().orElseThrow().missingPaths());
    }
    writeServices("web: {%1$s");
    assertEquals(List.of(), examine().orElseThrow().missingPaths());
    Files.delete(folder.resolve("compose.yaml"));
    assertEquals(folder + "/compose.yaml", examine().orElseThrow().missingPaths().get(0));
    assertEquals("", run(runtime, "ps", "--all", "--quiet").output());
  }

  private TimeLimitedProgram.Result compose(String... arguments) throws Exception {
    boolean isProgram = Files.exists(programs.resolve(runtime + "-compose"));
    List<String> command =
        new ArrayList<>(isProgram ? List.of(runtime + "-compose") : List.of(runtime, "compose"));
    command.addAll(List.of("-f", folder + "/compose.yaml", "-p", "shop"));
    command.addAll(List.of(arguments));
    return run(command.toArray(String[]::new));
  }

  private Optional<Defect> examine() {
    return new ComposeExaminer(List.of(programs), InstantSource.system())
        .examine(examinationCall(), supervisor, true);
  }

  private AgentCall examinationCall() {
    return new AgentCall(
        new AgentId("compose", null, "shop"),
        "shop",
        Task.VALIDATE_ALL,
        Duration.ZERO,
        TIMEOUT,
        Map.of("project_directory", folder.toString(), "runtime", runtime),
        Map.of());
  }

  private void assertStopRemovesAllContainers(String services) throws Exception {
    assertEquals(OK, runTask("stop", services));
    assertEquals("", run(runtime, "ps", "--all", "--format", "{{.Names}}").output());
  }

  private void writeServices(String services) throws IOException {
    Files.writeString(
        folder.resolve("compose.yaml"), "services: {" + services.formatted(SLEEPER) + "}\n");
  }

  private List<String> runningServices() throws Exception {
    return run(runtime, "ps", "--format", "{{.Names}}")
        .output()
        .lines()
        .map(name -> name.split("[-_]", -1)[1])
        .sorted()
        .toList();
  }

  private String containerOf(String service) throws Exception {
    return run(runtime, "ps", "--format", "{{.Names}}", "--filter", "name=" + service).output();
  }

  private TimeLimitedProgram.Result run(String... command) throws Exception {
    List<String> words = new ArrayList<>(List.of(command));
    words.set(0, programs.resolve(command[0]).toString());
    return TimeLimitedProgram.run(words, new byte[0], TIMEOUT);
  }

  private OperationResult runTask(String task) {
    return runTask(task, "");
  }

  /** Runs an operation of the resource that has these services. */
  private OperationResult runTask(String task, String services) {
    Map<String, String> parameters = new HashMap<>();
    parameters.put("project_directory", folder.toString());
    parameters.put("runtime", runtime);
    parameters.put("services", services);
    AgentId agent = new AgentId("compose", null, "shop");
    CompletableFuture<AgentResult> result = new CompletableFuture<>();
    new ComposeAgent(List.of(programs), supervisor, folder.resolve("state"), engine -> true)
        .start(
            new AgentCall(
                agent,
                "shop-" + services,
                TaskName.of(task),
                Duration.ZERO,
                TIMEOUT,
                parameters,
                Map.of()),
            result::complete);
    return result.join().operationResult();
  }
}
