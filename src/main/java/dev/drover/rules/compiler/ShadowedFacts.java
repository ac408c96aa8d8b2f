package dev.drover.rules.compiler;

import dev.drover.rules.source.BuiltInRules;
import dev.drover.rules.source.RuleCatalogue;
import dev.drover.rules.source.RuleCatalogue.RuleDescription;
import dev.drover.rules.source.RuleFingerprint;
import dev.drover.rules.source.RuleFolder;
import dev.drover.rules.source.RuleFolder.RuleFile;
import dev.drover.rules.source.RuleNotice;
import dev.drover.rules.source.RuleResources;
import dev.drover.rules.source.RuleSourceText;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Keeps a declared fact apart from a built-in one of the same name that a later release has added.
 * The declared fact gets a prefix everywhere except in unedited built-in rules.
 */
public final class ShadowedFacts {
  /** A prefix, so that an expectation that quotes the fact still matches. */
  private static final String PREFIX = "Own";

  /** Lists the types that have always existed, so that no valid rules declare one of them. */
  private static final String RESERVED_NAMES = "first-fact-names.txt";

  private static final Pattern UNQUALIFIED_NAME = Pattern.compile("(?<![\\w$.])[A-Z]\\w*");

  private ShadowedFacts() {}

  /** Returns a message for each declared fact that has the name of a built-in one. */
  public static List<RuleNotice> describe(RuleFolder folder) {
    Map<String, String> newNames = findNewNames(folder);
    List<RuleNotice> messages = new ArrayList<>();
    for (RuleFile file : folder.files()) {
      DeclaredFacts.declarations(file)
          .filter(found -> newNames.containsKey(found.group(1)))
          .forEach(found ->
              messages.add(
                  new RuleNotice(
                      file.displayPath(),
                      new RuleSourceText(file.text()).line(found.start(1)),
                      "`%s` is now also the name of a built-in type; your rules still use yours, which explanations call `%s`%nhint: rename your fact"
                          .formatted(found.group(1), newNames.get(found.group(1))))));
    }
    return messages;
  }

  /** Returns the binary name of each declared fact, by its name in the declaration. */
  public static Map<String, String> findClassNames(RuleFolder folder) {
    Map<String, String> newNames = findNewNames(folder);
    Map<String, String> classNames = new TreeMap<>();
    folder.files().stream()
        .flatMap(DeclaredFacts::declarations)
        .map(found -> found.group(1))
        .forEach(name ->
            classNames.put(
                name, RuleCompiler.DRL_PACKAGE + "." + newNames.getOrDefault(name, name)));
    return classNames;
  }

  /** Returns the rules with distinct names of declared facts. Line numbers do not change. */
  static RuleFolder rename(RuleFolder folder) {
    Map<String, String> newNames = findNewNames(folder);
    if (newNames.isEmpty()) {
      return folder;
    }
    Set<String> builtIn =
        RuleCatalogue.of(BuiltInRules.read()).rules().stream()
            .map(ShadowedFacts::identity)
            .collect(Collectors.toSet());
    List<RuleFile> files = new ArrayList<>();
    for (RuleFile file : folder.files()) {
      BitSet unedited = new BitSet();
      for (RuleDescription rule :
          RuleCatalogue.of(new RuleFolder(folder.path(), List.of(file))).rules()) {
        if (builtIn.contains(identity(rule))) {
          int start = file.text().indexOf(rule.text());
          unedited.set(start, start + rule.text().length());
        }
      }
      files.add(rename(file, newNames, unedited));
    }
    return new RuleFolder(folder.path(), files);
  }

  private static RuleFile rename(RuleFile file, Map<String, String> newNames, BitSet skipped) {
    StringBuilder text = new StringBuilder();
    int copied = 0;
    Matcher name = UNQUALIFIED_NAME.matcher(new RuleSourceText(file.text()).code());
    while (name.find()) {
      String newName = newNames.get(name.group());
      if (newName != null && !skipped.get(name.start())) {
        text.append(file.text(), copied, name.start()).append(newName);
        copied = name.end();
      }
    }
    text.append(file.text(), copied, file.text().length());
    return file.withText(text);
  }

  private static String identity(RuleDescription rule) {
    return rule.name() + " " + RuleFingerprint.of(rule);
  }

  /** Returns the names of all declared facts, as they are written. */
  public static Set<String> findDeclaredNames(RuleFolder folder) {
    return folder.files().stream()
        .flatMap(DeclaredFacts::declarations)
        .map(found -> found.group(1))
        .collect(Collectors.toSet());
  }

  private static Map<String, String> findNewNames(RuleFolder folder) {
    Set<String> declared = findDeclaredNames(folder);
    Map<String, String> newNames = new TreeMap<>();
    if (declared.isEmpty()) {
      return newNames;
    }
    FactVocabulary model = FactVocabulary.ofModel();
    List<String> reserved = RuleResources.read(RESERVED_NAMES).lines().toList();
    for (String name : declared.stream().sorted().toList()) {
      if (model.typeNames().contains(name) && !reserved.contains(name)) {
        String newName = PREFIX + name;
        while (model.typeNames().contains(newName)
            || declared.contains(newName)
            || newNames.containsValue(newName)) {
          newName = PREFIX + newName;
        }
        newNames.put(name, newName);
      }
    }
    return newNames;
  }
}
