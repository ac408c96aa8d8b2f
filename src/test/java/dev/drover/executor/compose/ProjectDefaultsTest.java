package dev.drover.executor.compose;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.executor.AgentCall;
import dev.drover.executor.AgentResult;
import dev.drover.executor.process.LocalProgramRunner;
import dev.drover.executor.process.TestPrograms;
import dev.drover.levels.TestLevel;
import dev.drover.model.AgentId;
import dev.drover.model.status.OperationResult;
import dev.drover.model.task.Task;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests what a project gets without any option, with a script instead of docker. */
@Tag(TestLevel.REAL)
class ProjectDefaultsTest {
  private static final String WEB = FakeDocker.describeContainer("web", "running", "");
  private static final String DB = FakeDocker.describeContainer("db", "running", "");

  @TempDir Path folder;

  private final LocalProgramRunner programs = new LocalProgramRunner(TestPrograms.LIMITS);
  private final CompletableFuture<Boolean> started = new CompletableFuture<>();
  private volatile boolean hasContainerProcess = true;
  private FakeDocker docker;
  private ComposeAgent agent;

  @BeforeEach
  void installDocker() throws IOException {
    docker = new FakeDocker(folder).setServices("web", "db");
    agent = new ComposeAgent(List.of(folder), programs, folder, runtime -> hasContainerProcess);
  }

  @AfterEach
  void close() {
    programs.close();
  }

  private AgentCall stop(Duration timeout) {
    Map<String, String> parameters = Map.of("project_directory", folder.toString());
    return new AgentCall(
        AgentId.parse("compose:p"),
        "p",
        Task.STOP,
        Duration.ZERO,
        timeout,
        parameters,
        Map.of(),
        Duration.ZERO,
        true);
  }

  @Test
  void stopGivesEachServiceTheLongestGracePeriod() throws IOException {
    docker.setContainers(WEB, DB).before("StopTimeout", "echo null; echo 120; exit");
    Duration needed =
        TestPrograms.await(agent.findStopTime(stop(Duration.ofSeconds(20)))).orElseThrow();
    assertThat(needed).hasMinutes(4);

    CompletableFuture<AgentResult> result = new CompletableFuture<>();
    agent.start(stop(needed.plusSeconds(10)), result::complete);

    assertThat(TestPrograms.await(result).operationResult().exitCode()).isZero();
    assertThat(docker.readChanges()).singleElement().asString().contains("down --timeout 120 ");
  }

  @Test
  void watchNoticesAForeignCopy() throws IOException {
    docker.setContainers(FakeDocker.describeContainer("web", "exited", ""));
    AgentCall last = stop(Duration.ofSeconds(20));
    try (StoppedProjectWatch projects = new StoppedProjectWatch(agent, Duration.ofMillis(20))) {
      projects.watch(last, () -> started.complete(true));
      assertThat(TestPrograms.await(agent.isActive(last))).isFalse();
      assertThat(started).isNotDone();

      docker.setContainers(WEB);

      TestPrograms.await(started);
    }
    assertThat(docker.readChanges()).isEmpty();
  }

  @Test
  void monitorTellsACrashFromTheEndOfAJob() throws IOException {
    docker.setContainers(FakeDocker.describeContainer("web", "exited 0", ""));
    assertThat(monitor()).isEqualTo(OperationResult.exited(7));

    docker.setContainers(FakeDocker.describeContainer("web", "exited 137", ""));
    assertThat(monitor())
        .isEqualTo(new OperationResult(0, 7, "container `p-web-1` is `exited` (exit code 137)"));
  }

  @Test
  void monitorSaysThatTheEngineHasEndedWithItsContainers() throws IOException {
    hasContainerProcess = false;
    docker.stopDaemon();

    assertThat(monitor().exitCode()).isEqualTo(7);
    assertThat(monitor().reason()).contains("Cannot connect to the Docker daemon");
  }

  private OperationResult monitor() {
    AgentCall call =
        new AgentCall(
            AgentId.parse("compose:p"),
            "p",
            Task.MONITOR,
            Duration.ofSeconds(10),
            TestPrograms.LONG_TIMEOUT,
            Map.of("project_directory", folder.toString()),
            Map.of());
    CompletableFuture<AgentResult> result = new CompletableFuture<>();
    agent.start(call, result::complete);
    return TestPrograms.await(result).operationResult();
  }

  @Test
  void idleEngineIsNotWoken() throws IOException {
    hasContainerProcess = false;

    assertThat(TestPrograms.await(agent.isActive(stop(Duration.ofSeconds(20))))).isFalse();
    assertThat(docker.readCalls()).isEmpty();
  }

  @Test
  void restartPolicyIsRemovedOrReported() throws IOException {
    docker.setContainers(WEB, DB).before("inspect", "echo always /p-web-1; echo no /p-db-1; exit");
    ProjectPolicyRemover policies = new ProjectPolicyRemover(List.of(folder), programs);

    assertThat(policies.remove("p")).isEmpty();
    assertThat(docker.readChanges()).containsExactly("docker update --restart=no p-web-1");

    docker.before("update", "exit 1");
    assertThat(policies.remove("p").orElseThrow()).contains("restart policy of `p-web-1`");
  }
}
