package dev.drover.model.fact;

import dev.drover.model.contract.InputFact;
import dev.drover.model.contract.Stage;

/**
 * A primitive with all its instances, as {@code status} sees it.
 *
 * @param name its name, without an instance number
 * @param root the outermost resource that contains it, or its own name
 * @param position its place in the order of all primitives
 * @param removed whether it is no longer configured
 * @param wanted whether it is an enabled and managed service
 * @param active whether any instance is active
 * @param starting whether a start or probe is planned, or an operation is running
 * @param blocked whether an instance is left alone after a failure
 * @param unmanaged whether an instance is not managed, although its node is
 * @param promotable whether an unpromoted instance may be promoted
 * @param failedOn the nodes on which it has a fail count, as in a sentence; may be empty
 */
@InputFact(from = Stage.DIAGNOSE)
public record ObservedResource(
    String name,
    String root,
    int position,
    boolean removed,
    boolean wanted,
    boolean active,
    boolean starting,
    boolean blocked,
    boolean unmanaged,
    boolean promotable,
    String failedOn) {
  /** Whether it should run, but neither does nor is about to. */
  public boolean isDown() {
    return wanted && !active && !starting;
  }
}
