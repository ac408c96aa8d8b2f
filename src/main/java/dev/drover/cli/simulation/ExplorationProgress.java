package dev.drover.cli.simulation;

import dev.drover.cli.common.ColorWriter;
import dev.drover.format.Prose;
import dev.drover.simulator.exploration.Explorer;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.function.Function;
import java.util.function.Supplier;

/** Shows how far a search is: in one line of a terminal, otherwise in a new line now and then. */
final class ExplorationProgress implements Explorer.ProgressListener, AutoCloseable {
  private static final String ERASE_LINE = "\r\033[K";
  private static final Duration TERMINAL_INTERVAL = Duration.ofMillis(200);
  private static final Duration LOG_INTERVAL = Duration.ofSeconds(10);

  private final PrintWriter err;
  private final Explorer.Limits limits;
  private final String noun;
  private final Supplier<Duration> elapsed;
  private final boolean isTerminal;
  private Duration printedAt = Duration.ZERO;
  private Duration progressedAt = Duration.ZERO;

  /** The number of faults in the present sequences, and when the first of these began. */
  private int length = 1;

  private Duration lengthBeganAt = Duration.ZERO;

  /**
   * Creates a listener for a search that begins now.
   *
   * @param noun what the search finds
   * @param elapsed the time since then
   */
  ExplorationProgress(
      PrintWriter err, Explorer.Limits limits, String noun, Supplier<Duration> elapsed) {
    this.noun = noun;
    this.err = err;
    this.limits = limits;
    this.elapsed = elapsed;
    isTerminal = err instanceof ColorWriter;
  }

  /** Runs a search, shows its progress, and keeps the heap small meanwhile. */
  static <T> T follow(
      PrintWriter err,
      Explorer.Limits limits,
      String noun,
      Function<Explorer.ProgressListener, T> search) {
    long startNanos = System.nanoTime();
    HeapGrowthLimiter heap = new HeapGrowthLimiter();
    try (ExplorationProgress progress =
        new ExplorationProgress(
            err, limits, noun, () -> Duration.ofNanos(System.nanoTime() - startNanos))) {
      return search.apply((length, done, total, findings) -> {
        heap.check();
        progress.progressed(length, done, total, findings);
      });
    }
  }

  @Override
  public void progressed(int faults, int done, long total, int findings) {
    Duration now = elapsed.get();
    if (faults != length) {
      length = faults;
      lengthBeganAt = progressedAt;
    }
    progressedAt = now;
    if (now.minus(printedAt).compareTo(isTerminal ? TERMINAL_INTERVAL : LOG_INTERVAL) >= 0) {
      printedAt = now;
      Duration left = now.minus(lengthBeganAt).dividedBy(done).multipliedBy(total - done);
      String line =
          "%s: %d of %d tried, %s, %s"
              .formatted(
                  faults == 1 ? "single faults" : faults + " faults in a row",
                  done,
                  total,
                  Prose.count(findings, noun),
                  describeTimeLeft(left, limits.time().minus(now)));
      err.print(isTerminal ? ERASE_LINE + line : line + "\n");
      err.flush();
    }
  }

  private String describeTimeLeft(Duration needed, Duration allowed) {
    String left = "about " + round(needed) + " left";
    if (needed.compareTo(allowed) > 0) {
      return left + ", beyond --time-limit";
    }
    return length < limits.faults() ? left + " for these" : left;
  }

  private static String round(Duration time) {
    long seconds = time.plusMillis(999).toSeconds();
    if (seconds < 100) {
      return seconds + " s";
    }
    long minutes = (seconds + 30) / 60;
    return minutes < 120 ? minutes + " min" : (minutes + 30) / 60 + " h";
  }

  @Override
  public void close() {
    if (isTerminal) {
      err.print(ERASE_LINE);
      err.flush();
    }
  }
}
