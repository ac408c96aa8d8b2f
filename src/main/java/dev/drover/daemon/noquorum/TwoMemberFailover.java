package dev.drover.daemon.noquorum;

import dev.drover.controller.ClusterController;
import dev.drover.daemon.core.LostNodeMarker;
import dev.drover.daemon.core.NodeContext;
import dev.drover.daemon.core.ReplicatedState;
import dev.drover.daemon.execution.FencingService;
import dev.drover.daemon.execution.NodeWorker;
import dev.drover.daemon.membership.HostProbe;
import dev.drover.daemon.membership.NodeLossConfirmation;
import dev.drover.daemon.membership.StartupLogSelection;
import dev.drover.daemon.rules.ClusterRules;
import dev.drover.raft.replica.RaftReplica;
import dev.drover.transport.peer.PeerIdentity;
import dev.drover.transport.peer.PeerRole;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Lets the survivor of a two-member cluster continue alone after the other member was fenced. On
 * the event loop only.
 */
public final class TwoMemberFailover {
  /**
   * The other member is given up after it reported this often that it has no log. It reports once a
   * second, and an election takes far less time.
   */
  private static final int NO_LOG_REPORT_LIMIT = 5;

  private static final Duration RETRY_INTERVAL = Duration.ofSeconds(1);

  private final NodeContext context;
  private final ReplicatedState replicatedState;
  private final ClusterRules rules;
  private final StartupLogSelection logSelection;
  private final NodeLossConfirmation lossConfirmation;
  private final NodeWorker nodeWorker;
  private final FencingService fencingService;
  private final PausableLeadership leadership;
  private final Consumer<PeerIdentity> onAbsentMember;
  private final BooleanSupplier isClosed;
  private final HostProbe hostProbe;
  private final ExecutorService blockingTasks;
  private @Nullable TwoMemberFencing peerFencing;
  private @Nullable StopDuringPeerFencing localStops;

  /** The other member if it was lost and has not been reachable since. */
  private @Nullable String lostMember;

  /** Whether this process has reached the other member, or has given it up. */
  private boolean isPeerDecided;

  private boolean isShuttingDown;
  private String lastLogLine = "";

  /** Whether the last check found that this node has no network, which is logged once. */
  private boolean isWithoutNetwork;

  private int noLogReports;

  /** The other member if it is known to be off and this one does not lead alone yet. */
  private @Nullable LostMember memberKnownOff;

  /**
   * The other member, which is known to be off.
   *
   * @param reason how that is known
   * @param epoch the last epoch in which both took part
   * @param replayLocalActions reports to the next leader what was done on this node meanwhile
   */
  public record LostMember(
      String name, String reason, long epoch, Consumer<ClusterController> replayLocalActions) {}

  /**
   * Creates a failover that does nothing yet.
   *
   * @param onAbsentMember reports that a member was not reachable since this process started
   * @param isClosed whether this member is closed
   */
  public TwoMemberFailover(
      NodeContext context,
      ReplicatedState replicatedState,
      ClusterRules rules,
      StartupLogSelection logSelection,
      NodeLossConfirmation lossConfirmation,
      NodeWorker nodeWorker,
      FencingService fencingService,
      HostProbe hostProbe,
      PausableLeadership leadership,
      Consumer<PeerIdentity> onAbsentMember,
      BooleanSupplier isClosed) {
    this.context = context;
    this.hostProbe = hostProbe;
    this.blockingTasks = context.machine().newThread("replication");
    this.replicatedState = replicatedState;
    this.rules = rules;
    this.logSelection = logSelection;
    this.lossConfirmation = lossConfirmation;
    this.nodeWorker = nodeWorker;
    this.fencingService = fencingService;
    this.leadership = leadership;
    this.onAbsentMember = onAbsentMember;
    this.isClosed = isClosed;
  }

  /** Returns whether this member and one other are the only voters. */
  public boolean isTwoMemberCluster() {
    RaftReplica replica = logSelection.replica();
    return replica != null && replica.isTwoMemberCluster();
  }

  /** Handles the loss of the other member. */
  public void memberLost(String peer) {
    lostMember = peer;
    fenceMember(peer);
  }

  /**
   * Handles that the other member is reachable, but has lost its log. It still counts as a voter
   * and cannot vote, so after a while it is treated as lost. Called once a second.
   *
   * @return whether the other member still counts as a voter
   */
  public boolean reportedWithoutLog(String peer) {
    RaftReplica replica = logSelection.replica();
    boolean isVoter =
        replica != null
            && isTwoMemberCluster()
            && replica.members().stream().anyMatch(voter -> voter.name().equals(peer));
    noLogReports = isVoter ? noLogReports + 1 : 0;
    if (noLogReports == NO_LOG_REPORT_LIMIT) {
      context.logger().warn("`%s` has lost its log and cannot vote".formatted(peer));
      memberLost(peer);
    }
    return isVoter;
  }

  /** Handles that heartbeats of a node arrive. */
  public void nodeReachable(String node) {
    isPeerDecided |= context.site().member(node).isPresent();
    if (node.equals(lostMember)) {
      lostMember = null;
    }
  }

  /** Stores that this process was asked to stop, so that the next one fences no absent member. */
  public void shutdownRequested() {
    isShuttingDown = true;
    storePeerContact();
  }

  private void storePeerContact() {
    RaftReplica replica = logSelection.replica();
    try {
      if (replica != null) {
        replica.recordContact(isShuttingDown);
      }
    } catch (IOException e) {
      logOnce("cannot store that the other member is reachable: " + e.getMessage());
    }
  }

  private void logOnce(String line) {
    if (!line.equals(lastLogLine)) {
      lastLogLine = line;
      context.logger().warn(line);
    }
  }

  /**
   * Gives up the other member if it was never reachable since this process started. That happens
   * only if the process before was killed, and after the other member had time to boot.
   */
  private void giveUpAbsentMember() {
    if (isPeerDecided
        || isShuttingDown
        || leadership.leader() != null
        || !logSelection.continuesKilledProcess()) {
      return;
    }
    context.site().members().stream()
        .filter(member -> !member.name().equals(context.node()))
        .filter(member -> lossConfirmation.hadTimeToConnect(member.name()))
        .findFirst()
        .ifPresent(
            member -> {
              isPeerDecided = true;
              onAbsentMember.accept(
                  new PeerIdentity(context.site().cluster(), PeerRole.MEMBER, member.name()));
            });
  }

  /** Checks once a second whether a lost member can be fenced now, or leadership can resume. */
  public void check() {
    if (!isTwoMemberCluster()
        || peerFencing != null
        || memberKnownOff != null
        || isClosed.getAsBoolean()) {
      return;
    }
    String peer = lostMember;
    if (peer != null) {
      fenceMember(peer);
    } else {
      storePeerContact();
      giveUpAbsentMember();
      leadership.resumeDeciding();
    }
  }

  private void fenceMember(String peer) {
    RaftReplica replica = logSelection.replica();
    if (replica == null || peerFencing != null) {
      return;
    }
    // After a request to shut down, the other member may have removed this one and continued.
    Optional<String> problem =
        nodeWorker.isShutdownRequested()
            ? Optional.of("it is shutting down")
            : replica.continueAloneProblem();
    if (problem.isPresent()) {
      logOnce(
          "`%s` is lost, and this member does not continue alone: %s"
              .formatted(peer, problem.get()));
      return;
    }
    lastLogLine = "";
    leadership.stopDeciding();
    TwoMemberFencing next =
        new TwoMemberFencing(
            context,
            peer,
            rules.planner(),
            replicatedState.current().state(),
            (assignment, state, ended) ->
                fencingService.startFencing(assignment, state, context.node(), ended),
            this::runWhenNetworkIsReachable,
            reason -> continueAlone(peer, reason, false));
    peerFencing = next;
    if (context.site().networkCheckAddresses().isEmpty()) {
      startFencing(next);
    } else {
      checkNetwork(isReachable -> networkChecked(next, isReachable));
    }
  }

  /** Checks the network, and passes the result to the event loop. */
  private void checkNetwork(Consumer<Boolean> whenChecked) {
    var unused =
        hostProbe
            .isAnyReachable(context.site().networkCheckAddresses())
            .thenAcceptAsync(whenChecked, context.loop());
  }

  /**
   * Runs a task once this node reaches its network. A node that loses the network while its fencing
   * attempts fail must not fence the other one later.
   */
  private void runWhenNetworkIsReachable(Runnable task) {
    if (context.site().networkCheckAddresses().isEmpty()) {
      task.run();
    } else if (!isClosed.getAsBoolean()) {
      checkNetwork(
          isReachable -> {
            if (isReachable) {
              task.run();
            } else if (peerFencing != null) {
              context.loop().schedule(RETRY_INTERVAL, () -> runWhenNetworkIsReachable(task));
            }
          });
    }
  }

  private void networkChecked(TwoMemberFencing next, boolean isReachable) {
    if (peerFencing != next) {
      return;
    }
    if (isReachable) {
      isWithoutNetwork = false;
      startFencing(next);
      return;
    }
    peerFencing = null;
    if (!isWithoutNetwork) {
      isWithoutNetwork = true;
      context
          .logger()
          .warn(
              "none of %s answers: this node has no network, and fences no member"
                  .formatted(context.site().networkCheckAddresses()));
    }
  }

  private void startFencing(TwoMemberFencing next) {
    next.start();
    if (next.isFencing()) {
      StopDuringPeerFencing stops =
          new StopDuringPeerFencing(
              context.node(),
              nodeWorker,
              rules.planner(),
              LostNodeMarker.withMemberLost(replicatedState.current().state(), next.peer()),
              context.clock(),
              context.logger());
      localStops = stops;
      stops.start();
    }
  }

  /**
   * Makes this member the only voter. The replication then elects it in a new epoch.
   *
   * @param reason how it is known that the other member is off
   * @param isLossAccepted whether changes may be lost that only the other member knows
   */
  void continueAlone(String peer, String reason, boolean isLossAccepted) {
    RaftReplica replica = logSelection.replica();
    if (replica == null) {
      return;
    }
    StopDuringPeerFencing stops = localStops;
    memberKnownOff =
        new LostMember(peer, reason, replica.epoch(), stops == null ? next -> {} : stops::replayTo);
    blockingTasks.execute(
        () -> {
          try {
            replica.continueAlone(peer, isLossAccepted);
          } catch (IOException | IllegalStateException e) {
            context.loop().execute(() -> continueAloneFailed(String.valueOf(e.getMessage())));
          }
        });
  }

  private void continueAloneFailed(String problem) {
    context.logger().warn("this member cannot continue alone: " + problem);
    memberKnownOff = null;
    peerFencing = null;
    endLocalStops();
  }

  /** Cancels the fencing of the other member, because it is reachable again or this one leads. */
  public void cancelFencing() {
    TwoMemberFencing before = peerFencing;
    if (before != null) {
      before.end();
      fencingService.cancelFencing(before.peer(), "it is reachable again");
      peerFencing = null;
      endLocalStops();
    }
  }

  private void endLocalStops() {
    StopDuringPeerFencing stops = localStops;
    if (stops != null) {
      localStops = null;
      stops.end(memberKnownOff != null);
    }
  }

  /** Returns whether this node fences no other one because none of its network answers. */
  public boolean isWithoutNetwork() {
    return isWithoutNetwork;
  }

  /** Returns the member that this one is fencing; null if there is none. */
  public @Nullable String memberBeingFenced() {
    return peerFencing == null ? null : peerFencing.peer();
  }

  /**
   * Handles an operator's confirmation that the other member is off.
   *
   * @return false if this member neither fences that member nor knows already that it is off
   */
  boolean confirmMemberOff(String node, String by) {
    TwoMemberFencing fencing = peerFencing;
    if (fencing != null && fencing.peer().equals(node)) {
      fencingService.confirmNodeOff(node, by);
      fencing.confirmedByOperator(by);
      return true;
    }
    return memberKnownOff != null && memberKnownOff.name().equals(node);
  }

  /**
   * Returns the other member if this one leads alone because that one is off. Each loss is returned
   * once.
   *
   * @param epoch the epoch in which this member leads now
   * @return null if no loss led to this epoch
   */
  public @Nullable LostMember takeMemberKnownOff(long epoch) {
    LostMember before = memberKnownOff;
    if (before == null || epoch <= before.epoch()) {
      return null;
    }
    memberKnownOff = null;
    return before;
  }

  public void close() {
    blockingTasks.shutdownNow();
  }
}
