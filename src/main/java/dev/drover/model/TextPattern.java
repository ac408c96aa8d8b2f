package dev.drover.model;

import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Carries out the operator {@code matches} of rules. It counts steps instead of time, so that a
 * pattern that backtracks without end fails in the same way on every machine.
 */
public final class TextPattern {
  /** How many characters one match may read. */
  static final int MAX_STEPS = 1_000_000;

  private TextPattern() {}

  /**
   * Returns whether a regular expression matches a whole text; false if either is null.
   *
   * @throws IllegalArgumentException if the expression is invalid, or needs too many steps
   */
  public static boolean matches(@Nullable String text, @Nullable String regex) {
    if (text == null || regex == null) {
      return false;
    }
    try {
      return Pattern.compile(regex).matcher(new CountedText(text, regex)).matches();
    } catch (StackOverflowError tooDeep) {
      throw tooManySteps(text, regex);
    }
  }

  private static IllegalArgumentException tooManySteps(String text, String regex) {
    return new IllegalArgumentException(
        "the pattern `%s` needs too many steps for a text of %d characters; simplify its repetitions"
            .formatted(regex, text.length()));
  }

  private static final class CountedText implements CharSequence {
    private final String text;
    private final String regex;
    private int steps;

    CountedText(String text, String regex) {
      this.text = text;
      this.regex = regex;
    }

    @Override
    public char charAt(int index) {
      if (++steps > MAX_STEPS) {
        throw tooManySteps(text, regex);
      }
      return text.charAt(index);
    }

    @Override
    public int length() {
      return text.length();
    }

    @Override
    public CharSequence subSequence(int start, int end) {
      return text.subSequence(start, end);
    }

    @Override
    public String toString() {
      return text;
    }
  }
}
