package dev.drover.docs;

import dev.drover.devices.FenceAgentAction;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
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
 */
record ReferenceRow(
    String page,
    String section,
    String optionKind,
    String name,
    String values,
    String defaultValue) {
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
    boolean isInOptionTable = false;
    try {
      for (String line : Files.readAllLines(page)) {
        isInOptionTable =
            line.endsWith("| Values | Default |") || (isInOptionTable && line.startsWith("|"));
        if (line.startsWith("## ")) {
          section = line.substring(3);
        } else if (isInOptionTable && line.startsWith("| `")) {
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
    String name = quotedWords(cells[1]).findFirst().orElseThrow();
    return new ReferenceRow(page, section, optionKind(page, section), name, cells[3], cells[4]);
  }

  private static ReferenceRow ignored(String page, String name) {
    String kind = optionKind(page, IGNORED_SECTION);
    return new ReferenceRow(page, IGNORED_SECTION, kind, name, "", "");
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

  @Override
  public String toString() {
    return page + ": `" + name + "` (" + optionKind + ")";
  }
}
