package dev.drover.controller.protocol;

import dev.drover.model.StoredName;
import dev.drover.model.plan.FencingDeviceAccess;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A node that the leader wants fenced, with action, delay and timeout.
 *
 * <p>Two assignments are equal even if their levels, excluded devices or skippable delays differ,
 * because members of older releases return an assignment without them.
 *
 * @param number unique together with {@link OperationAssignment#number}
 * @param target the name of the node
 * @param action {@code off}, {@code reboot} or {@code on}
 * @param delayMs how long to wait before fencing, in addition to the delays of devices, in
 *     milliseconds
 * @param previousFailures how often fencing the node has failed before
 * @param timeoutMs how long a device may take, in milliseconds; 0 for the default
 * @param levels the devices of each fencing level that rules chose for the node, in the order in
 *     which they are tried; null if the configuration decides
 * @param excludedDevices the devices that the assigned member must not use; null if there are none.
 *     Members of older releases ignore this.
 * @param skippableDelayMs the last part of the delay, which is skipped once the devices report that
 *     the node is off; null if there is none. Members of older releases wait for the whole delay.
 */
public record FencingAssignment(
    LeaderToken token,
    long number,
    String target,
    String action,
    long delayMs,
    @StoredName("failures") int previousFailures,
    long timeoutMs,
    @Nullable List<List<String>> levels,
    @Nullable Set<String> excludedDevices,
    @Nullable Long skippableDelayMs) {
  /** Creates an assignment that waits for its whole delay, and may use every device. */
  public FencingAssignment(
      LeaderToken token,
      long number,
      String target,
      String action,
      long delayMs,
      int previousFailures,
      long timeoutMs,
      @Nullable List<List<String>> levels) {
    this(token, number, target, action, delayMs, previousFailures, timeoutMs, levels, null, null);
  }

  /** Returns the assignment with a last part of its delay that may be skipped. */
  public FencingAssignment withSkippableDelay(Duration skippable) {
    return new FencingAssignment(
        token,
        number,
        target,
        action,
        delayMs,
        previousFailures,
        timeoutMs,
        levels,
        excludedDevices,
        skippable.isZero() ? null : skippable.toMillis());
  }

  /** Returns the part of the delay that may be skipped; zero if the value is invalid. */
  public Duration skippableDelay() {
    return skippableDelayMs == null || skippableDelayMs < 0 || skippableDelayMs > delayMs
        ? Duration.ZERO
        : Duration.ofMillis(skippableDelayMs);
  }

  /** Returns the assignment for one member, without the devices that this member may not use. */
  public FencingAssignment forMember(String member, FencingDeviceAccess access) {
    // Without a banned device, an unfencing could succeed and leave the node isolated.
    Set<String> excluded = access.excludedDevices(action.equals("on") ? target : member, target);
    return new FencingAssignment(
        token,
        number,
        target,
        action,
        delayMs,
        previousFailures,
        timeoutMs,
        levels,
        excluded.isEmpty() ? null : excluded,
        skippableDelayMs);
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof FencingAssignment that && identity().equals(that.identity());
  }

  @Override
  public int hashCode() {
    return identity().hashCode();
  }

  private List<Object> identity() {
    return List.of(token, number, target, action, delayMs, previousFailures, timeoutMs);
  }
}
