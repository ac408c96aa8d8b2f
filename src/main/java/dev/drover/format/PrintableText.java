package dev.drover.format;

/**
 * Replaces control characters in texts for people. Names in a file may contain them, and a terminal
 * would obey them.
 */
public final class PrintableText {
  private PrintableText() {}

  /**
   * Returns a text of one or more lines without control characters. Each becomes an escape such as
   * {@code \x1b}.
   */
  public static String of(String text) {
    int first = 0;
    while (first < text.length() && isPrintable(text.charAt(first))) {
      first++;
    }
    if (first == text.length()) {
      return text;
    }
    StringBuilder printable = new StringBuilder(text.substring(0, first));
    for (int i = first; i < text.length(); i++) {
      char character = text.charAt(i);
      if (isPrintable(character)) {
        printable.append(character);
      } else {
        printable.append("\\x%02x".formatted((int) character));
      }
    }
    return printable.toString();
  }

  private static boolean isPrintable(char character) {
    return !Character.isISOControl(character) || character == '\n' || character == '\t';
  }

  /** Returns a text as part of a line: line breaks become {@code \n}, too. */
  public static String inLine(String text) {
    return of(text).replace("\n", "\\n");
  }

  /** Returns a text as one printable line, which is cut after a number of characters. */
  public static String inShortLine(String text, int maxLength) {
    String line = inLine(text.strip().replaceAll("\\s+", " "));
    return line.codePointCount(0, line.length()) <= maxLength
        ? line
        : line.substring(0, line.offsetByCodePoints(0, maxLength)) + "…";
  }
}
