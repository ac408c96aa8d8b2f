package dev.drover.policy;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.drover.levels.TestLevel;
import dev.drover.rules.source.RuleCatalogue.RuleDescription;
import dev.drover.rules.source.RuleSourceText;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests that rule files are readable: names are sentences, because explanations quote them. */
@Tag(TestLevel.LINT)
class RuleStyleTest {
  private static final int MIN_WORDS = 4;
  private static final int MAX_CONCLUSIONS = 7;
  private static final int MAX_KINDS = 2;
  private static final Pattern RULE =
      Pattern.compile(
          "^rule \"([^\"]+)\"(?: // safety(?:, (?:corrected|needed) after \\S+)?)?\\nwhen\\n(.*?)^then\\n(.*?)^end$",
          Pattern.MULTILINE | Pattern.DOTALL);
  private static final Pattern CONCLUSION = Pattern.compile("insertLogical\\((?:new )?(\\$?\\w+)");
  private static final int MAX_NEGATIONS = 2;
  private static final Pattern NEGATION_OR_PARENTHESIS =
      Pattern.compile("\\bnot\\b(?!\\s+(?:in|memberOf|matches|contains)\\b)|[()]");
  private static final Pattern BRANCH = Pattern.compile("\\b(if|switch|for|while) ?\\(");

  @Test
  void ruleNameIsSentence() {
    List<String> wrong = new ArrayList<>();
    for (RuleDescription rule : ShippedRules.catalogue().rules()) {
      String name = rule.name();
      boolean capital = Character.isUpperCase(name.charAt(0));
      if (!capital || name.endsWith(".") || name.split(" ").length < MIN_WORDS) {
        wrong.add(
            rule.file()
                + ":"
                + rule.line()
                + ": `"
                + name
                + "`, expected a sentence without a full stop");
      }
    }
    none(wrong);
  }

  @Test
  void ruleFileBeginsWithSummary() throws IOException {
    List<String> wrong = new ArrayList<>();
    for (String file : files()) {
      List<String> lines = Files.readAllLines(ShippedRules.RULES.resolve(file));
      if (!lines.get(0).matches("// [A-Z].*")) {
        wrong.add(file + ": no paragraph at its head that says what it is about");
      }
    }
    none(wrong);
  }

  @Test
  void ruleConcludesFewFactsOfFewKinds() throws IOException {
    List<String> wrong = new ArrayList<>();
    int found = 0;
    for (String file : files()) {
      String text = Files.readString(ShippedRules.RULES.resolve(file));
      for (MatchResult rule : RULE.matcher(text).results().toList()) {
        found++;
        List<String> kinds =
            CONCLUSION.matcher(rule.group(3)).results().map(made -> made.group(1)).toList();
        if (kinds.isEmpty()
            || kinds.size() > MAX_CONCLUSIONS
            || Set.copyOf(kinds).size() > MAX_KINDS) {
          wrong.add(file + ": `" + rule.group(1) + "` concludes " + kinds);
        }
      }
    }
    none(wrong);
    int all = ShippedRules.catalogue().rules().size();
    int seen = found;
    assertTrue(
        seen == all, () -> seen + " rules have the form that is read here, expected all " + all);
  }

  @Test
  void ruleNestsAtMostTwoNegations() throws IOException {
    none(
        findRules(
            rule -> negationDepth(new RuleSourceText(rule.group(2)).code()) > MAX_NEGATIONS,
            "has a third level of `not`; conclude a named fact for the inner part"));
  }

  @Test
  void consequenceHasNoBranchingStatement() throws IOException {
    none(
        findRules(
            rule -> BRANCH.matcher(new RuleSourceText(rule.group(3)).code()).find(),
            "branches in its consequence; write a rule for each case"));
  }

  private static int negationDepth(String conditions) {
    Deque<Integer> enclosing = new ArrayDeque<>();
    int depth = 0;
    int negations = 0;
    int deepest = 0;
    for (MatchResult token : NEGATION_OR_PARENTHESIS.matcher(conditions).results().toList()) {
      switch (token.group()) {
        case "(" -> {
          enclosing.push(depth);
          depth += negations;
          negations = 0;
        }
        case ")" -> depth = enclosing.pop();
        default -> negations++;
      }
      deepest = Math.max(deepest, depth);
    }
    return deepest;
  }

  private static List<String> findRules(Predicate<MatchResult> isWrong, String mistake)
      throws IOException {
    List<String> wrong = new ArrayList<>();
    for (String file : files()) {
      RULE.matcher(Files.readString(ShippedRules.RULES.resolve(file)))
          .results()
          .filter(isWrong)
          .forEach(rule -> wrong.add(file + ": `" + rule.group(1) + "` " + mistake));
    }
    return wrong;
  }

  private static Set<String> files() {
    return ShippedRules.catalogue().rules().stream()
        .map(RuleDescription::file)
        .collect(Collectors.toCollection(LinkedHashSet::new));
  }

  private static void none(List<String> wrong) {
    assertTrue(wrong.isEmpty(), () -> String.join("\n", wrong));
  }
}
