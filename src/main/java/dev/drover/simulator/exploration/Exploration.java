package dev.drover.simulator.exploration;

import dev.drover.format.Prose;
import java.util.List;
import java.util.stream.Stream;

/**
 * The result of exploring a cluster.
 *
 * @param assumptions what the simulation takes for granted, as sentences
 * @param startWarnings about the cluster before the first fault, as sentences
 */
public record Exploration(
    String name,
    FaultTable table,
    List<Finding> findings,
    Coverage coverage,
    List<String> assumptions,
    List<String> startWarnings) {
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
    public boolean isComplete() {
      return completedFaults == maxFaults && gaps.isEmpty();
    }
  }

  public Exploration withFindings(List<Finding> newFindings) {
    return new Exploration(name, table, newFindings, coverage, assumptions, startWarnings);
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
    VIOLATED
  }

  public Result result() {
    if (!findings.isEmpty()) {
      return Result.VIOLATED;
    }
    return coverage.isComplete() ? Result.PASSED : Result.INCOMPLETE;
  }

  /** Returns the result in a sentence without a full stop. */
  public String summary() {
    String sequences =
        Prose.count(coverage.sequences(), "sequence")
            + " of up to "
            + Prose.count(coverage.maxFaults(), "fault");
    String gaps = coverage.isComplete() ? "" : "; the search is incomplete";
    return switch (result()) {
      case PASSED -> "No violation in " + sequences;
      case INCOMPLETE ->
          "INCOMPLETE: no violation in %s, but what was not covered may be unsafe"
              .formatted(sequences);
      case VIOLATED -> Prose.count(findings.size(), "violation") + " in " + sequences + gaps;
    };
  }
}
