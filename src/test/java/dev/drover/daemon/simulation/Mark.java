package dev.drover.daemon.simulation;

import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * An event that a saved story must reach, after its previous mark or its first step.
 *
 * @param withinMillis the maximum time since then
 */
record Mark(EventPattern event, long withinMillis) {
  static final String KEYWORD = "reaches";
  private static final long UNLIMITED = Long.MAX_VALUE;
  private static final Pattern FORMAT =
      Pattern.compile(KEYWORD + " \"(.+)\"(?: within ([\\d.]+)s)?");
  private static final EventPattern STEP = new EventPattern(" " + FaultInjector.SOURCE + ": ");

  static Mark parse(String line) {
    Matcher words = FORMAT.matcher(line);
    if (!words.matches()) {
      throw new IllegalArgumentException(
          "found `" + line + "`, expected `reaches \"TEXT\" [within TIME]`");
    }
    return new Mark(
        new EventPattern(words.group(1)),
        words.group(2) == null ? UNLIMITED : Step.millis(words.group(2)));
  }

  /** Returns the first mark that a trace does not reach. */
  static Optional<Mark> findMissed(List<Mark> marks, List<String> trace) {
    List<String> lines = trace.stream().dropWhile(line -> !STEP.matches(line)).toList();
    TreeSet<Integer> reached = new TreeSet<>(List.of(0));
    for (Mark mark : marks) {
      reached = mark.findAfter(reached, lines);
      if (reached.isEmpty()) {
        return Optional.of(mark);
      }
    }
    return Optional.empty();
  }

  /** Returns the indexes of all matching lines that follow one of the given lines in time. */
  private TreeSet<Integer> findAfter(TreeSet<Integer> previous, List<String> lines) {
    TreeSet<Integer> found = new TreeSet<>();
    for (int index = previous.first() + 1; index < lines.size(); index++) {
      String line = lines.get(index);
      if (event.matches(line)
          && millisOf(line) - millisOf(lines.get(previous.lower(index))) <= withinMillis) {
        found.add(index);
      }
    }
    return found;
  }

  private static long millisOf(String line) {
    return Step.millis(line.substring(0, line.indexOf(' ')));
  }

  @Override
  public String toString() {
    return KEYWORD
        + " "
        + event
        + (withinMillis == UNLIMITED ? "" : " within " + Step.seconds(withinMillis));
  }
}
