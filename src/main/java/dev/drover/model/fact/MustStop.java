package dev.drover.model.fact;

import dev.drover.model.contract.ConcludedFact;
import dev.drover.model.contract.InstanceId;
import dev.drover.model.contract.Stage;

/**
 * An active resource must stop in this transition, wherever it runs next. An unmanaged resource is
 * not stopped, and a live migration can replace a stop whose reason is {@code move}.
 *
 * @param resource the resource's id
 * @param reason the reason as explanations show it
 */
@ConcludedFact(from = Stage.ACT, until = Stage.EXECUTE)
public record MustStop(@InstanceId String resource, String reason) implements HasReason {
  /** Whether the stop only serves a move, so that a live migration makes it unnecessary. */
  public boolean isForMove() {
    return reason.equals("move");
  }
}
