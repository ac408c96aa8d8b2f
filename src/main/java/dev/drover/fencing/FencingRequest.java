package dev.drover.fencing;

import dev.drover.devices.FenceAgentAction;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A request to fence or unfence a node.
 *
 * @param action off, reboot or on
 * @param requestedBy the requester's name for the history
 * @param delay how long to wait before the first device, besides its own delay; zero or more
 * @param skippableDelay the last part of the delay, which is skipped once the devices report that
 *     the node is off; from zero to the whole delay
 * @param timeout for an action of a device that has no timeout of its own; more than zero
 * @param levels the devices of each fencing level of the node, in the order in which they are
 *     tried; null for the configured levels
 * @param excludedDevices the devices that must not be used; a level with one of them fails
 */
public record FencingRequest(
    String node,
    FenceAgentAction action,
    String requestedBy,
    Duration delay,
    Duration skippableDelay,
    Duration timeout,
    @Nullable List<List<String>> levels,
    Set<String> excludedDevices) {

  /** Rejects invalid values. */
  public FencingRequest {
    if (action != FenceAgentAction.ON && !action.isFencing()) {
      throw new IllegalArgumentException(
          "found the action `" + action.apiName() + "`, expected `off`, `reboot` or `on`");
    }
    if (delay.isNegative() || timeout.isNegative() || timeout.isZero()) {
      throw new IllegalArgumentException(
          "found the delay `%s` and the timeout `%s`, expected 0 or more and more than 0"
              .formatted(delay, timeout));
    }
    if (skippableDelay.isNegative() || skippableDelay.compareTo(delay) > 0) {
      throw new IllegalArgumentException(
          "found the skippable delay `%s`, expected 0 to `%s`".formatted(skippableDelay, delay));
    }
  }
}
