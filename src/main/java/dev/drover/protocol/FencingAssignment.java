package dev.drover.protocol;

import dev.drover.devices.FenceAgentAction;
import dev.drover.fencing.FencingRequest;
import dev.drover.model.StoredName;
import dev.drover.model.plan.FencingDeviceAccess;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A node that the leader wants fenced, with action, delay and timeout.
 *
 * <p>Two assignments are equal even if their levels, excluded devices or skippable delays differ,
 * because those say only how the same request is carried out.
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
 * @param excludedDevices the devices that the assigned member must not use; null if there are none
 * @param skippableDelayMs the last part of the delay, which is skipped once the devices report that
 *     the node is off; null if there is none
 * @param operatorRequest identifies the operator's request that this carries out; null if there is
 *     none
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
    @Nullable Long skippableDelayMs,
    @Nullable String operatorRequest) {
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
    this(
        token,
        number,
        target,
        action,
        delayMs,
        previousFailures,
        timeoutMs,
        levels,
        null,
        null,
        null);
  }

  /** Returns the assignment with a last part of its delay that may be skipped. */
  public FencingAssignment withSkippableDelay(Duration skippable) {
    return with(excludedDevices, skippable.isZero() ? null : skippable.toMillis(), operatorRequest);
  }

  /** Returns the assignment with a longer delay. The added time is skipped if the node is off. */
  public FencingAssignment postponedTo(Duration delay) {
    return new FencingAssignment(
            token,
            number,
            target,
            action,
            delay.toMillis(),
            previousFailures,
            timeoutMs,
            levels,
            excludedDevices,
            null,
            operatorRequest)
        .withSkippableDelay(skippableDelay().plus(delay.minusMillis(delayMs)));
  }

  /** Returns the assignment as one that carries out an operator's request, or none for null. */
  public FencingAssignment forOperatorRequest(@Nullable String id) {
    return with(excludedDevices, skippableDelayMs, id);
  }

  private FencingAssignment with(
      @Nullable Set<String> excluded, @Nullable Long skipped, @Nullable String request) {
    return new FencingAssignment(
        token,
        number,
        target,
        action,
        delayMs,
        previousFailures,
        timeoutMs,
        levels,
        excluded,
        skipped,
        request);
  }

  /** Returns the part of the delay that may be skipped; zero if the value is invalid. */
  public Duration skippableDelay() {
    return skippableDelayMs == null || skippableDelayMs < 0 || skippableDelayMs > delayMs
        ? Duration.ZERO
        : Duration.ofMillis(skippableDelayMs);
  }

  /** Returns how long one device may take. */
  public Duration timeout() {
    return timeoutMs > 0 ? Duration.ofMillis(timeoutMs) : Duration.ofMinutes(1);
  }

  /** Returns the request that the assigned member carries out. */
  public FencingRequest toRequest(String requester) {
    return new FencingRequest(
        target,
        FenceAgentAction.of(action).orElse(FenceAgentAction.OFF),
        requester,
        Duration.ofMillis(delayMs),
        skippableDelay(),
        timeout(),
        levels,
        Objects.requireNonNullElse(excludedDevices, Set.of()));
  }

  /**
   * Chooses the member for this attempt. A member is fenced by itself only if there is no other,
   * but is the first to unfence itself, because some agents must run on their target.
   *
   * @param members the reachable members, with the leader
   */
  public String chooseMember(
      String leader, Collection<String> members, FencingDeviceAccess access) {
    List<String> candidates = new ArrayList<>();
    if (action.equals("on") && members.contains(target)) {
      candidates.add(target);
    }
    // Each leader gives an operator's request to the same member, which then fences only once.
    Stream<String> preferred = operatorRequest == null ? Stream.of(leader) : Stream.empty();
    Stream.concat(preferred, members.stream().sorted())
        .distinct()
        .filter(member -> !member.equals(target))
        .forEach(candidates::add);
    return access.chooseExecutor(
        candidates.isEmpty() ? List.of(leader) : candidates,
        target,
        Objects.requireNonNullElse(levels, List.of()),
        previousFailures);
  }

  /** Returns the assignment for one member, without the devices that this member may not use. */
  public FencingAssignment forMember(String member, FencingDeviceAccess access) {
    // Without a banned device, an unfencing could succeed and leave the node isolated.
    Set<String> excluded = access.excludedDevices(action.equals("on") ? target : member, target);
    return with(excluded.isEmpty() ? null : excluded, skippableDelayMs, operatorRequest);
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
