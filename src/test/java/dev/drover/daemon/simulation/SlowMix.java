package dev.drover.daemon.simulation;

import dev.drover.daemon.simulation.Step.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/** Draws syncs of 0.3 to 4 s that last through a burst of faults, and slow restarts of daemons. */
final class SlowMix {
  private final Dice dice;

  SlowMix(long seed) {
    dice = new Dice(new SplittableRandom(seed ^ 0x5105L).split());
  }

  /** Returns the steps of a story together with those of this mix. */
  List<Step> addTo(Story story) {
    List<Step> steps = new ArrayList<>(story.steps());
    for (long start : StepGenerator.BURST_STARTS) {
      long at = start - 10_000 + dice.millis(0, 15);
      long duration = dice.millis(20, 70);
      boolean areAllSlow = dice.chance(0.6);
      int maxMillis = dice.pick(List.of(1000, 2500, 4000));
      for (String machine : story.setup().machineNames()) {
        if (areAllSlow || dice.chance(0.5)) {
          String millis = Integer.toString(dice.between(300, maxMillis));
          steps.add(StepGenerator.exact(at, Kind.SLOW_SYNCS, machine, millis, duration));
        }
      }
      if (dice.chance(0.3)) {
        String node = dice.pick(story.setup().nodeNames());
        String seconds = Integer.toString(dice.between(5, 35));
        steps.add(
            StepGenerator.exact(start + dice.millis(0, 10), Kind.RESTART_SLOWLY, node, seconds, 0));
      }
    }
    return steps;
  }
}
