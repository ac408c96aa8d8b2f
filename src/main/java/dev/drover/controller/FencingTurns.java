package dev.drover.controller;

import dev.drover.devices.FencingDevice;
import dev.drover.devices.FencingDevice.DeviceDelay;
import dev.drover.devices.FencingDeviceReader.ParsedDevice;
import dev.drover.model.DurationParser;
import dev.drover.model.config.Configuration;
import dev.drover.scheduler.conditions.ConditionContext;
import dev.drover.scheduler.conditions.SettingResolver;
import dev.drover.scheduler.facts.FencingTopologyBuilder;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * Keeps the two members of a pair from fencing each other at the same moment, while one of them
 * runs release 0.7.0. Otherwise they use {@link PairSlots}.
 *
 * <p>The rules tell each member whether to yield, which means to wait for {@code
 * priority-fencing-delay}. Both may get the same answer, because their priorities are equal or
 * their states differ. So the members use different turns, which are at least an offset apart:
 *
 * <pre>
 *                  does not yield   yields
 * first member     0                delay + offset
 * second member    offset           delay
 * </pre>
 *
 * <p>This is no rule, because it must hold whichever rules each member has.
 *
 * <p>The turns separate the first attempts. If these fail on both members, the pauses before their
 * retries can bring the turns together.
 *
 * @param delay {@code priority-fencing-delay}, in whole seconds as the rules apply it
 * @param offset zero without a delay
 */
public record FencingTurns(Duration delay, Duration offset) {
  /**
   * Covers 1 s between the members' detections, the 5 s that a member adds after a slow answer of
   * its device, and 4 s in which that device reports the status and cuts the power.
   */
  private static final Duration USUAL_OFFSET = Duration.ofSeconds(10);

  /** Returns the turns of two members in a configuration. */
  public static FencingTurns of(Configuration configuration, List<String> members, Instant now) {
    String option =
        SettingResolver.resolve(configuration.options(), ConditionContext.atTime(now))
            .getOrDefault("priority-fencing-delay", "0");
    Duration delay = Duration.ofSeconds(DurationParser.parseMillisOrZero(option) / 1000);
    if (delay.isNegative() || delay.isZero()) {
      return new FencingTurns(Duration.ZERO, Duration.ZERO);
    }
    // An operator chooses a short delay for quick devices, and a long one for slow devices.
    Duration offset = max(min(delay, USUAL_OFFSET), delay.multipliedBy(2).dividedBy(3));
    return new FencingTurns(delay, offset.plus(spreadOfDeviceDelays(configuration, members, now)));
  }

  /** Returns by how much the delays of the devices can bring two turns together. */
  private static Duration spreadOfDeviceDelays(
      Configuration configuration, List<String> members, Instant now) {
    List<Duration> delays = new ArrayList<>();
    for (ParsedDevice parsed : FencingTopologyBuilder.devices(configuration, now).toList()) {
      DeviceDelay ofDevice = parsed.device().options().delay();
      Duration ofAgent =
          Duration.ofMillis(
              DurationParser.parseMillisOrZero(
                  parsed.device().parameters().getOrDefault(FencingDevice.AGENT_DELAY, "0")));
      delays.add(ofDevice.longest().plus(ofAgent));
      members.forEach(member -> delays.add(ofDevice.shortestFor(member).plus(ofAgent)));
    }
    return delays.isEmpty()
        ? Duration.ZERO
        : Collections.max(delays).minus(Collections.min(delays));
  }

  /** Whether a member has the turns of the first one. */
  public static boolean isFirst(String member, String partner) {
    return member.compareTo(partner) < 0;
  }

  /** Whether the members take turns at all. */
  public boolean areUsed() {
    return !delay.isZero();
  }

  /** Whether a member yields, if the rules delay its fencing by some time. */
  public boolean yields(Duration planned) {
    return areUsed() && planned.compareTo(delay) >= 0;
  }

  /** Returns how long a member waits, if the rules delay its fencing by some time. */
  public Duration waitOf(boolean isFirst, Duration planned) {
    return isFirst == yields(planned) ? planned.plus(offset) : planned;
  }

  /**
   * Returns how long a member waits whose partner may use these turns or others, because a change
   * of the configuration is not committed. If it yields, it follows all turns of both.
   */
  public Duration waitDuringChange(FencingTurns other, boolean isFirst, Duration planned) {
    if (equals(other)) {
      return waitOf(isFirst, planned);
    }
    if (!yields(planned) && !other.yields(planned)) {
      return isFirst ? planned : planned.plus(min(offset, other.offset));
    }
    Duration afterAll = max(planned, max(round(), other.round()));
    return isFirst ? afterAll.plus(max(offset, other.offset)) : afterAll;
  }

  /** Returns the time after which even the last turn has had its effect. */
  public Duration round() {
    return delay.plus(offset.multipliedBy(2));
  }

  private static Duration min(Duration one, Duration other) {
    return Collections.min(List.of(one, other));
  }

  private static Duration max(Duration one, Duration other) {
    return Collections.max(List.of(one, other));
  }
}
