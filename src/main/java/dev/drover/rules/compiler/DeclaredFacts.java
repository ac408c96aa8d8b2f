package dev.drover.rules.compiler;

import dev.drover.rules.source.InvalidRulesException.RuleProblem;
import dev.drover.rules.source.RuleFolder;
import dev.drover.rules.source.RuleFolder.RuleFile;
import dev.drover.rules.source.RuleSourceText;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.lang.model.SourceVersion;

/**
 * Reads the facts that rule files declare, such as {@code declare Hot}, a line for each field, and
 * {@code end}. They become records like the built-in facts, so that rules, checks and explanations
 * treat them alike.
 */
final class DeclaredFacts {
  private static final Pattern DECLARATION =
      Pattern.compile("(?ms)^[ \\t]*declare\\s+(\\w+)(.*?)^[ \\t]*end\\b");
  private static final Pattern FIELD = Pattern.compile("(\\w+)\\s*:\\s*(\\w+)[,;]?");
  private static final int MAX_FIELDS = 50;

  /** The binary names of the types that a field may have. */
  private static final Map<String, String> FIELD_TYPES =
      Map.of(
          "String", "Ljava/lang/String;",
          "boolean", "Z",
          "int", "I",
          "long", "J",
          "double", "D",
          "Role", "Ldev/drover/model/Role;",
          "Score", "Ldev/drover/model/Score;");

  private final FactVocabulary model;
  private final List<RuleProblem> problems;
  private final Map<String, byte[]> classes = new LinkedHashMap<>();

  private DeclaredFacts(FactVocabulary model, List<RuleProblem> problems) {
    this.model = model;
    this.problems = problems;
  }

  /**
   * Compiles the declarations of a directory.
   *
   * @param problems receives the problems
   * @return the bytes of each class by its binary name
   */
  static Map<String, byte[]> compile(RuleFolder folder, List<RuleProblem> problems) {
    if (folder.files().stream().noneMatch(file -> declarations(file).findAny().isPresent())) {
      return Map.of();
    }
    DeclaredFacts facts = new DeclaredFacts(FactVocabulary.ofModel(), problems);
    for (RuleFile file : ShadowedFacts.rename(folder).files()) {
      declarations(file).forEach(declaration -> facts.add(file, declaration));
    }
    return facts.classes;
  }

  /**
   * Returns the directory with spaces in place of the declarations, so that only rules are left.
   * They use the names that {@link #compile} gives to the facts.
   */
  static RuleFolder removeFrom(RuleFolder folder) {
    return new RuleFolder(
        folder.path(),
        ShadowedFacts.rename(folder).files().stream().map(DeclaredFacts::removeFrom).toList());
  }

  /** Returns a file with spaces in place of its declarations. */
  static RuleFile removeFrom(RuleFile file) {
    StringBuilder text = new StringBuilder(file.text());
    for (MatchResult found : declarations(file).toList()) {
      String code = text.substring(found.start(), found.end());
      text.replace(found.start(), found.end(), code.replaceAll("[^\\n]", " "));
    }
    return file.withText(text);
  }

  /** Finds the declarations of a file; the first group is the name. */
  static Stream<MatchResult> declarations(RuleFile file) {
    return file.text().contains("declare")
        ? DECLARATION.matcher(new RuleSourceText(file.text()).code()).results()
        : Stream.empty();
  }

  private void add(RuleFile file, MatchResult declaration) {
    String name = declaration.group(1);
    String className = RuleCompiler.DRL_PACKAGE + "." + name;
    if (!Character.isUpperCase(name.charAt(0))) {
      report(file, declaration.start(1), name, "a name that begins with a capital letter");
    } else if (model.typeNames().contains(name)) {
      report(file, declaration.start(1), name, "a name that no built-in fact has");
    } else if (classes.containsKey(className)) {
      report(file, declaration.start(1), name, "one declaration of each fact");
    } else {
      Map<String, String> fields = readFields(file, declaration);
      classes.put(className, RecordClassWriter.write(className, fields));
    }
  }

  /** Returns the binary name of the type of each field. */
  private Map<String, String> readFields(RuleFile file, MatchResult declaration) {
    Map<String, String> fields = new LinkedHashMap<>();
    Matcher line = Pattern.compile("\\S[^\\n]*").matcher(declaration.group(2));
    while (line.find()) {
      int offset = declaration.start(2) + line.start();
      Matcher field = FIELD.matcher(line.group().strip());
      if (!field.matches()) {
        report(file, offset, line.group().strip(), "a field such as `node : String`");
      } else if (!FIELD_TYPES.containsKey(field.group(2))) {
        report(
            file,
            offset + field.start(2),
            field.group(2),
            "the type of a field: one of "
                + FIELD_TYPES.keySet().stream().sorted().collect(Collectors.joining(", ")));
      } else if (!isFieldName(field.group(1)) || fields.containsKey(field.group(1))) {
        report(file, offset, field.group(1), "another name for this field");
      } else if (fields.size() == MAX_FIELDS) {
        report(file, offset, field.group(1), "at most " + MAX_FIELDS + " fields");
      } else {
        fields.put(field.group(1), FIELD_TYPES.get(field.group(2)));
      }
    }
    return fields;
  }

  /** Returns whether the words of Java and of rules allow a name. */
  private static boolean isFieldName(String name) {
    return SourceVersion.isName(name)
        && Character.isLowerCase(name.charAt(0))
        && !List.of("end", "hashCode", "not", "then", "toString", "when", "with").contains(name);
  }

  private void report(RuleFile file, int offset, String found, String expected) {
    problems.add(new ProblemLocator(file).create(offset, null, found, expected, null));
  }
}
