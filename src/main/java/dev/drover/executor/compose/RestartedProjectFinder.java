package dev.drover.executor.compose;

import dev.drover.executor.process.ProgramRunner;
import dev.drover.executor.process.ProgramRunner.ProgramResult;
import dev.drover.executor.process.ProgramRunner.ProgramResult.EndKind;
import dev.drover.format.ShellCommand;
import dev.drover.model.AgentId;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * Finds the Compose projects with containers that docker starts when its machine boots.
 *
 * <p>These are containers that an operator created without Drover, which removes their restart
 * policy. Docker starts those with the policy {@code always} if they have ever run, and those with
 * {@code unless-stopped} if they ran until the machine went down.
 */
public final class RestartedProjectFinder {
  private static final int MAX_CONTAINERS = 500;

  /** As long as members wait for the answer of a node. */
  private static final Duration TIMEOUT = Duration.ofSeconds(5);

  private final ContainerEngine engine;

  /**
   * Creates a finder.
   *
   * @param directories the absolute paths in which docker is searched
   */
  public RestartedProjectFinder(List<Path> folders, ProgramRunner programRunner) {
    engine = new ContainerEngine(folders, programRunner);
  }

  /** Returns the project of a Compose resource; empty if docker does not run it. */
  public static Optional<String> projectOf(
      String resource, AgentId agent, Map<String, String> parameters) {
    return ComposeProject.runtimeOf(agent, parameters).equals("docker")
        ? Optional.of(ComposeProject.nameOf(resource, agent, parameters))
        : Optional.empty();
  }

  /** Returns the command that keeps docker from starting a project when its machine boots. */
  public static String disableCommand(String project) {
    return "docker update --restart=no $(docker ps --all --quiet --filter label=%s=%s)"
        .formatted(ComposeContainer.PROJECT_LABEL, ShellCommand.quote(project));
  }

  /**
   * Finds out which of some projects docker starts, without blocking.
   *
   * @param whenFound receives their names, on any thread; empty if docker does not answer
   */
  public void find(Collection<String> projects, Consumer<Optional<Set<String>>> whenFound) {
    Path docker = engine.findProgram("docker");
    if (projects.isEmpty() || docker == null) {
      whenFound.accept(Optional.of(Set.of()));
      return;
    }
    engine.run(
        docker,
        List.of("ps", "--all", "--quiet", "--filter", "label=" + ComposeContainer.PROJECT_LABEL),
        TIMEOUT,
        result -> {
          List<String> containers = result.output().lines().limit(MAX_CONTAINERS).toList();
          if (!hasSucceeded(result)) {
            whenFound.accept(Optional.empty());
          } else if (containers.isEmpty()) {
            whenFound.accept(Optional.of(Set.of()));
          } else {
            inspect(docker, containers, projects, whenFound);
          }
        });
  }

  private void inspect(
      Path docker,
      List<String> containers,
      Collection<String> projects,
      Consumer<Optional<Set<String>>> whenFound) {
    List<String> command =
        new ArrayList<>(
            List.of(
                "inspect",
                "--format",
                "{{.HostConfig.RestartPolicy.Name}} {{.State.Status}} {{index .Config.Labels \"%s\"}}"
                    .formatted(ComposeContainer.PROJECT_LABEL)));
    command.addAll(containers);
    engine.run(
        docker,
        command,
        TIMEOUT,
        result ->
            whenFound.accept(
                hasSucceeded(result)
                    ? Optional.of(readRestarted(result.output(), projects))
                    : Optional.empty()));
  }

  private static boolean hasSucceeded(ProgramResult result) {
    return result.endKind() == EndKind.EXITED && result.exitCode() == 0;
  }

  private static Set<String> readRestarted(String output, Collection<String> projects) {
    Set<String> restarted = new TreeSet<>();
    output
        .lines()
        .map(line -> line.split(" ", 3))
        .filter(words -> words.length == 3 && isRestarted(words[0], words[1]))
        .forEach(words -> restarted.add(words[2]));
    restarted.retainAll(projects);
    return restarted;
  }

  private static boolean isRestarted(String policy, String state) {
    return switch (policy) {
      case "always" -> !state.equals("created");
      case "unless-stopped" -> !Set.of("created", "exited", "dead").contains(state);
      default -> false;
    };
  }
}
