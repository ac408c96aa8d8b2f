package dev.drover.executor.compose;

import dev.drover.executor.process.ProgramRunner;
import dev.drover.executor.process.ProgramRunner.Program;
import dev.drover.executor.process.ProgramRunner.ProgramResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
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
    // Colours and progress bars would end up in the output that is parsed.
    Map<String, String> environment =
        Map.of("PATH", path, "NO_COLOR", "1", "COMPOSE_PROGRESS", "plain");
    return programRunner.start(new Program(command, environment, "", timeout), whenEnded);
  }

  /** Lists the searched directories for an error message. */
  String searchedFolders() {
    return folders.stream().map(Path::toString).collect(Collectors.joining("`, `", "`", "`"));
  }
}
