package dev.drover.rules.source;

import java.util.ArrayList;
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
  /** The keyword that begins a rule. */
  public static final String RULE = "rule";

  private static final String END = "end";

  private static final Pattern START_OF_RULE =
      Pattern.compile("(?m)(?:^|\\bend|;)[ \\t]*\\brule\\b");

  private static final String COMMENT = "/\\*.*?\\*/|//[^\\r\\n]*";
  private static final String QUOTED = "\"(?:\\\\.|[^\"\\\\\\n])*+\"|'(?:\\\\.|[^'\\\\\\n])*+'";

  /** The first group is a comment. */
  static final Pattern COMMENT_OR_QUOTED = Pattern.compile("(?s)(" + COMMENT + ")|" + QUOTED);

  private static final Pattern END_OF_RULE = Pattern.compile("(?m)^\\s*end\\b");

  private final String code;

  /** The offset of the beginning of each line. */
  private final int[] lineStarts;

  public RuleSourceText(String text) {
    this.lineStarts = findLineStarts(text);
    this.code = blankCommentsAndQuoted(text);
  }

  private static int[] findLineStarts(String text) {
    IntStream.Builder starts = IntStream.builder().add(0);
    for (int at = text.indexOf('\n'); at >= 0; at = text.indexOf('\n', at + 1)) {
      starts.add(at + 1);
    }
    return starts.build().toArray();
  }

  private static String blankCommentsAndQuoted(String text) {
    RuleLexer lexer = new RuleLexer(text);
    char[] code = text.toCharArray();
    int at = lexer.skipCode(0);
    while (at < code.length) {
      int end = Math.max(lexer.endOfComment(at), lexer.endOfQuoted(at));
      blank(code, at, end);
      at = lexer.skipCode(Math.max(end, at + 1));
    }
    return new String(code);
  }

  /** Returns the text with spaces in place of comments and quoted text, at the same offsets. */
  public String code() {
    return code;
  }

  /** Returns the offset of the next keyword that begins a rule; -1 if there is none. */
  public int startOfRule(int offset) {
    return findKeyword(RULE, START_OF_RULE, offset);
  }

  /** Returns the offset behind the {@code end} of a rule; the end of the text if it has none. */
  public int endOfRule(int offset) {
    int keyword = findKeyword(END, END_OF_RULE, offset);
    return keyword < 0 ? code.length() : keyword + END.length();
  }

  /** Finds a keyword at the end of a pattern, which is only tried in lines with that keyword. */
  private int findKeyword(String keyword, Pattern context, int offset) {
    Matcher matcher = context.matcher(code).useTransparentBounds(true).useAnchoringBounds(false);
    int searched = offset;
    for (int at = code.indexOf(keyword, offset); at >= 0; at = code.indexOf(keyword, at + 1)) {
      if (matcher.region(Math.max(searched, offset(line(at))), at + keyword.length()).find()) {
        return at;
      }
      searched = at;
    }
    return -1;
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
    RuleLexer lexer = new RuleLexer(text);
    List<String> tokens = new ArrayList<>();
    int at = lexer.skipSpace(0);
    while (at < text.length()) {
      int end = lexer.endOfComment(at);
      if (end == at) {
        end = lexer.endOfToken(at);
        tokens.add(text.substring(at, end));
      }
      at = lexer.skipSpace(end);
    }
    return tokens;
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
    RuleLexer lexer = new RuleLexer(text);
    char[] code = text.toCharArray();
    int at = lexer.skipCode(0);
    while (at < code.length) {
      int end = lexer.endOfComment(at);
      blank(code, at, end);
      at = lexer.skipCode(end > at ? end : lexer.endOfToken(at));
    }
    return new String(code);
  }

  /** Replaces everything except line breaks by spaces. */
  public static String blank(String found) {
    char[] blanks = found.toCharArray();
    blank(blanks, 0, blanks.length);
    return new String(blanks);
  }

  private static void blank(char[] text, int start, int end) {
    for (int at = start; at < end; at++) {
      if (text[at] != '\n') {
        text[at] = ' ';
      }
    }
  }
}
