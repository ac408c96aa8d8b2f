package dev.drover.cli.common;

import dev.drover.format.SpellingSuggestion;
import java.util.Collection;

/** Reports arguments that a command finds invalid. The report names the help of that command. */
public final class UsageException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  public UsageException(String message) {
    super(message);
  }

  public UsageException(IllegalArgumentException invalid) {
    super(invalid.getMessage(), invalid);
  }

  /**
   * Reports an unknown word, and suggests the closest known one.
   *
   * @param expected what the word should name, such as {@code a stage}
   */
  public static UsageException unknownWord(String word, String expected, Collection<String> known) {
    String suggestion = SpellingSuggestion.hintLine(word, known);
    return new UsageException("found `" + word + "`, expected " + expected + suggestion);
  }
}
