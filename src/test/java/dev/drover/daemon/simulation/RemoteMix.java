package dev.drover.daemon.simulation;

import dev.drover.daemon.simulation.Setup.Feature;
import dev.drover.daemon.simulation.Step.Kind;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;

/** Draws remote and guest nodes, and the steps that aim at them and at their resources. */
final class RemoteMix {
  static final Set<Feature> FEATURES =
      Set.of(
          Feature.REMOTE_NODE,
          Feature.RECONNECT_INTERVAL,
          Feature.GUEST_NODE,
          Feature.LIVE_MIGRATION);

  private static final List<Kind> FAULTS =
      List.of(
          Kind.POWER_LOSS,
          Kind.POWER_LOSS,
          Kind.ISOLATE,
          Kind.KILL_DAEMON,
          Kind.PAUSE_DAEMON,
          Kind.RESTART,
          Kind.SHUT_DOWN,
          Kind.STANDBY,
          Kind.MAINTENANCE);

  private final RandomGenerator random;

  RemoteMix(long seed) {
    random = new SplittableRandom(~seed).split();
  }

  /** Returns a setup with a remote node, a guest node, or both. */
  Setup addNodes(Setup setup) {
    Set<Feature> features = new HashSet<>(setup.features());
    int choice = random.nextInt(3);
    if (choice != 0) {
      features.add(Feature.REMOTE_NODE);
      if (random.nextInt(3) == 0) {
        features.add(Feature.RECONNECT_INTERVAL);
      }
    }
    if (choice != 1) {
      features.add(Feature.GUEST_NODE);
      if (random.nextInt(3) == 0) {
        features.add(Feature.LIVE_MIGRATION);
      }
    }
    return new Setup(
        setup.seed(), setup.members(), Math.max(setup.workers(), choice == 2 ? 2 : 1), features);
  }

  /** Returns up to three steps for a burst of faults. */
  List<Step> steps(Setup setup, long burstStart) {
    List<String> resources = new ArrayList<>(setup.connections());
    List<String> targets = new ArrayList<>(setup.connections());
    if (setup.has(Feature.GUEST_NODE)) {
      resources.add(Setup.VM);
      targets.add(Step.HYPERVISOR);
    }
    List<Step> steps = new ArrayList<>();
    for (int count = random.nextInt(4); count > 0; count--) {
      long at = burstStart + 100 * random.nextLong(200);
      Step.Trigger trigger =
          random.nextInt(3) == 0
              ? pick(List.of(Step.Trigger.OPERATION, Step.Trigger.FAULT, Step.Trigger.FENCING))
              : Step.Trigger.NOW;
      String member = pick(setup.memberNames());
      steps.add(
          switch (random.nextInt(8)) {
            case 0, 1 -> new Step(at, trigger, Kind.CLEANUP, member, pick(resources), 0);
            case 2 -> new Step(at, trigger, Kind.MOVE, member, pick(resources), 0);
            case 3 -> new Step(at, trigger, Kind.KILL_SERVICE, member, Setup.VM, 0);
            default ->
                new Step(
                    at, trigger, pick(FAULTS), pick(targets), "", 100 * random.nextLong(10, 300));
          });
    }
    return steps;
  }

  private <T> T pick(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }
}
