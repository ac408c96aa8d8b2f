package dev.drover.cli.simulation;

import dev.drover.cli.common.ColorWriter;
import dev.drover.simulator.exploration.Explorer;
import java.io.PrintWriter;
import java.time.Duration;

/** Shows how far a search is: in one line of a terminal, otherwise in a new line now and then. */
final class ExplorationProgress implements Explorer.ProgressListener, AutoCloseable {
  private static final String ERASE_LINE = "\r\033[K";
  private static final Duration TERMINAL_INTERVAL = Duration.ofMillis(200);
  private static final Duration LOG_INTERVAL = Duration.ofSeconds(10);

  private final PrintWriter err;
  private final boolean isTerminal;
  private long lastNanos = System.nanoTime();

  ExplorationProgress(PrintWriter err) {
    this.err = err;
    isTerminal = err instanceof ColorWriter;
  }

  @Override
  public void progressed(int faults, int done, long total, int findings) {
    long now = System.nanoTime();
    if (now - lastNanos >= (isTerminal ? TERMINAL_INTERVAL : LOG_INTERVAL).toNanos()) {
      lastNanos = now;
      String line =
          "sequences of length %d: %d of %d tried, violations: %d"
              .formatted(faults, done, total, findings);
      err.print(isTerminal ? ERASE_LINE + line : line + "\n");
      err.flush();
    }
  }

  @Override
  public void close() {
    if (isTerminal) {
      err.print(ERASE_LINE);
      err.flush();
    }
  }
}
