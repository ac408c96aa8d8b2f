package dev.drover.model.fact;

import dev.drover.model.contract.InputFact;
import dev.drover.model.contract.Stage;

/**
 * Describes a health check of a configured primitive.
 *
 * @param resource the primitive's base name
 * @param name the name of the check
 * @param aboutNode whether it checks the node, and so restarts nothing
 * @param promotedOnly whether it has {@code role: Promoted}
 * @param failsWithinMs the longest time in milliseconds from a start of the service until the check
 *     fails, if the service hangs from the beginning; 0 with {@code on-fail: report}
 * @param failsOnAnyStall whether the check has {@code advances-within}, and cannot compare its
 *     value with those of other nodes
 * @param host the name or address to which the check connects; empty if it runs a command
 */
@InputFact(from = Stage.VERIFY)
public record ConfiguredCheck(
    String resource,
    String name,
    boolean aboutNode,
    boolean promotedOnly,
    long failsWithinMs,
    boolean failsOnAnyStall,
    String host) {
  /** Describes a check that runs a command. */
  public ConfiguredCheck(
      String resource,
      String name,
      boolean aboutNode,
      boolean promotedOnly,
      long failsWithinMs,
      boolean failsOnAnyStall) {
    this(resource, name, aboutNode, promotedOnly, failsWithinMs, failsOnAnyStall, "");
  }
}
