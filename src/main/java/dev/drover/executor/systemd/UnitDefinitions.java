package dev.drover.executor.systemd;

import dev.drover.executor.UnitName;
import dev.drover.executor.process.ProgramRunner;
import dev.drover.executor.process.ProgramRunner.Program;
import dev.drover.executor.process.ProgramRunner.ProgramResult.EndKind;
import dev.drover.model.DurationParser;
import dev.drover.model.fact.ReportedUnit;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Holds how units are defined, as {@code systemctl show} prints it. */
public final class UnitDefinitions {
  /** The most units in one query, which keeps the answer shorter than a program's kept output. */
  public static final int MAX_UNITS = 20;

  /** As long as members wait for the answer of a node. */
  private static final Duration TIMEOUT = Duration.ofSeconds(5);

  private static final Pattern ARGUMENTS = Pattern.compile("argv\\[]=(.*?) ; ignore_errors=");

  /** The lines of each property by its name, for each name of a unit. */
  private final Map<String, Map<String, List<String>>> properties = new HashMap<>();

  /** Reads the answer of {@link #query}. */
  public UnitDefinitions(String answer) {
    for (String block : answer.split("\n\n", -1)) {
      Map<String, List<String>> values = readProperties(block);
      if (!value(values, "LoadState").equals("not-found")) {
        Stream.of(value(values, "Names").split(" ", -1))
            .forEach(name -> properties.put(name, values));
      }
    }
  }

  /**
   * Asks systemd about units, without blocking.
   *
   * @param units full names; invalid ones are ignored
   * @param whenAnswered receives the answer, on any thread; empty if systemd gives none
   */
  public static void query(
      ProgramRunner runner, Collection<String> units, Consumer<Optional<String>> whenAnswered) {
    show(
        runner,
        select(units, MAX_UNITS),
        "Names,LoadState,Type,RemainAfterExit,KillMode,TimeoutStopUSec,ExecStartPre,ExecStart,ExecStartPost,ExecStop,ExecStopPost",
        whenAnswered);
  }

  /** Returns the first valid names, in alphabetical order. */
  static List<String> select(Collection<String> units, int limit) {
    return units.stream()
        .filter(unit -> UnitName.findProblem(unit) == null)
        .sorted()
        .limit(limit)
        .toList();
  }

  /**
   * Asks systemd for some properties of units, as {@link #query} does.
   *
   * @param properties their names, separated by commas
   */
  static void show(
      ProgramRunner runner,
      List<String> valid,
      String properties,
      Consumer<Optional<String>> whenAnswered) {
    if (valid.isEmpty()) {
      whenAnswered.accept(Optional.of(""));
      return;
    }
    List<String> command =
        new ArrayList<>(
            List.of("/usr/bin/systemctl", "show", "--no-pager", "--property=" + properties, "--"));
    command.addAll(valid);
    runner.start(
        Program.of(command, TIMEOUT),
        result ->
            whenAnswered.accept(
                result.endKind() == EndKind.EXITED && result.exitCode() == 0
                    ? Optional.of(result.output())
                    : Optional.empty()));
  }

  /** Describes a unit as that of a resource on a node; empty if the node does not have it. */
  public Optional<ReportedUnit> describe(String unit, String resource, String node) {
    return Optional.ofNullable(properties.get(unit))
        .map(values ->
            new ReportedUnit(
                resource,
                node,
                value(values, "Type"),
                value(values, "RemainAfterExit").equals("yes"),
                commands(values, "ExecStartPre", "ExecStart", "ExecStartPost"),
                commands(values, "ExecStop", "ExecStopPost"),
                Stream.of(value(values, "TimeoutStopUSec").split(" ", -1))
                    .mapToLong(part ->
                        part.equals("infinity") ? 0 : DurationParser.parseMillisOrZero(part))
                    .sum(),
                ignoresFailures(value(values, "ExecStop") + value(values, "ExecStopPost")),
                value(values, "KillMode"),
                commands(values, "ExecStart")));
  }

  /** Returns the lines of each property of one unit. */
  static Map<String, List<String>> readProperties(String block) {
    Map<String, List<String>> values = new HashMap<>();
    block
        .lines()
        .map(line -> line.split("=", 2))
        .filter(words -> words.length == 2)
        .forEach(
            words -> values.computeIfAbsent(words[0], name -> new ArrayList<>()).add(words[1]));
    return values;
  }

  private static boolean ignoresFailures(String commands) {
    return !commands.isEmpty() && !commands.contains(" ; ignore_errors=no ;");
  }

  private static String value(Map<String, List<String>> values, String name) {
    return String.join(" ", values.getOrDefault(name, List.of()));
  }

  private static String commands(Map<String, List<String>> values, String... names) {
    return Stream.of(names)
        .flatMap(name -> ARGUMENTS.matcher(value(values, name)).results())
        .map(found -> " " + found.group(1) + " ;")
        .collect(Collectors.joining());
  }
}
