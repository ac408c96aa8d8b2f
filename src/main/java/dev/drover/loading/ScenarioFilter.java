package dev.drover.loading;

import dev.drover.format.InputException;
import dev.drover.format.Prose;
import dev.drover.simulator.scenario.Scenario;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Selects scenarios of a feature by their names, or by a path such as {@code web.feature:12}. */
public final class ScenarioFilter {
  private static final Pattern PATH_WITH_LINE = Pattern.compile("(?is)(.*\\.feature):(\\d{1,9})");
  private static final int MAX_LISTED = 10;

  private final Map<Path, List<Integer>> linesByFile = new HashMap<>();

  /** Returns the files without the lines behind their names, and remembers these. */
  public List<Path> takeLines(List<Path> paths) {
    List<Path> files = new ArrayList<>();
    for (Path path : paths) {
      Matcher withLine = PATH_WITH_LINE.matcher(path.toString());
      if (!withLine.matches() || Files.exists(path)) {
        files.add(path);
        continue;
      }
      Path file = Path.of(withLine.group(1));
      if (!linesByFile.containsKey(file)) {
        files.add(file);
      }
      linesByFile
          .computeIfAbsent(file, first -> new ArrayList<>())
          .add(Integer.valueOf(withLine.group(2)));
    }
    return files;
  }

  /**
   * Returns the scenarios at the lines that followed the name of a file; all if none did.
   *
   * @throws InputException if a line belongs to no scenario
   */
  public List<Scenario> selectByLines(Path file, List<Scenario> all) throws InputException {
    List<Scenario> selected = new ArrayList<>();
    for (int line : linesByFile.getOrDefault(file, List.of())) {
      List<Scenario> found = atLine(all, line);
      if (found.isEmpty()) {
        throw new InputException(
            file.toString(), new Prose("line " + line), "the line of a scenario" + list(all));
      }
      found.stream().filter(scenario -> !selected.contains(scenario)).forEach(selected::add);
    }
    return selected.isEmpty() ? all : selected;
  }

  /** Returns the scenarios with a name, with a part of a name, or at a line. */
  public static List<Scenario> selectByNameOrLine(List<Scenario> all, String wanted) {
    String part = wanted.toLowerCase(Locale.ROOT);
    return Stream.of(
            filter(all, scenario -> scenario.name().equals(wanted)),
            wanted.matches("\\d{1,9}")
                ? atLine(all, Integer.parseInt(wanted))
                : filter(all, scenario -> scenario.name().toLowerCase(Locale.ROOT).contains(part)))
        .filter(found -> !found.isEmpty())
        .findFirst()
        .orElse(List.of());
  }

  /** A row selects one example of an outline, and any other line of the outline all examples. */
  private static List<Scenario> atLine(List<Scenario> all, int line) {
    List<Scenario> exact = filter(all, scenario -> scenario.origin().exampleLine() == line);
    return exact.isEmpty()
        ? filter(all, scenario -> scenario.origin().line() <= line && line <= lastLine(scenario))
        : exact;
  }

  private static int lastLine(Scenario scenario) {
    return scenario.steps().stream()
        .map(Scenario.Step::lines)
        .flatMap(lines ->
            Stream.concat(Stream.of(lines.first()), lines.byExpectation().values().stream()))
        .reduce(scenario.origin().line(), Math::max);
  }

  private static List<Scenario> filter(List<Scenario> all, Predicate<Scenario> condition) {
    return all.stream().filter(condition).toList();
  }

  /** Returns the end of a message that lists the first scenarios with their lines. */
  public static String list(List<Scenario> scenarios) {
    return scenarios.stream()
        .limit(MAX_LISTED)
        .map(scenario -> "\n  line " + scenario.origin().exampleLine() + ": " + scenario.name())
        .collect(
            Collectors.joining(
                "",
                ":",
                scenarios.size() > MAX_LISTED
                    ? "\n  and " + (scenarios.size() - MAX_LISTED) + " more"
                    : ""));
  }
}
