package dev.drover.benchmark;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.ToDoubleFunction;

/**
 * A performance target, and whether Drover meets it.
 *
 * @param measured the measured value; a target without a measurement is not met
 */
record PerformanceTarget(String description, String measured, boolean met) {
  private static final double MIN_SPEEDUP = 20;
  private static final double MAX_SECONDS = 10;
  private static final long MAX_BYTES = 4L << 30;
  private static final double MAX_GROWTH = 15;

  private static final int SMALL_PRIMITIVES = 1_000;
  private static final int LARGE_PRIMITIVES = 10_000;
  private static final ClusterSize SMALL = new ClusterSize(SMALL_PRIMITIVES, 16);
  private static final ClusterSize LARGEST = new ClusterSize(LARGE_PRIMITIVES, 100);

  /** Returns the line for the report. */
  String line() {
    return "- " + (met ? "met" : "**missed**") + ": " + description + ": " + measured;
  }

  /** Creates the target for a folder of inputs. */
  static PerformanceTarget forFolder(FolderComparison folder) {
    return new PerformanceTarget(
        "the whole folder in less time than Pacemaker",
        Markdown.time(folder.droverSeconds()) + " and " + Markdown.time(folder.pacemakerSeconds()),
        folder.droverSeconds() < folder.pacemakerSeconds());
  }

  /** Creates the targets for generated clusters, as far as they were measured. */
  static List<PerformanceTarget> forSizes(List<Measurement> measurements) {
    List<PerformanceTarget> targets = new ArrayList<>();
    find(measurements, SMALL, ClusterSituation.FIRST_PLACEMENT)
        .ifPresent(measurement ->
            targets.add(
                new PerformanceTarget(
                    "1 000 primitives, first placement, in 1/20 of Pacemaker's time",
                    "1/" + Markdown.factor(measurement.ratio()),
                    measurement.ratio() >= MIN_SPEEDUP)));
    for (ClusterSituation situation : ClusterSituation.values()) {
      find(measurements, LARGEST, situation)
          .ifPresent(measurement ->
              targets.add(
                  new PerformanceTarget(
                      "10 000 primitives on 100 nodes, " + situation.label() + ", in 10 s and 4 GB",
                      measurement.drover().hasTimes()
                          ? Markdown.time(measurement.droverSeconds())
                              + ", "
                              + Markdown.megabytes(measurement.drover().peakBytes())
                          : measurement.drover().failure(),
                      measurement.droverSeconds() <= MAX_SECONDS
                          && measurement.drover().peakBytes() <= MAX_BYTES)));
      for (int nodes : nodesWithGrowth(measurements)) {
        double growth = growth(measurements, nodes, situation, Measurement::droverSeconds);
        targets.add(
            new PerformanceTarget(
                "10 000 primitives take at most 15 times as long as 1 000 on "
                    + nodes
                    + " nodes, "
                    + situation.label(),
                Markdown.factor(growth),
                growth <= MAX_GROWTH));
      }
    }
    return targets;
  }

  /**
   * Returns the numbers of nodes for which both 1,000 and 10,000 primitives were measured, in
   * ascending order.
   */
  static List<Integer> nodesWithGrowth(List<Measurement> measurements) {
    List<ClusterSize> sizes = measurements.stream().map(Measurement::size).distinct().toList();
    return sizes.stream()
        .filter(size -> size.primitives() == LARGE_PRIMITIVES)
        .map(ClusterSize::nodes)
        .filter(nodes -> sizes.contains(new ClusterSize(SMALL_PRIMITIVES, nodes)))
        .sorted()
        .toList();
  }

  /**
   * Returns the time for 10,000 primitives divided by that for 1,000; NaN if one of them is
   * unknown.
   */
  static double growth(
      List<Measurement> measurements,
      int nodes,
      ClusterSituation situation,
      ToDoubleFunction<Measurement> seconds) {
    Optional<Measurement> small =
        find(measurements, new ClusterSize(SMALL_PRIMITIVES, nodes), situation);
    Optional<Measurement> large =
        find(measurements, new ClusterSize(LARGE_PRIMITIVES, nodes), situation);
    return small.isEmpty() || large.isEmpty()
        ? Double.NaN
        : seconds.applyAsDouble(large.get()) / seconds.applyAsDouble(small.get());
  }

  private static Optional<Measurement> find(
      List<Measurement> measurements, ClusterSize size, ClusterSituation situation) {
    return measurements.stream()
        .filter(
            measurement -> measurement.size().equals(size) && measurement.situation() == situation)
        .findFirst();
  }
}
