package dev.drover.benchmark;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The times of one scheduler for the inputs of a folder.
 *
 * @param seconds the time for a decision, by file name
 * @param readingSeconds the time for reading the input, by file name; empty if unknown
 * @param peakBytes the peak memory of the process
 * @param failure the reason why there are no times; empty if there are times
 */
record SchedulerTiming(
    Map<String, Double> seconds,
    Map<String, Double> readingSeconds,
    long peakBytes,
    String failure) {

  /** Creates a result without times. */
  static SchedulerTiming failed(String failure, long peakBytes) {
    return new SchedulerTiming(Map.of(), Map.of(), peakBytes, failure);
  }

  boolean hasTimes() {
    return failure.isEmpty();
  }

  /** Combines several runs: the median of each time, and the highest peak memory. */
  static SchedulerTiming medianOf(List<SchedulerTiming> runs) {
    for (SchedulerTiming run : runs) {
      if (!run.hasTimes()) {
        return run;
      }
    }
    return new SchedulerTiming(
        medians(runs.stream().map(SchedulerTiming::seconds).toList()),
        medians(runs.stream().map(SchedulerTiming::readingSeconds).toList()),
        runs.stream().mapToLong(SchedulerTiming::peakBytes).max().orElse(0),
        "");
  }

  private static Map<String, Double> medians(List<Map<String, Double>> runs) {
    Map<String, List<Double>> byName = new TreeMap<>();
    runs.forEach(run ->
        run.forEach(
            (name, value) -> byName.computeIfAbsent(name, n -> new ArrayList<>()).add(value)));
    Map<String, Double> medians = new TreeMap<>();
    byName.forEach((name, values) -> medians.put(name, median(values)));
    return medians;
  }

  /** Returns the median of at least one value. */
  static double median(List<Double> values) {
    List<Double> sorted = values.stream().sorted().toList();
    int middle = sorted.size() / 2;
    return sorted.size() % 2 == 1
        ? sorted.get(middle)
        : (sorted.get(middle - 1) + sorted.get(middle)) / 2;
  }
}
