package dev.drover.rules.compiler;

import java.util.ArrayList;
import java.util.List;

/** Splits the text of rules into tokens, so that comments and layout can be disregarded. */
final class RuleTokens {
  private static final String OPERATOR_CHARACTERS = "+-*/%<>=!&|^:.?";

  private RuleTokens() {}

  /** Returns the tokens without comments and white space. Quoted text is one token. */
  static List<String> of(String text) {
    List<String> tokens = new ArrayList<>();
    for (int start = 0, end; start < text.length(); start = end) {
      end = endOfToken(text, start);
      if (!isSpace(text.charAt(start)) && !isComment(text, start)) {
        tokens.add(text.substring(start, end));
      }
    }
    return tokens;
  }

  /** Returns the text with spaces in place of comments, at the same offsets. */
  static String blankComments(String text) {
    char[] result = text.toCharArray();
    for (int start = 0, end; start < text.length(); start = end) {
      end = endOfToken(text, start);
      if (isComment(text, start)) {
        blank(result, start, end);
      }
    }
    return new String(result);
  }

  /** Replaces everything except line breaks by spaces. */
  static void blank(char[] text, int start, int end) {
    for (int i = start; i < end; i++) {
      text[i] = text[i] == '\n' ? '\n' : ' ';
    }
  }

  private static int endOfToken(String text, int start) {
    char first = text.charAt(start);
    int end = start + 1;
    if (first == '"' || first == '\'') {
      return endOfQuoted(text, start);
    } else if (text.startsWith("/*", start)) {
      int close = text.indexOf("*/", start + 2);
      return close < 0 ? text.length() : close + 2;
    } else if (text.startsWith("//", start)) {
      while (end < text.length() && text.charAt(end) != '\n' && text.charAt(end) != '\r') {
        end++;
      }
    } else {
      while (end < text.length() && continues(first, text.charAt(end)) && !isComment(text, end)) {
        end++;
      }
    }
    return end;
  }

  /** After a quote that is not closed in its line, the rest of the text counts as it is written. */
  private static int endOfQuoted(String text, int start) {
    for (int i = start + 1; i < text.length() && text.charAt(i) != '\n'; i++) {
      if (text.charAt(i) == '\\') {
        i++;
      } else if (text.charAt(i) == text.charAt(start)) {
        return i + 1;
      }
    }
    return text.length();
  }

  private static boolean continues(char first, char next) {
    if (isWordCharacter(first)) {
      return isWordCharacter(next) || (Character.isDigit(first) && next == '.');
    }
    return isSpace(first)
        ? isSpace(next)
        : OPERATOR_CHARACTERS.indexOf(first) >= 0 && OPERATOR_CHARACTERS.indexOf(next) >= 0;
  }

  private static boolean isComment(String text, int start) {
    return text.charAt(start) == '/'
        && (text.startsWith("//", start)
            || (text.startsWith("/*", start) && text.indexOf("*/", start + 2) >= 0));
  }

  private static boolean isWordCharacter(char character) {
    return Character.isLetterOrDigit(character) || character == '_' || character == '$';
  }

  private static boolean isSpace(char character) {
    return character == ' ' || character == '\t' || character == '\n' || character == '\r';
  }
}
