package dev.drover.rules.source;

import java.util.Arrays;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Finds positions in the text of a rule file, and separates its code from comments and quoted text.
 */
public final class RuleSourceText {
  /** Finds the keyword that begins a rule in {@link #code}, as its first group. */
  public static final Pattern START_OF_RULE =
      Pattern.compile("(?m)(?:^|\\bend|;)[ \\t]*\\b(rule)\\b");

  private static final String COMMENT = "/\\*.*?\\*/|//[^\\r\\n]*";
  private static final String QUOTED = "\"(?:\\\\.|[^\"\\\\\\n])*+\"|'(?:\\\\.|[^'\\\\\\n])*+'";

  /** The first group is a comment. */
  static final Pattern COMMENT_OR_QUOTED = Pattern.compile("(?s)(" + COMMENT + ")|" + QUOTED);

  /** After a quote that is not closed in its line, the rest of the text counts as it is written. */
  private static final Pattern TOKEN =
      Pattern.compile(
          COMMENT_OR_QUOTED
              + "|[\"'].*|\\d[\\p{L}\\w$.]*|[\\p{L}\\p{Nd}_$]+|(?:(?!"
              + COMMENT
              + ")[-+*/%<>=!&|^:.?])++|[^ \\t\\r\\n]");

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

  /** Returns the tokens without comments and white space. Quoted text is one token. */
  public static List<String> tokens(String text) {
    return tokens(text, TOKEN).toList();
  }

  static Stream<String> tokens(String text, Pattern token) {
    return token
        .matcher(text)
        .results()
        .filter(found -> found.group(1) == null)
        .map(MatchResult::group);
  }

  /** Returns the text with spaces in place of comments, at the same offsets. */
  public static String blankComments(String text) {
    return TOKEN
        .matcher(text)
        .replaceAll(found -> found.group(1) == null ? "$0" : blank(found.group()));
  }

  /** Replaces everything except line breaks by spaces. */
  public static String blank(String found) {
    char[] blanks = new char[found.length()];
    for (int at = 0; at < blanks.length; at++) {
      blanks[at] = found.charAt(at) == '\n' ? '\n' : ' ';
    }
    return new String(blanks);
  }
}
