package dev.drover.executor.container;

import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.Optional;
import java.util.Set;

/**
 * A container, as {@code inspect} describes it.
 *
 * @param state {@code running}, {@code exited}, {@code restarting}, {@code created}, …
 * @param finished when it last ended; long ago if it never has
 * @param isOneOff whether {@code compose run} has created it
 * @param project the Compose project to which it belongs; otherwise empty
 * @param service the service of that project
 */
public record Container(
    String id,
    String name,
    String state,
    Instant created,
    String image,
    int exitCode,
    Instant finished,
    String restartPolicy,
    boolean isOneOff,
    String project,
    String service) {
  private static final String RESTART_POLICY = "{{.HostConfig.RestartPolicy.Name}}";

  static final String FORMAT =
      String.join(
          "|",
          "{{.Id}}",
          "{{.Name}}",
          "{{.State.Status}}",
          "{{json .Created}}",
          "{{.Config.Image}}",
          "{{.State.ExitCode}}",
          "{{json .State.FinishedAt}}",
          RESTART_POLICY,
          "{{index .Config.Labels \"com.docker.compose.oneoff\"}}",
          "{{index .Config.Labels \"com.docker.compose.project\"}}",
          "{{index .Config.Labels \"com.docker.compose.service\"}}");

  /** A stop needs no restart policy, so it must not fail with an engine that reports none. */
  static final String FORMAT_WITHOUT_POLICY = FORMAT.replace(RESTART_POLICY, "");

  private static final int FIELDS = 11;

  /** The states of docker and podman in which a container has no process. */
  private static final Set<String> INACTIVE_STATES =
      Set.of("configured", "created", "initialized", "stopped", "exited", "dead", "removing");

  /** Checks whether a container in some state may have a process. */
  public static boolean isActiveState(String state) {
    return !INACTIVE_STATES.contains(state);
  }

  public boolean isActive() {
    return isActiveState(state);
  }

  /** Checks whether it has ended with an error, or keeps ending. */
  public boolean hasFailed() {
    return state.equals("restarting") || (!isActive() && exitCode != 0);
  }

  /** A container that Compose has created anew keeps its name. */
  public boolean hasSameName(Container other) {
    return name.equals(other.name);
  }

  /** Checks whether a restart policy lets the engine start a container by itself. */
  public static boolean isRestartedBy(String policy) {
    return !policy.isEmpty() && !policy.equals("no");
  }

  public boolean hasRestartPolicy() {
    return isRestartedBy(restartPolicy);
  }

  /** Checks whether {@code compose run} has created a container. podman-compose sets no label. */
  public static boolean isOneOff(String label, String name, String project, String service) {
    return label.equalsIgnoreCase("true")
        || name.replaceFirst("\\d+$", "").equals(project + "_" + service + "_tmp");
  }

  /** Checks whether an earlier description shows the same run of the same container. */
  public boolean stillRunsAs(Container earlier) {
    return isActive() && id.equals(earlier.id) && finished.equals(earlier.finished);
  }

  /** Reads a line in {@link #FORMAT}; empty if it has another form. */
  static Optional<Container> parse(String line) {
    String[] fields = line.split("\\|", FIELDS);
    if (fields.length < FIELDS) {
      return Optional.empty();
    }
    try {
      return Optional.of(
          new Container(
              fields[0],
              fields[1].replaceFirst("^/", ""),
              fields[2],
              parseTime(fields[3]),
              fields[4],
              Integer.parseInt(fields[5]),
              fields[6].equals("\"\"") ? Instant.EPOCH : parseTime(fields[6]),
              fields[7],
              isOneOff(fields[8], fields[1], fields[9], fields[10]),
              fields[9],
              fields[10]));
    } catch (DateTimeParseException | NumberFormatException invalid) {
      return Optional.empty();
    }
  }

  private static Instant parseTime(String json) {
    return OffsetDateTime.parse(json.replace("\"", "")).toInstant();
  }
}
