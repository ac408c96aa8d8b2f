package dev.drover.executor.compose;

import static dev.drover.executor.compose.FakeDocker.describeContainer;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.drover.executor.AgentCall;
import dev.drover.executor.AgentResult;
import dev.drover.executor.ResourceAgent.RunningCall;
import dev.drover.executor.compose.FakeDocker.Compose;
import dev.drover.executor.process.LocalProgramRunner;
import dev.drover.executor.process.TestPrograms;
import dev.drover.levels.TestLevel;
import dev.drover.model.AgentId;
import dev.drover.model.status.OperationResult;
import dev.drover.model.task.TaskName;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the agent with a script instead of docker. */
@Tag(TestLevel.REAL)
class ComposeAgentTest {
  private static final String HEALTHY_WEB = describeContainer("web", "running", "healthy");
  private static final String RUNNING_DB = describeContainer("db", "running", "");

  @TempDir Path folder;

  private final LocalProgramRunner supervisor = new LocalProgramRunner(TestPrograms.LIMITS);
  private final Map<String, String> parameters = new TreeMap<>();
  private String resource = "shop:0";
  private boolean hasContainerProcess;
  private FakeDocker docker;
  private Path file;

  @BeforeEach
  void installDocker() throws IOException {
    docker = new FakeDocker(folder).setServices("web", "db");
    docker.createContainers(
        describeContainer("web", "created", ""), describeContainer("db", "created", ""));
    file = Files.writeString(folder.resolve("compose.yaml"), "services: {}\n");
    parameters.put("file", file.toString());
  }

  @AfterEach
  void close() {
    supervisor.close();
  }

  @ParameterizedTest
  @EnumSource(names = "NONE", mode = EnumSource.Mode.EXCLUDE)
  void startsMonitorsAndStopsProject(Compose compose) throws IOException {
    install(compose);
    assertEquals(OperationResult.exited(7), runTask("monitor"));
    assertEquals(OperationResult.exited(0), runTask("start"));
    assertEquals(OperationResult.exited(0), runTask("monitor"));
    assertEquals(OperationResult.exited(0), runTask("stop"));
    assertEquals(OperationResult.exited(7), runTask("status"));
    String expected =
        switch (compose) {
          case PLUGIN ->
              """
              docker compose -f FILE -p p up --no-start
              docker compose -f FILE -p p up --detach --no-recreate --wait
              docker compose -f FILE -p p down --timeout N --remove-orphans\
              """;
          case VERSION_1 ->
              """
              docker-compose -f FILE -p p up --no-start
              docker-compose -f FILE -p p up --detach --no-recreate
              docker-compose -f FILE -p p down --timeout N --remove-orphans\
              """;
          default ->
              """
              podman-compose -f FILE -p p up --no-start
              podman-compose -f FILE -p p up --detach --no-recreate
              podman-compose -f FILE -p p down --timeout N\
              """;
        };
    assertEquals(expected, changes());
  }

  @Test
  void passesFolderAndServices() throws IOException {
    parameters.clear();
    parameters.putAll(Map.of("project_directory", folder.toString(), "services", "web, db"));
    runTask("start");
    String beginning = "docker compose --project-directory " + folder + " -p p ";
    assertEquals(
        List.of(
            beginning + "up --no-start web db",
            beginning + "up --detach --no-recreate --wait web db"),
        docker.readChanges());
  }

  @Test
  void letsPodmanComposeFindAllFilesOfTheFolder() throws IOException {
    parameters.clear();
    parameters.put("project_directory", folder.toString());
    install(Compose.PODMAN_COMPOSE);
    assertEquals(OperationResult.exited(0), runTask("start"));
    assertEquals(
        "podman-compose -p p up --no-start\npodman-compose -p p up --detach --no-recreate",
        changes());
    assertEquals(folder.toRealPath(), docker.readWorkingDirectory());
  }

  @Test
  void disablesRestartPoliciesBeforeStart() throws IOException {
    docker.createContainers(
        "/a|created||no||web",
        "/b|created||always||web",
        "/c|created||unless-stopped||web",
        "/d|created||on-failure||web",
        "/e|created||||web");
    assertEquals(OperationResult.exited(0), runTask("start"));
    assertEquals(
        """
        docker compose -f FILE -p p up --no-start
        docker update --restart=no b
        docker update --restart=no c
        docker update --restart=no d
        docker compose -f FILE -p p up --detach --no-recreate --wait\
        """,
        changes());
  }

  @Test
  void failsStartIfRestartPolicyCannotBeDisabled() throws IOException {
    docker
        .createContainers("/a|created||always||web")
        .before(" update ", "echo 'Error: unknown flag: --restart' >&2; exit 125");
    OperationResult result = runTask("start");
    assertEquals(1, result.exitCode());
    assertTrue(
        result
            .reason()
            .endsWith(
                "docker update --restart=no a` failed with exit code 125: Error: unknown flag: --restart: the engine would restart the containers even after this machine was fenced; set `restart: \"no\"` for the services"),
        result.reason());
    assertThat(changes()).doesNotContain("--detach");
  }

  @Test
  void failsStartIfAContainerHasAPolicyAfterwards() throws IOException {
    docker.createContainers("/a|created||always||web").before(" update ", "exit 0");

    assertThat(runTask("start").reason()).startsWith("container `a` keeps its restart policy");
  }

  @ParameterizedTest
  @CsvSource({"podman version 5.2.2, 1", "podman version 5.4.0, 0", "podman version 5.10.1, 0"})
  void podmanThatWouldDropLimitsIsNotAskedToUpdate(String version, int exitCode)
      throws IOException {
    docker
        .createContainers("/a|created||always||web")
        .before(" --version ", "echo " + version + "; exit");

    assertThat(runTask("start").exitCode()).isEqualTo(exitCode);
    assertThat(changes().contains("update")).isEqualTo(exitCode == 0);
  }

  @Test
  void serviceWithoutReplicasNeedsNoContainer() throws IOException {
    docker
        .setContainers(HEALTHY_WEB)
        .before(
            " config ",
            "case $* in *config) echo 'services: {db: {deploy: {replicas: 0}}}'; exit; esac");

    assertEquals(OperationResult.exited(0), runTask("monitor"));
  }

  @Test
  void failsStartIfNoContainerIsCreated() throws IOException {
    docker.createContainers();
    OperationResult result = runTask("start");
    assertEquals(1, result.exitCode());
    assertTrue(result.reason().endsWith("-p p up --no-start` created no container"));
  }

  @ParameterizedTest
  @CsvSource({"healthy,0,''", "unhealthy,1,container `p-web-1` is `unhealthy`"})
  void startWithVersion1WaitsForHealthCheck(String health, int exitCode, String reason)
      throws IOException {
    parameters.put("services", "web");
    install(Compose.VERSION_1);
    docker
        .createContainers(describeContainer("web", "created", "starting"))
        .before(
            " inspect ",
            "[ $(grep -c inspect calls) -lt 4 ] || sed -i s/starting/%s/ containers"
                .formatted(health));
    assertEquals(new OperationResult(0, exitCode, reason), runTask("start"));
    assertEquals(4, docker.readCalls().stream().filter(call -> call.contains("inspect")).count());
  }

  @Test
  void failsStartIfPodmanComposeHidesAnError() throws IOException {
    install(Compose.PODMAN_COMPOSE);
    docker.createContainers(describeContainer("web", "created", "")).before(" --detach ", "exit 0");
    assertEquals(new OperationResult(0, 1, "container `p-web-1` is `created`"), runTask("start"));
  }

  @ParameterizedTest
  @EnumSource
  void stopRemovesDependenciesOrphansAndOneOffContainers(Compose compose) throws IOException {
    install(compose);
    parameters.put("services", "web");
    docker.setContainers(
        HEALTHY_WEB,
        RUNNING_DB,
        describeContainer("renamed", "running", ""),
        "/p-db-run-85d1c6542397|running|||True|db");
    assertEquals(OperationResult.exited(0), runTask("stop"));
    assertEquals(List.of(), docker.readContainerNames());
  }

  @Test
  void stopFailsIfContainerKeepsRunning() throws IOException {
    docker.setContainers(HEALTHY_WEB, describeContainer("db", "exited", ""));
    docker.before(" down ", "exit 0").before(" stop ", "exit 1").before(" rm ", "exit 1");
    assertEquals(
        new OperationResult(0, 1, "after `docker rm --force`, container `p-web-1` is `running`"),
        runTask("stop"));
  }

  @Test
  void stopRemovesContainerAfterThoseThatDependOnIt() throws IOException {
    install(Compose.NONE);
    docker
        .setContainers(RUNNING_DB, HEALTHY_WEB)
        .before(" rm --force p-db-1 p-web-1 ", "sed -i /web/d containers; exit 125");
    assertEquals(OperationResult.exited(0), runTask("stop"));
    assertEquals(List.of(), docker.readContainerNames());
  }

  @Test
  void stopSucceedsIfStoppedContainerCannotBeRemoved() throws IOException {
    docker.setContainers(HEALTHY_WEB).before(" down ", "exit 1").before(" rm ", "exit 1");
    assertEquals(OperationResult.exited(0), runTask("stop"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"start", "monitor"})
  void lastResourceOfSharedProjectRemovesIt(String firstTask) throws IOException {
    docker.createContainers();
    docker.setContainers(HEALTHY_WEB, RUNNING_DB, describeContainer("cache", "running", ""));
    assertEquals(OperationResult.exited(0), runTaskOf("db", firstTask));
    assertEquals(OperationResult.exited(0), runTaskOf("web", firstTask));
    assertEquals(OperationResult.exited(0), runTaskOf("web", "stop"));
    assertEquals(List.of("p-db-1", "p-cache-1"), docker.readContainerNames());
    assertEquals(OperationResult.exited(7), runTaskOf("web", "monitor"));
    assertEquals(OperationResult.exited(0), runTaskOf("db", "stop"));
    assertEquals(List.of(), docker.readContainerNames());
  }

  @Test
  void stopInSharedProjectRemovesServicesOfFormerParameters() throws IOException {
    docker.setContainers(HEALTHY_WEB, RUNNING_DB);
    runTaskOf("db", "monitor");
    runTaskOf("web", "monitor");
    parameters.put("services", "www");
    assertEquals(OperationResult.exited(0), runTask("stop"));
    assertEquals(List.of("p-db-1"), docker.readContainerNames());
  }

  @Test
  void resourceWithoutContainersDoesNotKeepProject() throws IOException {
    docker.setContainers(describeContainer("cache", "running", ""));
    runTaskOf("cache", "monitor");
    docker.setContainers(HEALTHY_WEB, RUNNING_DB);
    assertEquals(OperationResult.exited(0), runTaskOf("web", "stop"));
    assertEquals(List.of(), docker.readContainerNames());
  }

  @ParameterizedTest
  @ValueSource(strings = {"/p-db-run-85d1c6542397|%s|||True|db", "p_db_tmp4711|%s||||db"})
  void monitorIgnoresOneOffContainers(String oneOff) throws IOException {
    docker.setContainers(HEALTHY_WEB, RUNNING_DB, oneOff.formatted("exited"));
    assertEquals(OperationResult.exited(0), runTask("monitor"));
    docker.setContainers(HEALTHY_WEB, oneOff.formatted("running"));
    assertEquals(new OperationResult(0, 1, "service `db` has no container"), runTask("monitor"));
    docker.setContainers(oneOff.formatted("running"));
    assertEquals(OperationResult.exited(7), runTask("monitor"));
  }

  @Test
  void listsAgainIfContainerDisappears() throws IOException {
    hasContainerProcess = true;
    docker
        .setContainers(HEALTHY_WEB, RUNNING_DB)
        .before(" inspect ", "[ -e failed ] || { touch failed; exit 1; }");
    assertEquals(OperationResult.exited(0), runTask("monitor"));
  }

  @ParameterizedTest
  @CsvSource({
    "exited,'',exited",
    "dead,'',dead",
    "restarting,'',restarting",
    "paused,'',paused",
    "running,unhealthy,unhealthy"
  })
  void reportsUnhealthyContainer(String state, String health, String problem) throws IOException {
    docker.setContainers(HEALTHY_WEB, describeContainer("db", state, health));
    assertEquals(
        new OperationResult(0, 1, "container `p-db-1` is `" + problem + "`"), runTask("monitor"));
  }

  @Test
  void reportsServiceWithoutContainer() throws IOException {
    docker.setContainers(HEALTHY_WEB);
    assertEquals(new OperationResult(0, 1, "service `db` has no container"), runTask("monitor"));
  }

  @Test
  void ignoresServicesThatAreNotConfigured() throws IOException {
    parameters.put("services", "web");
    docker.setContainers(HEALTHY_WEB, describeContainer("db", "exited", ""));
    assertEquals(OperationResult.exited(0), runTask("monitor"));
    docker.setContainers(RUNNING_DB);
    assertEquals(OperationResult.exited(7), runTask("monitor"));
  }

  @Test
  void reportsExitedServiceWhoseDependencyStillRuns() throws IOException {
    parameters.put("services", "web");
    docker.setContainers(describeContainer("web", "exited", ""), RUNNING_DB);
    assertEquals(new OperationResult(0, 1, "container `p-web-1` is `exited`"), runTask("monitor"));
  }

  @Test
  void reportsExitedContainersAsNotRunning() throws IOException {
    docker.setContainers(
        describeContainer("web", "exited", ""), describeContainer("db", "created", ""));
    assertEquals(OperationResult.exited(7), runTask("monitor"));
  }

  @Test
  void acceptsContainerWhoseHealthCheckIsStarting() throws IOException {
    docker.setContainers(describeContainer("web", "running", "starting"), RUNNING_DB);
    assertEquals(OperationResult.exited(0), runTask("monitor"));
  }

  @Test
  void findsProjectByNameIfFileIsMissing() throws IOException {
    Files.delete(file);
    docker.setContainers(HEALTHY_WEB);
    assertEquals(OperationResult.exited(0), runTask("monitor"));
    assertEquals(OperationResult.exited(0), runTask("stop"));
    assertEquals(OperationResult.exited(7), runTask("monitor"));
    assertEquals(new OperationResult(7, 5, "`" + file + "` does not exist"), runTask("start"));
    assertEquals("docker compose -p p down --timeout N --remove-orphans", changes());
  }

  @Test
  void doesNotCallVersion1WithoutTheFile() throws IOException {
    Files.delete(file);
    install(Compose.VERSION_1);
    docker.setContainers(HEALTHY_WEB);
    assertEquals(OperationResult.exited(0), runTask("stop"));
    assertEquals("docker stop -t N p-web-1\ndocker rm --force p-web-1", changes());
  }

  @Test
  void reportsLastErrorLine() throws IOException {
    docker.before(
        " up ", "echo 'Container p-web-1 Starting' >&2; echo 'port is taken' >&2; exit 18");
    OperationResult result = runTask("start");
    assertEquals(1, result.exitCode());
    assertTrue(
        result.reason().endsWith("failed with exit code 18: port is taken"), result.toString());
  }

  @Test
  void reportsTimeout() throws IOException {
    docker.before(" up ", "sleep 600");
    assertEquals(
        new OperationResult(2, 1, "start did not complete within 300 ms"),
        runTask("p", "start", Duration.ofMillis(300)));
  }

  @Test
  void reportsCancelledOperation() throws IOException {
    docker.before(" up ", "sleep 600");
    CompletableFuture<AgentResult> result = new CompletableFuture<>();
    RunningCall start =
        createAgent().start(createCall("p", "start", TestPrograms.LONG_TIMEOUT), result::complete);
    start.cancel();
    assertEquals(
        new OperationResult(1, 1, "start was cancelled"),
        TestPrograms.await(result).operationResult());
  }

  @Test
  void reportsUnreadableContainerList() throws IOException {
    docker.setContainers("no configuration file provided");
    assertEquals(
        new OperationResult(
            0,
            1,
            "`docker container inspect` printed `no configuration file provided`, expected 6 fields"),
        runTask("monitor"));
  }

  @Test
  void reportsMissingEngineAsNotInstalled() {
    String reason = "the program `podman` is not in `" + folder + "`";
    parameters.put("runtime", "podman");
    assertEquals(new OperationResult(7, 5, reason), runTask("monitor"));
  }

  @Test
  void reportsMissingComposeAsNotInstalled() throws IOException {
    install(Compose.NONE);
    for (String task : List.of("monitor", "start")) {
      OperationResult result = runTask(task);
      assertEquals(OperationResult.NOT_INSTALLED, result.status());
      assertTrue(result.reason().contains("there is no program `docker-compose`"), result.reason());
    }
    assertEquals(OperationResult.exited(0), runTask("stop"));
  }

  @Test
  void checksAndStopsContainersWithoutCompose() throws IOException {
    install(Compose.NONE);
    docker.setContainers(HEALTHY_WEB);
    assertEquals(OperationResult.exited(0), runTask("monitor"));
    assertEquals(OperationResult.exited(0), runTask("stop"));
    assertEquals("docker stop -t N p-web-1\ndocker rm --force p-web-1", changes());
  }

  @Test
  void projectIsStoppedIfEngineFailsAndHasNoProcess() throws IOException {
    docker.stopDaemon();
    assertEquals(OperationResult.exited(7), runTask("monitor"));
    assertEquals(OperationResult.exited(0), runTask("stop"));
    hasContainerProcess = true;
    assertEquals(1, runTask("monitor").exitCode());
    assertEquals(1, runTask("stop").exitCode(), "a container may still be running");
  }

  @Test
  void usesResourceNameIfAgentNameIsEngine() throws IOException {
    runTask("docker", "monitor", TestPrograms.LONG_TIMEOUT);
    assertEquals(
        "docker ps --all --quiet --filter label=com.docker.compose.project=shop-0",
        docker.readCalls().get(0));
  }

  @ParameterizedTest
  @CsvSource({
    "file,compose.yaml,found `compose.yaml`",
    "project,Über,found `Über`",
    "runtime,lxc,found `lxc`",
    "services,--rm,found `--rm`",
    "projekt,p,found `projekt`"
  })
  void rejectsInvalidParameters(String name, String value, String found) {
    parameters.put(name, value);
    OperationResult result = runTask("start");
    assertEquals(6, result.exitCode());
    assertTrue(result.reason().startsWith("`compose:p`: " + found), result.reason());
  }

  @Test
  void rejectsUnsupportedTask() {
    assertEquals(
        new OperationResult(3, 3, "Compose projects do not support `promote`"), runTask("promote"));
  }

  private void install(Compose compose) throws IOException {
    docker.install(compose);
    parameters.put("runtime", compose == Compose.PODMAN_COMPOSE ? "podman" : "docker");
  }

  /** Returns the calls that change something. A grace period must be at most half the timeout. */
  private String changes() throws IOException {
    return String.join("\n", docker.readChanges())
        .replace(file.toString(), "FILE")
        .replaceAll("(--timeout|-t) ([12]\\d|30)\\b", "$1 N");
  }

  /** Runs an operation of a resource that has one service of the project. */
  private OperationResult runTaskOf(String service, String task) {
    resource = service;
    parameters.put("services", service);
    return runTask(task);
  }

  private OperationResult runTask(String task) {
    return runTask("p", task, TestPrograms.LONG_TIMEOUT);
  }

  private OperationResult runTask(String type, String task, Duration timeout) {
    CompletableFuture<AgentResult> result = new CompletableFuture<>();
    createAgent().start(createCall(type, task, timeout), result::complete);
    return TestPrograms.await(result).operationResult();
  }

  private ComposeAgent createAgent() {
    return new ComposeAgent(List.of(folder), supervisor, folder, runtime -> hasContainerProcess);
  }

  private AgentCall createCall(String type, String task, Duration timeout) {
    AgentId agent = new AgentId("compose", null, type);
    return new AgentCall(
        agent, resource, TaskName.of(task), Duration.ZERO, timeout, parameters, Map.of());
  }
}
