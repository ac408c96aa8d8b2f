package dev.drover.controller.transition;

import dev.drover.model.plan.Action;
import java.time.Duration;

/**
 * The target, action and delay of a planned fencing action.
 *
 * @param target the name of the node; empty if the action has none
 * @param action {@code off}, {@code reboot} or {@code on}
 * @param delay how long to wait before fencing, in addition to the delays of devices
 * @param skippableDelay the last part of the delay, which is skipped once the node is reported off
 */
public record FencingActionDetails(
    String target, String action, Duration delay, Duration skippableDelay) {
  /** Returns {@code unfencing} for switching a node on, and {@code fencing} for anything else. */
  public static String nameOf(String action) {
    return action.equals("on") ? "unfencing" : "fencing";
  }

  /** Reads the details from an action's parameters. */
  public static FencingActionDetails of(Action action) {
    return new FencingActionDetails(
        action.node() == null ? "" : action.node(),
        action.parameters().getOrDefault("stonith_action", "off"),
        readSeconds(action, Action.FENCING_DELAY),
        readSeconds(action, Action.SKIPPABLE_FENCING_DELAY));
  }

  /** Returns the same fencing with one and a half times the delay. */
  public FencingActionDetails longerByHalf() {
    Duration half = delay.dividedBy(2);
    return new FencingActionDetails(
        target,
        action,
        delay.plus(half),
        skippableDelay.isZero() ? skippableDelay : skippableDelay.plus(half));
  }

  private static Duration readSeconds(Action action, String parameter) {
    String seconds = action.parameters().getOrDefault(parameter, "0");
    return seconds.matches("\\d{1,6}")
        ? Duration.ofSeconds(Long.parseLong(seconds))
        : Duration.ZERO;
  }
}
