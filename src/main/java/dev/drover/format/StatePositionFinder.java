package dev.drover.format;

import dev.drover.model.fact.Finding;
import dev.drover.model.plan.StateReference;
import java.util.Optional;

/** Finds where a file contains what a decision is based on. */
@FunctionalInterface
public interface StatePositionFinder {
  /** Finds nothing. */
  StatePositionFinder NONE = reference -> Optional.empty();

  /**
   * Returns the file and line, such as {@code pair.yaml:14}; empty if the file has no such part.
   */
  Optional<String> find(StateReference reference);

  /**
   * Returns the position of what causes a finding, or else of its subject; empty if it is unknown.
   */
  default Optional<Position> locate(Finding finding) {
    return Optional.empty();
  }

  /** A place in a file. Lines and columns count from 1. */
  record Position(String file, int line, int column) {
    @Override
    public String toString() {
      return file + ":" + line + ":" + column;
    }
  }
}
