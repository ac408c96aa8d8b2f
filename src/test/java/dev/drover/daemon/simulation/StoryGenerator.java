package dev.drover.daemon.simulation;

import dev.drover.daemon.simulation.Setup.Feature;
import dev.drover.daemon.simulation.Step.Kind;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;

/**
 * Draws a story from a seed: a cluster, its options and their changes, and three bursts of faults
 * with time to recover in between. In some stories only a bystander has faults, and {@code web}
 * must keep running where it is.
 */
public final class StoryGenerator {
  public static final Duration LENGTH = Duration.ofMinutes(10);

  /** By this time {@code web} runs on the node on which it stays. */
  private static final long PROTECTION_MILLIS = 55_000;

  private StoryGenerator() {}

  public static Story generate(long seed) {
    return generate(seed, Set.of());
  }

  public static Story generate(long seed, Set<Mix> mixes) {
    Story story = draw(seed, mixes);
    return mixes.contains(Mix.SLOW)
        ? inOrder(story.setup(), new SlowMix(seed).addTo(story))
        : story;
  }

  private static Story draw(long seed, Set<Mix> mixes) {
    Dice dice = new Dice(new SplittableRandom(seed).split());
    if (mixes.contains(Mix.SIGNER) || mixes.contains(Mix.CLOCKS)) {
      SignerMix signerMix = new SignerMix(seed, dice);
      return inOrder(
          signerMix.setup,
          mixes.contains(Mix.CLOCKS) ? signerMix.stepsWithWrongClocks() : signerMix.steps());
    }
    Setup setup = SetupGenerator.draw(seed, dice);
    if (mixes.isEmpty() && setup.members() > 1 && dice.chance(0.12)) {
      return withBystander(setup, dice);
    }
    if (mixes.contains(Mix.WARM)) {
      setup = setup.with(Feature.WARM_UP);
    }
    if (mixes.contains(Mix.TWICE)) {
      Setup pair = TwiceMix.toMarkedPair(setup);
      return inOrder(pair, new TwiceMix(pair, dice).steps());
    }
    OutageGenerator outages = new OutageGenerator(seed);
    setup = outages.addRetryingDevice(setup);
    if (mixes.contains(Mix.LATE)) {
      setup = setup.with(Feature.RETRYING_DEVICE).with(Feature.LATE_DEVICE);
      setup = setup.isPair() ? setup.with(Feature.PRIORITY_DELAY) : setup;
    }
    RemoteMix remoteMix = new RemoteMix(seed);
    MembersMix membersMix = new MembersMix(seed);
    if (mixes.contains(Mix.REMOTE)) {
      setup = remoteMix.addNodes(setup);
    }
    FencingMix fencingMix = new FencingMix(seed);
    if (mixes.contains(Mix.FENCING)) {
      setup = fencingMix.addLevel(setup);
    }
    if (mixes.contains(Mix.MEMBERS)) {
      setup = MembersMix.addSpares(setup);
    }
    if (mixes.contains(Mix.PATIENCE)) {
      setup = setup.with(Feature.NODE_TIMEOUT);
    }
    if (mixes.contains(Mix.CHECKS)) {
      setup = setup.with(Feature.CHECKS);
      setup = seed % 2 == 0 ? setup.with(Feature.READY_SPARES) : setup;
    }
    if (mixes.contains(Mix.FOREIGN)) {
      ForeignStartMix foreignMix = new ForeignStartMix(dice);
      setup = foreignMix.addUnit(setup);
      return inOrder(setup, foreignMix.steps(setup));
    }
    List<Step> steps = new ArrayList<>(new ConfigurationGenerator(setup, dice).draw());
    BurstGenerator bursts = new BurstGenerator(setup, dice);
    for (long start : StepGenerator.BURST_STARTS) {
      steps.addAll(bursts.draw(start));
      steps.addAll(outages.steps(start));
      if (mixes.contains(Mix.CHECKS)) {
        steps.add(SimulatedRequests.hang(seed, start));
      }
      if (mixes.contains(Mix.REMOTE)) {
        steps.addAll(remoteMix.steps(setup, start));
      }
      if (mixes.contains(Mix.FENCING)) {
        steps.addAll(fencingMix.steps(setup, start));
      }
      if (mixes.contains(Mix.MEMBERS)) {
        steps.addAll(membersMix.steps(setup, start));
      }
    }
    return inOrder(setup, steps);
  }

  private static Story withBystander(Setup drawn, Dice dice) {
    // Unless the delay favours the member that runs web, either one of a pair may fence the rest.
    Setup setup =
        drawn.isPair()
            ? new Setup(drawn.seed(), 2, 0, drawn.features()).with(Feature.PRIORITY_DELAY)
            : drawn;
    List<Step> steps = new ArrayList<>();
    steps.add(StepGenerator.exact(PROTECTION_MILLIS, Kind.PROTECT, Step.HOST, "web", 0));
    BurstGenerator bursts = new BurstGenerator(setup, dice);
    StepGenerator.BURST_STARTS.forEach(start -> steps.addAll(bursts.ofBystander(start)));
    return inOrder(setup, steps);
  }

  private static Story inOrder(Setup setup, List<Step> steps) {
    return new Story(
        setup, steps.stream().sorted(Comparator.comparingLong(Step::atMillis)).toList());
  }
}
