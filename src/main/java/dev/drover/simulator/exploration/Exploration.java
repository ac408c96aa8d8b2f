package dev.drover.simulator.exploration;

import java.util.List;

/**
 * The result of exploring a cluster.
 *
 * @param assumptions what the simulation takes for granted, as sentences
 */
public record Exploration(
    String name,
    FaultTable table,
    List<Finding> findings,
    Coverage coverage,
    List<String> assumptions) {
  /**
   * How much was tried.
   *
   * @param maxFaults the requested length of the sequences
   * @param completedFaults the length up to which the search has finished
   * @param knownStates how many sequences ended in a state that was explored already
   * @param gaps what was not covered, as sentences
   */
  public record Coverage(
      int maxFaults, int completedFaults, int sequences, int knownStates, List<String> gaps) {
    public boolean isComplete() {
      return completedFaults == maxFaults && gaps.isEmpty();
    }
  }

  public Exploration withFindings(List<Finding> newFindings) {
    return new Exploration(name, table, newFindings, coverage, assumptions);
  }

  /** Returns the result in a sentence without a full stop. */
  public String summary() {
    int count = findings.size();
    return "%s in %d sequence%s of up to %d fault%s%s"
        .formatted(
            count == 0 ? "No violation" : count == 1 ? "1 violation" : count + " violations",
            coverage.sequences(),
            coverage.sequences() == 1 ? "" : "s",
            coverage.maxFaults(),
            coverage.maxFaults() == 1 ? "" : "s",
            coverage.isComplete() ? "" : "; the search is incomplete");
  }
}
