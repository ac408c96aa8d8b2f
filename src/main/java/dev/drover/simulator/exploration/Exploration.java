package dev.drover.simulator.exploration;

import dev.drover.format.Prose;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The result of exploring a cluster.
 *
 * @param assumptions what the simulation takes for granted, as sentences
 * @param startWarnings about the cluster before the first fault, as sentences
 * @param maxDowntime the longest outage that the user accepts; null if there is no limit
 */
public record Exploration(
    String name,
    FaultTable table,
    List<Finding> findings,
    Coverage coverage,
    List<String> assumptions,
    List<String> startWarnings,
    @Nullable Duration maxDowntime) {
  /**
   * How much was tried.
   *
   * @param maxFaults the requested length of the sequences
   * @param completedFaults the length up to which the search has finished
   * @param knownStates how many sequences ended in a state that was explored already
   * @param hasReachedLimit whether the limit on time or sequences has ended the search
   * @param gaps what was not covered, as sentences
   */
  public record Coverage(
      int maxFaults,
      int completedFaults,
      int sequences,
      int knownStates,
      boolean hasReachedLimit,
      List<String> gaps) {
    static Coverage ofUnfinishedStart(int maxFaults) {
      String gap = "The search reached its time limit before the cluster had settled.";
      return new Coverage(maxFaults, 0, 0, 0, true, List.of(gap));
    }

    public boolean isComplete() {
      return completedFaults == maxFaults && gaps.isEmpty();
    }
  }

  public Exploration withFindings(List<Finding> newFindings) {
    return new Exploration(
        name, table, newFindings, coverage, assumptions, startWarnings, maxDowntime);
  }

  public Exploration withMaxDowntime(@Nullable Duration limit) {
    return new Exploration(name, table, findings, coverage, assumptions, startWarnings, limit);
  }

  public OutageSummary outages() {
    return new OutageSummary(table, maxDowntime);
  }

  /** Returns the warnings about the start and about the table. */
  public List<String> warnings() {
    return Stream.concat(startWarnings.stream(), table.warnings().stream()).toList();
  }

  /** The overall result. */
  public enum Result {
    PASSED,
    /** No violation was found, but something was not covered. */
    INCOMPLETE,
    /** No violation was found, but an outage is longer than the user accepts. */
    DOWNTIME_EXCEEDED,
    /** No violation was found, but a service avoidably stays down. */
    STAYS_DOWN,
    VIOLATED;

    /** Returns the name in JSON. */
    public String label() {
      return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
  }

  public Result result() {
    if (!findings.isEmpty()) {
      return Result.VIOLATED;
    }
    if (outages().exceedsLimit()) {
      return Result.DOWNTIME_EXCEEDED;
    }
    if (outages().countAvoidablyLasting() > 0) {
      return Result.STAYS_DOWN;
    }
    return coverage.isComplete() ? Result.PASSED : Result.INCOMPLETE;
  }

  /** Returns the result of the safety checks in a sentence without a full stop. */
  public String summary() {
    String sequences =
        Prose.count(coverage.sequences(), "sequence")
            + " of up to "
            + Prose.count(coverage.maxFaults(), "fault");
    if (!findings.isEmpty()) {
      String gaps = coverage.isComplete() ? "" : "; the search is incomplete";
      return Prose.count(findings.size(), "violation") + " in " + sequences + gaps;
    }
    return coverage.isComplete()
        ? "No violation in " + sequences
        : "INCOMPLETE: no violation in %s, but what was not covered may be unsafe"
            .formatted(sequences);
  }

  /** Returns all that the search has found, in sentences without a full stop. */
  public List<String> conclusions() {
    if (table.rows().isEmpty()) {
      return List.of(summary());
    }
    if (findings.isEmpty()) {
      String sentence = outages().sentence(coverage.isComplete());
      return Stream.concat(Stream.of(summary(), sentence), outages().verdict().stream()).toList();
    }
    // An unsafe fault has no downtime, so a good word about the outages would mislead.
    return Stream.concat(
            outages().verdict().filter(verdict -> outages().exceedsLimit()).stream(),
            Stream.of(summary()))
        .toList();
  }
}
