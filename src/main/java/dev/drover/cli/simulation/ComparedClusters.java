package dev.drover.cli.simulation;

import dev.drover.simulator.exploration.CauseFinder;
import dev.drover.simulator.exploration.ComparedSide;
import dev.drover.simulator.exploration.Comparer;
import dev.drover.simulator.exploration.Comparison;
import dev.drover.simulator.exploration.Explorer;
import dev.drover.simulator.report.ComparisonReport;
import java.io.PrintWriter;
import java.time.Duration;

/** The two sides of {@code explore --against}, or of the preview of {@code policy apply}. */
record ComparedClusters(ComparedSide baseline, ComparedSide changed) {
  /** Finding the causes may take this part of the time limit in addition. */
  private static final int TIME_FOR_CAUSES_DIVISOR = 4;

  /** Compares both sides, and finds the causes of the differences that a report lists. */
  Comparison compare(Explorer.Limits limits, ComparisonReport report, PrintWriter progress) {
    Comparison comparison =
        ExplorationProgress.follow(
            progress,
            limits,
            "difference",
            listener -> Comparer.compare(baseline, changed, limits, listener));
    if (comparison.differences().isEmpty()) {
      return comparison;
    }
    Duration time = limits.time().dividedBy(TIME_FOR_CAUSES_DIVISOR);
    return comparison.withEach(
        report.select(comparison), new CauseFinder(baseline, changed, time)::explain);
  }
}
