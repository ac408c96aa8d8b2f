package dev.drover.daemon.simulation;

import dev.drover.daemon.simulation.Setup.Feature;
import dev.drover.daemon.simulation.Step.Kind;
import java.util.ArrayList;
import java.util.List;

/**
 * Draws stories in which something outside the cluster starts {@code web}. With a guard, that
 * happens among all other faults. Without one, no cluster could keep such a start on an unreachable
 * node from running twice, so the other faults are only restarts of daemons.
 */
final class ForeignStartMix {
  private static final long NOTICE_MILLIS = 2_000;

  private final Dice dice;

  ForeignStartMix(Dice dice) {
    this.dice = dice;
  }

  Setup addUnit(Setup setup) {
    Setup withUnit = setup.with(Feature.UNIT);
    return setup.members() == 1 || dice.chance(0.5)
        ? withUnit.with(Feature.GUARDED_UNIT)
        : withUnit;
  }

  List<Step> steps(Setup setup) {
    List<Step> steps = new ArrayList<>();
    BurstGenerator bursts = new BurstGenerator(setup, dice);
    for (long start : StepGenerator.BURST_STARTS) {
      if (setup.has(Feature.GUARDED_UNIT)) {
        steps.addAll(bursts.draw(start));
        setup
            .nodeNames()
            .forEach(node -> steps.add(foreignStart(start + dice.millis(0, 60), node)));
      } else {
        steps.addAll(besideHealthyService(start));
      }
    }
    return steps;
  }

  private List<Step> besideHealthyService(long start) {
    long first = start + dice.millis(20, 30);
    long restart = first + dice.millis(30, 40);
    return List.of(
        StepGenerator.exact(first - 100, Kind.PROTECT, Step.HOST, "web", 0),
        foreignStart(first, Step.BYSTANDER),
        StepGenerator.exact(first + NOTICE_MILLIS, Kind.EXPECT_ABSENT, Step.BYSTANDER, "web", 0),
        StepGenerator.exact(
            restart, Kind.RESTART, dice.pick(List.of(Step.BYSTANDER, Step.LEADER)), "", 0),
        foreignStart(restart - 1_000 + dice.millis(0, 8), Step.BYSTANDER),
        StepGenerator.exact(restart + 30_000, Kind.EXPECT_ABSENT, Step.BYSTANDER, "web", 0));
  }

  private static Step foreignStart(long at, String node) {
    return StepGenerator.exact(at, Kind.FOREIGN_START, node, "web", 0);
  }
}
