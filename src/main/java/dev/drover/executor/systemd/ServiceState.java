package dev.drover.executor.systemd;

import dev.drover.executor.UnitName;
import dev.drover.executor.systemd.SystemdService.UnitProcess;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.freedesktop.dbus.types.Variant;
import org.jspecify.annotations.Nullable;

/**
 * What systemd knows about the commands and processes of a unit, and whether that proves a stop.
 *
 * <p>systemd completes a stop job with {@code done} whatever the stop commands did. A unit whose
 * stop command has failed is {@code failed}, but so is one whose process has exited with 143.
 *
 * @param properties those of any unit, and for a service also those of {@link SystemdService}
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

  /** The exit codes of a process that systemd could not set up, see {@code systemd.exec(5)}. */
  private static final int FIRST_SETUP_ERROR = 200;

  private static final int LAST_SETUP_ERROR = 245;
  private static final int EXEC_ERROR = 203;

  private static final String[] START_COMMANDS = {
    "ExecCondition", "ExecStartPre", "ExecStart", "ExecStartPost"
  };

  /** The position of the prefixes in a structure of {@code ExecStartEx}. */
  private static final int PREFIXES = 2;

  /** Describes the state, or how the process of a failed service has ended. */
  String describe() {
    return UnitExit.describe(this).orElseGet(status::describe);
  }

  boolean isService() {
    return status.name.endsWith(".service");
  }

  /**
   * Describes a process that is left in the control group.
   *
   * @param allowsLeftovers whether only the main process counts if {@code KillMode} spares others
   */
  Optional<String> findProcess(boolean allowsLeftovers) {
    boolean areOthersSpared = List.of("process", "none").contains(text("KillMode"));
    return processes.stream()
        .filter(process ->
            !(allowsLeftovers && areOthersSpared)
                || process.id.longValue() == number("ExecMainPID"))
        .findFirst()
        .map(process ->
            "%s, but its process %s still runs".formatted(status.describe(), process.id));
  }

  /** Checks whether only stop commands can show that the service is gone, and have not. */
  boolean lacksConfirmation() {
    return status.isFailed() && dependsOnStopCommands();
  }

  String describeUnconfirmedStop() {
    return "%s with the result `%s`, and no stop command has confirmed that its service is gone%s; hint: see `journalctl -u %s`"
        .formatted(
            status.describe(),
            property("Result"),
            UnitExit.describe(this).map("; "::concat).orElse(""),
            status.name);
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
    return commands(START_COMMANDS).map(UnitCommand::line).toList();
  }

  /** Returns the id of the latest start. */
  Optional<String> invocation() {
    Object id = property("InvocationID");
    String text =
        id instanceof byte[] bytes
            ? HexFormat.of().formatHex(bytes)
            : elements(id)
                .map(each -> HexFormat.of().toHexDigits(((Number) each).byteValue()))
                .collect(Collectors.joining());
    return Optional.of(text).filter(digits -> !digits.isEmpty());
  }

  /** Returns a time before the first process of the latest start. Conditions are tested first. */
  Instant startTime() {
    long micros = Math.min(number("ConditionTimestamp"), number("InactiveExitTimestamp"));
    return Instant.EPOCH.plus(micros, ChronoUnit.MICROS);
  }

  /** Checks whether any start has succeeded since systemd loaded the unit. */
  boolean hasBeenActive() {
    return number("ActiveEnterTimestampMonotonic") > 0;
  }

  /**
   * Checks whether the latest start failed before its first process, as without its {@code
   * EnvironmentFile}. The unit then becomes {@code failed} without having been {@code activating}.
   */
  boolean hasSpawnedNothing() {
    return status.isFailed()
        && text("Result").equals("resources")
        && number("ExecMainStartTimestampMonotonic") == 0
        && number("StateChangeTimestampMonotonic") > number("InactiveEnterTimestampMonotonic");
  }

  /**
   * Returns the exit code with which systemd seems to have given up each command of a failed start,
   * as for a missing directory or user. A program may exit with the same code, so only {@link
   * #confirmsSetupError} makes this evidence.
   */
  Optional<Integer> findSetupError() {
    List<UnitCommand> commands = commands(START_COMMANDS).toList();
    if (!(status.isFailed() || status.activeState.equals("deactivating")) || commands.isEmpty()) {
      return Optional.empty();
    }
    // Only the exit code of the main process survives when systemd reads its units again.
    int code = commands.size() == 1 ? (int) number("ExecMainStatus") : 0;
    int first = commands.get(0).hasRun() ? commands.get(0).exitCode() : code;
    boolean isUniform =
        commands.stream().filter(UnitCommand::hasRun).allMatch(each -> each.exitCode() == first);
    return Optional.of(first).filter(found -> isUniform && isSetupError(found));
  }

  /**
   * Checks whether systemd cannot run the start commands, after a start with {@link
   * UnitDropIns#EMPTY_COMMAND} and its stop.
   */
  boolean confirmsSetupError(int code) {
    if (code != EXEC_ERROR) {
      return isSetupError(code) && number("ExecMainStatus") == code;
    }
    return commands(START_COMMANDS)
            .limit(1)
            .map(command -> Path.of(command.path()))
            .anyMatch(program -> program.isAbsolute() && !Files.isExecutable(program))
        || commands("ExecStop", "ExecStopPost").anyMatch(command -> command.exitCode() == code);
  }

  /** Checks whether the latest start failed before the program of its main command could run. */
  boolean hasMainCommandNotRun() {
    return status.isFailed()
        && !text("Type").equals("forking")
        && (number("ExecMainStartTimestampMonotonic") == 0
            || isSetupError(number("ExecMainStatus")));
  }

  /** Returns the code with which the main process has exited; empty if it runs or was killed. */
  Optional<Integer> mainExitCode() {
    return number("ExecMainCode") == EXITED
        ? Optional.of((int) number("ExecMainStatus"))
        : Optional.empty();
  }

  /** Checks whether the main process exited by itself after systemd had begun to stop it. */
  boolean hasEndedAsAsked() {
    long askedAt = number("ActiveExitTimestampMonotonic");
    return number("ExecMainCode") == EXITED
        && number("ExecMainStartTimestampMonotonic") < askedAt
        && askedAt < number("ExecMainExitTimestampMonotonic")
        && !wasContainerAbandoned();
  }

  /** Returns the condition or assertion that has kept systemd from starting the unit. */
  Optional<String> findFailedCondition() {
    if (!status.isInactive()) {
      return Optional.empty();
    }
    return Stream.of("Conditions", "Asserts")
        .flatMap(name -> elements(property(name)))
        .map(fields -> Condition.of((Object[]) fields))
        .filter(Condition::hasFailed)
        .map(Condition::setting)
        .findFirst()
        .or(() ->
            commands("ExecCondition")
                .filter(command -> command.exitCode() != 0)
                .map(command -> "ExecCondition=" + command.path())
                .findFirst());
  }

  /**
   * Checks whether the unit has one of the {@link UnitGuards}, and a start would fail it now. One
   * triggering assertion that holds is enough for a start, even if it is not part of the guard.
   */
  boolean isStartRefusedByGuard() {
    List<Condition> triggers =
        elements(property("Asserts"))
            .map(fields -> Condition.of((Object[]) fields))
            .filter(Condition::isTrigger)
            .toList();
    return triggers.stream().anyMatch(each -> StartPermits.isPermit(each.argument()))
        && triggers.stream().allMatch(Condition::requiresMissingFile);
  }

  private record Condition(
      String name, boolean isTrigger, boolean isNegated, String argument, boolean hasFailed) {
    /** Reads the fields name, whether it triggers, whether it is negated, argument and result. */
    static Condition of(Object[] fields) {
      return new Condition(
          String.valueOf(fields[0]),
          Boolean.TRUE.equals(fields[1]),
          Boolean.TRUE.equals(fields[2]),
          String.valueOf(fields[3]),
          ((Number) fields[4]).intValue() < 0);
    }

    String setting() {
      return name + "=" + (isNegated ? "!" : "") + argument;
    }

    boolean requiresMissingFile() {
      return name.equals("AssertPathExists") && !isNegated && Files.notExists(Path.of(argument));
    }
  }

  /** Checks whether systemd would forget that the unit has failed. */
  boolean forgetsFailure() {
    return text("CollectMode").equals("inactive-or-failed");
  }

  ServiceState withoutEnvironmentFiles() {
    Map<String, Variant<?>> others = new HashMap<>(properties);
    others.remove("EnvironmentFiles");
    return new ServiceState(status, others, processes);
  }

  boolean hasMainProcess() {
    return number("MainPID") > 0;
  }

  /** Returns a number that changes with each start, stop and reload. */
  long lastStateChange() {
    return number("StateChangeTimestampMonotonic");
  }

  /** Returns the directory of its commands; empty for the default. */
  String workingDirectory() {
    return text("WorkingDirectory").replaceFirst("^!", "");
  }

  /** Returns the variables of {@code Environment}, which leaves out those of files. */
  Map<String, String> variables() {
    return toVariables(texts("Environment"));
  }

  static Map<String, String> toVariables(Stream<String> assignments) {
    Map<String, String> variables = new HashMap<>();
    assignments
        .map(assignment -> assignment.split("=", 2))
        .filter(parts -> parts.length == 2)
        .forEach(parts -> variables.put(parts[0], parts[1]));
    return variables;
  }

  /** Returns the units that systemd starts before this one. */
  List<String> earlierDependencies() {
    List<String> earlier = texts("After").toList();
    return Stream.of("Requires", "BindsTo", "Wants")
        .flatMap(this::texts)
        .filter(earlier::contains)
        .filter(name -> !GuardFiles.isExplainer(name))
        .toList();
  }

  boolean remainsAfterExit() {
    return isOn("RemainAfterExit");
  }

  boolean isTimer() {
    return UnitName.isTimer(status.name);
  }

  /** Checks a property that is a flag. */
  boolean isOn(String name) {
    return Boolean.TRUE.equals(property(name));
  }

  /** Checks whether the prefix {@code +} or {@code !} exempts the main command from its user. */
  boolean startsAsSuperuser() {
    return elements(property("ExecStartEx"))
        .flatMap(fields -> elements(((Object[]) fields)[PREFIXES]))
        .anyMatch(List.of("privileged", "no-setuid")::contains);
  }

  /** Checks whether the failure of a stop command would leave the unit failed. */
  boolean hasStopCommandThatCanFail() {
    return commands("ExecStop", "ExecStopPost").anyMatch(command -> !command.ignoresFailure());
  }

  /** Checks whether there are stop commands that can fail, and systemd remembers their success. */
  boolean haveStopCommandsSucceeded() {
    return hasStopCommandThatCanFail()
        && commands("ExecStop", "ExecStopPost")
            .filter(command -> !command.ignoresFailure())
            .allMatch(command -> command.hasRun() && command.exitCode() == 0);
  }

  private static boolean isSetupError(long exitCode) {
    return exitCode >= FIRST_SETUP_ERROR && exitCode <= LAST_SETUP_ERROR;
  }

  /** A main process that a signal has ended was the service itself, and not its launcher. */
  private boolean outlivesItsProcesses() {
    boolean wasSignalled =
        number("ExecMainCode") > EXITED || number("ExecMainStatus") > SIGNAL_BASE;
    return "oneshot".equals(property("Type")) || (remainsAfterExit() && !wasSignalled);
  }

  /** Checks whether systemd had to end the client of an engine, which leaves its container. */
  boolean wasContainerAbandoned() {
    long clientExitedAt = number("ExecMainExitTimestampMonotonic");
    return usesContainerEngine()
        && ("timeout".equals(property("Result"))
            || commands("ExecStop")
                .filter(command -> !command.ignoresFailure() && command.exitCode() != 0)
                .anyMatch(command -> clientExitedAt == 0 || command.startedAt() < clientExitedAt));
  }

  boolean usesContainerEngine() {
    return commands("ExecStart", "ExecStop")
        .anyMatch(command -> CONTAINER_ENGINE.matcher(command.line()).find());
  }

  boolean hasStopCommands() {
    return commands("ExecStop", "ExecStopPost").findAny().isPresent();
  }

  Stream<UnitCommand> commands(String... names) {
    return Stream.of(names)
        .flatMap(name -> elements(property(name)))
        .map(fields -> UnitCommand.of((Object[]) fields));
  }

  /** Returns a property; empty if the unit does not have it. */
  String text(String name) {
    return Objects.toString(property(name), "");
  }

  /** Returns the elements of a property that is a list. */
  Stream<String> texts(String name) {
    return elements(property(name)).map(String::valueOf);
  }

  private @Nullable Object property(String name) {
    Variant<?> variant = properties.get(name);
    return variant == null ? null : variant.getValue();
  }

  long number(String name) {
    return property(name) instanceof Number number ? number.longValue() : 0;
  }

  static Stream<?> elements(@Nullable Object array) {
    return array instanceof List<?> list ? list.stream() : Stream.empty();
  }
}
