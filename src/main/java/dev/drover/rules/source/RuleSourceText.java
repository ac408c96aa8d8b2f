package dev.drover.rules.source;

import java.util.Arrays;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Finds positions in the text of a rule file, and separates its code from comments and quoted text.
 */
public final class RuleSourceText {
  private static final Pattern COMMENT_OR_QUOTED =
      Pattern.compile(
          "/\\*.*?\\*/|//[^\\n]*|\"(?:\\\\.|[^\"\\\\\\n])*+\"|'(?:\\\\.|[^'\\\\\\n])*+'",
          Pattern.DOTALL);

  private static final Pattern END_OF_RULE = Pattern.compile("(?m)^\\s*end\\b");

  private final String code;

  /** The offset of the beginning of each line. */
  private final int[] lineStarts;

  public RuleSourceText(String text) {
    this.lineStarts =
        IntStream.concat(
                IntStream.of(0),
                IntStream.range(0, text.length())
                    .filter(at -> text.charAt(at) == '\n')
                    .map(at -> at + 1))
            .toArray();
    this.code = COMMENT_OR_QUOTED.matcher(text).replaceAll(found -> blank(found.group()));
  }

  /** Returns the text with spaces in place of comments and quoted text, at the same offsets. */
  public String code() {
    return code;
  }

  /** Returns the offset behind the {@code end} of a rule; the end of the text if it has none. */
  public int endOfRule(int offset) {
    Matcher end = END_OF_RULE.matcher(code);
    return end.find(offset) ? end.end() : code.length();
  }

  /** Returns the line of an offset, from 1. */
  public int line(int offset) {
    int at = Arrays.binarySearch(lineStarts, offset);
    return at >= 0 ? at + 1 : -at - 1;
  }

  /** Returns the column of an offset, from 1. */
  public int column(int offset) {
    return 1 + offset - lineStarts[line(offset) - 1];
  }

  /** Returns the offset of the beginning of a line; lines count from 1. */
  public int offset(int line) {
    return lineStarts[Math.min(Math.max(line, 1), lineStarts.length) - 1];
  }

  private static String blank(String found) {
    char[] blanks = new char[found.length()];
    for (int at = 0; at < blanks.length; at++) {
      blanks[at] = found.charAt(at) == '\n' ? '\n' : ' ';
    }
    return new String(blanks);
  }
}
