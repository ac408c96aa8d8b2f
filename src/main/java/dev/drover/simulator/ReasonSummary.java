package dev.drover.simulator;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** Shortens the reasons of a decision to those that a failed expectation most likely meant. */
final class ReasonSummary {
  private static final int MAX_REASONS = 4;
  private static final int MAX_LENGTH = 160;

  /** Shorter words, such as "on", occur in most reasons. */
  private static final int MIN_WORD_LENGTH = 4;

  private ReasonSummary() {}

  /** Lists the reasons with most of the expected words first, and otherwise in their order. */
  static String of(List<String> reasons, String expected) {
    if (reasons.isEmpty()) {
      return "no reason is given";
    }
    List<String> words =
        Stream.of(expected.toLowerCase(Locale.ROOT).split("\\s+"))
            .filter(word -> word.length() >= MIN_WORD_LENGTH)
            .toList();
    List<String> shown = new ArrayList<>();
    reasons.stream()
        .sorted(
            Comparator.comparingLong(reason ->
                -words.stream().filter(reason.toLowerCase(Locale.ROOT)::contains).count()))
        .limit(MAX_REASONS)
        .forEach(reason ->
            shown.add(
                reason.length() > MAX_LENGTH ? reason.substring(0, MAX_LENGTH) + "…" : reason));
    if (reasons.size() > MAX_REASONS) {
      shown.add("and " + (reasons.size() - MAX_REASONS) + " more (see `--explain`)");
    }
    return "the reasons given are: " + String.join("; ", shown);
  }
}
