package dev.drover.docs;

import dev.drover.devices.FenceAgentAction;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A row that describes an option in docs/reference.
 *
 * @param page the file name of the page
 * @param section the heading above the table
 * @param optionKind the kind of object that has the option; the scope of options in the catalogue
 * @param values the allowed words or the type, as written
 * @param defaultValue the default, as written
 * @param rules the rule files that read the option, relative to {@code rules/}
 * @param classes the classes that read the option, relative to {@code dev.drover}
 */
record ReferenceRow(
    String page,
    String section,
    String optionKind,
    String name,
    String values,
    String defaultValue,
    TreeSet<String> rules,
    TreeSet<String> classes) {
  /** The section that only lists the names of options. */
  static final String IGNORED_SECTION = "Without effect";

  private static final Path FOLDER = Path.of("docs/reference");
  private static final Path ALERTS_PAGE = Path.of("docs/monitoring.md");
  private static final String SEPARATOR = " ?\\| ?";
  private static final Pattern WORD = Pattern.compile("`([^`]+)`");

  static List<ReferenceRow> readAll() throws IOException {
    try (Stream<Path> pages = Files.list(FOLDER)) {
      return Stream.concat(pages, Stream.of(ALERTS_PAGE))
          .filter(page -> !page.endsWith("facts.md"))
          .sorted()
          .flatMap(page -> read(page).stream())
          .toList();
    }
  }

  private static List<ReferenceRow> read(Path page) {
    List<ReferenceRow> rows = new ArrayList<>();
    String section = "";
    try {
      for (String line : Files.readAllLines(page)) {
        String[] cells = line.split(SEPARATOR, -1);
        if (line.startsWith("## ")) {
          section = line.substring(3);
        } else if (line.startsWith("| `") && cells.length == 7) {
          for (String each : forEachAction(line)) {
            rows.add(parse(page.getFileName().toString(), section, each.split(SEPARATOR, -1)));
          }
        } else if (section.equals(IGNORED_SECTION)) {
          String file = page.getFileName().toString();
          quotedWords(line).forEach(name -> rows.add(ignored(file, name)));
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return rows;
  }

  /** Expands a row such as {@code pcmk_ACTION_timeout} to one for each action of a fence agent. */
  private static List<String> forEachAction(String line) {
    return Stream.of(FenceAgentAction.values())
        .map(action -> line.replace("ACTION", action.apiName()))
        .distinct()
        .toList();
  }

  private static ReferenceRow parse(String page, String section, String[] cells) {
    TreeSet<String> rules = new TreeSet<>();
    TreeSet<String> classes = new TreeSet<>();
    quotedWords(cells[5])
        .filter(word -> !word.equals("nothing"))
        .forEach(word -> (word.endsWith(".drl") ? rules : classes).add(word));
    String name = quotedWords(cells[1]).findFirst().orElseThrow();
    return new ReferenceRow(
        page, section, optionKind(page, section), name, cells[3], cells[4], rules, classes);
  }

  private static ReferenceRow ignored(String page, String name) {
    String kind = optionKind(page, IGNORED_SECTION);
    return new ReferenceRow(
        page, IGNORED_SECTION, kind, name, "", "", new TreeSet<>(), new TreeSet<>());
  }

  private static Stream<String> quotedWords(String cell) {
    return WORD.matcher(cell).results().map(found -> found.group(1));
  }

  private static String optionKind(String page, String section) {
    return switch (page + " " + section) {
      case "resource-options.md Every resource" -> "resource";
      case "resource-options.md Clones" -> "clone";
      case "resource-options.md Groups" -> "group";
      case "resource-options.md Bundles" -> "bundle";
      case "resource-options.md Connections to remote nodes" -> "connection";
      case "constraints.md Location" -> "location";
      case "constraints.md Rules in a location" -> "rule";
      case "constraints.md Colocation" -> "colocation";
      case "constraints.md Order" -> "order";
      case "constraints.md Ticket" -> "ticket";
      case "constraints.md Resource sets" -> "set";
      case "fence-devices.md Levels" -> "level";
      case "fence-devices.md Parameters" -> "fence-device";
      case "monitoring.md Alert agents" -> "alert";
      default -> page.substring(0, page.indexOf('-'));
    };
  }

  /** Returns whether nothing reads the option, so that it has no effect. */
  boolean hasNoReader() {
    return rules.isEmpty() && classes.isEmpty();
  }

  @Override
  public String toString() {
    return page + ": `" + name + "` (" + optionKind + ")";
  }
}
