package dev.drover.daemon.simulation.days;

import dev.drover.daemon.simulation.GivenFile;
import dev.drover.daemon.simulation.SignerSettings;
import dev.drover.daemon.simulation.SimulatedCluster;
import dev.drover.daemon.simulation.SimulatedMachine;
import dev.drover.daemon.simulation.SimulatedServices.State;
import dev.drover.daemon.simulation.Step.Kind;
import dev.drover.model.config.CheckConfig;
import dev.drover.model.config.SettingSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What an operator sees who stands beside the machines: power, cables, disks, processes and
 * services, now and a moment ago. Nothing here comes from a daemon.
 */
final class TrueState {
  /** The time that two members need together until each has its vote again. */
  private static final long REJOIN_MILLIS = 12_000;

  /** The time that a majority needs to connect, and to elect a leader. */
  private static final long ELECTION_MILLIS = 4_000;

  /** The time in which both members learn that the service has started. */
  private static final long REPORT_MILLIS = 1_000;

  /** A device may cut the power so long after a split has ended. */
  private static final int LATE_CUT_SECONDS = 5;

  /** What is remembered of one machine. */
  private static final class Past {
    /** The time since which it has worked with the other member, if it has lacked its vote. */
    long rejoiningSinceMillis;

    boolean lacksVote = true;
    boolean hasBooted = true;

    /** When its daemon or its copy of the service was last seen not to run, or in maintenance. */
    long lastStartMillis;

    long lastHealthyMillis;

    /** How many runs in a row have ended without a healthy moment. */
    int sickRuns;

    boolean wasStopping;

    /** Whether it may have lacked its vote when it last had power. */
    boolean lackedVoteWhileOn;

    long lastOffMillis;

    /** When it was last seen without the service, while there was no split. */
    long lastUnsteadyMillis;
  }

  final SimulatedCluster cluster;
  final GivenFile file;
  final ShippedCluster.Service service;
  final StepHistory steps;

  /** The machines that can run the service, which excludes a witness. */
  final List<SimulatedMachine> nodes;

  private final Map<SimulatedMachine, Past> pasts = new HashMap<>();
  private SimulatedMachine lastHost;
  private @Nullable SimulatedMachine lastSigner;
  private long hostSeenMillis;
  private boolean wasHostAskedToLeave;
  private long minorityBeginMillis;
  private long minoritySeenMillis;

  TrueState(SimulatedCluster cluster) {
    this.cluster = cluster;
    file = Objects.requireNonNull(cluster.setup.file());
    service = ShippedCluster.serviceOf(file);
    steps = new StepHistory(cluster);
    nodes = file.nodeNames().stream().map(cluster::machine).toList();
    nodes.forEach(machine -> pasts.put(machine, new Past()));
    lastHost = nodes.get(0);
  }

  long now() {
    return cluster.time.millis();
  }

  void observe() {
    for (SimulatedMachine machine : nodes) {
      Past past = pasts.get(machine);
      if (runsService(machine) && !isExtraCopy(machine)) {
        lastHost = machine;
        hostSeenMillis = now();
        cluster.setHost(machine.name);
      }
      if (machine.signer.canSign()) {
        lastSigner = machine;
      } else if (machine == lastSigner && !machine.isOn()) {
        lastSigner = null;
      }
      State main = machine.services.state(service.main());
      observeStop(past, main == State.STOPPING);
      // A quick start may fall between two observations, but not together with its stop.
      boolean isRestarting = main == State.STOPPING || main == State.STARTING;
      if (!machine.isRunning()
          || !main.isActive()
          || isRestarting
          || steps.lasts(Kind.MAINTENANCE, machine)) {
        past.lastStartMillis = now();
      }
      if (machine.isOn() && !isSplit() && !runsService(machine)) {
        past.lastUnsteadyMillis = now();
      }
      if (!isSick(machine)) {
        past.lastHealthyMillis = now();
      }
      if (!machine.isOn()) {
        past.lastOffMillis = now();
      }
      if (isPair()) {
        observeVote(machine, past);
      }
    }
    if (runsService(lastHost)) {
      wasHostAskedToLeave = false;
    } else if (!isAnotherLost(lastHost)) {
      wasHostAskedToLeave |= isAskedToLeave(lastHost);
    }
    if (!isPair() && !hasMajority()) {
      if (now() - minoritySeenMillis > ELECTION_MILLIS) {
        minorityBeginMillis = now();
      }
      minoritySeenMillis = now();
    }
  }

  /** If a service is safe to run twice, clients stay with its host until that loses its network. */
  private boolean isExtraCopy(SimulatedMachine machine) {
    return machine != lastHost
        && runsService(lastHost)
        && (hasNetwork(lastHost) || !hasNetwork(machine));
  }

  private static void observeStop(Past past, boolean isStopping) {
    if (isStopping && !past.wasStopping) {
      past.sickRuns = past.lastHealthyMillis <= past.lastStartMillis ? past.sickRuns + 1 : 0;
    }
    past.wasStopping = isStopping;
  }

  private void observeVote(SimulatedMachine machine, Past past) {
    past.hasBooted |= !machine.isOn() || machine.isRebooting();
    past.lacksVote |= past.hasBooted || hasBadDisk(machine);
    if (machine.isOn()) {
      past.lackedVoteWhileOn = past.lacksVote;
    }
    if (isSplit() || !canVote(nodes.get(0)) || !canVote(nodes.get(1))) {
      past.rejoiningSinceMillis = now();
    } else if (now() - past.rejoiningSinceMillis > REJOIN_MILLIS) {
      past.lacksVote = false;
      past.hasBooted = false;
    }
  }

  boolean isPair() {
    return cluster.setup.isPair();
  }

  /** Whether all parts of the service work on a machine. Its network may be down. */
  boolean runsService(SimulatedMachine machine) {
    for (String part : service.parts()) {
      State wanted = file.maxPromoted(part) > 0 ? State.PROMOTED : State.STARTED;
      if (machine.services.state(part) != wanted) {
        return false;
      }
    }
    return !hasLostDatabase(machine);
  }

  /** Whether clients can use the service. */
  boolean isAvailable() {
    return runsService(lastHost) && hasNetwork(lastHost);
  }

  /** Returns the machine on which the service runs, or ran last. */
  SimulatedMachine lastHost() {
    return lastHost;
  }

  /** Whether an operator wants the service off a machine. */
  boolean isAskedToLeave(SimulatedMachine machine) {
    return steps.lasts(Kind.STANDBY, machine)
        || steps.happened(Kind.SWITCHOVER, 0, entry -> entry.machine != machine)
        || steps.happened(Kind.MOVE_AND_CLEAR, 0, entry -> entry.machine != machine);
  }

  /** Whether the service had begun to leave its last host, while the machines were in contact. */
  boolean hasBegunToLeave() {
    return wasHostAskedToLeave;
  }

  /** Whether a machine has lost power since the service last ran anywhere. */
  boolean wasOffDuringOutage(SimulatedMachine machine) {
    return pasts.get(machine).lastOffMillis >= hostSeenMillis;
  }

  boolean hasNetwork(SimulatedMachine machine) {
    return cluster.network.reachesPowerSwitch(machine.name);
  }

  boolean hasBadDisk(SimulatedMachine machine) {
    return machine.rejectsWrites() || machine.isDiskHung();
  }

  boolean hasLostDatabase(SimulatedMachine machine) {
    return cluster.chain.emptyMachines.contains(machine.name);
  }

  /** Whether the service on a machine has a fault that only its checks can find. */
  private boolean isSick(SimulatedMachine machine) {
    return hasLostDatabase(machine) || machine.services.state(service.main()) == State.BROKEN;
  }

  /** Whether a machine is off or cut off, so that the others cannot tell what it runs. */
  boolean isLost(SimulatedMachine machine) {
    return !machine.isOn() || !hasNetwork(machine);
  }

  boolean isAnotherLost(SimulatedMachine machine) {
    return isSplit() || nodes.stream().anyMatch(other -> other != machine && isLost(other));
  }

  /** Whether the link between the members of a pair is cut. */
  boolean isSplit() {
    return isPair() && steps.lasts(Kind.SEPARATE);
  }

  /**
   * Whether the service was running on a machine under one daemon, from before a split until now.
   */
  boolean isSteadySinceSplit(SimulatedMachine machine) {
    long since = pasts.get(machine).lastUnsteadyMillis + REPORT_MILLIS;
    return !steps.happened(
        Kind.SEPARATE,
        LATE_CUT_SECONDS,
        split ->
            split.beginMillis < since
                || steps.happened(
                    Kind.KILL_DAEMON,
                    60,
                    crash -> crash.machine == machine && crash.beginMillis >= split.beginMillis));
  }

  boolean isHealthy(SimulatedMachine machine) {
    return !isLost(machine)
        && !machine.isRebooting()
        && !hasBadDisk(machine)
        && !hasLostDatabase(machine);
  }

  private boolean canVote(SimulatedMachine machine) {
    return machine.isRunning() && hasNetwork(machine) && !hasBadDisk(machine);
  }

  boolean hasMajority() {
    int votes = 0;
    for (SimulatedMachine machine : cluster.machines()) {
      votes += canVote(machine) ? 1 : 0;
    }
    return 2 * votes > cluster.machines().size();
  }

  /** Returns how long a majority was missing, if it is missing or has only just returned. */
  long millisWithoutMajority() {
    return now() - minoritySeenMillis > ELECTION_MILLIS
        ? 0
        : minoritySeenMillis - minorityBeginMillis;
  }

  /** Whether one of a pair has booted, and has not worked with the other one since. */
  boolean hasBootedAlone(SimulatedMachine machine) {
    return isPair() && pasts.get(machine).hasBooted;
  }

  /** Whether one of a pair has had a bad disk, and has not worked with the other one since. */
  boolean mayLackVote(SimulatedMachine machine) {
    return isPair() && pasts.get(machine).lacksVote;
  }

  /** Whether a machine has been turned off in a split during which it may have had no vote. */
  boolean hasLostSplitWithoutVote(SimulatedMachine machine) {
    return !machine.isOn()
        && pasts.get(machine).lackedVoteWhileOn
        && steps.happened(Kind.SEPARATE, LATE_CUT_SECONDS, split -> true);
  }

  /** Returns the check that follows the chain. */
  CheckConfig chainCheck() {
    return file.signer().map(SignerSettings::check).or(this::check).orElseThrow();
  }

  /** Returns the check that notices when a machine gets no further blocks. */
  CheckConfig progressCheck() {
    return Stream.concat(Stream.of(chainCheck()), checks().stream())
        .filter(check -> !check.advancesWithin().isZero())
        .findFirst()
        .orElseGet(this::chainCheck);
  }

  /** Whether another machine runs a service that follows the chain. */
  boolean isChainFollowedBeside(SimulatedMachine machine) {
    return nodes.stream()
        .filter(other -> other != machine)
        .anyMatch(other -> file.chainServices().stream().anyMatch(other.services::runs));
  }

  /** Whether a machine is the last one on which the signer has had its key, and has stayed on. */
  boolean hasSignedLast(SimulatedMachine machine) {
    return machine == lastSigner;
  }

  /** Returns the first check of the service. */
  Optional<CheckConfig> check() {
    return checks().stream().findFirst();
  }

  private List<CheckConfig> checks() {
    return CheckConfig.decisiveIn(
        SettingSet.combine(file.configuration().findResource(service.main()).orElseThrow().meta()));
  }

  /**
   * Whether the service is sick, and has been so since about its start, that of its daemon, or the
   * end of its machine's maintenance. The default time doubles after each run that was all sick.
   */
  boolean isSickDuringStartup(SimulatedMachine machine, CheckConfig check) {
    Past past = pasts.get(machine);
    long interval = check.interval().toMillis();
    long startup = check.startup().toMillis() << (check.statesStartup() ? 0 : past.sickRuns);
    return isSick(machine)
        && past.lastHealthyMillis < past.lastStartMillis + 2 * interval
        && now() < past.lastStartMillis + startup + check.failures() * interval;
  }

  /** Returns the machine on which the service is in a slow start; null if there is none. */
  @Nullable SimulatedMachine slowStarter() {
    for (SimulatedMachine machine : nodes) {
      if (machine.services.state(service.main()) == State.STARTING
          && steps.happened(Kind.START_SLOWLY, machine, 90)) {
        return machine;
      }
    }
    return null;
  }
}
