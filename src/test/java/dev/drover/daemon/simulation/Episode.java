package dev.drover.daemon.simulation;

import static dev.drover.daemon.simulation.Step.Kind.CLEANUP;
import static dev.drover.daemon.simulation.Step.Kind.CONFIRM_OFF;
import static dev.drover.daemon.simulation.Step.Kind.CUT_LINK;
import static dev.drover.daemon.simulation.Step.Kind.DEVICE_HANGS;
import static dev.drover.daemon.simulation.Step.Kind.DROP_SENT;
import static dev.drover.daemon.simulation.Step.Kind.FADE_LINK;
import static dev.drover.daemon.simulation.Step.Kind.ISOLATE;
import static dev.drover.daemon.simulation.Step.Kind.KILL_AND_START_SLOWLY;
import static dev.drover.daemon.simulation.Step.Kind.KILL_DAEMON;
import static dev.drover.daemon.simulation.Step.Kind.KILL_SERVICE;
import static dev.drover.daemon.simulation.Step.Kind.LOSE_PACKETS;
import static dev.drover.daemon.simulation.Step.Kind.MOVE;
import static dev.drover.daemon.simulation.Step.Kind.PARTITION;
import static dev.drover.daemon.simulation.Step.Kind.PAUSE_DAEMON;
import static dev.drover.daemon.simulation.Step.Kind.POWER_LOSS;
import static dev.drover.daemon.simulation.Step.Kind.RESTART;
import static dev.drover.daemon.simulation.Step.Kind.SHUT_DOWN;
import static dev.drover.daemon.simulation.Step.Kind.STANDBY;
import static dev.drover.daemon.simulation.Step.Kind.WIPE_DISK;

import java.util.List;

/**
 * A way to bring about a trigger, and the faults that do most harm then.
 *
 * @param causes steps that lead to the trigger
 * @param target the node of the cause, unless any node is drawn
 * @param faults what happens at the trigger
 */
record Episode(
    Step.Trigger trigger, List<Step.Kind> causes, String target, List<Step.Kind> faults) {
  private static final List<Step.Kind> MOVES = List.of(STANDBY, SHUT_DOWN, KILL_SERVICE, MOVE);

  static final List<Episode> ALL =
      List.of(
          new Episode(
              Step.Trigger.ASSIGNMENT,
              MOVES,
              Step.HOST,
              List.of(FADE_LINK, CUT_LINK, DROP_SENT, LOSE_PACKETS, ISOLATE)),
          new Episode(
              Step.Trigger.OPERATION, MOVES, Step.HOST, List.of(KILL_DAEMON, ISOLATE, POWER_LOSS)),
          new Episode(
              Step.Trigger.ELECTION,
              List.of(KILL_DAEMON, ISOLATE, PAUSE_DAEMON, SHUT_DOWN),
              Step.LEADER,
              List.of(POWER_LOSS, PAUSE_DAEMON, PARTITION, KILL_DAEMON)),
          new Episode(
              Step.Trigger.FENCING,
              List.of(ISOLATE, POWER_LOSS, WIPE_DISK),
              Step.HOST,
              List.of(PAUSE_DAEMON, KILL_DAEMON, DEVICE_HANGS, ISOLATE)),
          new Episode(
              Step.Trigger.VOTER_CHANGE,
              List.of(WIPE_DISK, SHUT_DOWN),
              Step.HOST,
              List.of(POWER_LOSS, ISOLATE, KILL_DAEMON)),
          new Episode(
              Step.Trigger.DAEMON_START,
              List.of(KILL_AND_START_SLOWLY, RESTART, WIPE_DISK),
              Step.HOST,
              List.of(KILL_DAEMON, POWER_LOSS, FADE_LINK)));

  /** What an operator tries while the cluster is still recovering. */
  static final List<Step.Kind> REACTIONS =
      List.of(MOVE, STANDBY, CLEANUP, CLEANUP, RESTART, KILL_DAEMON, CONFIRM_OFF);

  /** What an operator tries who does not wait for the end of a fencing. */
  static final List<Step.Kind> HASTY_REACTIONS = List.of(CLEANUP, CLEANUP, CLEANUP, MOVE, STANDBY);
}
