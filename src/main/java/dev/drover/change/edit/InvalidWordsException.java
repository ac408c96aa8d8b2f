package dev.drover.change.edit;

import java.util.List;

/** Reports that the words of a command are invalid. */
public final class InvalidWordsException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  public InvalidWordsException(String found, String expected) {
    super("found `" + found + "`, expected " + expected);
  }

  /** Rejects several words together. */
  public InvalidWordsException(List<String> found, String expected) {
    this(String.join(" ", found), expected);
  }

  public InvalidWordsException(String found, String expected, String hint) {
    this(found, expected + "\nhint: " + hint);
  }
}
