package dev.drover.model.fact;

import dev.drover.model.Score;
import dev.drover.model.contract.InstanceId;
import dev.drover.model.contract.InternalFact;
import dev.drover.model.contract.Stage;

/**
 * States how many failures count against a resource on a node, including those of resources inside
 * it.
 *
 * @param resource the resource's id
 * @param node the node's id
 * @param count the number of failures
 */
@InternalFact(from = Stage.SCORE)
public record TotalFailCount(@InstanceId String resource, String node, int count) {
  /** Whether the count has reached {@code INFINITY}. */
  public boolean isInfinite() {
    return count >= Score.INFINITY.value();
  }
}
