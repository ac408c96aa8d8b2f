package dev.drover.rules.compiler;

import dev.drover.format.Prose;
import dev.drover.rules.source.InvalidRulesException.RuleProblem;
import dev.drover.rules.source.RuleCatalogue;
import dev.drover.rules.source.RuleCatalogue.RuleDescription;
import dev.drover.rules.source.RuleFolder;
import dev.drover.rules.source.RuleFolder.RuleFile;
import dev.drover.rules.source.RuleSourceText;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Checks the text of rules for language features that are not allowed. A rule may only match facts
 * and conclude others. Such rules can be read one by one, give the same result in any order, and
 * can be explained.
 */
final class RuleLint {
  static final int MAX_RULES = RuleCompiler.MAX_RULES;

  private record ForbiddenPattern(Pattern pattern, String expected, @Nullable String suggestion) {}

  private static final String CONDITIONS_ONLY = "a rule that depends on its conditions alone";
  private static final String USE_NOT =
      "use a condition with `not` to make the rule depend on another one";
  private static final String FACTS_AND_VALUES_ONLY = "nothing but facts and their values";

  private static final List<ForbiddenPattern> FORBIDDEN_PATTERNS =
      List.of(
          forbidWords(
              "salience|no-loop|lock-on-active|activation-group|ruleflow-group|auto-focus|date-effective|date-expires"
                  + "|calendars|enabled\\s+(?:true|false)",
              CONDITIONS_ONLY,
              USE_NOT),
          forbidCalls("timer|duration", CONDITIONS_ONLY, USE_NOT),
          forbidWords(
              "agenda-group",
              "no agenda group",
              "delete the line: the directory determines the stage"),
          forbidWords(
              "declare",
              "a declaration such as `declare Hot`, with a line such as `node : String` for each field, and `end`",
              null),
          forbidWords(
              "global|function|query|unit|dialect|template|extends",
              "imports, declarations of facts, and rules only",
              "use a method of a fact in `dev.drover.model` instead"),
          forbidCalls(
              "eval",
              "a condition on a field",
              "use a condition such as `field == $other`, which can be indexed"),
          forbidCalls(
              "modify|update|delete|retract|insert",
              "a conclusion with `insertLogical(new …)`",
              "use `insertLogical`, which also removes the fact when its conditions are no longer true"),
          forbidCalls(
              "for|while|do",
              "one conclusion for each match",
              "replace the loop with a condition on the facts"),
          forbidWords(
              "System|Runtime|Process|ProcessBuilder|Thread|ThreadLocal|Class|ClassLoader|Module|Random|MVEL|drools"
                  + "|kcontext|Math\\.random|Instant\\.now",
              FACTS_AND_VALUES_ONLY,
              null),
          new ForbiddenPattern(
              Pattern.compile("(?<=\\.)\\s*(?:getClass|forName|currentTimeMillis|nanoTime)\\b"),
              FACTS_AND_VALUES_ONLY,
              null),
          forbidWords(
              "(?:java|javax|jdk|sun|com|org)(?:\\.\\w+)+", "a name that is imported", null));

  private static final Pattern IMPORT =
      Pattern.compile("(?m)^[ \\t]*import\\s+(static\\s+|function\\s+)?([\\w.*]+)");
  private static final Pattern ALLOWED_IMPORT =
      Pattern.compile(
          "dev\\.drover\\.model\\..+|java\\.util\\.(?:\\w+|\\*)|java\\.time\\.(?:Instant|Duration)");
  private static final Pattern PACKAGE = Pattern.compile("(?m)^[ \\t]*package\\s+([\\w.]+)");

  private RuleLint() {}

  static List<RuleProblem> check(RuleFolder folder) {
    List<RuleProblem> problems = new ArrayList<>();
    for (RuleFile file : folder.files()) {
      checkFile(file, problems);
    }
    return problems;
  }

  private static ForbiddenPattern forbidWords(
      String words, String expected, @Nullable String suggestion) {
    return new ForbiddenPattern(
        Pattern.compile("(?<![\\w.$-])(?:" + words + ")(?![\\w-])"), expected, suggestion);
  }

  private static ForbiddenPattern forbidCalls(
      String words, String expected, @Nullable String suggestion) {
    return new ForbiddenPattern(
        Pattern.compile("(?<![\\w.$-])(?:" + words + ")(?=\\s*[({])"), expected, suggestion);
  }

  private static void checkFile(RuleFile file, List<RuleProblem> problems) {
    ProblemLocator locator = new ProblemLocator(file);
    String body = new RuleSourceText(file.text()).code();
    Matcher imports = IMPORT.matcher(body);
    while (imports.find()) {
      if (imports.group(1) != null || !ALLOWED_IMPORT.matcher(imports.group(2)).matches()) {
        problems.add(
            locator.create(
                imports.start(2),
                null,
                oneLine(imports.group().strip()),
                "an import of `dev.drover.model`, `java.util`, `java.time.Instant` or `java.time.Duration`",
                null));
      }
    }
    body = blank(IMPORT, body);
    Matcher packages = PACKAGE.matcher(body);
    while (packages.find()) {
      if (!packages.group(1).equals(RuleCompiler.DRL_PACKAGE)) {
        problems.add(
            locator.create(
                packages.start(1),
                null,
                packages.group(1),
                "the package `" + RuleCompiler.DRL_PACKAGE + "`",
                "delete the line: all rule files are one package"));
      }
    }
    body = blank(PACKAGE, body);
    for (ForbiddenPattern forbidden : FORBIDDEN_PATTERNS) {
      Matcher banned = forbidden.pattern().matcher(body);
      while (banned.find()) {
        problems.add(
            locator.create(
                banned.start(),
                null,
                oneLine(banned.group()),
                forbidden.expected(),
                forbidden.suggestion()));
      }
    }
  }

  private static String blank(Pattern pattern, String text) {
    return pattern.matcher(text).replaceAll(found -> found.group().replaceAll("[^\\n]", " "));
  }

  private static String oneLine(String text) {
    return text.replaceAll("\\s+", " ");
  }

  /** Checks that no two rules have the same name, because explanations identify a rule by it. */
  static List<RuleProblem> checkUniqueNames(RuleFolder folder) {
    List<RuleProblem> problems = new ArrayList<>();
    Map<String, RuleDescription> seen = new LinkedHashMap<>();
    List<RuleDescription> rules = RuleCatalogue.of(folder).rules();
    if (rules.size() > MAX_RULES) {
      problems.add(
          RuleProblem.of(
              folder.path().toString(),
              new Prose(describeCount(rules)),
              "at most " + MAX_RULES,
              null));
    }
    for (RuleDescription rule : rules) {
      RuleDescription first = seen.putIfAbsent(rule.name(), rule);
      if (first != null) {
        problems.add(
            new RuleProblem(
                folder.displayPath(rule.file()),
                rule.line(),
                0,
                null,
                rule.name(),
                "a name that no other rule has; "
                    + first.file()
                    + ":"
                    + first.line()
                    + " has it too",
                null));
      }
    }
    return problems;
  }

  private static String describeCount(List<RuleDescription> rules) {
    long own = rules.stream().filter(RuleDescription::isFromPolicy).count();
    return rules.size()
        + " rules"
        + (own == 0
            ? ""
            : " (%d of the policy, and %d built-in ones)".formatted(own, rules.size() - own));
  }
}
