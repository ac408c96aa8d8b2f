package dev.drover.daemon.simulation;

import dev.drover.virtual.VirtualTime;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Checks the moment at which one member of a pair cuts the power of the other one, which may be
 * long after the device was asked. It reads only the state of machines, links and devices.
 */
final class PairFencingCheck {
  /** The time in which two members that reach each other again connect. */
  private static final long RECONNECT_MILLIS = 4_000;

  /** The time in which a daemon starts again after it has exited by itself. */
  private static final long RESTART_MILLIS = 6_000;

  /** A cause counts for so long, because a slow device shows an outage only after that time. */
  private static final long CAUSE_MILLIS = 14_000;

  private static final long NEVER = Integer.MIN_VALUE;

  /** When each fact about a member was last true. */
  private static final class Timeline {
    /** It had to be fenced even if it answered, for example after a failed stop. */
    private long faulty = NEVER;

    /** It was off, without a daemon, or cut off from a member that reached the device. */
    private long lost = NEVER;

    /** The other member could not hear it, for whatever reason. */
    private long unheard = NEVER;

    /** Something kept it from winning a split, or a split had just ended. */
    private long handicapped;

    private long connected;
    private long exitedByItself = NEVER;
    private boolean isSplit;
  }

  private final SimulatedCluster cluster;
  private final VirtualTime time;
  private final Map<String, Timeline> timelines = new HashMap<>();

  PairFencingCheck(SimulatedCluster cluster) {
    this.cluster = cluster;
    this.time = cluster.time;
  }

  private Timeline timeline(SimulatedMachine machine) {
    return timelines.computeIfAbsent(machine.name, first -> new Timeline());
  }

  private boolean isInPair(SimulatedMachine machine) {
    return cluster.setup.isPair()
        && cluster.nodes.list().version() == 0
        && cluster.setup.memberNames().contains(machine.name);
  }

  /** Notes that a daemon exits although no fault has hit it. In contact, it can report first. */
  void daemonExitsByItself(SimulatedMachine machine, DaemonProcess process) {
    if (!process.connections.isEmpty()) {
      timeline(machine).exitedByItself = time.millis();
    }
  }

  void observe(SimulatedMachine machine) {
    if (!isInPair(machine)) {
      return;
    }
    List<String> members = cluster.setup.memberNames();
    SimulatedMachine other =
        cluster.machine(members.get(machine.name.equals(members.get(0)) ? 1 : 0));
    Timeline timeline = timeline(machine);
    long now = time.millis();
    boolean isFaulty = cluster.fencingCheck.isFaulty(machine);
    boolean isAbsent =
        !machine.isOn() || (!machine.isRunning() && now - timeline.exitedByItself > RESTART_MILLIS);
    boolean isSplit = !cluster.network.isConnected(machine.name, other.name);
    if (isFaulty) {
      timeline.faulty = now;
    }
    if (isAbsent || (isSplit && cluster.network.reachesPowerSwitch(other.name))) {
      timeline.lost = now;
    }
    if (isAbsent || isSplit || !other.isRunning()) {
      timeline.unheard = now;
    }
    if (!canFence(machine) || (!isSplit && (timeline.isSplit || !other.isRunning()))) {
      timeline.handicapped = now;
    }
    if (!isSplit) {
      timeline.connected = now;
    }
    timeline.isSplit = isSplit;
  }

  /** Whether a member works, has its vote, and meets no other fault than the split. */
  private boolean canFence(SimulatedMachine machine) {
    return machine.isRunning()
        && !machine.process().isEnding
        && cluster.raft.hasLatestLog(machine.name)
        && cluster.network.reachesPowerSwitch(machine.name)
        && cluster.network.losses.isEmpty()
        && cluster.faults.ongoing.count() <= (cluster.network.cuts.isEmpty() ? 0 : 1);
  }

  /** Checks a call that is about to cut the power of a machine. */
  void powerCut(DaemonProcess caller, SimulatedMachine target, long askedMillis) {
    observe(target);
    // The agent of a daemon that was killed continues, and nobody can interrupt it.
    if (!isInPair(target)
        || !target.isOn()
        || caller.machine.process() != caller
        || timeline(target).faulty >= askedMillis - CAUSE_MILLIS) {
      return;
    }
    String objection = findObjection(target, askedMillis);
    if (objection != null) {
      cluster.violate(
          Violation.Guarantee.FENCING_JUSTIFIED,
          "%s cuts the power of %s, %s".formatted(caller.machine.name, target.name, objection));
    }
  }

  private @Nullable String findObjection(SimulatedMachine target, long askedMillis) {
    Timeline timeline = timeline(target);
    long wellMillis = time.millis() - timeline.unheard;
    if (wellMillis > RECONNECT_MILLIS) {
      return "which has been well and within reach for %d s".formatted(wellMillis / 1000);
    }
    if (!cluster.fencingCheck.hasPriority(target)) {
      return null;
    }
    if (timeline.lost < askedMillis - CAUSE_MILLIS) {
      return "which runs web, and was silent only while the caller had no network";
    }
    return timeline.isSplit && timeline.connected - timeline.handicapped > FencingCheck.CALM_MILLIS
        ? "which runs web, and should have won the split"
        : null;
  }
}
