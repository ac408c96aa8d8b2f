package dev.drover.daemon.simulation;

import dev.drover.daemon.simulation.Step.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/** Draws watchdog levels, losses of nodes while the device is dead, and requests for fencing. */
final class FencingMix {
  private final Dice dice;

  FencingMix(long seed) {
    dice = new Dice(new SplittableRandom(seed ^ 0xFE9CE).split());
  }

  /** Adds the level to most clusters that have enough votes for it. */
  Setup addLevel(Setup setup) {
    return setup.voterNames().size() >= 3 && dice.chance(0.8)
        ? setup.with(Setup.Feature.WATCHDOGS).with(Setup.Feature.WATCHDOG_LEVEL)
        : setup;
  }

  List<Step> steps(Setup setup, long burstStart) {
    long at = burstStart + 100L * dice.between(0, 150);
    String node = dice.pick(List.of(Step.HOST, Step.LEADER, dice.pick(setup.nodeNames())));
    List<Step> steps = new ArrayList<>();
    if (dice.chance(0.6)) {
      Kind death = dice.pick(List.of(Kind.DEVICE_FAILS, Kind.DEVICE_FAILS, Kind.DEVICE_HANGS));
      steps.add(StepGenerator.exact(at, death, node, "", 1000L * dice.between(20, 90)));
    }
    Kind cause = dice.pick(List.of(Kind.FENCE, Kind.FENCE, Kind.ISOLATE, Kind.POWER_LOSS));
    steps.add(
        StepGenerator.exact(
            at + 100, cause, node, "", cause == Kind.FENCE ? 0 : 1000L * dice.between(5, 90)));
    return steps;
  }
}
