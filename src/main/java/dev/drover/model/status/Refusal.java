package dev.drover.model.status;

import dev.drover.model.config.Configuration;
import dev.drover.model.task.TaskName;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * An operation that the safety gate keeps from starting.
 *
 * @param holders the nodes on which the resource may be active; empty if its handover is not
 *     complete, or if its node is not eligible
 */
public record Refusal(String resource, TaskName task, List<String> holders) {
  /** Returns the operations that are refused on a node. */
  public static List<Refusal> of(NodeState node) {
    return node.get(NodeFlag.REFUSALS, List.of());
  }

  /** Whether the operation is a promotion on a node that is not eligible. */
  public boolean lacksEligibility(String node, Configuration configuration) {
    return IneligibilityAttribute.forbids(task, resource, node, configuration);
  }

  /**
   * Whether the resource is a signer that may not begin yet, unless it {@link #lacksEligibility}.
   */
  public boolean awaitsHandover() {
    return holders.isEmpty();
  }

  static List<Refusal> parse(String flag) {
    return Stream.of(flag.split(";"))
        .map(refusal -> List.of(refusal.split(" ")))
        .map(words ->
            new Refusal(words.get(0), TaskName.of(words.get(1)), words.subList(2, words.size())))
        .toList();
  }

  /** Returns the value of the flag {@link NodeFlag#REFUSALS}. */
  static String toFlag(List<Refusal> refusals) {
    return refusals.stream()
        .map(each -> each.resource + " " + each.task + " " + String.join(" ", each.holders))
        .collect(Collectors.joining(";"));
  }
}
