package dev.drover.executor.container;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Looks for containers without asking their engine. */
public final class ContainerProcesses {
  /**
   * The programs that are parents of containers, by engine. The program {@code docker} may be a
   * wrapper of podman.
   */
  private static final Map<String, List<String>> PARENT_PROGRAMS =
      Map.of("docker", List.of("containerd-shim", "conmon"), "podman", List.of("conmon"));

  private ContainerProcesses() {}

  /** Checks whether any container of an engine has a process on this machine. */
  public static boolean exist(String runtime) {
    return find(PARENT_PROGRAMS.getOrDefault(runtime, List.of(runtime))).findAny().isPresent();
  }

  /** Returns the ids of the processes whose programs begin with one of some names. */
  public static Stream<Long> find(List<String> programs) {
    return ProcessHandle.allProcesses()
        .filter(process ->
            process.info().command().stream()
                .map(command -> Path.of(command).getFileName().toString())
                .anyMatch(program -> programs.stream().anyMatch(program::startsWith)))
        .map(ProcessHandle::pid);
  }
}
