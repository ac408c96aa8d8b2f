package dev.drover.daemon.simulation;

import dev.drover.daemon.simulation.Setup.Feature;
import dev.drover.daemon.simulation.Step.Kind;
import dev.drover.daemon.simulation.Step.Trigger;
import java.util.List;

/** Draws the node, argument and duration of single steps. */
final class StepGenerator {
  /** The times at which bursts of faults begin. The cluster has time to recover in between. */
  static final List<Long> BURST_STARTS = List.of(60_000L, 270_000L, 480_000L);

  private static final long BURST_SECONDS = 25;

  /** A fault of this duration lasts until the next burst. */
  private static final long LASTING_MILLIS = 215_000;

  private final Setup setup;
  private final Dice dice;

  StepGenerator(Setup setup, Dice dice) {
    this.setup = setup;
    this.dice = dice;
  }

  /**
   * Returns the duration of a fault that lasts until the next burst, or for ever after the last.
   */
  static long lasting(long atMillis) {
    return isInLastBurst(atMillis) ? 0 : LASTING_MILLIS;
  }

  static boolean isInLastBurst(long atMillis) {
    return atMillis >= BURST_STARTS.get(BURST_STARTS.size() - 1);
  }

  /** Returns a step without a trigger. */
  static Step exact(long at, Kind kind, String node, String argument, long durationMillis) {
    return new Step(at, Trigger.NOW, kind, node, argument, durationMillis);
  }

  Step at(long at, Trigger trigger, Kind kind, String node) {
    return new Step(at, trigger, kind, node, argument(kind, trigger), duration(kind, at));
  }

  /** Draws a step anywhere in a burst. */
  Step inBurst(long start, Kind kind) {
    Trigger trigger = dice.chance(0.55) ? Trigger.NOW : dice.pick(List.of(Trigger.values()));
    boolean isAimed = trigger != Trigger.NOW;
    String node =
        isAimed && dice.chance(0.6) ? Step.SUBJECT : dice.chance(0.3) ? Step.LEADER : anyMachine();
    return at(start + (isAimed ? 0 : dice.millis(0, BURST_SECONDS)), trigger, kind, node);
  }

  String anyMachine() {
    return dice.pick(setup.machineNames());
  }

  String argument(Kind kind, Trigger trigger) {
    return switch (kind) {
      case JUMP_CLOCK -> dice.pick(List.of("-86400", "-3600", "-30", "30", "3600", "86400"));
      case PARTITION -> anyMachine() + (dice.chance(0.3) ? "," + anyMachine() : "");
      case CUT_LINK, DROP_SENT, DROP_RECEIVED, FADE_LINK ->
          trigger == Trigger.ASSIGNMENT
              ? Step.USED_LINK
              : setup.links() > 1 && dice.chance(0.25) ? "1" : "0";
      case HANG_DISK -> dice.pick(List.of("", "all"));
      case SEPARATE -> anyMachine();
      case KILL_SERVICE, CLEANUP -> dice.pick(setup.services());
      case MOVE -> setup.has(Feature.GROUP) && dice.chance(0.4) ? "stack" : "web";
      case AGENT_FAILS, AGENT_HANGS ->
          dice.pick(List.of("start", "stop", "monitor", "promote", "demote"));
      case SET_TRANSIENT_ATTRIBUTE -> dice.pick(setup.nodeNames());
      default -> "";
    };
  }

  private long duration(Kind kind, long at) {
    long brief = dice.millis(0.1, dice.chance(0.5) ? 5 : 30);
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
          dice.chance(0.7) ? brief : lasting(at);
      case FILL_DISK,
          HANG_DISK,
          READ_ONLY_DISK,
          CRASH_LOOP,
          LOSE_PACKETS,
          BLOCK_REPLICATION,
          SEPARATE ->
          dice.chance(0.7) ? dice.millis(3, 35) : lasting(at);
      case DEVICE_FAILS, DEVICE_HANGS, DEVICE_ACTS_SILENTLY, MAINTENANCE ->
          dice.chance(0.85) ? dice.millis(3, 35) : lasting(at);
      case AGENT_FAILS, AGENT_HANGS -> dice.millis(3, 35);
      case KILL_AND_START_SLOWLY -> dice.millis(4, 16);
      case PAUSE_DAEMON, PAUSE_EVENT_LOOP -> dice.chance(0.1) ? 31_000 : brief;
      default -> 0;
    };
  }
}
