package dev.drover.daemon.simulation;

import dev.drover.daemon.simulation.Setup.Feature;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/** Draws the machines and the resources of a cluster. Most are pairs, or have three members. */
final class SetupGenerator {
  private SetupGenerator() {}

  static Setup draw(long seed, Dice dice) {
    int members =
        dice.chance(0.88)
            ? dice.pick(List.of(2, 2, 2, 3, 3))
            : dice.pick(List.of(1, 1, 4, 4, 4, 5, 5, 6, 7));
    Set<Feature> features = EnumSet.noneOf(Feature.class);
    for (Feature feature : Feature.values()) {
      // A further draw would change the story of every seed.
      if (feature.compareTo(Feature.CHECKS) < 0
          && dice.chance(probability(feature, members, features))) {
        features.add(feature);
      }
    }
    if (features.contains(Feature.VALIDATOR)) {
      features.removeAll(Set.of(Feature.ANTI_COLOCATION, Feature.WATCHDOGS, Feature.PROMOTABLE));
      features.add(Feature.PRIORITY_DELAY);
    }
    return new Setup(seed, members, dice.chance(0.2) ? dice.between(1, 2) : 0, features);
  }

  private static double probability(Feature feature, int members, Set<Feature> earlier) {
    return switch (feature) {
      case TWO_LINKS -> 0.6;
      case WITNESS -> members % 2 == 0 ? 0.2 : 0;
      case WATCHDOGS -> members >= 3 || earlier.contains(Feature.WITNESS) ? 0.15 : 0;
      case VALIDATOR -> members == 2 ? 0.35 : members == 3 ? 0.1 : 0;
      case ORDERED_CLONES -> 0.1;
      case RECORDINGS, NO_FENCING_RULES, NO_ORDERING_RULES -> 0;
      default -> Mix.isOptional(feature) ? 0 : 0.3;
    };
  }
}
