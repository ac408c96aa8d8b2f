package dev.drover.executor.compose;

import dev.drover.executor.container.Container;
import java.util.List;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A container of a Compose project, as the engine describes it.
 *
 * @param state {@code running}, {@code exited}, {@code restarting}, {@code created}, …
 * @param exitCode that of its last run; 0 if it has none
 * @param health {@code healthy}, {@code unhealthy}, {@code starting}; empty without a health check
 * @param isOneOff whether {@code compose run} created the container for a single command
 * @param service the project's service to which the container belongs
 */
record ComposeContainer(
    String name,
    String state,
    int exitCode,
    String health,
    String restartPolicy,
    boolean isOneOff,
    String service) {
  /** The label with the name of a container's project. Every implementation of Compose sets it. */
  static final String PROJECT_LABEL = "com.docker.compose.project";

  /** The template for {@code inspect}. Unlike those for {@code ps}, it works with all engines. */
  private static final String FORMAT =
      String.join(
          "|",
          "{{.Name}}",
          "{{.State.Status}} {{.State.ExitCode}}",
          "{{if .State.Health}}{{.State.Health.Status}}{{end}}",
          "{{.HostConfig.RestartPolicy.Name}}",
          "{{index .Config.Labels \"com.docker.compose.oneoff\"}}",
          "{{index .Config.Labels \"com.docker.compose.service\"}}");

  private static final Pattern STATE_AND_EXIT_CODE = Pattern.compile("(.*) (-?\\d{1,9})");

  private static final int FIELDS = 6;
  private static final int MAX_ATTEMPTS = 3;
  private static final int MAX_SHOWN_CHARACTERS = 80;

  /** Checks whether the container runs and its health check has not failed. */
  boolean isHealthy() {
    return state.equals("running") && !health.equals("unhealthy");
  }

  /** Checks whether the container may have a process. */
  boolean isActive() {
    return Container.isActiveState(state);
  }

  /** Checks whether the container has ended with an error. */
  boolean hasCrashed() {
    return !isActive() && exitCode != 0;
  }

  /** Checks whether the engine may start the container by itself. */
  boolean hasRestartPolicy() {
    return Container.isRestartedBy(restartPolicy);
  }

  /** Describes a container that is not healthy, or should not be active. */
  String describe() {
    boolean isHealthRelevant = state.equals("running") && health.equals("unhealthy");
    return "container `%s` is `%s`".formatted(name, isHealthRelevant ? health : state);
  }

  static List<String> namesOf(List<ComposeContainer> containers) {
    return containers.stream().map(ComposeContainer::name).toList();
  }

  /**
   * Lists all containers of a project by their label, which needs neither Compose nor its file.
   *
   * @param whenFailed receives the reason if the engine gives no list
   */
  static void list(
      ComposeOperation operation,
      Consumer<List<ComposeContainer>> whenListed,
      Consumer<String> whenFailed) {
    list(operation, whenListed, whenFailed, MAX_ATTEMPTS);
  }

  private static void list(
      ComposeOperation operation,
      Consumer<List<ComposeContainer>> whenListed,
      Consumer<String> whenFailed,
      int attempts) {
    // The inspection fails if a container was removed since the listing, as by `run --rm`.
    Consumer<String> retry =
        attempts > 1 ? reason -> list(operation, whenListed, whenFailed, attempts - 1) : whenFailed;
    ComposeProject project = operation.project();
    String filter = "label=" + PROJECT_LABEL + "=" + project.name();
    operation.run(
        operation.engineCommand("ps", "--all", "--quiet", "--filter", filter),
        ids -> {
          if (ids.isBlank()) {
            whenListed.accept(List.of());
            return;
          }
          operation.run(
              ComposeOperation.concat(
                  operation.engineCommand("container", "inspect", "--format", FORMAT),
                  ids.strip().lines().toList()),
              output -> read(project, output, whenListed, operation::fail),
              retry);
        },
        whenFailed);
  }

  private static void read(
      ComposeProject project,
      String output,
      Consumer<List<ComposeContainer>> whenRead,
      Consumer<String> whenInvalid) {
    List<String> lines = List.of(output.strip().split("\n", -1));
    for (String line : lines) {
      if (line.split("\\|", -1).length < FIELDS) {
        whenInvalid.accept(
            "`%s container inspect` printed `%s`, expected %d fields"
                .formatted(
                    project.runtime(),
                    line.substring(0, Math.min(MAX_SHOWN_CHARACTERS, line.length())),
                    FIELDS));
        return;
      }
    }
    whenRead.accept(lines.stream().map(line -> parse(project, line)).toList());
  }

  private static ComposeContainer parse(ComposeProject project, String line) {
    String[] fields = line.split("\\|", FIELDS);
    String name = fields[0].replaceFirst("^/", "");
    String service = fields[5];
    boolean isOneOff = Container.isOneOff(fields[4], name, project.name(), service);
    Matcher end = STATE_AND_EXIT_CODE.matcher(fields[1]);
    boolean hasExitCode = end.matches();
    String state = hasExitCode ? end.group(1) : fields[1];
    int exitCode = hasExitCode ? Integer.parseInt(end.group(2)) : 0;
    return new ComposeContainer(name, state, exitCode, fields[2], fields[3], isOneOff, service);
  }
}
