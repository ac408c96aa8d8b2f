package dev.drover.cli.common;

import java.io.PrintWriter;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * Colours keywords in finished output. The text contains no markup, so names and values of users
 * are always printed as they are.
 */
public enum Highlighter {
  DIAGNOSTICS("^error:", "^warning:", "^hint:", Colors.CYAN),
  CHANGES("^- .*", "(?!)", "^\\+ .*", Colors.GREEN),
  TEST_RESULTS(
      "^ *(?:FAILED|SAFETY VIOLATION|ERROR):|(?<=scenario |scenarios |expectations )failed\\b",
      "could not be read",
      "^ *passed:|(?<=scenario |scenarios |expectations )passed\\b",
      Colors.GREEN),
  EXPLORATION(
      "^VIOLATION:|^WORSE:|^STAYS DOWN:|^TOO LONG:|^FAILED:|\\bUNSAFE\\b",
      "^Not covered:|^INCOMPLETE:|^WARNING:|^A service stays down|\\b(?:stays down|blocked|impaired|keeps failing)(?= \\[)",
      "^No violation|^BETTER:",
      Colors.GREEN),
  STATUS(
      "^(?:One problem|\\d+ problems):|^Failed .*:$|(?<=[ (])(?:FAILED|UNCLEAN|OFFLINE|WITHOUT)\\b",
      "^Not Running:|^\\S.* cannot fail over\\.|(?<=\\t |\\* )Stopped\\b|(?<=: )(?:standby|maintenance|pending|unreachable)\\b",
      "^Nothing is wrong\\.|^Every service can fail over|(?<=\\t |\\* )(?:Started|Promoted|Unpromoted|Online)\\b",
      Colors.GREEN);

  private final String red;
  private final String yellow;
  private final String other;
  private final String otherColor;

  /** Takes a regular expression for each colour, without capturing groups. */
  Highlighter(String red, String yellow, String other, String otherColor) {
    this.red = red;
    this.yellow = yellow;
    this.other = other;
    this.otherColor = otherColor;
  }

  /** Returns a text with colours if its destination shows them, and otherwise unchanged. */
  public String apply(String text, PrintWriter destination) {
    if (!(destination instanceof ColorWriter)) {
      return text;
    }
    return Pattern.compile("(?m)(" + red + ")|(" + yellow + ")|" + other)
        .matcher(text)
        .replaceAll(match -> colorOf(match) + "$0" + Colors.RESET);
  }

  private String colorOf(MatchResult match) {
    if (match.group(1) != null) {
      return Colors.RED;
    }
    return match.group(2) != null ? Colors.YELLOW : otherColor;
  }

  private static final class Colors {
    static final String RED = "\033[1;31m";
    static final String GREEN = "\033[32m";
    static final String YELLOW = "\033[1;33m";
    static final String CYAN = "\033[36m";
    static final String RESET = "\033[0m";

    private Colors() {}
  }
}
