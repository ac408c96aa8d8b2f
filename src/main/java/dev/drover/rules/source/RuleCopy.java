package dev.drover.rules.source;

import dev.drover.rules.source.RuleCatalogue.RuleDescription;
import dev.drover.rules.source.RuleFolder.RuleFile;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Creates the text of a policy's file with a copy of one built-in rule. */
public final class RuleCopy {
  private static final Pattern IMPORT = Pattern.compile("(?m)^import ([\\w.*]+);");

  private static final String HEADER =
      """
      // Replaces the built-in rule of the same name, from %s.
      // Keep the comment with the fingerprint: by it, Drover notices when that rule changes.

      """;

  private RuleCopy() {}

  /** Returns the rule with its imports, the comment above it, and its {@link ReviewMark}. */
  public static String of(RuleDescription rule, RuleFolder builtIn) {
    RuleFile file = builtIn.findFile(rule.file()).orElseThrow();
    String marked = rule.text().replaceFirst("\n", "\n  " + ReviewMark.of(rule) + "\n");
    return HEADER.formatted(rule.file())
        + importsOf(rule, file, builtIn)
        + "\n"
        + commentAbove(rule, file)
        + marked
        + "\n";
  }

  /** All files share their imports, so the rule may use one that its own file lacks. */
  private static String importsOf(RuleDescription rule, RuleFile file, RuleFolder builtIn) {
    Set<String> words = Set.copyOf(RuleSourceText.tokens(rule.text()));
    Stream<String> used =
        builtIn.files().stream()
            .flatMap(RuleCopy::importsIn)
            .filter(name -> words.contains(name.substring(name.lastIndexOf('.') + 1)));
    return Stream.concat(importsIn(file), used)
        .distinct()
        .sorted()
        .map(name -> "import " + name + ";\n")
        .collect(Collectors.joining());
  }

  private static Stream<String> importsIn(RuleFile file) {
    return IMPORT.matcher(file.text()).results().map(statement -> statement.group(1));
  }

  private static String commentAbove(RuleDescription rule, RuleFile file) {
    List<String> lines = file.text().lines().limit(rule.line() - 1L).toList();
    int first = lines.size();
    while (first > 0 && lines.get(first - 1).startsWith("//")) {
      first--;
    }
    return lines.stream().skip(first).map(line -> line + "\n").collect(Collectors.joining());
  }
}
