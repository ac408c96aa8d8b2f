package dev.drover.daemon.noquorum;

import dev.drover.controller.DecisionFailedException;
import dev.drover.daemon.core.NodeContext;
import dev.drover.daemon.core.ReplicatedState;
import dev.drover.daemon.execution.NodeWorker;
import dev.drover.daemon.membership.NodeTimeout;
import dev.drover.daemon.membership.OpenLog;
import dev.drover.daemon.rules.ClusterRules;
import dev.drover.model.status.Claim;
import dev.drover.model.status.ClusterState;
import dev.drover.model.status.NodeState;
import dev.drover.protocol.LeaderToken;
import dev.drover.raft.replica.RaftReplica;
import dev.drover.recording.Decider;
import dev.drover.transport.peer.PeerRole;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Decides what this node does while the cluster has no leader: it applies the no-quorum policy, or
 * stops its own resources if it shuts down. On the event loop only.
 */
public final class LeaderLossHandler {
  private static final Duration RETRY_INTERVAL = Duration.ofSeconds(1);

  /** A reachable leader announces itself about this often. */
  private static final Duration ANNOUNCEMENT_INTERVAL = Duration.ofSeconds(1);

  private static final Duration ANNOUNCEMENT_TIMEOUT = ANNOUNCEMENT_INTERVAL.multipliedBy(3);

  /** A member that returns receives the log within this time, even on a busy machine. */
  private static final Duration CATCH_UP_TIME = Duration.ofSeconds(30);

  /** A node that shuts down waits this long for a leader; an election takes far less. */
  private static final Duration SHUTDOWN_WAIT = Duration.ofSeconds(10);

  private final NodeContext context;
  private final NodeTimeout nodeTimeout;
  private final ReplicatedState replicatedState;
  private final ClusterRules rules;
  private final OpenLog log;
  private final ElectingMajority electingMajority;
  private final NodeWorker nodeWorker;
  private final PairFailover failover;
  private final Consumer<String> rebootOrPowerOff;
  private final BooleanSupplier isClosed;
  private FollowerState state = new FollowerState.Leaderless();

  /** Counts the changes of leadership, so that a delayed check notices them. */
  private long changeCount;

  /** The other member that announced last that it leads. */
  private String announcedLeader = "";

  private long announcementCount;

  /** Counts the waits for the log of a reachable leader, so that only a long one is warned of. */
  private long logWaitCount;

  /**
   * When the log lost its leader, or when the next announcement of a leader is due, whichever was
   * noted last. It is a running time, because a paused daemon cannot notice a leader.
   */
  private Instant leaderlessSince = Instant.MAX;

  /**
   * Creates a handler for a member that knows no leader yet.
   *
   * @param rebootOrPowerOff does {@code reboot} or {@code off} to this machine
   * @param isClosed whether this member is closed
   */
  public LeaderLossHandler(
      NodeContext context,
      NodeTimeout nodeTimeout,
      ReplicatedState replicatedState,
      ClusterRules rules,
      OpenLog log,
      ElectingMajority electingMajority,
      NodeWorker nodeWorker,
      PairFailover failover,
      Consumer<String> rebootOrPowerOff,
      BooleanSupplier isClosed) {
    this.context = context;
    this.nodeTimeout = nodeTimeout;
    this.replicatedState = replicatedState;
    this.rules = rules;
    this.log = log;
    this.electingMajority = electingMajority;
    this.nodeWorker = nodeWorker;
    this.failover = failover;
    this.rebootOrPowerOff = rebootOrPowerOff;
    this.isClosed = isClosed;
  }

  /** Handles that this member was elected. */
  public void leadershipGained() {
    changeCount++;
    electingMajority.leaderFound();
    enter(new FollowerState.Led());
  }

  /** Changes the state, and ends the controller that has decided for this member alone. */
  private void enter(FollowerState next) {
    LocalController local = state.localController();
    if (local != null) {
      local.end();
    }
    state = next;
  }

  /** Handles that the replication follows another leader, or none if the name is null. */
  public void leaderChanged(@Nullable String name) {
    long count = ++changeCount;
    boolean hasDecidedAlone = state.localController() != null;
    if (name != null) {
      context.logger().log(context.node() + " follows " + name);
      electingMajority.leaderFound();
      enter(new FollowerState.Led());
      if (hasDecidedAlone) {
        // The leader may have led all the time, and not know that this node was cut off.
        nodeWorker.reportTo(name);
      }
      return;
    }
    context.logger().log("the cluster has no leader");
    electingMajority.leaderLost();
    if (!hasDecidedAlone) {
      state = new FollowerState.Leaderless();
    }
    leaderlessSince = context.pauses().runningTime();
    long before = announcementCount;
    context
        .loop()
        .schedule(
            context.site().electionTimeout().max().multipliedBy(2),
            () -> checkLeaderless(count, before));
  }

  /**
   * Handles the announcement of a leader: this member is not cut off from the majority any more.
   */
  public void leaderAnnounced(String by, LeaderToken token) {
    if (!by.equals(context.node())) {
      announcedLeader = by;
      announcementCount++;
      leaderlessSince = context.pauses().runningTime().plus(ANNOUNCEMENT_INTERVAL);
    }
    LocalController local = state.localController();
    if (local != null && local.yieldsTo(token)) {
      enter(new FollowerState.Leaderless());
    }
  }

  /**
   * Reacts if this member's log still knows no leader. If a reachable leader keeps announcing
   * itself, this node works for it like a node without a log.
   *
   * @param count the count of changes when the check was scheduled
   * @param before the count of announcements at that time
   */
  private void checkLeaderless(long count, long before) {
    if (count != changeCount || isClosed.getAsBoolean()) {
      return;
    }
    Duration interval = ANNOUNCEMENT_TIMEOUT;
    if (announcementCount > before && state.localController() == null) {
      followWithoutLog();
    } else if (state instanceof FollowerState.Leaderless && electingMajority.isPresent()) {
      interval = ElectingMajority.POLL_INTERVAL;
    } else if (state.localController() == null) {
      state = new FollowerState.Leaderless();
      replicatedState.assumeEntriesOf(log.replica(), context.logger());
      try {
        applyNoQuorumPolicy();
      } catch (DecisionFailedException reported) {
        // The next check tries again.
      }
    }
    long announcements = announcementCount;
    context.loop().schedule(interval, () -> checkLeaderless(count, announcements));
  }

  private void followWithoutLog() {
    if (state instanceof FollowerState.Leaderless) {
      context
          .logger()
          .log(
              "`%s` is the leader and is reachable, but its log has not arrived yet: this node acts as a worker node"
                  .formatted(announcedLeader));
      long wait = ++logWaitCount;
      context.loop().schedule(CATCH_UP_TIME, () -> warnIfLogIsStillMissing(wait));
    }
    state = new FollowerState.LedWithoutLog(announcedLeader);
  }

  private void warnIfLogIsStillMissing(long wait) {
    if (wait == logWaitCount && leaderWithoutLog() != null && !isClosed.getAsBoolean()) {
      context
          .logger()
          .warn(
              "the log of `%s` has not arrived for %d s%nhint: if the disk of this node works, check whether a firewall blocks port %d"
                  .formatted(announcedLeader, CATCH_UP_TIME.toSeconds(), replicationPort()));
    }
  }

  /** Returns the reachable leader whose log does not arrive here; null if there is none. */
  public @Nullable String leaderWithoutLog() {
    return state instanceof FollowerState.LedWithoutLog led ? led.leader() : null;
  }

  /** Returns the state of this node while it decides for itself alone, which no log has. */
  public Optional<NodeState> ownState() {
    return Optional.ofNullable(state.localController())
        .flatMap(local -> local.state().status().findNode(context.node()));
  }

  /** Returns what this node has done since it lost its quorum; empty if that is not known. */
  public Optional<List<LocalEvents.Entry>> ownEvents() {
    return state instanceof FollowerState.WithoutQuorum alone
        ? alone.controller().events().findAll()
        : Optional.empty();
  }

  private int replicationPort() {
    return context.site().member(context.node()).orElseThrow().replicationAddress().port();
  }

  /**
   * Applies the no-quorum policy to this node after its grace period. Clusters of two members have
   * no such policy.
   */
  private void applyNoQuorumPolicy() {
    boolean hasNoEntry = replicatedState.current().snapshot().index() == 0;
    RaftReplica replica = log.replica();
    // A log that has failed names no voters.
    boolean isPair =
        replica != null && replica.members().isEmpty()
            ? context.site().members().size() <= 2
            : failover.isTwoMemberCluster();
    if (isPair
        || failover.isTakingOver()
        || hasNoEntry
        || context.site().role() == PeerRole.WITNESS) {
      return;
    }
    ClusterState alone =
        LocalController.withoutQuorum(
            replicatedState.current().state(),
            context.node(),
            nodeWorker.executor().daemonStartId());
    Duration gracePeriod =
        rules
            .planner(Decider.WITHOUT_QUORUM)
            .plan(alone, context.clock().instant())
            .decision()
            .executionPolicy()
            .quorumGrace()
            .getOrDefault(context.node(), Duration.ZERO);
    if (!gracePeriod.isZero()) {
      // The rules grant time only where fencing ends this node. The majority waits longer, too.
      gracePeriod = gracePeriod.plus(nodeTimeout.get()).minus(context.site().heartbeat().timeout());
    }
    if (!context.pauses().runningTime().isBefore(leaderlessSince.plus(gracePeriod))) {
      state =
          new FollowerState.WithoutQuorum(
              LocalController.applyNoQuorumPolicy(
                  context,
                  nodeWorker,
                  rules.planner(Decider.WITHOUT_QUORUM),
                  alone,
                  rebootOrPowerOff));
    }
  }

  /** Handles a request to shut down: without a leader this node stops its own resources. */
  public void shutdownRequested() {
    shutDownWithoutLeader(Duration.ZERO);
  }

  private void shutDownWithoutLeader(Duration leaderlessTime) {
    if (isClosed.getAsBoolean() || nodeWorker.isShutDown()) {
      return;
    }
    boolean hasLeader =
        state instanceof FollowerState.Led || state instanceof FollowerState.LedWithoutLog;
    Duration waited = hasLeader ? Duration.ZERO : leaderlessTime;
    if (!(state instanceof FollowerState.ShuttingDownAlone)
        && waited.compareTo(SHUTDOWN_WAIT) >= 0) {
      startLeaderlessShutdown();
    }
    failover.setShutdownBlocked(
        state instanceof FollowerState.ShuttingDownAlone alone
            && alone.controller().needsFencing());
    context
        .loop()
        .schedule(RETRY_INTERVAL, () -> shutDownWithoutLeader(waited.plus(RETRY_INTERVAL)));
  }

  private void startLeaderlessShutdown() {
    LocalController before = state.localController();
    ClusterState known = before == null ? replicatedState.current().state() : before.state();
    if (known.status().nodes().stream().noneMatch(node -> node.name().equals(context.node()))) {
      List<String> started =
          Objects.requireNonNullElse(nodeWorker.createReport().started(), List.<Claim>of()).stream()
              .map(Claim::resource)
              .toList();
      context
          .logger()
          .warn(
              started.isEmpty()
                  ? "the cluster has no leader, and no resource is known to run here: %s shuts down"
                      .formatted(context.node())
                  : "the cluster has no leader, and this member has not received the configuration: %s shuts down and leaves %s running%nhint: stop them by hand, or power the machine off, before you confirm that it is off"
                      .formatted(context.node(), String.join(", ", started)));
      nodeWorker.allowShutdownAlone(!started.isEmpty());
      return;
    }
    if (before != null) {
      before.handOver();
    }
    LocalController next =
        LocalController.shutDown(
            context, nodeWorker, rules.planner(Decider.SHUTTING_DOWN_ALONE), known);
    if (before != null) {
      next.succeed(before);
    }
    state = new FollowerState.ShuttingDownAlone(next);
  }
}
