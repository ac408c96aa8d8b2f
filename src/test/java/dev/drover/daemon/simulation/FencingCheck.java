package dev.drover.daemon.simulation;

import dev.drover.controller.transition.RequestedFencing;
import dev.drover.model.status.NodeFlag;
import dev.drover.transport.peer.PeerRole;
import dev.drover.transport.peer.SiteConfiguration;
import dev.drover.virtual.VirtualTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Checks that a node had a cause to be fenced when the device was asked: it was off, cut off from a
 * member, without a daemon or a log, or it had failed to stop a service. {@link PairFencingCheck}
 * is stricter for the members of a pair.
 */
public final class FencingCheck {
  static final Duration INTERVAL = Duration.ofMillis(250);

  /** The time in which a node that is well again connects and reports. */
  private static final long RETURN_MILLIS = 8_000;

  /** A daemon's absence is excused only if nothing else has happened for so long. */
  static final long CALM_MILLIS = 45_000;

  /** The delay of {@link Setup.Feature#PRIORITY_DELAY}, less the inaccuracy of observations. */
  private static final long PRIORITY_DELAY_MILLIS = 14_000;

  /** The 5 s that a daemon on a bad disk may stand still, less the inaccuracy of observations. */
  private static final long BAD_DISK_PATIENCE_MILLIS = 4_000;

  /** The timeout of {@link Setup.Feature#NODE_TIMEOUT}, less the inaccuracy of observations. */
  private static final long NODE_TIMEOUT_MILLIS = 18_000;

  private static final SiteConfiguration.Timeouts PATIENCE = SiteConfiguration.Timeouts.DEFAULT;

  /** The time in which a daemon did not run although its machine did. */
  private static final class Absence {
    private final long sinceMillis;
    private long portOpenMillis;
    private boolean hasEnded;

    Absence(long sinceMillis) {
      this.sinceMillis = sinceMillis;
    }
  }

  private record Request(String node, long bootMillis) {}

  final PairFencingCheck pair;
  final AnnouncedRestarts announcedRestarts;

  private final List<Request> requests = new ArrayList<>();
  private final SimulatedCluster cluster;
  private final VirtualTime time;
  private final Map<String, Long> lastCauses = new HashMap<>();
  private final Map<String, Long> lastBreakages = new HashMap<>();
  private final Map<String, Long> lastDisturbances = new HashMap<>();
  private final Map<String, List<Absence>> absences = new HashMap<>();
  private final Set<String> runningMachines = new HashSet<>();

  private final Map<String, Long> healthySince = new HashMap<>();
  private final Map<String, Long> delayEnds = new HashMap<>();
  private final Set<String> startedDaemons = new HashSet<>();
  private final Map<List<String>, Long> lastRequests = new HashMap<>();

  /** When the first machine was disturbed after a calm time. */
  private long unrestSinceMillis;

  /** When a machine last had another cause than its silence. */
  private final Map<String, Long> lastUrgentCauses = new HashMap<>();

  FencingCheck(SimulatedCluster cluster) {
    this.cluster = cluster;
    this.time = cluster.time;
    this.announcedRestarts = new AnnouncedRestarts(cluster);
    this.pair = new PairFencingCheck(cluster);
  }

  /** Notes which machines have a cause now. */
  void observe() {
    for (SimulatedMachine machine : cluster.machines()) {
      if (!cluster.nodes.isListed(machine)) {
        continue;
      }
      // The cluster learns of a reboot only from the next daemon.
      if (machine.isRunning()) {
        requests.removeIf(request ->
            request.node.equals(machine.name) && request.bootMillis != machine.bootMillis);
      }
      boolean isUrgent = hasUrgentCause(machine);
      if (isUrgent) {
        lastUrgentCauses.put(machine.name, time.millis());
      }
      boolean isBroken = isUrgent || !machine.isOn() || isCutOff(machine) || isStranded(machine);
      observeProtection(machine, isBroken);
      pair.observe(machine);
      announcedRestarts.observe(machine, isBroken);
      if (isBroken) {
        lastBreakages.put(machine.name, time.millis());
      }
      if (isBroken || !machine.isRunning()) {
        if (lastDisturbances.values().stream()
            .allMatch(last -> time.millis() - last > CALM_MILLIS)) {
          unrestSinceMillis = time.millis();
        }
        lastDisturbances.put(machine.name, time.millis());
      }
      // A daemon that exits again at once may have sent no heartbeat.
      if (!machine.isRunning()) {
        runningMachines.remove(machine.name);
      } else if (!runningMachines.add(machine.name)) {
        absences.remove(machine.name);
      }
      if (isBroken
          || (!machine.isRunning()
              && (!isExcused(machine) || cluster.history.wasShutDownInMaintenance(machine.name)))) {
        lastCauses.put(machine.name, time.millis());
      }
    }
  }

  private boolean hasUrgentCause(SimulatedMachine machine) {
    return isFaulty(machine) || lacksLog(machine);
  }

  /** Whether a machine may be fenced although it answers. Without a vote, it needs no log. */
  boolean isFaulty(SimulatedMachine machine) {
    return machine.services.hasFailedToStop()
        || isRequested(machine)
        || hasFailureThatFences(machine)
        || machine.cannotWork()
        || isFencedWithoutQuorum(machine)
        || (lacksLog(machine) && cluster.raft.hasVote(machine.name));
  }

  /** Whether a machine has only been silent, and for less than the node timeout. */
  private boolean isWithinNodeTimeout(SimulatedMachine machine) {
    return cluster.setup.has(Setup.Feature.NODE_TIMEOUT)
        && time.millis() - unrestSinceMillis < NODE_TIMEOUT_MILLIS
        && lastUrgentCauses.getOrDefault(machine.name, 0L) < unrestSinceMillis
        && machine.isOn()
        && !cluster.history.wasShutDownInMaintenance(machine.name)
        && !hasUrgentCause(machine);
  }

  /** Notes since when a machine has run {@code web} in a healthy pair, and when that has ended. */
  private void observeProtection(SimulatedMachine machine, boolean isBroken) {
    if (!machine.services.runs("web") || !machine.isRunning()) {
      healthySince.remove(machine.name);
      delayEnds.remove(machine.name);
    } else if (!isBroken && cluster.partitions.elected().isPresent()) {
      healthySince.putIfAbsent(machine.name, time.millis());
    } else {
      Long since = healthySince.remove(machine.name);
      if (since != null && time.millis() - since > CALM_MILLIS) {
        delayEnds.put(machine.name, time.millis() + PRIORITY_DELAY_MILLIS);
      }
    }
  }

  /** Whether a member of a pair has run {@code web} for long, so that the delay favours it. */
  boolean hasPriority(SimulatedMachine machine) {
    return cluster.setup.has(Setup.Feature.PRIORITY_DELAY)
        && cluster.setup.isPair()
        && cluster.nodes.list().version() == 0
        && cluster.setup.memberNames().contains(machine.name)
        && cluster.changes.millisSinceFileChange() > CALM_MILLIS
        && cluster.changes.file().wants("web")
        && cluster.changes.file().manages("web")
        && delayEnds.containsKey(machine.name);
  }

  /** Whether the other one of a pair must still wait, because a machine runs {@code web}. */
  private boolean isProtectedByPriority(SimulatedMachine machine) {
    return hasPriority(machine)
        && isCutOff(machine)
        && !isRequested(machine)
        && !hasFailureThatFences(machine)
        && time.millis() < delayEnds.getOrDefault(machine.name, 0L);
  }

  /**
   * Notes that an operator asks for the fencing of a machine in its present boot, and returns what
   * notes a refusal.
   */
  Runnable requested(String node) {
    Request request = new Request(node, cluster.machine(node).bootMillis);
    requests.add(request);
    return () -> requests.remove(request);
  }

  private boolean isRequested(SimulatedMachine machine) {
    return requests.stream().anyMatch(request -> request.node.equals(machine.name))
        && !isRequestWithdrawn(machine.name);
  }

  private boolean isRequestWithdrawn(String name) {
    return cluster.partitions.elected().isPresent()
        && cluster.machines().stream()
            .filter(machine -> !cluster.raft.entriesOf(machine.name).isEmpty())
            .map(machine -> cluster.logs.replay(machine.name).state())
            .flatMap(stored -> stored.status().findNode(name).stream())
            .allMatch(node ->
                node.has(NodeFlag.FENCING_REQUESTED)
                    && !node.attributes().containsKey(RequestedFencing.ATTRIBUTE));
  }

  boolean hasFailureThatFences(SimulatedMachine machine) {
    return cluster.changes.file().mayFence() && machine.services.hasWebFailed;
  }

  private boolean isFencedWithoutQuorum(SimulatedMachine machine) {
    return cluster.changes.file().option("no-quorum-policy", "stop").equals("fence")
        && machine.site.role() == PeerRole.MEMBER
        && cluster.partitions.elected().isEmpty();
  }

  private boolean isCutOff(SimulatedMachine machine) {
    return !(cluster.network.cuts.isEmpty() && cluster.network.losses.isEmpty())
        && cluster.nodes.memberNames().stream()
            .anyMatch(member ->
                !member.equals(machine.name) && !cluster.network.isConnected(member, machine.name));
  }

  private boolean isStranded(SimulatedMachine machine) {
    return cluster.nodes.list().version() > 0
        && cluster.partitions.isStranded(
            machine,
            cluster.machines().stream()
                .filter(SimulatedMachine::isRunning)
                .filter(cluster.nodes::isListed)
                .toList());
  }

  private boolean lacksLog(SimulatedMachine machine) {
    // A member that is being removed may lose its log before its vote.
    boolean isOneOfTwo =
        cluster.nodes.voterNames().size() == 2 && cluster.nodes.memberNames().size() == 2;
    return (cluster.nodes.isPair() || isOneOfTwo)
        && machine.site.role() == PeerRole.MEMBER
        && (!cluster.raft.hasLatestLog(machine.name)
            || cluster.raft.stalledVoters.contains(machine.name));
  }

  /** Returns whether a daemon is still within the time that the manual gives it to return. */
  private boolean isExcused(SimulatedMachine machine) {
    List<Absence> begun = absences.computeIfAbsent(machine.name, first -> new ArrayList<>());
    if (startedDaemons.remove(machine.name) || begun.isEmpty()) {
      begun.add(new Absence(time.millis()));
    }
    return begun.stream().allMatch(absence -> isExcused(machine, absence));
  }

  /**
   * Notes that a daemon has started. If it exits at once, another absence begins for those who
   * heard it.
   */
  void daemonStarted(String name) {
    startedDaemons.add(name);
    announcedRestarts.daemonStarted(name);
  }

  private boolean isExcused(SimulatedMachine machine, Absence absence) {
    DaemonProcess process = machine.process();
    long elapsed = time.millis() - absence.sinceMillis;
    long restart = PATIENCE.restart().toMillis() - 1_000;
    absence.hasEnded |= process == null || process.daemon == null;
    if (absence.hasEnded && machine.isPortOpen() && elapsed < restart) {
      absence.portOpenMillis += INTERVAL.toMillis();
    }
    boolean hasBadDisk = machine.isDiskHung() || machine.rejectsWrites();
    long allowed =
        !absence.hasEnded
            ? hasBadDisk ? BAD_DISK_PATIENCE_MILLIS : PATIENCE.unresponsive().toMillis()
            : absence.portOpenMillis >= 1_500 ? PATIENCE.boot().toMillis() - 1_000 : restart;
    boolean isOnlyFault =
        cluster.network.replicationBlocks.isEmpty()
            && time.millis() - machine.bootMillis > CALM_MILLIS
            // A node that was lost must report to be spared, which needs its daemon.
            && absence.sinceMillis - lastBreakages.getOrDefault(machine.name, -RETURN_MILLIS)
                >= RETURN_MILLIS
            && lastDisturbances.entrySet().stream()
                .allMatch(other ->
                    other.getKey().equals(machine.name)
                        // A machine without a vote does not hold up an election.
                        || (cluster.nodes.isPair()
                            && !cluster.nodes.voterNames().contains(other.getKey())
                            && !cluster.setup.isGuest(machine.name))
                        || time.millis() - other.getValue() > CALM_MILLIS);
    return isOnlyFault && (elapsed < allowed || announcedRestarts.hasTimeLeft(machine.name));
  }

  /**
   * Whether a node has had a cause to be fenced at a time or later, or had not returned by then.
   */
  boolean hadCauseSince(String node, long millis) {
    return lastCauses.getOrDefault(node, 0L) >= millis - RETURN_MILLIS;
  }

  /** Whether a machine was off, cut off, without a daemon or being fenced at a time or later. */
  boolean wasDisturbedSince(String machine, long millis) {
    return lastDisturbances.getOrDefault(machine, 0L) >= millis
        || lastRequests.entrySet().stream()
            .anyMatch(
                request -> request.getKey().get(1).equals(machine) && request.getValue() >= millis);
  }

  void deviceCallEnded(String member, String target) {
    lastRequests.put(List.of(member, target), time.millis());
  }

  public void deviceAsked(String member, String target) {
    Long lastRequest = lastRequests.put(List.of(member, target), time.millis());
    // A request continues once a device was asked, and tries it again after a second.
    boolean isRetry = lastRequest != null && time.millis() - lastRequest < 3_000;
    long wellMillis = time.millis() - lastCauses.getOrDefault(target, 0L);
    SimulatedMachine machine = cluster.machine(target);
    if (isProtectedByPriority(machine) && !machine.services.hasFailedToStop()) {
      cluster.violate(
          Violation.Guarantee.FENCING_JUSTIFIED,
          "%s fences %s, which runs web, before the priority delay has passed"
              .formatted(member, target));
    }
    if (isWithinNodeTimeout(machine)) {
      cluster.violate(
          Violation.Guarantee.FENCING_JUSTIFIED,
          "%s fences %s before the node timeout has passed".formatted(member, target));
    }
    if (wellMillis > RETURN_MILLIS
        && !isRetry
        && machine.isOn()
        // These causes can begin after the last observation.
        && !isRequested(machine)
        && !machine.cannotWork()
        && !hasFailureThatFences(machine)
        && !machine.services.hasFailedToStop()) {
      cluster.violate(
          Violation.Guarantee.FENCING_JUSTIFIED,
          "%s fences %s, which has had no cause for %d s"
              .formatted(member, target, wellMillis / 1000));
    }
  }
}
