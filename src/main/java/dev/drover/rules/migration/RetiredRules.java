package dev.drover.rules.migration;

import dev.drover.rules.source.RuleResources;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Knows the rules that only earlier releases had, and which rules do their work now. */
final class RetiredRules {
  /** Marks a successor that also does the work of other rules, and is therefore never left out. */
  private static final String SHARED = "~";

  /** Marks a file with the other work of the successors, which is added if they are left out. */
  private static final String REMAINDER = "+";

  /** Each line of the table has a retired rule, followed by its successors. */
  private static final Map<String, List<String>> TABLE =
      RuleResources.read("migration/retired-rules.tsv")
          .lines()
          .map(line -> List.of(line.split("\t", -1)))
          .collect(
              Collectors.toUnmodifiableMap(row -> row.get(0), row -> row.subList(1, row.size())));

  private RetiredRules() {}

  /** Returns the names of all retired rules, sorted. */
  static List<String> names() {
    return TABLE.keySet().stream().sorted().toList();
  }

  static boolean contains(String currentName) {
    return TABLE.containsKey(currentName);
  }

  /** Returns the rules that are left out if a user disables, replaces or edits a retired rule. */
  static List<String> ownSuccessorsOf(String currentName) {
    return TABLE.getOrDefault(currentName, List.of()).stream()
        .filter(entry -> !entry.startsWith(SHARED) && !entry.startsWith(REMAINDER))
        .toList();
  }

  /** Returns the rules that do the work of a retired rule among other work, and always apply. */
  static List<String> sharedSuccessorsOf(String currentName) {
    return marked(currentName, SHARED).toList();
  }

  /** Returns the paths of the files that keep in force what a rule's successors do besides. */
  static List<String> remaindersOf(String currentName) {
    return marked(currentName, REMAINDER).toList();
  }

  private static Stream<String> marked(String currentName, String mark) {
    return TABLE.getOrDefault(currentName, List.of()).stream()
        .filter(entry -> entry.startsWith(mark))
        .map(entry -> entry.substring(mark.length()));
  }
}
