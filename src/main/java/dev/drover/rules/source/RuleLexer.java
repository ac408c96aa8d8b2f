package dev.drover.rules.source;

/**
 * Finds the ends of comments and tokens in the text of rules. Each process that loads a policy
 * scans all built-in rules, which takes several times as long with regular expressions.
 */
final class RuleLexer {
  private static final String OPERATORS = "-+*/%<>=!&|^:.?";

  private final char[] text;

  RuleLexer(String text) {
    this.text = text.toCharArray();
  }

  /** Returns the offset of the next character that is not white space, or the end of the text. */
  int skipSpace(int start) {
    int at = start;
    while (at < text.length && (text[at] == ' ' || text[at] == '\t' || isLineBreak(text[at]))) {
      at++;
    }
    return at;
  }

  /**
   * Returns the next offset at which a comment or quoted text may begin, or the end of the text.
   */
  int skipCode(int start) {
    int at = start;
    while (at < text.length && text[at] != '/' && !isQuote(text[at])) {
      at++;
    }
    return at;
  }

  /** Returns the end of a comment; {@code start} if none begins there, or if it is not closed. */
  int endOfComment(int start) {
    if (hasPair(start, '/', '/')) {
      int at = start;
      while (at < text.length && !isLineBreak(text[at])) {
        at++;
      }
      return at;
    }
    if (hasPair(start, '/', '*')) {
      for (int at = start + 2; at < text.length; at++) {
        if (hasPair(at, '*', '/')) {
          return at + 2;
        }
      }
    }
    return start;
  }

  /** Returns the end of quoted text; {@code start} if none begins there, or if it is not closed. */
  int endOfQuoted(int start) {
    if (!isQuote(text[start])) {
      return start;
    }
    int at = start + 1;
    while (at < text.length && text[at] != '\n') {
      if (text[at] == text[start]) {
        return at + 1;
      }
      at += text[at] == '\\' ? 2 : 1;
    }
    return start;
  }

  /** Returns the end of a token. A quote that is not closed in its line takes all that follows. */
  int endOfToken(int start) {
    int first = Character.codePointAt(text, start);
    if (isQuote(first)) {
      int end = endOfQuoted(start);
      return end > start ? end : text.length;
    }
    if (isInName(first)) {
      return endOfWord(start, isAsciiDigit(first));
    }
    int at = start;
    while (at < text.length && OPERATORS.indexOf(text[at]) >= 0 && endOfComment(at) == at) {
      at++;
    }
    return Math.max(at, start + Character.charCount(first));
  }

  private int endOfWord(int start, boolean isNumber) {
    int at = start;
    while (at < text.length) {
      int next = Character.codePointAt(text, at);
      boolean isInWord = isNumber ? isInNumber(next) : isInName(next);
      if (!isInWord) {
        break;
      }
      at += Character.charCount(next);
    }
    return at;
  }

  private boolean hasPair(int at, char first, char second) {
    return text[at] == first && at + 1 < text.length && text[at + 1] == second;
  }

  private static boolean isInName(int character) {
    return Character.isLetterOrDigit(character) || character == '_' || character == '$';
  }

  private static boolean isInNumber(int character) {
    return isAsciiDigit(character)
        || Character.isLetter(character)
        || "_$.".indexOf(character) >= 0;
  }

  private static boolean isAsciiDigit(int character) {
    return character >= '0' && character <= '9';
  }

  private static boolean isQuote(int character) {
    return character == '"' || character == '\'';
  }

  private static boolean isLineBreak(char character) {
    return character == '\n' || character == '\r';
  }
}
