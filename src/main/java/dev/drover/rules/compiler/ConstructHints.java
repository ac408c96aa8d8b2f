package dev.drover.rules.compiler;

import static dev.drover.rules.compiler.Construct.calls;
import static dev.drover.rules.compiler.Construct.of;
import static dev.drover.rules.compiler.Construct.words;

import dev.drover.rules.source.InvalidRulesException.RuleProblem;
import dev.drover.rules.source.RuleFolder;
import dev.drover.rules.source.RuleFolder.RuleFile;
import dev.drover.rules.source.RuleSourceText;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;

/**
 * Replaces a problem by a hint if it is at a construct of DRL that Drover does not support. The
 * compiler describes only the consequences of these. No valid rule is ever rejected here.
 */
final class ConstructHints {
  private static final String PLAIN_DECLARATION = "a declaration with only names and types";
  private static final String PLAIN_PATTERN = "a pattern such as `Fact(field == $other)`";
  private static final String JAVA_EXPRESSION = "an expression of Java";
  private static final String LOGICAL_INSERTION = "a conclusion with `insertLogical(new …)`";

  private static final List<Construct> IN_DECLARATIONS =
      List.of(
          of(
              "(declare)[ \\t]+\\w+[^\\n]*\\bend\\b(?s:.*?^[ \\t]*end\\b)",
              "a declaration on several lines",
              "put `declare`, each field and `end` on lines of their own"),
          words("@key", PLAIN_DECLARATION, "delete it: facts are equal if all their fields are"),
          words("@position", PLAIN_DECLARATION, "delete it: patterns name their fields"),
          of(
              "(?:declare\\s+\\w+\\s+)?(@(?:role|timestamp|duration|expires))\\b",
              PLAIN_DECLARATION,
              "there are no events; conclude `ConditionHolds`, and read its times from `TrueSince` and `BecameTrue`"),
          words(
              "@(?:propertyReactive|classReactive|typesafe|serialVersionUID)",
              PLAIN_DECLARATION,
              "delete it: facts never change, and are never stored"),
          words(
              "declare\\s+enum",
              PLAIN_DECLARATION,
              "use a field of the type `String`, and compare it with `in (\"a\", \"b\")`"),
          words(
              "declare\\s+trait",
              PLAIN_DECLARATION,
              "declare a fact with the id of the other one, and join the two by that id"),
          words(
              "declare\\s+(?:window|entry-point)",
              PLAIN_DECLARATION,
              "there are no streams; facts such as `PastMove` and `BecameTrue` describe the past"),
          of(
              "declare\\s+\\w+\\s+(extends)\\b",
              PLAIN_DECLARATION,
              "repeat the fields that you need, or join the two facts by an id"),
          of(
              "^[ \\t]*\\w+[ \\t]*:[ \\t]*\\w+[ \\t]*(=)(?!=)",
              PLAIN_DECLARATION,
              "pass the value to the constructor in each conclusion"),
          of(
              "^[ \\t]*\\w+[ \\t]*:[ \\t]*((?:java\\.util\\.)?(?:List|Set|Map|Collection))\\b(?![ \\t]*\\()",
              "a field with a single value",
              "conclude one fact for each element"));

  private static final List<Construct> IN_CONDITIONS =
      List.of(
          words(
              "@Propagation",
              "a rule without this annotation",
              "delete it: the order of rules never matters"),
          of("(@watch)\\s*\\(\\s*!?\\w", PLAIN_PATTERN, "delete it: facts never change"),
          of(
              "(?<![\\w$.]|new )([A-Z]\\w*)\\s*\\([^();]*;",
              "a pattern that names its fields",
              "replace positional arguments as in `Active(resource == \"web\", $n : node)`"),
          of(
              "(?<![\\w$.])(?!init|action|reverse|for)(\\??[a-z]\\w*)\\s*\\([^();]*;\\s*\\)",
              PLAIN_PATTERN,
              "instead of calling a query, match a fact that you `declare`, and that another rule concludes"),
          of(
              ":=",
              "`:` or `==`",
              "bind the variable with `$n : node` in its first pattern, and write `node == $n` in the others"),
          words("notin", JAVA_EXPRESSION, "write `not in`"),
          words("isA", JAVA_EXPRESSION, "there are no traits; match the type with a pattern"),
          of("\\bstr\\s*\\[\\s*length\\s*]", JAVA_EXPRESSION, "write `field.length() == 3`"),
          of("[=!]=\\s*(\\[)", JAVA_EXPRESSION, "list the values as in `field in (\"a\", \"b\")`"),
          of(
              "\\((?:[^()?\\n]*)\\s(\\?)\\s[^()\\n]*:[^()\\n]*\\)\\s*[=!<>]",
              "a condition without `?:`",
              "write `(a && b) || (!a && c)`, or a rule for each case"),
          of(
              "(?<![\\w$.])(after|before|coincides|during|includes|finishes|finishedby|meets|metby"
                  + "|overlaps|overlappedby|starts|startedby)(?=\\s*\\[|[ \\t]+\\$\\w+\\s*[,)&|])",
              "a comparison of numbers",
              "times are seconds since 1970, so write `time > $other, time <= $other + 300`"),
          of(
              "[<>=]\\s*((?:\\d+(?:d|h|ms|m|s))*\\d+(?:h|ms|m|s))\\b",
              "a number without a unit",
              "convert it to the unit of the field, such as `30 * 60` for 30 minutes in seconds"),
          words(
              "from\\s+window",
              "a pattern without a source",
              "there are no streams; facts such as `PastMove` and `BecameTrue` describe the past"),
          of(
              ",\\s*(init)\\s*\\(",
              "a function such as `count`, `sum`, `min`, `max` or `collectList`",
              "write `accumulate(Active($r : resource); $count : count($r))`"));

  private static final List<Construct> IN_CONCLUSIONS =
      List.of(
          calls(
              "with", LOGICAL_INSERTION, "facts never change; pass all values to the constructor"),
          calls(
              "don|shed",
              LOGICAL_INSERTION,
              "there are no traits; conclude a fact with the id of the other one"),
          calls("insertAsync", LOGICAL_INSERTION, "use `insertLogical`"),
          of(
              "\\bentryPoints(?=\\s*\\[)",
              LOGICAL_INSERTION,
              "use `insertLogical`: all facts have one source"),
          of(
              "\\bchannels(?=\\s*\\[)",
              LOGICAL_INSERTION,
              "to notify someone, conclude a `ClusterProblem` in `9-diagnose`, or configure an alert"));

  private static final Construct DATE =
      of(
          "[<>=]\\s*(\"\\d{1,2}-\\p{Alpha}{3}-\\d{4}\")",
          "a time in seconds since 1970", "`date +%s -d 2030-01-01` prints that number");

  private final RuleFile file;
  private final RuleSourceText source;

  private ConstructHints(RuleFile file) {
    this.file = file;
    this.source = new RuleSourceText(file.text());
  }

  /** Returns the problems of a directory, with hints in place of those that these explain. */
  static List<RuleProblem> explain(RuleFolder folder, List<RuleProblem> problems) {
    List<RuleProblem> explained = new ArrayList<>(problems);
    for (RuleFile file : folder.files()) {
      if (problems.stream().anyMatch(problem -> problem.file().equals(file.displayPath()))) {
        new ConstructHints(file).replaceIn(explained, problems);
      }
    }
    return explained.stream().distinct().toList();
  }

  private void replaceIn(List<RuleProblem> explained, List<RuleProblem> original) {
    for (List<Construct> constructs : List.of(IN_DECLARATIONS, IN_CONDITIONS, IN_CONCLUSIONS)) {
      constructs.forEach(construct -> replaceIn(explained, original, construct, source.code()));
    }
    replaceIn(explained, original, DATE, RuleSourceText.blankComments(file.text()));
  }

  private void replaceIn(
      List<RuleProblem> explained, List<RuleProblem> original, Construct construct, String text) {
    for (MatchResult use : construct.pattern().matcher(text).results().toList()) {
      List<RuleProblem> consequences =
          original.stream().filter(problem -> mayFollowFrom(problem, use)).toList();
      if (!consequences.isEmpty()) {
        int index = explained.indexOf(consequences.get(0));
        explained.removeAll(consequences);
        explained.add(
            index < 0 ? explained.size() : Math.min(index, explained.size()),
            construct.toProblem(use, new ProblemLocator(file)));
      }
    }
  }

  /** Returns whether a problem is in the lines of a construct, or vaguely somewhere in its rule. */
  private boolean mayFollowFrom(RuleProblem problem, MatchResult use) {
    if (!problem.file().equals(file.displayPath()) || problem.line() == 0) {
      return false;
    }
    if (source.line(use.start()) <= problem.line() && problem.line() <= source.line(use.end())) {
      return true;
    }
    int offset = source.offset(problem.line()) + Math.max(0, problem.column() - 1);
    boolean isVague = problem.column() == 0 || source.code().startsWith("then", offset);
    return isVague && source.endOfRule(offset) == source.endOfRule(use.start());
  }
}
