package dev.drover.model.fact;

import dev.drover.model.NaturalOrder;
import dev.drover.model.VersionNumbers;

/** Orders text for rules. Each result is below 0 if the first text comes first, and 0 for a tie. */
public final class TextOrder {
  private TextOrder() {}

  /**
   * Compares versions: {@code 2.9.1} is below {@code 2.10.0-rc1}, which is below {@code v2.10}.
   * Text before the first digit and from a {@code +} on is ignored.
   */
  public static int compareVersions(String one, String other) {
    String first = withoutDecoration(one);
    String second = withoutDecoration(other);
    int byNumbers = VersionNumbers.compare(first, second);
    if (byNumbers != 0) {
      return byNumbers;
    }
    String firstSuffix = VersionNumbers.suffixOf(first);
    String secondSuffix = VersionNumbers.suffixOf(second);
    return firstSuffix.isEmpty() || secondSuffix.isEmpty()
        ? Boolean.compare(firstSuffix.isEmpty(), secondSuffix.isEmpty())
        : compareNames(firstSuffix, secondSuffix);
  }

  /** Compares names: {@code node9} is below {@code node10}. Only equal names are a tie. */
  public static int compareNames(String one, String other) {
    return NaturalOrder.NAMES.compare(one, other);
  }

  private static String withoutDecoration(String version) {
    return version.replaceFirst("^\\D+", "").replaceFirst("(?s)\\+.*", "").strip();
  }
}
