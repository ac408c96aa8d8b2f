package dev.drover.executor.check;

import java.time.Duration;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Logs why one check does not pass, and when it passes again, without repeating itself. */
final class CheckJournal {
  /** Limits the failures that a flapping check logs in one {@link #PERIOD}. */
  private static final int MAX_FAILURES = 5;

  private static final Duration PERIOD = Duration.ofMinutes(1);

  private final CheckHost host;
  private final String subject;
  private @Nullable String loggedProblem;
  private Duration periodStart;
  private int failuresInPeriod;

  CheckJournal(CheckHost host, String resource, String check) {
    this.host = host;
    this.subject = "%s: check `%s`".formatted(resource, check);
    this.periodStart = host.timer().now();
  }

  void runEnded(@Nullable String problem, String detail) {
    if (Objects.equals(problem, loggedProblem)) {
      return;
    }
    if (problem == null) {
      loggedProblem = null;
      host.log(subject + " passes");
    } else if (admitFailure()) {
      loggedProblem = problem;
      host.log(
          subject + " does not pass: " + problem + (detail.isEmpty() ? "" : " (" + detail + ")"));
    }
  }

  private boolean admitFailure() {
    Duration now = host.timer().now();
    if (now.minus(periodStart).compareTo(PERIOD) >= 0) {
      periodStart = now;
      failuresInPeriod = 0;
    }
    return ++failuresInPeriod <= MAX_FAILURES;
  }
}
