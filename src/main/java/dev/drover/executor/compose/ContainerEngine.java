package dev.drover.executor.compose;

import dev.drover.executor.process.ProgramRunner;
import dev.drover.executor.process.ProgramRunner.Program;
import dev.drover.executor.process.ProgramRunner.ProgramResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Finds and runs the programs of docker, podman and Compose. */
final class ContainerEngine {
  private final List<Path> folders;
  private final ProgramRunner programRunner;

  /**
   * Creates an instance that searches some directories.
   *
   * @param directories absolute paths, in the order of the search
   */
  ContainerEngine(List<Path> folders, ProgramRunner programRunner) {
    this.folders = List.copyOf(folders);
    this.programRunner = programRunner;
  }

  /** Returns the path of a program, or null if it is missing. */
  @Nullable Path findProgram(String name) {
    return folders.stream()
        .map(folder -> folder.resolve(name))
        .filter(Files::isExecutable)
        .findFirst()
        .orElse(null);
  }

  ProgramRunner.RunningProgram run(
      Path program, List<String> arguments, Duration timeout, Consumer<ProgramResult> whenEnded) {
    List<String> command = new ArrayList<>();
    command.add(program.toString());
    command.addAll(arguments);
    String path = folders.stream().map(Path::toString).collect(Collectors.joining(":"));
    // Colours and progress bars would end up in the output that is parsed. A value for HOME or PWD
    // would move the mounts of projects that run without one.
    Map<String, String> environment =
        Map.of("PATH", path, "NO_COLOR", "1", "COMPOSE_PROGRESS", "plain");
    return programRunner.start(new Program(command, environment, "", timeout), whenEnded);
  }

  /** Runs a command, and returns its output; fails unless it exits with 0. */
  CompletableFuture<String> outputOf(List<String> command, Duration timeout) {
    CompletableFuture<ProgramResult> ended = new CompletableFuture<>();
    run(Path.of(command.get(0)), command.subList(1, command.size()), timeout, ended::complete);
    return ended.thenCompose(result ->
        result.endKind() == ProgramResult.EndKind.EXITED && result.exitCode() == 0
            ? CompletableFuture.completedFuture(result.output())
            : CompletableFuture.failedFuture(new IOException(command.get(0) + " has failed")));
  }

  /** Lists the searched directories for an error message. */
  String searchedFolders() {
    return folders.stream().map(Path::toString).collect(Collectors.joining("`, `", "`", "`"));
  }
}
