package dev.drover.rules.source;

import dev.drover.rules.source.RuleCatalogue.RuleDescription;
import dev.drover.rules.source.RuleFolder.RuleFile;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Knows the rules that only earlier releases had, and which rules do their work now. */
public final class RetiredRules {
  /** Begins the names of added files, because the user may have others with the same path. */
  private static final String FILE_PREFIX = "built-in/";

  /** Marks a successor that also does the work of other rules, and is therefore never left out. */
  private static final String SHARED = "~";

  /** Marks a file with the other work of the successors, which is added if they are left out. */
  private static final String REMAINDER = "+";

  /** Each line of the table has a retired rule, followed by its successors. */
  private static final Map<String, List<String>> TABLE =
      RuleResources.read("retired-rules.tsv")
          .lines()
          .map(line -> List.of(line.split("\t", -1)))
          .collect(
              Collectors.toUnmodifiableMap(row -> row.get(0), row -> row.subList(1, row.size())));

  /** Finds the fact that only the alias files conclude, also by its first name. */
  private static final Pattern CONNECTION_STATE =
      Pattern.compile("\\b(RemoteConnectionState|Link)\\s*\\(");

  private static final List<String> CONNECTION_STATE_FILES =
      List.of("5-act/connection-states.drl", "6-order/connection-states.drl");

  private RetiredRules() {}

  /** Returns the names of all retired rules, sorted. */
  public static List<String> names() {
    return TABLE.keySet().stream().sorted().toList();
  }

  public static boolean contains(String currentName) {
    return TABLE.containsKey(currentName);
  }

  /** Returns the rules that are left out if a user disables, replaces or edits a retired rule. */
  public static List<String> ownSuccessorsOf(String currentName) {
    return TABLE.getOrDefault(currentName, List.of()).stream()
        .filter(entry -> !entry.startsWith(SHARED) && !entry.startsWith(REMAINDER))
        .toList();
  }

  /** Returns the rules that do the work of a retired rule among other work, and always apply. */
  public static List<String> sharedSuccessorsOf(String currentName) {
    return marked(currentName, SHARED).toList();
  }

  /** Returns the retired rules whose work a built-in rule does. */
  public static List<String> predecessorsOf(String rule) {
    return names().stream()
        .filter(
            name -> ownSuccessorsOf(name).contains(rule) || sharedSuccessorsOf(name).contains(rule))
        .toList();
  }

  /** Returns the files that keep in force what the successors of some rules do besides. */
  static List<RuleFile> remaindersOf(Collection<String> currentNames) {
    return currentNames.stream()
        .flatMap(name -> marked(name, REMAINDER))
        .distinct()
        .sorted()
        .map(name -> readAdded("remainders/", name))
        .toList();
  }

  /** Returns the files that translate the retired facts which some of a user's files name. */
  static List<RuleFile> aliasesFor(Collection<RuleFile> files) {
    if (files.stream().noneMatch(file -> namesConnectionState(file.text()))) {
      return List.of();
    }
    return CONNECTION_STATE_FILES.stream().map(name -> readAdded("aliases/", name)).toList();
  }

  /** The search for the plain words is much faster, and rules out most files. */
  private static boolean namesConnectionState(String text) {
    return (text.contains("RemoteConnectionState") || text.contains("Link"))
        && CONNECTION_STATE.matcher(text).find();
  }

  private static RuleFile readAdded(String directory, String name) {
    return asAdded(RuleFile.of(name, FILE_PREFIX + name, RuleResources.read(directory + name)));
  }

  /** Returns a file under the name that it has among a user's files. */
  static RuleFile asAdded(RuleFile file) {
    return new RuleFile(file.stage(), FILE_PREFIX + file.name(), file.displayPath(), file.text());
  }

  /** Returns whether a file was added to those of a user. */
  public static boolean isAdded(RuleFile file) {
    return file.name().startsWith(FILE_PREFIX);
  }

  /** Returns whether a rule was added to those of a user in place of retired ones. */
  static boolean isAdded(RuleDescription rule) {
    return rule.file().startsWith(FILE_PREFIX);
  }

  private static Stream<String> marked(String currentName, String mark) {
    return TABLE.getOrDefault(currentName, List.of()).stream()
        .filter(entry -> entry.startsWith(mark))
        .map(entry -> entry.substring(mark.length()));
  }
}
