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

/**
 * Checks the text of rules for language features that are not allowed. A rule may only match facts
 * and conclude others. Such rules can be read one by one, give the same result in any order, and
 * can be explained.
 */
final class RuleLint {
  static final int MAX_RULES = RuleCompiler.MAX_RULES;

  private static final Pattern IMPORT =
      Pattern.compile("(?m)^[ \\t]*import\\s+(static\\s+|function\\s+)?([\\w.*]+)");
  private static final Pattern ALLOWED_IMPORT =
      Pattern.compile(
          AllowedReferences.FACT_PACKAGES
              + "|java\\.util\\.(?:\\w+|\\*)|java\\.time\\.(?:Instant|Duration)");
  private static final Pattern PACKAGE = Pattern.compile("(?m)^[ \\t]*package\\s+([\\w.]+)");

  private RuleLint() {}

  static List<RuleProblem> check(RuleFolder folder) {
    List<RuleProblem> problems = new ArrayList<>();
    for (RuleFile file : folder.files()) {
      checkFile(file, problems);
    }
    return problems;
  }

  /** Finds what only rules that a cluster has accepted before may contain. */
  static List<RuleProblem> checkNewRules(RuleFolder folder) {
    List<RuleProblem> problems = new ArrayList<>();
    for (RuleFile file : folder.files()) {
      String code = new RuleSourceText(file.text()).code();
      ProblemLocator locator = new ProblemLocator(file);
      ForbiddenConstructs.IN_NEW_RULES.forEach(each -> problems.addAll(each.findIn(code, locator)));
    }
    return problems;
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
                hintForImport(imports)));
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
    for (Construct forbidden : ForbiddenConstructs.IN_ALL_RULES) {
      problems.addAll(forbidden.findIn(body, locator));
    }
  }

  private static String hintForImport(Matcher statement) {
    if (statement.group(1) != null) {
      return "name the class in each call, as in `Math.max(a, b)`";
    }
    return statement.group(2).equals("accumulate")
        ? "use a built-in function, such as `count`, `sum`, `min`, `max` or `collectList`"
        : "rules match only Drover's facts, and those that you `declare`";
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
