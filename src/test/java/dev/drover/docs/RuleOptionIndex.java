package dev.drover.docs;

import dev.drover.rules.source.StageNames;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds all options that the built-in rules read by name. */
final class RuleOptionIndex {
  private static final Path FOLDER = Path.of("rules");

  /** The parts of a rule file that read no options: comments and the names of rules. */
  private static final Pattern COMMENTS_AND_RULE_NAMES =
      Pattern.compile("(?m)^\\s*//.*$|^rule \".*\"$");

  private static final Pattern CLUSTER_OPTION =
      Pattern.compile("\\bClusterOption\\(\\s*name == \"([^\"]+)\"");
  private static final Pattern NODE_ATTRIBUTE =
      Pattern.compile(
          "\\bNodeAttribute\\([^)]*?\\bname (==|str\\[startsWith]) \"(?<name>[^\"]+)\"");

  /** The methods with which a rule reads an option of a resource or an operation. */
  private static final Pattern OPTION_METHOD =
      Pattern.compile(
          "\\b(?:has|isOn|isOff|hasValue|option|score|count|role|millis|seconds)\\(\"([^\"]+)\"");

  private static final Pattern FACT_WITH_OPTIONS =
      Pattern.compile("\\b(Resource|ConfiguredPrimitive|Operation|RecurringOperation)\\((?!\\))");

  private final Map<String, String> textByFile = new TreeMap<>();
  private final Map<String, TreeSet<String>> filesByOption = new TreeMap<>();

  RuleOptionIndex() throws IOException {
    try (Stream<Path> files = Files.walk(FOLDER)) {
      for (Path file :
          files
              .filter(each -> each.toString().endsWith(".drl"))
              // Checks give an option no effect.
              .filter(each -> !each.startsWith(FOLDER.resolve(StageNames.VERIFY)))
              .filter(each -> !each.startsWith(FOLDER.resolve(StageNames.DIAGNOSE)))
              .toList()) {
        String text = COMMENTS_AND_RULE_NAMES.matcher(Files.readString(file)).replaceAll("");
        textByFile.put(FOLDER.relativize(file).toString(), text);
      }
    }
    textByFile.forEach(this::read);
  }

  private void read(String file, String text) {
    CLUSTER_OPTION.matcher(text).results().forEach(found -> add("cluster " + found.group(1), file));
    Matcher attribute = NODE_ATTRIBUTE.matcher(text);
    while (attribute.find()) {
      String any = attribute.group(1).equals("==") ? "" : "*";
      add("node " + attribute.group("name") + any, file);
    }
    OPTION_METHOD
        .matcher(text)
        .results()
        .forEach(found -> add(optionKind(text, found) + " " + found.group(1), file));
  }

  /** Returns the kind of the option, which belongs to the nearest fact before the method call. */
  private static String optionKind(String text, MatchResult question) {
    String lastFact = "";
    int factStart = 0;
    Matcher fact = FACT_WITH_OPTIONS.matcher(text).region(0, question.start());
    while (fact.find()) {
      lastFact = fact.group(1);
      factStart = fact.start();
    }
    boolean ofClone = text.substring(factStart, question.start()).contains("isClone()");
    boolean ofOperation = lastFact.equals("Operation") || lastFact.equals("RecurringOperation");
    return ofOperation ? "operation" : ofClone ? "clone" : "resource";
  }

  private void add(String option, String file) {
    filesByOption.computeIfAbsent(option, name -> new TreeSet<>()).add(file);
  }

  /**
   * Returns the rule files by kind and name of the options that they read. Options of groups are
   * listed as those of resources.
   */
  Map<String, TreeSet<String>> filesByOption() {
    return filesByOption;
  }

  /** Returns the rule files that contain a word in quotes. */
  TreeSet<String> filesQuoting(String word) {
    return textByFile.entrySet().stream()
        .filter(file -> file.getValue().contains("\"" + word + "\""))
        .map(Map.Entry::getKey)
        .collect(Collectors.toCollection(TreeSet::new));
  }
}
