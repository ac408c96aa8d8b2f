package dev.drover.rules.migration;

import dev.drover.rules.source.RuleCatalogue;
import dev.drover.rules.source.RuleCatalogue.RuleDescription;
import dev.drover.rules.source.RuleFolder;
import dev.drover.rules.source.RuleFolder.RuleFile;
import dev.drover.rules.source.RuleSourceText;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Reduces the files of a whole copy to the rules that a policy keeps, each on its line. */
final class KeptFiles {
  /** Stands on both sides of the line breaks of a dropped rule. */
  private static final String DROPPED = "\0";

  /** Finds the place of a dropped rule, with the comments directly above and behind it. */
  private static final Pattern DROPPED_WITH_COMMENTS =
      Pattern.compile("(?m)(?:^[ \\t]*//.*\\n){0,50}[ \\t]*\\x00\\n*\\x00[ \\t]*(?://.*)?");

  private static final Pattern IMPORT =
      Pattern.compile("(?m)^[ \\t]*import\\s+((?:static\\s+|function\\s+)?[\\w.*]+)\\s*;?");
  private static final Pattern PACKAGE = Pattern.compile("(?m)^[ \\t]*package\\s+[\\w.]+\\s*;?");

  private KeptFiles() {}

  /** Returns the text of each file that has a kept rule or a declaration, by its path. */
  static Map<String, String> extract(
      RuleFolder copy, Set<RuleDescription> kept, RuleFolder builtIn) {
    Set<String> writtenNames = kept.stream().map(RuleDescription::name).collect(Collectors.toSet());
    Map<String, String> files = new TreeMap<>();
    for (RuleFile file : copy.files()) {
      String marked =
          RuleCatalogue.withEditedRules(
                  file, rule -> kept.contains(rule) ? renamed(rule, writtenNames) : marked(rule))
              .text();
      String text =
          DROPPED_WITH_COMMENTS
                  .matcher(marked)
                  .replaceAll(found -> lineBreaksOf(found.group()))
                  .stripTrailing()
              + "\n";
      if (!codeWithoutImports(text).isBlank()) {
        files.put(file.name(), text);
      }
    }
    Set<String> lostImports = imports(copy.textsByName().values());
    lostImports.removeAll(imports(files.values()));
    lostImports.removeAll(imports(builtIn.textsByName().values()));
    files.replaceAll((name, text) -> withImports(text, lostImports));
    return files;
  }

  private static String marked(RuleDescription rule) {
    return DROPPED + lineBreaksOf(rule.text()) + DROPPED;
  }

  private static String lineBreaksOf(String text) {
    return text.replaceAll("[^\\n]", "");
  }

  /** Returns the text of a rule with its current name, unless another kept rule has that. */
  private static String renamed(RuleDescription rule, Set<String> writtenNames) {
    return writtenNames.contains(FormerRuleNames.currentName(rule))
        ? rule.text()
        : rule.textWithName(FormerRuleNames.currentName(rule));
  }

  /**
   * Adds the imports that a file uses. All files share their imports, also those that are dropped.
   */
  private static String withImports(String text, Set<String> imports) {
    Set<String> words = Set.copyOf(List.of(codeWithoutImports(text).split("\\W+", -1)));
    String lines =
        imports.stream()
            .filter(name ->
                name.endsWith("*") || words.contains(name.substring(name.lastIndexOf('.') + 1)))
            .map(name -> "import " + name + ";\n")
            .collect(Collectors.joining());
    String code =
        PACKAGE
            .matcher(new RuleSourceText(text).code())
            .replaceAll(found -> " ".repeat(found.group().length()));
    int firstCode = code.length() - code.stripLeading().length();
    return text.substring(0, firstCode) + lines + text.substring(firstCode);
  }

  private static Set<String> imports(Collection<String> texts) {
    return texts.stream()
        .flatMap(text -> IMPORT.matcher(new RuleSourceText(text).code()).results())
        .map(found -> found.group(1))
        .collect(Collectors.toCollection(TreeSet::new));
  }

  private static String codeWithoutImports(String text) {
    String code = new RuleSourceText(text).code();
    return PACKAGE.matcher(IMPORT.matcher(code).replaceAll("")).replaceAll("");
  }
}
