package dev.drover.daemon.simulation;

import dev.drover.daemon.simulation.Step.Kind;
import dev.drover.daemon.simulation.Step.Trigger;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/** Draws changes of nodes, and faults that aim at their steps. */
final class MembersMix {
  static final Set<Setup.Feature> FEATURES = Set.of(Setup.Feature.SPARE_MACHINES);

  private static final List<Kind> FAULTS =
      List.of(Kind.POWER_LOSS, Kind.ISOLATE, Kind.KILL_DAEMON, Kind.PAUSE_DAEMON);

  private final RandomGenerator random;

  MembersMix(long seed) {
    random = new SplittableRandom(seed * 31 + 7).split();
  }

  static Setup addSpares(Setup setup) {
    Set<Setup.Feature> features = new HashSet<>(setup.features());
    features.addAll(FEATURES);
    return new Setup(setup.seed(), setup.members(), setup.workers(), features);
  }

  /** Returns one or two changes for a burst of faults. */
  List<Step> steps(Setup setup, long burstStart) {
    List<String> all = Stream.concat(setup.machineNames().stream(), Setup.SPARES.stream()).toList();
    List<Step> steps = new ArrayList<>();
    for (int count = 1 + random.nextInt(2); count > 0; count--) {
      long at = burstStart + 100 * random.nextLong(-100, 250);
      String change =
          pick(List.of("add", "add", "add", "remove", "remove", "replace", "readdress", "cancel"));
      String node =
          change.equals("add")
              ? pick(List.of("m1", "p1", pick(all)))
              : pick(List.of(Step.LEADER, pick(setup.machineNames()), pick(all)));
      steps.add(new Step(at, Trigger.NOW, Kind.CHANGE_NODES, node, change, 0));
      if (random.nextBoolean()) {
        Kind fault = pick(FAULTS);
        steps.add(
            new Step(
                at - 1,
                pick(List.of(Trigger.VOTER_CHANGE, Trigger.VOTER_CHANGE, Trigger.FAULT)),
                fault,
                pick(List.of(Step.SUBJECT, Step.LEADER)),
                "",
                fault == Kind.KILL_DAEMON ? 0 : 100 * random.nextLong(10, 250)));
      }
    }
    return steps;
  }

  private <T> T pick(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }
}
