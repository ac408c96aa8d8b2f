package dev.drover.daemon.simulation;

import dev.drover.daemon.simulation.Violation.Guarantee;
import dev.drover.virtual.VirtualTime;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Checks that the cluster recovers when no fault has begun or ended for a while. If it rightly
 * waits for an operator at the end of the story, it must recover after the remedy.
 */
public final class ProgressCheck {
  /** After this time without a fault, the operator cleans up services whose agents have failed. */
  static final Duration CLEANUP_TIME = Duration.ofSeconds(75);

  /** After this time without a fault, the cluster must have recovered. */
  static final Duration RECOVERY_TIME = Duration.ofSeconds(150);

  /** The cluster may use this time more while it changes services or fences. */
  private static final Duration MAX_EXTENSION = Duration.ofSeconds(240);

  /** One remedy may uncover another wait: a confirmation, the end of maintenance, and a repair. */
  private static final int MAX_REMEDIES = 4;

  /** After a remedy, the story ends as soon as the cluster has recovered, but not before this. */
  private static final long REMEDY_MILLIS = 30_000;

  /** While partitions overlap, {@code web} may be down for so long. */
  private static final long OVERLAP_OUTAGE_MILLIS = 120_000;

  private final SimulatedCluster cluster;
  private final VirtualTime time;
  private final Partitions partitions;
  private final RecoveryCheck recovery;
  private final StatusCheck status;
  private final OperatorWaits waits;
  private final Remedies remedies;

  private long lastFaultMillis;
  private long lastActivityMillis;
  private long webRanMillis;
  private int cleanupCount;
  private int remedyCount;
  private boolean isChecked;

  ProgressCheck(SimulatedCluster cluster) {
    this.cluster = cluster;
    this.time = cluster.time;
    this.partitions = cluster.partitions;
    this.recovery = new RecoveryCheck(cluster);
    this.status = new StatusCheck(cluster);
    this.waits = new OperatorWaits(cluster);
    this.remedies = new Remedies(cluster);
  }

  /** Notes that a fault has begun or ended. */
  public void disturbed() {
    lastFaultMillis = time.millis();
    cleanupCount = 0;
    isChecked = false;
  }

  /** Notes that an agent changes a service. */
  void serviceChanging() {
    lastActivityMillis = time.millis();
  }

  /** Whether the state after the last fault was checked. */
  boolean isChecked() {
    return isChecked;
  }

  /** Is called once a second. */
  void observe() {
    long calmMillis = time.millis() - lastFaultMillis;
    status.observe();
    status.checkOutageIsReported(calmMillis);
    if (cluster.machines().stream().anyMatch(machine -> machine.services.runs("web"))) {
      webRanMillis = time.millis();
    }
    // A failure may be found, or reach its limit, only after an earlier cleanup.
    if (calmMillis >= CLEANUP_TIME.toMillis() * (cleanupCount + 2) / 2
        && !isChecked
        && cleanupCount < 2
        && remedies.cleanUpFailures()) {
      cleanupCount++;
    }
    if (isChecked) {
      return;
    }
    if (calmMillis >= RECOVERY_TIME.toMillis()) {
      check(calmMillis);
    } else if (remedyCount > 0 && calmMillis >= REMEDY_MILLIS) {
      isChecked = findProblem().isEmpty();
    }
  }

  /** Ends the present wait for an operator, unless a daemon has only just started. */
  void followStatus() {
    followStatus(new HashMap<>());
  }

  private void followStatus(Map<Duration, Long> firstMillis) {
    boolean isStarting =
        cluster.machines().stream()
            .map(SimulatedMachine::process)
            .anyMatch(process -> process != null && process.isYoung());
    if (!isStarting && findProblem().isPresent()) {
      waits
          .find()
          .ifPresent(wait -> remedies.end(wait, patience -> lookAgain(firstMillis, patience)));
    }
  }

  /** Each patience counts from the first status that called for it. */
  private boolean lookAgain(Map<Duration, Long> firstMillis, Duration patience) {
    long since = firstMillis.computeIfAbsent(patience, first -> time.millis());
    boolean hasTime = time.millis() < since + patience.toMillis();
    if (hasTime) {
      time.after(Duration.ofSeconds(5), () -> followStatus(firstMillis));
    }
    return hasTime;
  }

  private void check(long calmMillis) {
    partitions.survivors().ifPresent(group -> LeaderCheck.checkFailures(group, status));
    Optional<String> inexcusable = findProblemDespiteWaits();
    Optional<String> problem = inexcusable.or(this::findProblem);
    Optional<OperatorWaits.Waiting> wait =
        problem.isEmpty() || inexcusable.isPresent() || remedyCount == MAX_REMEDIES
            ? Optional.empty()
            : waits.find();
    boolean isWorking =
        time.millis() - lastActivityMillis < RECOVERY_TIME.toMillis()
            && calmMillis < RECOVERY_TIME.plus(MAX_EXTENSION).toMillis();
    if (wait.isPresent() && cluster.faults.isFinished()) {
      remedyCount++;
      disturbed();
      remedies.end(wait.get());
    } else if (problem.isEmpty()) {
      isChecked = true;
    } else if (wait.isEmpty() && !isWorking) {
      cluster.violate(
          Guarantee.PROGRESS, problem.get() + (remedyCount > 0 ? ", even after a remedy" : ""));
      isChecked = true;
    }
  }

  private Optional<String> findProblem() {
    return partitions.areOverlapping()
        ? Optional.of("some machines reach only a part of their neighbours")
        : partitions
            .survivors()
            .map(recovery::findProblem)
            .orElse(Optional.of("no group of members has the votes to lead"));
  }

  /** Finds a problem that no wait for an operator excuses. */
  private Optional<String> findProblemDespiteWaits() {
    if (!partitions.areOverlapping()) {
      return partitions.groups().stream()
          .flatMap(group -> recovery.findServiceWithoutQuorum(group).stream())
          .findFirst();
    }
    // The leader may fence the machines that it does not reach for ever, but web must run.
    boolean isExpected =
        partitions.elected().map(leader -> cluster.logs.replay(leader.name).state()).stream()
            .anyMatch(stored ->
                partitions.survivors().stream()
                    .filter(group -> waits.findWaitOf(group).isEmpty())
                    .anyMatch(
                        group -> recovery.countExpected("web", recovery.hosts(group, stored)) > 0));
    return isExpected && time.millis() - webRanMillis > OVERLAP_OUTAGE_MILLIS
        ? Optional.of("web runs nowhere while the partitions overlap")
        : Optional.empty();
  }
}
