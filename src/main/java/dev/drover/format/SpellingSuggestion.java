package dev.drover.format;

import java.util.Collection;
import java.util.Comparator;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Finds the known word that is closest to an unknown one. */
public final class SpellingSuggestion {
  /** Only this many characters of a word are compared. */
  private static final int MAX_LENGTH = 100;

  private SpellingSuggestion() {}

  /**
   * Finds the candidate with the smallest edit distance to a word, ignoring case. An edit inserts,
   * deletes or replaces a character, or swaps two neighbouring ones. If several candidates are
   * equally close, the alphabetically first wins.
   *
   * @return empty if every candidate needs more than one edit for each three characters of the
   *     word; one edit is always allowed
   */
  public static Optional<String> closest(String word, Collection<String> candidates) {
    return closest(word, candidates, Math.max(1, Math.min(word.length(), MAX_LENGTH) / 3));
  }

  /** Returns the text of a hint that suggests a word. */
  public static String didYouMean(String word) {
    return "did you mean `" + word + "`?";
  }

  /** Returns the text of a hint that suggests the closest candidate; null if none is close. */
  public static @Nullable String hint(String word, Collection<String> candidates) {
    return closest(word, candidates).map(SpellingSuggestion::didYouMean).orElse(null);
  }

  /** Returns {@link #hint} as a line to append to a message; empty if no candidate is close. */
  public static String hintLine(String word, Collection<String> candidates) {
    String hint = hint(word, candidates);
    return hint == null ? "" : "\nhint: " + hint;
  }

  /** Finds the closest candidate, however many edits it needs; empty if there is no candidate. */
  public static Optional<String> closestOfAll(String word, Collection<String> candidates) {
    return closest(word, candidates, Integer.MAX_VALUE);
  }

  /** Finds the closest candidate that needs at most {@code limit} edits. */
  public static Optional<String> closest(String word, Collection<String> candidates, int limit) {
    record Near(String candidate, int distance) {}
    return candidates.stream()
        .map(candidate -> new Near(candidate, distance(shorten(word), shorten(candidate))))
        .filter(match -> match.distance <= limit)
        .min(Comparator.comparingInt(Near::distance).thenComparing(Near::candidate))
        .map(Near::candidate);
  }

  private static String shorten(String word) {
    return word.substring(0, Math.min(word.length(), MAX_LENGTH)).toLowerCase(Locale.ROOT);
  }

  private static int distance(String a, String b) {
    int[][] edits = new int[a.length() + 1][b.length() + 1];
    for (int i = 0; i <= a.length(); i++) {
      for (int j = 0; j <= b.length(); j++) {
        if (i == 0 || j == 0) {
          edits[i][j] = i + j;
          continue;
        }
        int replace = edits[i - 1][j - 1] + (a.charAt(i - 1) == b.charAt(j - 1) ? 0 : 1);
        edits[i][j] = Math.min(replace, 1 + Math.min(edits[i - 1][j], edits[i][j - 1]));
        if (i > 1
            && j > 1
            && a.charAt(i - 1) == b.charAt(j - 2)
            && a.charAt(i - 2) == b.charAt(j - 1)) {
          edits[i][j] = Math.min(edits[i][j], edits[i - 2][j - 2] + 1);
        }
      }
    }
    return edits[a.length()][b.length()];
  }
}
