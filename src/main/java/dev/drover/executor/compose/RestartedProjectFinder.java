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
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the Compose projects with containers that their engine starts when its machine boots.
 *
 * <p>These are containers that an operator created without Drover, which removes their restart
 * policy. Docker starts those with the policy {@code always} if they have ever run, those with
 * {@code unless-stopped} if they ran until the machine went down, and those with {@code on-failure}
 * also if they have failed. Podman starts those with {@code always} even if they have never run.
 */
public final class RestartedProjectFinder {
  private static final int MAX_CONTAINERS = 500;

  /** As long as members wait for the answer of a node. */
  private static final Duration TIMEOUT = Duration.ofSeconds(5);

  /** Precedes the names of podman's projects. No project has a colon in its name. */
  private static final String PODMAN = "podman:";

  /** Podman has no daemon. It starts containers at boot only if this unit is enabled. */
  public static final String PODMAN_UNIT = "podman-restart.service";

  private final ContainerEngine engine;

  /**
   * Creates a finder.
   *
   * @param directories the absolute paths in which the engines are searched
   */
  public RestartedProjectFinder(List<Path> folders, ProgramRunner programRunner) {
    engine = new ContainerEngine(folders, programRunner);
  }

  /** Returns the project of a Compose resource; empty if its engine is unknown. */
  public static Optional<String> projectOf(
      String resource, AgentId agent, Map<String, String> parameters) {
    String name = ComposeProject.nameOf(resource, agent, parameters);
    return switch (ComposeProject.runtimeOf(agent, parameters)) {
      case "docker" -> Optional.of(name);
      case "podman" -> Optional.of(PODMAN + name);
      default -> Optional.empty();
    };
  }

  public static boolean isOfPodman(String project) {
    return project.startsWith(PODMAN);
  }

  /** Returns the command that keeps an engine from starting a project when its machine boots. */
  public static String disableCommand(String project) {
    if (isOfPodman(project)) {
      // Podman before 5.4 cannot change only the restart policy of a container.
      return "systemctl disable " + PODMAN_UNIT;
    }
    return "docker update --restart=no $(docker ps --all --quiet --filter label=%s=%s)"
        .formatted(ComposeContainer.PROJECT_LABEL, ShellCommand.quote(project));
  }

  /**
   * Finds out which of some projects their engines start, without blocking.
   *
   * @param whenFound receives their names, on any thread; empty if an engine does not answer
   */
  public void find(Collection<String> projects, Consumer<Optional<Set<String>>> whenFound) {
    List<String> ofDocker = projects.stream().filter(each -> !isOfPodman(each)).toList();
    List<String> ofPodman = projects.stream().filter(RestartedProjectFinder::isOfPodman).toList();
    ask(
        "docker",
        "",
        ofDocker,
        first ->
            ask(
                "podman",
                PODMAN,
                ofPodman,
                second ->
                    whenFound.accept(
                        first.flatMap(some -> second.map(others -> union(some, others))))));
  }

  private static Set<String> union(Set<String> some, Set<String> others) {
    return Stream.concat(some.stream(), others.stream()).collect(Collectors.toSet());
  }

  private void ask(
      String runtime,
      String prefix,
      Collection<String> projects,
      Consumer<Optional<Set<String>>> whenFound) {
    Path program = engine.findProgram(runtime);
    if (projects.isEmpty() || program == null) {
      whenFound.accept(Optional.of(Set.of()));
      return;
    }
    engine.run(
        program,
        List.of("ps", "--all", "--quiet", "--filter", "label=" + ComposeContainer.PROJECT_LABEL),
        TIMEOUT,
        result -> {
          List<String> containers = result.output().lines().limit(MAX_CONTAINERS).toList();
          if (!hasSucceeded(result)) {
            whenFound.accept(Optional.empty());
          } else if (containers.isEmpty()) {
            whenFound.accept(Optional.of(Set.of()));
          } else {
            inspect(program, prefix, containers, projects, whenFound);
          }
        });
  }

  private void inspect(
      Path program,
      String prefix,
      List<String> containers,
      Collection<String> projects,
      Consumer<Optional<Set<String>>> whenFound) {
    List<String> command =
        new ArrayList<>(
            List.of(
                "inspect",
                "--format",
                "{{.HostConfig.RestartPolicy.Name}} {{.State.Status}} {{.State.ExitCode}} {{index .Config.Labels \"%s\"}}"
                    .formatted(ComposeContainer.PROJECT_LABEL)));
    command.addAll(containers);
    engine.run(
        program,
        command,
        TIMEOUT,
        result ->
            whenFound.accept(
                hasSucceeded(result)
                    ? Optional.of(readRestarted(result.output(), prefix, projects))
                    : Optional.empty()));
  }

  private static boolean hasSucceeded(ProgramResult result) {
    return result.endKind() == EndKind.EXITED && result.exitCode() == 0;
  }

  private static Set<String> readRestarted(
      String output, String prefix, Collection<String> projects) {
    Set<String> restarted = new TreeSet<>();
    output
        .lines()
        .map(line -> line.split(" ", 4))
        .filter(words -> words.length == 4)
        .filter(words -> isRestarted(words[0], words[1], words[2], isOfPodman(prefix)))
        .forEach(words -> restarted.add(prefix + words[3]));
    restarted.retainAll(projects);
    return restarted;
  }

  private static boolean isRestarted(
      String policy, String state, String exitCode, boolean isPodman) {
    boolean isActive = !Set.of("created", "exited", "dead").contains(state);
    return switch (policy) {
      case "always" -> isPodman || !state.equals("created");
      case "unless-stopped" -> isActive;
      case "on-failure" -> !isPodman && (isActive || !exitCode.equals("0"));
      default -> false;
    };
  }
}
