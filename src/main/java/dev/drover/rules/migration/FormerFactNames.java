package dev.drover.rules.migration;

import dev.drover.rules.source.RuleResources;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds the current names of facts, members and constants that an earlier release accepted. */
final class FormerFactNames {
  /**
   * A table with tabs. Its columns are the type that has the member, the former name, the current
   * name, and the last release that accepted the former name. The first is empty for a type.
   */
  private static final String RESOURCE = "migration/former-fact-names.tsv";

  private static final Pattern VERSION = Pattern.compile("(\\d{1,6})\\.(\\d{1,6})\\.(\\d{1,6})");

  private static final List<Row> ROWS =
      RuleResources.read(RESOURCE)
          .lines()
          .skip(1)
          .map(line -> line.split("\t", -1))
          .map(cells -> new Row(new Name(cells[0], cells[1]), cells[2], cells[3]))
          .toList();

  private record Name(String owner, String name) {}

  private record Row(Name former, String current, String lastRelease) {}

  private final Map<Name, String> currentNames = new HashMap<>();
  private final Set<String> memberNames = new HashSet<>();

  private FormerFactNames(List<Row> rows) {
    for (Row row : rows) {
      currentNames.put(row.former(), row.current());
      if (!row.former().owner().isEmpty()) {
        memberNames.add(row.former().name());
      }
    }
  }

  /** Returns the former names of all releases. */
  static FormerFactNames all() {
    return new FormerFactNames(ROWS);
  }

  /**
   * Returns only the names that a release still accepted, because it may have reused the others.
   */
  static FormerFactNames acceptedBy(String release) {
    return new FormerFactNames(
        ROWS.stream()
            .filter(row -> Arrays.compare(numbersOf(release), numbersOf(row.lastRelease())) <= 0)
            .toList());
  }

  /** A build without a version is newer than every release. */
  private static int[] numbersOf(String release) {
    Matcher version = VERSION.matcher(release);
    if (!version.lookingAt()) {
      return new int[] {Integer.MAX_VALUE};
    }
    return new int[] {
      Integer.parseInt(version.group(1)),
      Integer.parseInt(version.group(2)),
      Integer.parseInt(version.group(3))
    };
  }

  /** Returns whether a word is the former name of a member of any type. */
  boolean isMember(String word) {
    return memberNames.contains(word);
  }

  /** Finds the current simple name of a type; empty if it was not renamed. */
  Optional<String> currentType(String former) {
    return Optional.ofNullable(currentNames.get(new Name("", former)));
  }

  /** Finds the current name of a member, constant or nested type; empty if it was not renamed. */
  Optional<String> currentMember(Class<?> owner, String former) {
    String type = owner.getName().substring(owner.getName().lastIndexOf('.') + 1);
    return Optional.ofNullable(currentNames.get(new Name(type.replace('$', '.'), former)));
  }
}
