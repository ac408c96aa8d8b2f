package dev.drover.daemon.simulation;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Draws a story from a seed: a cluster, a mix of faults, and three bursts of them with time to
 * recover in between. Each seed uses only some kinds of faults, so that rare ones meet often. Most
 * bursts begin with an {@link Episode}.
 */
final class StoryGenerator {
  static final Duration LENGTH = Duration.ofMinutes(10);

  private static final List<Long> BURST_STARTS = List.of(60_000L, 270_000L, 480_000L);
  private static final long BURST_MILLIS = 25_000;

  /** A fault of this duration lasts until the next burst. */
  private static final long LASTING_MILLIS = 215_000;

  private static final List<Integer> MEMBER_COUNTS =
      List.of(1, 2, 2, 2, 2, 2, 2, 2, 3, 3, 3, 3, 3, 3, 3, 4, 4, 5, 6, 7);

  private final RandomGenerator random;
  private final Setup setup;
  private final @Nullable RemoteMix remoteMix;
  private final @Nullable MembersMix membersMix;

  private StoryGenerator(long seed, Set<Mix> mixes) {
    remoteMix = mixes.contains(Mix.REMOTE) ? new RemoteMix(seed) : null;
    random = new SplittableRandom(seed).split();
    int members = pick(MEMBER_COUNTS);
    Set<Setup.Feature> features = EnumSet.noneOf(Setup.Feature.class);
    for (Setup.Feature feature : EnumSet.range(Setup.Feature.WITNESS, Setup.Feature.SLOW_DISKS)) {
      double probability =
          switch (feature) {
            case TWO_LINKS -> 0.7;
            case WITNESS -> members % 2 == 0 ? 0.25 : 0;
            case WATCHDOGS -> members >= 3 || features.contains(Setup.Feature.WITNESS) ? 0.15 : 0;
            default -> 0.3;
          };
      if (!Mix.isOptional(feature) && chance(probability)) {
        features.add(feature);
      }
    }
    Setup plain = new Setup(seed, members, chance(0.3) ? 1 + random.nextInt(2) : 0, features);
    Setup withRemote = remoteMix == null ? plain : remoteMix.addNodes(plain);
    membersMix = mixes.contains(Mix.MEMBERS) ? new MembersMix(seed) : null;
    setup = membersMix == null ? withRemote : MembersMix.addSpares(withRemote);
  }

  static Story generate(long seed) {
    return generate(seed, Set.of());
  }

  static Story generate(long seed, Set<Mix> mixes) {
    return new StoryGenerator(seed, mixes).generate();
  }

  private Story generate() {
    List<Step.Kind> mix =
        Stream.generate(
                () -> pick(List.copyOf(EnumSet.range(Step.Kind.POWER_LOSS, Step.Kind.SHUT_DOWN))))
            .limit(3 + random.nextInt(8))
            .collect(Collectors.toCollection(ArrayList::new));
    // Most faults do harm only together with one of these.
    mix.add(
        pick(
            List.of(
                Step.Kind.MOVE, Step.Kind.STANDBY, Step.Kind.KILL_SERVICE, Step.Kind.SHUT_DOWN)));
    mix.add(
        pick(
            List.of(
                Step.Kind.POWER_LOSS,
                Step.Kind.ISOLATE,
                Step.Kind.KILL_DAEMON,
                Step.Kind.FADE_LINK)));
    List<Step> steps = new ArrayList<>();
    for (long start : BURST_STARTS) {
      boolean hasEpisode = chance(0.7);
      if (hasEpisode) {
        steps.addAll(episode(pick(Episode.ALL), start));
      }
      for (int count = hasEpisode ? random.nextInt(4) : 1 + random.nextInt(7); count > 0; count--) {
        steps.add(step(pick(mix), start));
      }
      if (setup.has(Setup.Feature.FENCING_OFF) && chance(0.7)) {
        setup
            .nodeNames()
            .forEach(
                node ->
                    steps.add(
                        new Step(
                            start + 40_000, Step.Trigger.NOW, Step.Kind.POWER_ON, node, "", 0)));
      }
    }
    for (long start : BURST_STARTS) {
      if (chance(0.5)) {
        steps.add(step(start, Step.Trigger.FENCING, pick(Episode.HASTY_REACTIONS), Step.LEADER));
      }
    }
    if (remoteMix != null) {
      BURST_STARTS.forEach(start -> steps.addAll(remoteMix.steps(setup, start)));
    }
    if (membersMix != null) {
      BURST_STARTS.forEach(start -> steps.addAll(membersMix.steps(setup, start)));
    }
    steps.sort(Comparator.comparingLong(Step::atMillis));
    return new Story(setup, steps);
  }

  /** Draws a cause, faults at the moments that it brings about, and an operator's reactions. */
  private List<Step> episode(Episode episode, long start) {
    String target = chance(0.6) ? episode.target() : pick(setup.machineNames());
    List<Step> steps = new ArrayList<>();
    if (chance(0.3)) {
      steps.add(step(start, Step.Trigger.NOW, Step.Kind.DEVICE_FAILS, target));
    }
    for (int count = 1 + random.nextInt(2); count > 0; count--) {
      // A later step hits a later operation of the same recovery.
      long at = start + (chance(0.6) ? 0 : 100 * random.nextLong(2, 12));
      steps.add(
          step(
              at,
              episode.trigger(),
              pick(episode.faults()),
              chance(0.8) ? Step.SUBJECT : Step.LEADER));
    }
    steps.add(step(start + 100, Step.Trigger.NOW, pick(episode.causes()), target));
    for (int count = random.nextInt(3); count > 0; count--) {
      long at = start + 100 * random.nextLong(20, 200);
      steps.add(
          step(
              at,
              Step.Trigger.NOW,
              pick(Episode.REACTIONS),
              chance(0.6) ? target : pick(setup.machineNames())));
    }
    return steps;
  }

  private Step step(long at, Step.Trigger trigger, Step.Kind kind, String node) {
    return new Step(at, trigger, kind, node, argument(kind, trigger), duration(kind, at));
  }

  private Step step(Step.Kind kind, long burstStart) {
    Step.Trigger trigger = chance(0.55) ? Step.Trigger.NOW : pick(List.of(Step.Trigger.values()));
    boolean isAimed = trigger != Step.Trigger.NOW;
    String node =
        isAimed && chance(0.6)
            ? Step.SUBJECT
            : chance(0.3) ? Step.LEADER : pick(setup.machineNames());
    long at = burstStart + (isAimed ? 0 : 100 * random.nextLong(BURST_MILLIS / 100));
    return step(at, trigger, kind, node);
  }

  private String argument(Step.Kind kind, Step.Trigger trigger) {
    return switch (kind) {
      case JUMP_CLOCK -> pick(List.of("-86400", "-3600", "-30", "30", "3600", "86400"));
      case PARTITION ->
          pick(setup.machineNames()) + (chance(0.3) ? "," + pick(setup.machineNames()) : "");
      case CUT_LINK, DROP_SENT, DROP_RECEIVED, FADE_LINK ->
          trigger == Step.Trigger.ASSIGNMENT
              ? Step.USED_LINK
              : setup.links() > 1 && chance(0.25) ? "1" : "0";
      case SEPARATE -> pick(setup.machineNames());
      case KILL_SERVICE, CLEANUP -> pick(setup.services());
      case MOVE -> setup.has(Setup.Feature.GROUP) && chance(0.4) ? "stack" : "web";
      case AGENT_FAILS, AGENT_HANGS ->
          pick(List.of("start", "stop", "monitor", "promote", "demote"));
      case SET_TRANSIENT_ATTRIBUTE -> pick(setup.nodeNames());
      default -> "";
    };
  }

  private long duration(Step.Kind kind, long at) {
    long brief = 100 * (1 + random.nextLong(chance(0.5) ? 50 : 300));
    return switch (kind) {
      case POWER_LOSS,
          ISOLATE,
          PARTITION,
          LOSE_POWER_SWITCH,
          CUT_LINK,
          DROP_SENT,
          DROP_RECEIVED,
          FADE_LINK,
          STANDBY,
          SHUT_DOWN ->
          chance(0.7)
              ? brief
              : at >= BURST_STARTS.get(BURST_STARTS.size() - 1) ? 0 : LASTING_MILLIS;
      case KILL_AND_START_SLOWLY -> 100 * random.nextLong(40, 160);
      case PAUSE_DAEMON, PAUSE_EVENT_LOOP -> chance(0.1) ? 31_000 : brief;
      case SEPARATE,
          FILL_DISK,
          LOSE_PACKETS,
          BLOCK_REPLICATION,
          DEVICE_FAILS,
          DEVICE_HANGS,
          DEVICE_ACTS_SILENTLY,
          AGENT_FAILS,
          AGENT_HANGS,
          MAINTENANCE ->
          100 * random.nextLong(30, 350);
      default -> 0;
    };
  }

  private boolean chance(double probability) {
    return random.nextDouble() < probability;
  }

  private <T> T pick(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }
}
