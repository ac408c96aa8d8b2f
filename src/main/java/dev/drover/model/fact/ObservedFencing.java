package dev.drover.model.fact;

import dev.drover.model.contract.InputFact;
import dev.drover.model.contract.Stage;
import org.jspecify.annotations.Nullable;

/**
 * A node has to be fenced.
 *
 * @param nodeName the node's name
 * @param reason why
 * @param error the error of the last attempt; null unless that has failed
 * @param plainWords whether the report is for people, and not for programs
 */
@InputFact(from = Stage.DIAGNOSE)
public record ObservedFencing(
    String nodeName, String reason, @Nullable String error, boolean plainWords) {
  /** Creates the fact for a report to programs. */
  public ObservedFencing(String nodeName, String reason, @Nullable String error) {
    this(nodeName, reason, error, false);
  }
}
