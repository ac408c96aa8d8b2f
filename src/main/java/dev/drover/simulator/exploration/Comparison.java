package dev.drover.simulator.exploration;

import dev.drover.format.Prose;
import java.util.List;
import java.util.Locale;
import java.util.function.UnaryOperator;

/**
 * The result of trying the same faults in a baseline and after a change.
 *
 * @param differences the worst first
 * @param hasTriedNodeLosses whether the loss of each node was tried on both sides
 * @param warnings about what only one side has, as sentences
 * @param assumptions what the simulation takes for granted, as sentences
 */
public record Comparison(
    String name,
    List<Difference> differences,
    Exploration.Coverage coverage,
    boolean hasTriedNodeLosses,
    List<String> warnings,
    List<String> assumptions) {
  /** The overall result. */
  public enum Result {
    /** Everything was covered, and nothing differs. */
    SAME,
    /** Everything was covered, and no difference is worse. */
    CHANGED,
    /** No difference is worse, but something was not covered. */
    INCOMPLETE,
    WORSE;

    /** Returns the name in JSON. */
    public String label() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  public Result result() {
    if (count(Change.Verdict.WORSE) > 0) {
      return Result.WORSE;
    }
    if (!coverage.isComplete()) {
      return Result.INCOMPLETE;
    }
    return differences.isEmpty() ? Result.SAME : Result.CHANGED;
  }

  public long count(Change.Verdict verdict) {
    return differences.stream().filter(difference -> difference.verdict() == verdict).count();
  }

  /** Whether the change brings harm that an operator must accept explicitly. */
  public boolean isDangerous() {
    return differences.stream().anyMatch(Difference::isDangerous);
  }

  /** Returns a copy in which some differences are replaced. */
  public Comparison withEach(List<Difference> selected, UnaryOperator<Difference> replacement) {
    List<Difference> replaced =
        differences.stream()
            .map(each -> selected.contains(each) ? replacement.apply(each) : each)
            .toList();
    return new Comparison(name, replaced, coverage, hasTriedNodeLosses, warnings, assumptions);
  }

  /** Says what was compared and found, in a sentence without a full stop. */
  public String summary() {
    if (coverage.sequences() == 0 && differences.isEmpty() && !coverage.isComplete()) {
      return "INCOMPLETE: compared no fault; what was not covered may be worse";
    }
    String sequences =
        Prose.count(coverage.sequences(), "sequence")
            + " of up to "
            + Prose.count(coverage.maxFaults(), "fault");
    String found =
        differences.isEmpty()
            ? "no difference in the services' placements, orders, fencings and downtimes"
            : "%s (%d worse, %d better)"
                .formatted(
                    Prose.count(differences.size(), "difference"),
                    count(Change.Verdict.WORSE),
                    count(Change.Verdict.BETTER));
    return coverage.isComplete()
        ? "Compared %s: %s".formatted(sequences, found)
        : "INCOMPLETE: compared %s: %s; what was not covered may be worse"
            .formatted(sequences, found);
  }
}
