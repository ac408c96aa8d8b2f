package dev.drover.format;

import java.util.function.Predicate;

/** Numbers names that are taken. */
public final class UniqueName {
  private UniqueName() {}

  /** Returns the name if it is free, or else appends a hyphen and the first free number. */
  public static String of(String name, int firstNumber, Predicate<String> isFree) {
    String candidate = name;
    for (int number = firstNumber; !isFree.test(candidate); number++) {
      candidate = name + "-" + number;
    }
    return candidate;
  }
}
