package dev.drover.daemon.simulation;

import dev.drover.daemon.simulation.Setup.Feature;
import dev.drover.daemon.simulation.Step.Kind;
import dev.drover.daemon.simulation.Step.Trigger;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/**
 * Draws stories of a pair whose services are safe to run twice. Splits join the other faults.
 * Around them, an operator removes and restores the mark of {@code web}, which then stands for a
 * validator, or adds a service without a mark. Some pairs have such a service throughout.
 */
final class TwiceMix {
  private static final Set<Feature> KEPT_FEATURES =
      Set.of(
          Feature.TWO_LINKS,
          Feature.GROUP,
          Feature.ANTI_COLOCATION,
          Feature.SLOW_AGENTS,
          Feature.SNAPSHOTS,
          Feature.SLOW_DISKS,
          Feature.VALIDATOR,
          Feature.WARM_UP);

  private static final List<String> EDITS =
      List.of("unmark", "unmark", "signer", "base", "base", "prefer=n1", "parameters=2", "rename");

  /** When the validator is added to a pair that keeps it through all faults. */
  private static final long VALIDATOR_MILLIS = 30_000;

  private final Setup setup;
  private final Dice dice;

  TwiceMix(Setup setup, Dice dice) {
    this.setup = setup;
    this.dice = dice;
  }

  static Setup toMarkedPair(Setup drawn) {
    Set<Feature> features = EnumSet.of(Feature.SAFE_TWICE, Feature.NETWORK_CHECK);
    drawn.features().stream().filter(KEPT_FEATURES::contains).forEach(features::add);
    return new Setup(drawn.seed(), 2, 0, features);
  }

  List<Step> steps() {
    List<Step> steps = new ArrayList<>();
    BurstGenerator bursts = new BurstGenerator(setup, dice);
    boolean hasValidator = dice.chance(0.15);
    boolean changesMarks = !hasValidator && dice.chance(0.7);
    if (hasValidator) {
      String edit = dice.pick(List.of("unmark", "signer"));
      steps.add(StepGenerator.exact(VALIDATOR_MILLIS, Kind.CONFIGURE_FOR_GOOD, "n1", edit, 0));
    }
    for (long start : StepGenerator.BURST_STARTS) {
      if (dice.chance(0.7)) {
        steps.addAll(bursts.draw(start));
      }
      long split = start + dice.millis(0, 20);
      if (dice.chance(0.8)) {
        steps.add(split(split));
      }
      for (int count = changesMarks ? dice.between(0, 3) : 0; count > 0; count--) {
        long offset = dice.chance(0.5) ? dice.between(-300, 1_500) : dice.millis(-10, 30);
        steps.add(
            StepGenerator.exact(split + offset, Kind.CONFIGURE, anyMember(), dice.pick(EDITS), 0));
      }
    }
    return steps;
  }

  private Step split(long at) {
    long duration = dice.chance(0.3) ? dice.between(800, 3_000) : dice.millis(3, 40);
    return dice.chance(0.6)
        ? new Step(at, Trigger.NOW, Kind.SEPARATE, "n1", "n2", duration)
        : new Step(at, Trigger.NOW, Kind.ISOLATE, anyMember(), "", duration);
  }

  private String anyMember() {
    return dice.pick(setup.memberNames());
  }
}
