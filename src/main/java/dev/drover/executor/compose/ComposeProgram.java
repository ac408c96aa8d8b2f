package dev.drover.executor.compose;

import static dev.drover.executor.compose.ComposeOperation.concat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * The implementation of Compose that an engine has on this machine.
 *
 * @param program the first words of its commands, such as {@code /usr/bin/docker compose}
 */
record ComposeProgram(List<String> program, Kind kind) {
  /** The implementations, which differ in their options. */
  enum Kind {
    /** Docker Compose 1. It cannot wait for health checks, and always needs the file. */
    VERSION_1,
    /** Docker Compose 2 and later. */
    VERSION_2,
    /** Like version 1, but without {@code --project-directory}. */
    PODMAN_COMPOSE;

    /** Recognizes the output of {@code version}. No option prints the name in a fixed format. */
    static Kind of(String version) {
      if (version.contains("podman-compose")) {
        return PODMAN_COMPOSE;
      }
      return version.contains("docker-compose version 1.") ? VERSION_1 : VERSION_2;
    }
  }

  /**
   * Finds the engine's subcommand {@code compose}, or else the program {@code docker-compose} or
   * {@code podman-compose}.
   *
   * @param whenMissing receives the reason
   */
  static void find(
      ComposeOperation operation,
      Consumer<ComposeProgram> whenFound,
      Consumer<String> whenMissing) {
    identify(
        operation.engineCommand("compose"),
        operation,
        whenFound,
        reason -> {
          String name = operation.project().runtime() + "-compose";
          Path program = operation.engine().findProgram(name);
          if (program == null) {
            whenMissing.accept(
                "Compose is not installed: there is no program `%s`, and %s"
                    .formatted(name, reason));
          } else {
            identify(List.of(program.toString()), operation, whenFound, whenMissing);
          }
        });
  }

  private static void identify(
      List<String> program,
      ComposeOperation operation,
      Consumer<ComposeProgram> whenFound,
      Consumer<String> whenMissing) {
    operation.run(
        concat(program, List.of("version")),
        version -> whenFound.accept(new ComposeProgram(program, Kind.of(version))),
        whenMissing);
  }

  /** Returns a command for a project. It names the project's file and directory if they exist. */
  List<String> command(ComposeProject project, String... arguments) {
    Path folder = project.isInstalled() ? project.folder() : null;
    Path file = project.isInstalled() ? project.file() : null;
    List<String> command = new ArrayList<>(program);
    if (folder != null && kind == Kind.PODMAN_COMPOSE) {
      // It finds the file, and files that override it, only in its working directory.
      command.addAll(0, List.of("/usr/bin/env", "--chdir=" + folder));
    } else if (folder != null) {
      command.addAll(List.of("--project-directory", folder.toString()));
    }
    if (file != null) {
      command.addAll(List.of("-f", file.toString()));
    }
    command.addAll(List.of("-p", project.name()));
    command.addAll(List.of(arguments));
    return command;
  }
}
