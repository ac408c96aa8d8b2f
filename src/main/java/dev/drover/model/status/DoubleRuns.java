package dev.drover.model.status;

import dev.drover.model.fact.ConditionHolds;
import dev.drover.model.fact.TrueSince;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Knows the condition by which rules keep a primitive stopped that was active twice with {@code
 * multiple-active: stop_only}. Its subject is the primitive's id.
 */
public final class DoubleRuns {
  /** The name in {@code 3-score/multiple-active.drl}. */
  private static final String CONDITION = "#multiply-active";

  private DoubleRuns() {}

  public static boolean isDoubleRun(ConditionHolds condition) {
    return condition.name().equals(CONDITION);
  }

  public static boolean isDoubleRun(TrueSince condition) {
    return condition.name().equals(CONDITION);
  }

  /** Returns a memory without the double runs of some primitives or their instances. */
  public static ClusterMemory removeFrom(ClusterMemory memory, Set<String> names) {
    Set<String> primitives =
        names.stream().map(InstanceName::primitiveOf).collect(Collectors.toSet());
    return memory.withConditions(
        memory.trackedConditions().stream()
            .filter(each ->
                !isDoubleRun(each.toFact())
                    || !primitives.contains(InstanceName.primitiveOf(each.subject())))
            .toList());
  }
}
