package dev.drover.editor;

import dev.drover.rules.source.RuleSourceText;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads the code around a position. It uses no parser, because a rule is incomplete while its
 * author types.
 *
 * @param code the text of the file, with spaces in place of comments and quoted text
 */
record Cursor(String code, int offset) {
  /** A part of a rule file. */
  enum Section {
    CONDITIONS,
    CONCLUSIONS,
    OTHER
  }

  /**
   * The binding of a variable, such as {@code $r : id}.
   *
   * @param value the position behind the name of the fact, field or method that it binds
   */
  record Binding(String variable, Cursor value) {}

  private static final Pattern KEYWORD =
      Pattern.compile("(?<![\\w$.-])(?:rule|when|then|end|declare)(?![\\w$-])");
  private static final Pattern BINDING = Pattern.compile("(\\$\\w+)\\s*:\\s*[\\w$.]+");
  private static final char PROBE = 'x';

  /** Returns the cursor at an offset; empty if that is in a comment or in quoted text. */
  static Optional<Cursor> at(String text, int offset) {
    String probed =
        new RuleSourceText(text.substring(0, offset) + PROBE + text.substring(offset)).code();
    boolean isInOpenQuote = probed.lastIndexOf('"', offset) > probed.lastIndexOf('\n', offset);
    return probed.charAt(offset) != PROBE || isInOpenQuote
        ? Optional.empty()
        : Optional.of(new Cursor(new RuleSourceText(text).code(), offset));
  }

  /** Returns the offset at which the name under the cursor begins. */
  int wordStart() {
    int start = offset;
    while (start > 0 && Character.isJavaIdentifierPart(code.charAt(start - 1))) {
      start--;
    }
    return start;
  }

  /** Returns the whole name under the cursor; empty if there is none. */
  String word() {
    int end = offset;
    while (end < code.length() && Character.isJavaIdentifierPart(code.charAt(end))) {
      end++;
    }
    return code.substring(wordStart(), end);
  }

  Section section() {
    return switch (lastKeyword().map(MatchResult::group).orElse("")) {
      case "when" -> Section.CONDITIONS;
      case "then" -> Section.CONCLUSIONS;
      default -> Section.OTHER;
    };
  }

  /** Returns the cursor behind the code that precedes the word, if that code ends with a token. */
  Optional<Cursor> before(String token) {
    Cursor previous = skipSpaceBefore(wordStart());
    int start = previous.offset - token.length();
    return code.startsWith(token, start) ? Optional.of(skipSpaceBefore(start)) : Optional.empty();
  }

  /** Returns whether a name, such as {@code new}, precedes the word. */
  boolean follows(String name) {
    Cursor previous = skipSpaceBefore(wordStart());
    return code.substring(previous.wordStart(), previous.offset).equals(name);
  }

  /** Returns the cursor at the name before a dot, such as {@code a} in {@code a(1).b}. */
  Optional<Cursor> receiver() {
    return before("!.").or(() -> before(".")).map(Cursor::skipArguments);
  }

  /** Returns the cursor at the name before each open parenthesis, beginning with the innermost. */
  List<Cursor> enclosingCalls() {
    int start = lastKeyword().map(MatchResult::end).orElse(0);
    List<Cursor> calls = new ArrayList<>();
    for (int at = findOpening(wordStart()); at >= start; at = findOpening(at)) {
      calls.add(skipSpaceBefore(at));
    }
    return calls;
  }

  /** Returns the variables that the rule binds before the word. */
  List<Binding> bindings() {
    int start =
        keywords().stream()
            .filter(keyword -> keyword.group().equals("when"))
            .mapToInt(MatchResult::end)
            .max()
            .orElse(wordStart());
    Matcher binding = BINDING.matcher(code).region(start, wordStart());
    return binding
        .results()
        .map(found -> new Binding(found.group(1), new Cursor(code, found.end())))
        .toList();
  }

  private Cursor skipArguments() {
    boolean isCall = offset > 0 && code.charAt(offset - 1) == ')';
    return isCall ? skipSpaceBefore(Math.max(0, findOpening(offset - 1))) : this;
  }

  /** Returns the offset of the last parenthesis that is open at an offset; -1 if there is none. */
  private int findOpening(int end) {
    int depth = 0;
    for (int at = end - 1; at >= 0; at--) {
      if (code.charAt(at) == ')') {
        depth++;
      } else if (code.charAt(at) == '(' && depth-- == 0) {
        return at;
      }
    }
    return -1;
  }

  private Cursor skipSpaceBefore(int end) {
    int at = end;
    while (at > 0 && Character.isWhitespace(code.charAt(at - 1))) {
      at--;
    }
    return new Cursor(code, at);
  }

  private Optional<MatchResult> lastKeyword() {
    return keywords().stream().reduce((earlier, later) -> later);
  }

  private List<MatchResult> keywords() {
    return KEYWORD.matcher(code).region(0, wordStart()).results().toList();
  }
}
