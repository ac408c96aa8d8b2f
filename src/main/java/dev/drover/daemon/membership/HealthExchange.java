package dev.drover.daemon.membership;

import dev.drover.analysis.observation.HealthReports;
import dev.drover.daemon.core.NodeContext;
import dev.drover.daemon.core.NodeEventLoop;
import dev.drover.daemon.core.NodeEventLoop.HealthCheck;
import dev.drover.daemon.messaging.Messaging;
import dev.drover.protocol.Capability;
import dev.drover.protocol.ClusterMessage.MemberHealth;
import dev.drover.protocol.DiskProblem;
import dev.drover.protocol.SyncTimes;
import dev.drover.raft.LogProgress;
import dev.drover.raft.replica.RaftReplica;
import dev.drover.transport.peer.PeerIdentity;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Tells the other members about the speed and the problems of this member's disk, and collects
 * theirs. A leader whose disk has failed transfers its leadership. Both happen on a thread of their
 * own, because a disk that hangs may block the event loop.
 */
public final class HealthExchange implements HealthReports, AutoCloseable {
  private static final Duration INTERVAL = Duration.ofSeconds(1);
  private static final Duration REPORT_LIFETIME = Duration.ofSeconds(3);

  /** The time after which an event loop counts as blocked if the disk has failed. */
  private static final Duration BLOCKED_LOOP_TIMEOUT = Duration.ofSeconds(5);

  /** An event loop that is so late with its check may be waiting for the disk. */
  private static final Duration LATE_LOOP_TIME = Duration.ofSeconds(2);

  /** A leader resigns so long after that timeout. Together they exceed the limit of a decision. */
  private static final int BLOCKED_LEADER_SECONDS = 13;

  /** About so many syncs follow each other from the loss of a leader to the next commit. */
  private static final int SYNCS_PER_ELECTION = 10;

  private record Report(MemberHealth health, Instant receivedAt) {}

  /**
   * What the event loop knew at its last check.
   *
   * @param healthyVoters the other voters that are reachable, and report no problem
   * @param absentVoters those that are unreachable
   */
  private record View(
      List<String> recipients,
      @Nullable RaftReplica replica,
      Set<String> healthyVoters,
      Set<String> absentVoters) {}

  private final NodeContext context;
  private final Membership membership;
  private final Messaging messaging;
  private final DiskMonitor disk;
  private final FaultyNodes faultyNodes;
  private final String daemonId;
  private final NodeEventLoop thread;
  private final Map<String, Report> reports = new TreeMap<>();
  private volatile View view = new View(List.of(), null, Set.of(), Set.of());
  private volatile boolean isExitPlanned;
  private volatile boolean isShuttingDown;
  private volatile boolean isVoteStuck;
  private volatile boolean hasOverdueOperation;
  private volatile Instant lastCheck;
  private CompletableFuture<Void> transfer = CompletableFuture.completedFuture(null);
  private @Nullable LogProgress progress;
  private int secondsWithoutCommit;
  private boolean hadProblem;

  /** The progress at the last check of the health thread, and how long it has awaited a sync. */
  private @Nullable LogProgress syncProgress;

  private int secondsWithoutSync;
  private int secondsWithBlockedLoop;

  /** Whether the last report of the health thread named a problem or a slow sync. */
  private boolean hasReportedProblem;

  /** Creates an exchange that has not started. */
  public HealthExchange(
      NodeContext context,
      Membership membership,
      Messaging messaging,
      DiskMonitor disk,
      FaultyNodes faultyNodes) {
    this.context = context;
    this.membership = membership;
    this.messaging = messaging;
    this.disk = disk;
    this.faultyNodes = faultyNodes;
    this.daemonId = Long.toHexString(context.machine().random().nextLong());
    this.lastCheck = context.monotonicClock().instant();
    this.thread = new NodeEventLoop(context.machine().newThread("health"), context.logger());
  }

  /** Watches the disk from now on. */
  public void start() {
    BooleanSupplier isLoopResponsive =
        new HealthCheck(context.loop(), context.monotonicClock(), BLOCKED_LOOP_TIMEOUT);
    thread.repeat(INTERVAL, () -> watch(isLoopResponsive.getAsBoolean()));
  }

  private void watch(boolean isLoopResponsive) {
    boolean isLoopLate = context.monotonicClock().instant().isAfter(lastCheck.plus(LATE_LOOP_TIME));
    if (isLoopLate || hasOverdueOperation) {
      disk.noteActivity();
    }
    watchDisk(isLoopResponsive);
    secondsWithBlockedLoop = isLoopResponsive ? 0 : secondsWithBlockedLoop + 1;
    // The log would keep this leader, which renews no lease: all watchdogs would reset their nodes.
    if (secondsWithBlockedLoop >= BLOCKED_LEADER_SECONDS) {
      resign();
    }
  }

  private void resign() {
    View known = view;
    RaftReplica replica = known.replica();
    Set<String> voters = new HashSet<>(known.healthyVoters());
    if (replica != null && secondsWithBlockedLoop > 0) {
      // A blocked event loop does not learn that a voter has returned.
      known.absentVoters().stream()
          .filter(name -> replica.hasResponded(name, INTERVAL))
          .forEach(voters::add);
    }
    // If all disks hang, as with shared storage, no successor could be elected.
    if (transfer.isDone() && replica != null && replica.isMajority(voters)) {
      transfer = replica.resign(voters);
    }
  }

  /** Logs nothing, because the log may be on the same disk. */
  private void watchDisk(boolean isLoopResponsive) {
    watchLogSyncs();
    disk.check();
    DiskProblem problem = disk.problem();
    SyncTimes syncTimes = disk.syncTimes();
    context.statistics().syncsMeasured(Duration.ofMillis(syncTimes.typicalMillis()));
    boolean needsReport = problem != null || !syncTimes.allowance().isZero();
    // A report wakes the disks of the others, who may know nothing of the activity here.
    if (!needsReport && !hasReportedProblem && !disk.hasJustWoken()) {
      return;
    }
    hasReportedProblem = needsReport;
    boolean hasFailed = problem != null && problem.hasLasted();
    // A disk that rejects writes holds up no operation; a slow fencing device may.
    boolean holdsOperation = hasOverdueOperation && problem != null && problem.error() == null;
    boolean isBlocked = hasFailed && (!isLoopResponsive || isVoteStuck || holdsOperation);
    MemberHealth health = ownHealth(problem, isBlocked);
    // A blocked event loop does not learn of a member that connects for the first time.
    List<String> recipients = new ArrayList<>(view.recipients());
    messaging.connections().nodesThatAnnounced(Capability.SUPPORTED_RELEASE).stream()
        .filter(name -> context.site().member(name).isPresent())
        .forEach(recipients::add);
    messaging.connections().sendFromAnyThread(recipients, health);
    if (hasFailed) {
      resign();
    }
  }

  private MemberHealth ownHealth(@Nullable DiskProblem problem, boolean isBlocked) {
    return new MemberHealth(
        daemonId, isExitPlanned, problem, isBlocked, isShuttingDown, disk.syncTimes());
  }

  /** Runs on the health thread, so that a paused event loop does not keep an old problem alive. */
  private void watchLogSyncs() {
    RaftReplica replica = view.replica();
    LogProgress before = syncProgress;
    LogProgress now = replica == null ? null : replica.progress();
    boolean awaitsSync = before != null && now != null && now.awaitsSameSync(before);
    secondsWithoutSync = awaitsSync ? secondsWithoutSync + 1 : 0;
    syncProgress = now;
    if (awaitsSync || !Objects.equals(before, now)) {
      disk.noteActivity();
    }
    disk.logWaits(secondsWithoutSync);
  }

  /**
   * Updates what is known of all members. Called on the event loop once a second.
   *
   * @param hasOverdueOperation whether an operation here has no result after its timeout
   */
  public void check(boolean hasOverdueOperation) {
    this.hasOverdueOperation = hasOverdueOperation;
    Instant oldest = context.monotonicClock().instant().minus(REPORT_LIFETIME);
    reports.values().removeIf(report -> report.receivedAt().isBefore(oldest));
    RaftReplica replica = membership.log().replica();
    LogProgress before = progress;
    LogProgress now = replica == null ? null : replica.progress();
    boolean awaitsCommit = before != null && now != null && now.awaitsSameCommit(before);
    secondsWithoutCommit = awaitsCommit ? secondsWithoutCommit + 1 : 0;
    progress = now;
    lastCheck = context.monotonicClock().instant();
    updateView();
    DiskProblem problem = disk.problem();
    if (problem != null && !hadProblem) {
      context.logger().warn(problem.describe(context.node()));
    } else if (problem == null && hadProblem) {
      context.logger().log("the disk works again");
    }
    hadProblem = problem != null;
    faultyNodes.update(name ->
        mayBlameOthers() && reports.containsKey(name) && reports.get(name).health().isBlocked());
  }

  private void updateView() {
    RaftReplica replica = membership.log().replica();
    if (replica != null) {
      replica.expectSyncsOf(slowestSync());
    }
    view =
        new View(
            recipients().toList(),
            replica,
            votersWithoutProblem(true),
            votersWithoutProblem(false));
  }

  private Set<String> votersWithoutProblem(boolean areReachable) {
    return membership.voters().names().stream()
        .filter(name -> !name.equals(context.node()) && problemOf(name) == null)
        .filter(name -> membership.voters().reachableTime(name).isZero() != areReachable)
        .collect(Collectors.toSet());
  }

  /**
   * Returns whether this member may act on a failure of another one's disk. If its own disk has
   * just had a problem, the cause may be shared storage, and the other one is about to recover. The
   * same holds if its disk was resting when the other one began to hang.
   */
  public boolean mayBlameOthers() {
    return disk.isSteady() && !(disk.hasRestedRecently() && isAnyProblemReported());
  }

  private boolean isAnyProblemReported() {
    return reports.values().stream().anyMatch(report -> report.health().diskProblem() != null);
  }

  /** Returns whether the event loop may write to this member's disk. */
  public boolean isDiskWritable() {
    return disk.isWritable();
  }

  private Stream<String> recipients() {
    return context.site().memberNames().stream()
        .filter(name -> !name.equals(context.node()) && understandsHealth(name));
  }

  /** Returns whether a member runs a release that reports its health, and can give up its vote. */
  public boolean understandsHealth(String member) {
    return messaging.protocolVersions().hasReportedSupported(member);
  }

  /** Returns whether a member sends heartbeats, and its daemon has finished starting. */
  public boolean isRunning(String member) {
    return faultyNodes.hasStarted(member) && !membership.voters().reachableTime(member).isZero();
  }

  /** Tells another member which daemon runs here, so that it can count the restarts. */
  public void sendTo(String member) {
    // The first operation of a new leader may block the event loop before its next check.
    updateView();
    if (understandsHealth(member) && disk.problem() == null) {
      messaging.sender().send(member, ownHealth(null, false));
    }
  }

  /** Tells the other members that the next exit of this daemon is not a crash. */
  public void announceExit() {
    isExitPlanned = true;
    MemberHealth health = ownHealth(disk.problem(), false);
    // Over all links: there may be no time left to notice that one has failed.
    messaging.connections().sendFromAnyThread(recipients().toList(), health);
  }

  /** Tells the other members that this daemon will exit, and that no other one follows. */
  public void announceShutdown() {
    isShuttingDown = true;
    announceExit();
  }

  /** Notes whether this member was asked for its vote, and cannot give it up. */
  public void setVoteStuck(boolean isStuck) {
    isVoteStuck = isStuck;
  }

  /** Handles the report of another member. */
  public void healthReceived(PeerIdentity from, MemberHealth health) {
    faultyNodes.daemonSeen(from, health.daemonId(), health.isExitPlanned());
    disk.noteActivity();
    DiskProblem problem = health.diskProblem();
    if (problem != null && problemOf(from.name()) == null) {
      context.logger().warn(problem.describe(from.name()));
    }
    reports.put(from.name(), new Report(health, context.monotonicClock().instant()));
  }

  /** Returns the times of a member's syncs. Other members keep reporting only slow ones. */
  @Override
  public Optional<SyncTimes> syncTimesOf(String member) {
    return member.equals(context.node())
        ? Optional.of(disk.syncTimes())
        : Optional.ofNullable(reports.get(member)).map(report -> report.health().syncTimes());
  }

  private Duration slowestSync() {
    return context.site().memberNames().stream()
        .flatMap(member -> syncTimesOf(member).stream())
        .map(SyncTimes::allowance)
        .max(Comparator.naturalOrder())
        .orElse(Duration.ZERO);
  }

  @Override
  public Duration electionDelay() {
    return slowestSync().multipliedBy(SYNCS_PER_ELECTION);
  }

  /** Returns the problem of a member's disk; null if none is known. */
  @Override
  public @Nullable DiskProblem problemOf(String member) {
    if (member.equals(context.node())) {
      return disk.problem();
    }
    Report report = reports.get(member);
    return report == null ? null : report.health().diskProblem();
  }

  /**
   * Returns for how many seconds entries of this member's log have waited, and none was committed.
   */
  @Override
  public int secondsWithoutCommit() {
    return secondsWithoutCommit;
  }

  /** Returns whether a member counts as lost, even while its daemon sends heartbeats. */
  @Override
  public boolean isFaulty(String member) {
    return context.site().member(member).map(context.site()::identityOf).stream()
        .anyMatch(faultyNodes::isFaulty);
  }

  @Override
  public List<String> restartingNodes() {
    return faultyNodes.restartingNodes();
  }

  @Override
  public void close() {
    thread.close();
  }
}
