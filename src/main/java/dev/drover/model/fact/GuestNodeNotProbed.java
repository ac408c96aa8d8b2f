package dev.drover.model.fact;

import dev.drover.model.contract.ConcludedFact;
import dev.drover.model.contract.Stage;

/**
 * A guest node is not probed, because the resource that hosts it is down or stops.
 *
 * @param node the node's id
 * @param launcher the resource that hosts the guest node
 * @param launcherStops whether that resource is active and stops; otherwise it is down
 */
@ConcludedFact(from = Stage.ACT, until = Stage.EXECUTE)
public record GuestNodeNotProbed(String node, String launcher, boolean launcherStops) {
  public static GuestNodeNotProbed whileLauncherIsDown(String node, String launcher) {
    return new GuestNodeNotProbed(node, launcher, false);
  }

  public static GuestNodeNotProbed whileLauncherStops(String node, String launcher) {
    return new GuestNodeNotProbed(node, launcher, true);
  }
}
