package dev.drover.rules.source;

import dev.drover.rules.source.RuleFolder.RuleFile;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Lists all rules of a rules directory in the order of its files. It reads only their text, so that
 * precompiled rules need no compiler.
 *
 * @param stages the stages that have rules, in order
 */
public record RuleCatalogue(List<String> stages, List<RuleDescription> rules) {
  private static final Pattern CHECK_ID =
      Pattern.compile("\\bFinding\\s*(?:\\.\\s*of\\w+\\s*)?\\(\\s*\"([^\"]+)\"");
  private static final Pattern NAME =
      Pattern.compile("\\s+(?:\"([^\"\\n]*)\"|'([^'\\n]*)'|([\\w-]+))");
  private static final Pattern HEADER =
      Pattern.compile("\\A\\s*(?:/\\*(.*?)\\*/|((?:[ \\t]*//[^\\n]*\\n)+))", Pattern.DOTALL);
  private static final Pattern COMMENT_MARK = Pattern.compile("(?m)^[ \\t]*(?://|\\*+)");
  private static final Pattern SPACES = Pattern.compile("\\s+");

  /** Commands that load or check a policy list the same files many times. */
  private static final Map<RuleFile, Map<Integer, RuleDescription>> RULES_BY_FILE =
      Collections.synchronizedMap(new WeakHashMap<>());

  /**
   * Lists the rules of a directory, even if they do not compile.
   *
   * @throws InvalidRulesException if the directory or a file in it cannot be read
   */
  public static RuleCatalogue read(Path folder) {
    return of(RuleFolder.read(folder));
  }

  public static RuleCatalogue of(RuleFolder folder) {
    List<RuleDescription> rules = new ArrayList<>();
    folder.files().forEach(file -> rules.addAll(rulesByOffset(file).values()));
    return new RuleCatalogue(folder.stages(), List.copyOf(rules));
  }

  /** Returns a file without the rules of some names. The other rules keep their lines. */
  public static RuleFile withoutRules(RuleFile file, Predicate<String> isRemoved) {
    return withEditedRules(
        file,
        rule -> isRemoved.test(rule.name()) ? rule.text().replaceAll("[^\\n]", "") : rule.text());
  }

  /** Returns a file with what a function returns in place of each rule. */
  public static RuleFile withEditedRules(RuleFile file, Function<RuleDescription, String> edit) {
    StringBuilder text = new StringBuilder();
    int copied = 0;
    for (Map.Entry<Integer, RuleDescription> rule : rulesByOffset(file).entrySet()) {
      // A rule without an end contains the next one.
      if (rule.getKey() >= copied) {
        text.append(file.text(), copied, rule.getKey()).append(edit.apply(rule.getValue()));
        copied = rule.getKey() + rule.getValue().text().length();
      }
    }
    text.append(file.text().substring(copied));
    return file.withText(text);
  }

  private static Map<Integer, RuleDescription> rulesByOffset(RuleFile file) {
    return RULES_BY_FILE.computeIfAbsent(file, RuleCatalogue::findRules);
  }

  private static Map<Integer, RuleDescription> findRules(RuleFile file) {
    Map<Integer, RuleDescription> rules = new LinkedHashMap<>();
    RuleSourceText source = new RuleSourceText(file.text());
    String header = readHeader(file.text());
    Matcher name = NAME.matcher(file.text());
    for (int start = source.startOfRule(0); start >= 0; start = source.startOfRule(start + 1)) {
      if (name.region(start + RuleSourceText.RULE.length(), file.text().length()).lookingAt()) {
        String found =
            Stream.of(name.group(1), name.group(2), name.group(3))
                .filter(Objects::nonNull)
                .findFirst()
                .orElseThrow();
        int line = source.line(name.end());
        String text = file.text().substring(start, source.endOfRule(name.end())).strip();
        rules.put(start, new RuleDescription(file.stage(), file.name(), line, found, header, text));
      }
    }
    return rules;
  }

  /** Returns the ids of all checks of {@code cluster verify}. */
  public Set<String> checkIds() {
    return rules.stream().flatMap(rule -> rule.checkIds().stream()).collect(Collectors.toSet());
  }

  /** Returns the rules whose text another directory lacks. */
  public List<RuleDescription> rulesNotIn(RuleFolder other) {
    Set<String> texts =
        of(other).rules.stream().map(RuleDescription::text).collect(Collectors.toSet());
    return rules.stream().filter(rule -> !texts.contains(rule.text())).toList();
  }

  /** Finds a rule by its name. */
  public Optional<RuleDescription> find(String name) {
    return rules.stream().filter(rule -> rule.name().equals(name)).findFirst();
  }

  /** Returns the rule with a name, or else all whose names contain that text in any case. */
  public List<RuleDescription> search(String name) {
    String part = name.toLowerCase(Locale.ROOT);
    return find(name)
        .map(List::of)
        .orElseGet(() ->
            rules.stream()
                .filter(rule -> rule.name().toLowerCase(Locale.ROOT).contains(part))
                .toList());
  }

  private static String readHeader(String text) {
    Matcher header = HEADER.matcher(text);
    if (!header.find()) {
      return "";
    }
    String words = header.group(1) != null ? header.group(1) : header.group(2);
    return SPACES.matcher(COMMENT_MARK.matcher(words).replaceAll("")).replaceAll(" ").strip();
  }

  /**
   * Describes one rule as it is written.
   *
   * @param stage the directory of its file, such as {@code 3-score}
   * @param file its file below the rules directory, such as {@code 3-score/location.drl}
   * @param line the line of its name, from 1
   * @param name its name, which is a sentence
   * @param header the comment at the beginning of its file, without comment marks; empty if there
   *     is none
   * @param text the text of the rule from {@code rule} to {@code end}
   */
  public record RuleDescription(
      String stage, String file, int line, String name, String header, String text) {
    /** Returns whether the rule is a policy's own, among the built-in rules. */
    public boolean isFromPolicy() {
      return file.startsWith(Policy.FILE_PREFIX);
    }

    /** Returns the ids of the checks whose findings the rule concludes. */
    public List<String> checkIds() {
      return stage.equals(StageNames.VERIFY)
          ? CHECK_ID.matcher(text).results().map(id -> id.group(1)).toList()
          : List.of();
    }

    /** Returns the text of the rule with another name. */
    public String textWithName(String newName) {
      int start = text.indexOf(name, "rule".length());
      return text.substring(0, start) + newName + text.substring(start + name.length());
    }
  }
}
