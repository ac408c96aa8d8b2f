package dev.drover.daemon.simulation;

import dev.drover.daemon.simulation.Step.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/** Draws outages of the only switch, and fencing devices that are slow or retry. */
final class OutageGenerator {
  private final Dice dice;

  OutageGenerator(long seed) {
    dice = new Dice(new SplittableRandom(seed ^ 0x5717C4).split());
  }

  Setup addRetryingDevice(Setup setup) {
    return dice.chance(0.4) ? setup.with(Setup.Feature.RETRYING_DEVICE) : setup;
  }

  List<Step> steps(long burstStart) {
    List<Step> steps = new ArrayList<>();
    if (dice.chance(0.1)) {
      String seconds = String.valueOf(dice.between(1, 5));
      steps.add(StepGenerator.exact(burstStart, Kind.DEVICE_IS_SLOW, Step.HOST, seconds, 60_000));
    }
    if (dice.chance(0.1)) {
      Step first = outage(burstStart + dice.millis(0, 15));
      steps.add(first);
      // A switch that boots may bring its ports up twice.
      if (dice.chance(0.3)) {
        steps.add(outage(first.atMillis() + first.durationMillis() + dice.millis(0.1, 5)));
      }
    }
    return steps;
  }

  private Step outage(long at) {
    return StepGenerator.exact(at, Kind.SWITCH_OUTAGE, Step.HOST, "", dice.millis(1, 40));
  }
}
