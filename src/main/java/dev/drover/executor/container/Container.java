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
 * @param service the service of a Compose project to which it belongs
 */
public record Container(
    String id, String name, String state, Instant created, String image, String service) {
  static final String FORMAT =
      String.join(
          "|",
          "{{.Id}}",
          "{{.Name}}",
          "{{.State.Status}}",
          "{{json .Created}}",
          "{{.Config.Image}}",
          "{{index .Config.Labels \"com.docker.compose.service\"}}");

  private static final int FIELDS = 6;

  /** The states of docker and podman in which a container has no process. */
  private static final Set<String> INACTIVE_STATES =
      Set.of("configured", "created", "initialized", "stopped", "exited", "dead", "removing");

  /** Checks whether a container in some state may have a process. */
  public static boolean isActiveState(String state) {
    return !INACTIVE_STATES.contains(state);
  }

  boolean isActive() {
    return isActiveState(state);
  }

  /** Reads a line in {@link #FORMAT}; empty if it has another form. */
  static Optional<Container> parse(String line) {
    String[] fields = line.split("\\|", FIELDS);
    if (fields.length < FIELDS) {
      return Optional.empty();
    }
    try {
      Instant created = OffsetDateTime.parse(fields[3].replace("\"", "")).toInstant();
      String name = fields[1].replaceFirst("^/", "");
      return Optional.of(new Container(fields[0], name, fields[2], created, fields[4], fields[5]));
    } catch (DateTimeParseException invalid) {
      return Optional.empty();
    }
  }
}
