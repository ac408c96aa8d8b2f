package dev.drover.executor.systemd;

import dev.drover.executor.systemd.SystemdService.UnitProcess;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.freedesktop.dbus.types.Variant;
import org.jspecify.annotations.Nullable;

/**
 * What systemd knows about the commands and processes of a unit, and whether that proves a stop.
 *
 * <p>systemd completes a stop job with {@code done} whatever the stop commands did. A unit whose
 * stop command has failed is {@code failed}, but so is one whose process has exited with 143.
 *
 * @param properties those of {@link SystemdService}; none for other types of unit
 */
record ServiceState(
    UnitStatus status, Map<String, Variant<?>> properties, List<UnitProcess> processes) {
  private static final Pattern CONTAINER_ENGINE =
      Pattern.compile("(^|[ /])(docker|podman|nerdctl)(-compose)?( |$)");

  /** The values of {@code ExecMainCode} for a process that has not ended, and for an exit. */
  private static final int NOT_ENDED = 0;

  private static final int EXITED = 1;

  /** Programs add the number of the signal that has terminated them to this exit code. */
  private static final int SIGNAL_BASE = 128;

  /** The positions of the fields in the structure that describes a command. */
  private static final int ARGUMENTS = 1;

  private static final int IGNORES_FAILURE = 2;
  private static final int STARTED_AT = 4;
  private static final int EXIT_STATUS = 9;

  /** Returns why the service may still run, although its unit does not. */
  Optional<String> findDoubt() {
    if (!processes.isEmpty()) {
      return Optional.of(
          "%s, but its process %s still runs".formatted(status.describe(), processes.get(0).id));
    }
    return status.isFailed() && dependsOnStopCommands()
        ? Optional.of(describeUnconfirmedStop())
        : Optional.empty();
  }

  String describeUnconfirmedStop() {
    return "%s with the result `%s`, and no stop command has confirmed that its service is gone; hint: see `journalctl -u %s`"
        .formatted(status.describe(), property("Result"), status.name);
  }

  /** Checks whether only successful stop commands can show that the service is gone. */
  boolean dependsOnStopCommands() {
    return (outlivesItsProcesses() && hasStopCommands()) || wasContainerAbandoned();
  }

  /** Checks whether the stop commands may find something that is outside the control group. */
  boolean mayHaveLeftovers() {
    return hasStopCommands()
        && (outlivesItsProcesses() || usesContainerEngine() || number("ExecMainCode") == NOT_ENDED);
  }

  /** Returns all commands that a start runs, each as its words with spaces between them. */
  List<String> startCommands() {
    return commands("ExecCondition", "ExecStartPre", "ExecStart", "ExecStartPost")
        .map(ServiceState::commandLine)
        .toList();
  }

  /** A main process that a signal has ended was the service itself, and not its launcher. */
  private boolean outlivesItsProcesses() {
    boolean wasSignalled =
        number("ExecMainCode") > EXITED || number("ExecMainStatus") > SIGNAL_BASE;
    return "oneshot".equals(property("Type"))
        || (Boolean.TRUE.equals(property("RemainAfterExit")) && !wasSignalled);
  }

  /** Checks whether systemd had to end the client of an engine, which leaves its container. */
  private boolean wasContainerAbandoned() {
    long clientExitedAt = number("ExecMainExitTimestampMonotonic");
    return usesContainerEngine()
        && ("timeout".equals(property("Result"))
            || commands("ExecStop")
                .filter(command -> Boolean.FALSE.equals(command[IGNORES_FAILURE]))
                .filter(command -> toLong(command[EXIT_STATUS]) != 0)
                .anyMatch(
                    command ->
                        clientExitedAt == 0 || toLong(command[STARTED_AT]) < clientExitedAt));
  }

  private boolean usesContainerEngine() {
    return commands("ExecStart", "ExecStop")
        .anyMatch(command -> CONTAINER_ENGINE.matcher(commandLine(command)).find());
  }

  private boolean hasStopCommands() {
    return commands("ExecStop", "ExecStopPost").findAny().isPresent();
  }

  private Stream<Object[]> commands(String... names) {
    return Stream.of(names).flatMap(name -> elements(property(name))).map(Object[].class::cast);
  }

  private @Nullable Object property(String name) {
    Variant<?> variant = properties.get(name);
    return variant == null ? null : variant.getValue();
  }

  private long number(String name) {
    return property(name) instanceof Number number ? number.longValue() : 0;
  }

  private static long toLong(Object field) {
    return ((Number) field).longValue();
  }

  private static String commandLine(Object[] command) {
    return String.join(" ", elements(command[ARGUMENTS]).map(String::valueOf).toList());
  }

  private static Stream<?> elements(@Nullable Object array) {
    return array instanceof List<?> list ? list.stream() : Stream.empty();
  }
}
