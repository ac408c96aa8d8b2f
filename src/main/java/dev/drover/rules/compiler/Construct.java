package dev.drover.rules.compiler;

import dev.drover.rules.source.InvalidRulesException.RuleProblem;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * A construct of DRL that Drover does not support, with its equivalent.
 *
 * @param pattern finds it in the code; if it has a group, a problem quotes only that
 * @param expected completes "expected …"
 * @param hint says what to write instead
 */
record Construct(Pattern pattern, String expected, String hint) {
  private static final String START_OF_WORD = "(?<![\\w.$-])";

  static Construct of(String regex, String expected, String hint) {
    return new Construct(Pattern.compile(regex, Pattern.MULTILINE), expected, hint);
  }

  /** Creates a construct of whole words, which are alternatives of a regular expression. */
  static Construct words(String words, String expected, String hint) {
    return of(START_OF_WORD + "(?:" + words + ")(?![\\w-])", expected, hint);
  }

  /** Creates a construct of words that a parenthesis or a brace follows. */
  static Construct calls(String words, String expected, String hint) {
    return of(START_OF_WORD + "(?:" + words + ")(?=\\s*[({])", expected, hint);
  }

  /** Returns a problem for each use in the code of a file. */
  List<RuleProblem> findIn(String code, ProblemLocator locator) {
    return pattern.matcher(code).results().map(use -> toProblem(use, locator)).toList();
  }

  RuleProblem toProblem(MatchResult use, ProblemLocator locator) {
    int group = use.groupCount();
    String found = use.group(group).replaceAll("\\s+", " ");
    return locator.create(use.start(group), null, found, expected, hint);
  }
}
