package dev.drover.executor.compose;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.drover.executor.process.LocalProgramRunner;
import dev.drover.executor.process.TestPrograms;
import dev.drover.model.AgentId;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RestartedProjectFinderTest {
  @TempDir Path folder;

  private final LocalProgramRunner programs = new LocalProgramRunner(TestPrograms.LIMITS);

  @AfterEach
  void close() {
    programs.close();
  }

  private Optional<Set<String>> find(String... projects) {
    return findWith(List.of(folder, Path.of("/usr/bin"), Path.of("/bin")), projects);
  }

  private Optional<Set<String>> findWith(List<Path> folders, String... projects) {
    CompletableFuture<Optional<Set<String>>> found = new CompletableFuture<>();
    new RestartedProjectFinder(folders, programs).find(List.of(projects), found::complete);
    return TestPrograms.await(found);
  }

  @Test
  void findsProjectsThatDockerStartsAtBoot() throws IOException {
    new FakeDocker(folder)
        .setContainers(
            "always running 0 shop",
            "always exited 0 stopped",
            "always created 0 new",
            "unless-stopped running 0 kept",
            "unless-stopped exited 0 ended",
            "no running 0 drover",
            "on-failure running 0 failing",
            "on-failure exited 1 failed",
            "on-failure exited 0 done",
            "always running 0 other");
    assertEquals(
        Optional.of(Set.of("shop", "stopped", "kept", "failing", "failed")),
        find("shop", "stopped", "new", "kept", "ended", "drover", "failing", "failed", "done"));
  }

  @Test
  void findsProjectsThatPodmanStartsAtBoot() throws IOException {
    FakeDocker engine =
        new FakeDocker(folder)
            .install(FakeDocker.Compose.PODMAN_COMPOSE)
            .setContainers("always exited 0 shop", "always created 0 new", " running 0 drover");
    assertEquals(
        Optional.of(Set.of("podman:shop", "podman:new")),
        find("podman:shop", "podman:new", "podman:drover"));
    assertEquals(
        List.of(), engine.readCalls().stream().filter(call -> call.startsWith("docker")).toList());
  }

  @Test
  void onlyMissingDockerStartsNothing() throws IOException {
    assertEquals(Optional.of(Set.of()), findWith(List.of(folder), "shop"));
    new FakeDocker(folder).stopDaemon();
    assertEquals(Optional.empty(), find("shop"));
  }

  @Test
  void resourceNamesItsProject() {
    assertEquals(Optional.of("shop"), project("compose:shop", Map.of()));
    assertEquals(Optional.of("web"), project("compose:docker", Map.of()));
    assertEquals(Optional.of("x"), project("compose:docker", Map.of("project", "x")));
    assertEquals(Optional.of("podman:web"), project("compose:podman", Map.of()));
    assertEquals(Optional.of("podman:shop"), project("compose:shop", Map.of("runtime", "podman")));
  }

  private static Optional<String> project(String agent, Map<String, String> parameters) {
    return RestartedProjectFinder.projectOf("web", AgentId.parse(agent), parameters);
  }
}
