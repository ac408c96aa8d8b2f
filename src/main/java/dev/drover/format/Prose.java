package dev.drover.format;

/**
 * Words that describe an input, such as "a tab". An error prints them as they are, whereas it puts
 * the input's own text in backticks.
 */
public record Prose(String words) implements CharSequence {
  public static final Prose NOTHING = new Prose("nothing");

  /** Returns a number with a noun whose plural is regular, such as "1 rule" or "2 rules". */
  public static String count(long number, String noun) {
    return number + " " + noun + (number == 1 ? "" : "s");
  }

  @Override
  public int length() {
    return words.length();
  }

  @Override
  public char charAt(int index) {
    return words.charAt(index);
  }

  @Override
  public CharSequence subSequence(int start, int end) {
    return words.subSequence(start, end);
  }

  @Override
  public String toString() {
    return words;
  }
}
