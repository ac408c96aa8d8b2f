package dev.drover.change.edit;

/** Reports that the words of a command are invalid. */
public final class InvalidWordsException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  public InvalidWordsException(String found, String expected) {
    super("found `" + found + "`, expected " + expected);
  }

  public InvalidWordsException(String found, String expected, String hint) {
    this(found, expected + "\nhint: " + hint);
  }
}
