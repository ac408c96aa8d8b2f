package dev.drover.cli.simulation;

import dev.drover.cli.common.ExitCode;
import dev.drover.format.InputException;
import dev.drover.loading.SimulationInput;
import dev.drover.model.status.ClusterState;
import dev.drover.scheduler.Scheduler;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * Measures how long scheduling takes for each input after a warm-up. The numbers compare with those
 * of {@code crm_simulate --profile}, which also decides about a whole directory in one process. The
 * time for reading an input is reported separately, because Pacemaker does not count it.
 */
final class SchedulingBenchmark {
  private static final double NANOS_PER_SECOND = 1e9;

  /**
   * Garbage is collected before each measurement only up to this number of inputs. With more of
   * them, collecting would take longer than deciding.
   */
  private static final int MAX_INPUTS_WITH_GC = 20;

  private final Scheduler scheduler;

  /** How often to decide about each input; the median is reported. */
  private final int repeat;

  /**
   * How long to decide about all inputs before the measurement; each input is decided at least
   * once.
   */
  private final Duration warmUp;

  private final SimulateCommand.@Nullable FixedTime fixedTime;

  SchedulingBenchmark(
      Scheduler scheduler,
      int repeat,
      Duration warmUp,
      SimulateCommand.@Nullable FixedTime fixedTime) {
    this.scheduler = scheduler;
    this.repeat = repeat;
    this.warmUp = warmUp;
    this.fixedTime = fixedTime;
  }

  int run(List<Path> files, PrintWriter out) throws IOException, InputException {
    long warmUpStart = System.nanoTime();
    do {
      for (Path file : files) {
        decide(SimulationInput.read(file).cluster());
      }
    } while (System.nanoTime() - warmUpStart < warmUp.toNanos());
    double totalReading = 0;
    double totalDeciding = 0;
    for (Path file : files) {
      // Read all repetitions first, so that their garbage is not collected while deciding.
      long[] readings = new long[repeat];
      ClusterState state;
      int count = 0;
      do {
        long start = System.nanoTime();
        state = SimulationInput.read(file).cluster();
        readings[count++] = System.nanoTime() - start;
      } while (count < repeat);
      if (files.size() <= MAX_INPUTS_WITH_GC) {
        System.gc(); // do not measure the collection of earlier garbage
      }
      long[] decisions = new long[repeat];
      for (int i = 0; i < repeat; i++) {
        long start = System.nanoTime();
        decide(state);
        decisions[i] = System.nanoTime() - start;
      }
      totalReading += medianSeconds(readings);
      totalDeciding += medianSeconds(decisions);
      out.println(formatLine(file.toString(), medianSeconds(decisions), medianSeconds(readings)));
      out.flush();
    }
    if (files.size() > 1) {
      out.println(formatLine(files.size() + " inputs", totalDeciding, totalReading));
    }
    return ExitCode.OK.number();
  }

  private void decide(ClusterState state) {
    Instant now = SimulationRunner.decisionTime(state, fixedTime);
    scheduler.decide(state, now);
  }

  /** Returns the median in seconds. */
  private static double medianSeconds(long[] nanos) {
    long[] sorted = nanos.clone();
    Arrays.sort(sorted);
    int middle = sorted.length / 2;
    long sumOfMiddle = sorted[middle] + sorted[(sorted.length - 1) / 2];
    return sumOfMiddle / 2 / NANOS_PER_SECOND;
  }

  private static String formatLine(String name, double decidingSeconds, double readingSeconds) {
    return String.format(
        Locale.ROOT, "%s %.6f s, reading %.6f s", name, decidingSeconds, readingSeconds);
  }
}
