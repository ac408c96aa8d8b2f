package dev.drover.daemon.simulation;

import static dev.drover.daemon.simulation.StepGenerator.exact;

import dev.drover.daemon.simulation.Setup.Feature;
import dev.drover.daemon.simulation.Step.Kind;
import dev.drover.daemon.simulation.Step.Trigger;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.stream.Stream;

/**
 * Draws bursts of faults. Each seed uses only some kinds of faults, so that rare ones meet often.
 */
final class BurstGenerator {
  private static final List<Kind> KINDS =
      Stream.concat(
              EnumSet.range(Kind.POWER_LOSS, Kind.SHUT_DOWN).stream(),
              Stream.of(
                  Kind.HANG_DISK,
                  Kind.READ_ONLY_DISK,
                  Kind.DAMAGE_SNAPSHOT,
                  Kind.CRASH_LOOP,
                  Kind.DECISION_THROWS))
          .toList();

  /** The faults of one machine that are no reason to disturb a service on another one. */
  private static final List<Kind> BYSTANDER_FAULTS =
      Stream.concat(
              OngoingFaults.IMPAIRMENTS.stream(),
              Stream.of(
                  Kind.POWER_LOSS,
                  Kind.KILL_DAEMON,
                  Kind.KILL_AND_START_SLOWLY,
                  Kind.PAUSE_DAEMON,
                  Kind.PAUSE_EVENT_LOOP,
                  Kind.WIPE_DISK,
                  Kind.DAMAGE_SNAPSHOT,
                  Kind.JUMP_CLOCK,
                  Kind.ISOLATE,
                  Kind.CUT_LINK,
                  Kind.DROP_SENT,
                  Kind.DROP_RECEIVED,
                  Kind.RESTART,
                  Kind.SHUT_DOWN,
                  Kind.CLEANUP,
                  Kind.SET_ATTRIBUTE))
          .toList();

  private final Setup setup;
  private final Dice dice;
  private final StepGenerator steps;
  private final List<Kind> kinds = new ArrayList<>();

  BurstGenerator(Setup setup, Dice dice) {
    this.setup = setup;
    this.dice = dice;
    this.steps = new StepGenerator(setup, dice);
    for (int count = dice.between(3, 10); count > 0; count--) {
      kinds.add(dice.pick(KINDS));
    }
    // Most faults do harm only together with one of these.
    kinds.add(dice.pick(List.of(Kind.MOVE, Kind.STANDBY, Kind.KILL_SERVICE, Kind.SHUT_DOWN)));
    kinds.add(dice.pick(List.of(Kind.POWER_LOSS, Kind.ISOLATE, Kind.KILL_DAEMON, Kind.FADE_LINK)));
  }

  List<Step> draw(long start) {
    List<Step> burst = new ArrayList<>();
    if (setup.members() > 1 && dice.chance(0.12)) {
      burst.addAll(impairment(start));
    } else if (setup.isPair() && dice.chance(StepGenerator.isInLastBurst(start) ? 0.3 : 0.1)) {
      burst.addAll(lossOfBoth(start));
    } else {
      burst.addAll(mixed(start));
    }
    if (setup.has(Feature.FENCING_OFF) && dice.chance(0.7)) {
      setup
          .nodeNames()
          .forEach(node -> burst.add(exact(start + 40_000, Kind.POWER_ON, node, "", 0)));
    }
    if (!StepGenerator.isInLastBurst(start) && dice.chance(0.3)) {
      burst.add(exact(start + dice.millis(45, 55), Kind.FOLLOW_STATUS, Step.LEADER, "", 0));
    }
    return burst;
  }

  /** Draws faults that hit only a member that does not run {@code web}. */
  List<Step> ofBystander(long start) {
    List<Step> burst = new ArrayList<>();
    for (int count = dice.between(1, 4); count > 0; count--) {
      burst.add(
          steps.at(
              start + dice.millis(0, 25),
              Trigger.NOW,
              dice.pick(BYSTANDER_FAULTS),
              Step.BYSTANDER));
    }
    return burst;
  }

  private List<Step> mixed(long start) {
    List<Step> burst = new ArrayList<>();
    boolean hasEpisode = dice.chance(0.7);
    if (hasEpisode) {
      burst.addAll(episode(dice.pick(Episode.ALL), start));
    }
    for (int count = hasEpisode ? dice.between(0, 3) : dice.between(1, 7); count > 0; count--) {
      burst.add(steps.inBurst(start, dice.pick(kinds)));
    }
    if (dice.chance(0.5)) {
      burst.add(steps.at(start, Trigger.FENCING, dice.pick(Episode.HASTY_REACTIONS), Step.LEADER));
    }
    if (dice.chance(0.25)) {
      burst.addAll(agentFailures(start));
    }
    return burst;
  }

  /** Draws a cause, faults at the moments that it brings about, and an operator's reactions. */
  private List<Step> episode(Episode episode, long start) {
    String target = dice.chance(0.6) ? episode.target() : steps.anyMachine();
    List<Step> burst = new ArrayList<>();
    if (dice.chance(0.3)) {
      burst.add(steps.at(start, Trigger.NOW, Kind.DEVICE_FAILS, target));
    }
    for (int count = dice.between(1, 2); count > 0; count--) {
      // A later step hits a later operation of the same recovery.
      long at = start + (dice.chance(0.6) ? 0 : dice.millis(0.2, 1.1));
      burst.add(
          steps.at(
              at,
              episode.trigger(),
              dice.pick(episode.faults()),
              dice.chance(0.8) ? Step.SUBJECT : Step.LEADER));
    }
    burst.add(steps.at(start + 100, Trigger.NOW, dice.pick(episode.causes()), target));
    if (dice.chance(0.08)) {
      burst.add(exact(start + 200, Kind.DECISION_THROWS, target, "", 0));
    }
    for (int count = dice.between(0, 2); count > 0; count--) {
      burst.add(
          steps.at(
              start + dice.millis(2, 20),
              Trigger.NOW,
              dice.pick(Episode.REACTIONS),
              dice.chance(0.6) ? target : steps.anyMachine()));
    }
    return burst;
  }

  /** Makes promotions or demotions fail during a switchover, or kills {@code web} repeatedly. */
  private List<Step> agentFailures(long start) {
    List<Step> burst = new ArrayList<>();
    if (setup.has(Feature.PROMOTABLE)) {
      Kind kind = dice.chance(0.7) ? Kind.AGENT_FAILS : Kind.AGENT_HANGS;
      String task = dice.pick(List.of("promote", "demote"));
      setup.nodeNames().stream()
          .filter(node -> dice.chance(0.8))
          .forEach(node -> burst.add(exact(start, kind, node, task, dice.millis(3, 25))));
      burst.add(exact(start + 100, Kind.STANDBY, Step.PRIMARY, "", dice.millis(5, 25)));
    } else {
      for (int count = dice.between(0, 2); count >= 0; count--) {
        burst.add(exact(start + 14_000L * count, Kind.KILL_SERVICE, Step.HOST, "web", 0));
      }
    }
    return burst;
  }

  /** Impairs one member for long, and gives the cluster something to recover from meanwhile. */
  private List<Step> impairment(long start) {
    String member = dice.pick(List.of(Step.LEADER, Step.HOST, dice.pick(setup.memberNames())));
    long at = start + 10_000;
    Kind kind = dice.pick(List.copyOf(OngoingFaults.IMPAIRMENTS));
    return List.of(
        exact(at, kind, member, steps.argument(kind, Trigger.NOW), StepGenerator.lasting(at)),
        exact(at + dice.millis(0, 25), Kind.KILL_SERVICE, Step.HOST, "web", 0));
  }

  /** Takes one of a pair away, and the other one or its log before or just after its return. */
  private List<Step> lossOfBoth(long start) {
    String first = dice.pick(setup.memberNames());
    String second = first.equals("n1") ? "n2" : "n1";
    long absence = dice.millis(15, 45);
    long lossAt = start + absence + dice.millis(-10, 10);
    List<Step> burst = new ArrayList<>();
    burst.add(
        exact(start, dice.pick(List.of(Kind.SHUT_DOWN, Kind.POWER_LOSS)), first, "", absence));
    burst.add(exact(lossAt - 1_000, Kind.SET_ATTRIBUTE, second, "", 0));
    if (dice.chance(0.3)) {
      burst.add(exact(start + absence, Kind.BLOCK_REPLICATION, first, "", 20_000));
    }
    burst.add(
        dice.chance(0.6)
            ? exact(lossAt, Kind.POWER_LOSS, second, "", StepGenerator.lasting(start))
            : exact(
                lossAt, dice.pick(List.of(Kind.WIPE_DISK, Kind.DAMAGE_SNAPSHOT)), second, "", 0));
    return burst;
  }
}
