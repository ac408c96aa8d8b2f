package dev.drover.executor.compose;

import static dev.drover.executor.compose.ComposeOperation.concat;

import dev.drover.executor.container.Container;
import dev.drover.executor.container.PolicyRemoval;
import dev.drover.executor.process.ProgramRunner;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Removes the restart policies from the containers of Compose projects, whether they run or not.
 * That restarts nothing. Containers have a policy if an operator has created them.
 */
public final class ProjectPolicyRemover {
  private static final Duration TIMEOUT = Duration.ofSeconds(5);
  private static final String FORMAT = "{{.HostConfig.RestartPolicy.Name}} {{.Name}}";

  private final ContainerEngine engine;

  /**
   * Creates an instance.
   *
   * @param folders the absolute paths in which the engines are searched
   */
  public ProjectPolicyRemover(List<Path> folders, ProgramRunner programRunner) {
    engine = new ContainerEngine(folders, programRunner);
  }

  /**
   * Removes the policies of a project, and blocks meanwhile.
   *
   * @param project as {@link RestartedProjectFinder#projectOf} names it
   * @return the danger if Docker keeps a policy. Podman's matters only with its unit for restarts,
   *     so {@link RestartedProjectFinder} reports that
   */
  public Optional<String> remove(String project) {
    boolean isPodman = RestartedProjectFinder.isOfPodman(project);
    Path program = engine.findProgram(isPodman ? "podman" : "docker");
    if (program == null) {
      return Optional.empty();
    }
    String name = project.substring(project.indexOf(':') + 1);
    String label = "label=" + ComposeContainer.PROJECT_LABEL + "=" + name;
    List<String> restarted = findRestarted(program, List.of("--filter", label));
    boolean areRemoved =
        new PolicyRemoval(engine::outputOf, List.of(program.toString()), TIMEOUT)
            .remove(restarted)
            .handle((done, failure) -> failure == null)
            .join();
    if (areRemoved || isPodman) {
      return Optional.empty();
    }
    return Optional.of(
        "the project `%s` may start at boot and run twice: Docker has not removed the restart policy of `%s`; run `%s`"
            .formatted(name, restarted.get(0), RestartedProjectFinder.disableCommand(project)));
  }

  /**
   * Returns the names of all containers of an engine that have a restart policy, and blocks
   * meanwhile.
   */
  public List<String> findAllRestarted(String runtime) {
    Path program = engine.findProgram(runtime);
    return program == null ? List.of() : findRestarted(program, List.of());
  }

  private List<String> findRestarted(Path program, List<String> filter) {
    return run(program, concat(List.of("ps", "--all", "--quiet"), filter))
        .filter(ids -> !ids.isEmpty())
        .flatMap(ids -> run(program, concat(List.of("inspect", "--format", FORMAT), ids)))
        .orElse(List.of())
        .stream()
        .map(line -> line.split(" ", 2))
        .filter(words -> words.length == 2 && Container.isRestartedBy(words[0]))
        .map(words -> words[1].replaceFirst("^/", ""))
        .toList();
  }

  /** Returns the lines that a command prints; empty if it fails. */
  private Optional<List<String>> run(Path program, List<String> arguments) {
    return engine
        .outputOf(concat(List.of(program.toString()), arguments), TIMEOUT)
        .thenApply(output -> Optional.of(output.lines().filter(line -> !line.isBlank()).toList()))
        .exceptionally(failure -> Optional.empty())
        .join();
  }
}
