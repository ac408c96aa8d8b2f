package dev.drover.model;

import java.math.BigInteger;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Compares the numbers with which versions begin, such as {@code 2.10.0}. */
public final class VersionNumbers {
  private static final Pattern NUMBERS = Pattern.compile("\\s*(\\d+(?:\\.\\d+)*+)");

  private VersionNumbers() {}

  /** Compares number by number. A missing number counts as 0, and other text is ignored. */
  public static int compare(String one, String other) {
    List<BigInteger> oneSegments = parse(one);
    List<BigInteger> otherSegments = parse(other);
    for (int i = 0; i < Math.max(oneSegments.size(), otherSegments.size()); i++) {
      BigInteger left = i < oneSegments.size() ? oneSegments.get(i) : BigInteger.ZERO;
      BigInteger right = i < otherSegments.size() ? otherSegments.get(i) : BigInteger.ZERO;
      if (!left.equals(right)) {
        return left.compareTo(right);
      }
    }
    return 0;
  }

  /** Returns the text behind the numbers, such as {@code -rc1}. */
  public static String suffixOf(String version) {
    Matcher matcher = NUMBERS.matcher(version);
    return matcher.lookingAt() ? version.substring(matcher.end()) : version;
  }

  private static List<BigInteger> parse(String version) {
    Matcher matcher = NUMBERS.matcher(version);
    return matcher.lookingAt()
        ? Arrays.stream(matcher.group(1).split("\\.")).map(BigInteger::new).toList()
        : List.of();
  }
}
