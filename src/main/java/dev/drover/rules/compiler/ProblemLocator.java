package dev.drover.rules.compiler;

import dev.drover.rules.source.InvalidRulesException.RuleProblem;
import dev.drover.rules.source.RuleFolder.RuleFile;
import dev.drover.rules.source.RuleSourceText;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Creates problems with their line and column in one rule file. */
final class ProblemLocator {
  private final RuleFile file;
  private final RuleSourceText source;

  ProblemLocator(RuleFile file) {
    this.file = file;
    this.source = new RuleSourceText(file.text());
  }

  /**
   * Creates a problem.
   *
   * @param offset the offset of the wrong text in the file
   * @param suggestion the text after {@code hint:}; null if there is none
   */
  RuleProblem create(
      int offset,
      @Nullable String rule,
      CharSequence found,
      String expected,
      @Nullable String suggestion) {
    return new RuleProblem(
        file.displayPath(),
        source.line(offset),
        source.column(offset),
        rule,
        found,
        expected,
        suggestion);
  }

  /** Returns the offset of a line, which counts from 1. */
  int startOfLine(int line) {
    return source.offset(line);
  }

  /** Finds a text at or behind an offset; returns that offset if there is none. */
  int findText(String text, int from) {
    int found = file.text().indexOf(text, from);
    return found < 0 ? from : found;
  }

  /** Finds a pattern in the code at or behind an offset; returns that offset if there is none. */
  int findCode(Pattern pattern, int from) {
    Matcher match = pattern.matcher(source.code());
    return match.find(Math.max(0, from)) ? match.start() : from;
  }
}
