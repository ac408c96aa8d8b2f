package dev.drover.daemon.membership;

import dev.drover.daemon.core.NodeContext;
import dev.drover.daemon.messaging.MessageSender;
import dev.drover.protocol.ClusterMessage;
import dev.drover.raft.replica.RaftReplica;
import java.io.IOException;
import java.net.BindException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Sends the status of this member's log to the other members, and handles theirs. On the event loop
 * only.
 */
public final class LogStatusExchange {
  /** The time that a member waits for an election, besides three election timeouts. */
  private static final Duration ELECTION_MARGIN = Duration.ofSeconds(2);

  /** After so many seconds with a vote but without the whole log, a member doubts its vote. */
  private static final int INCOMPLETE_LOG_SECONDS = 10;

  private final NodeContext context;
  private final StartupLogSelection logSelection;
  private final MessageSender messageSender;
  private final BooleanSupplier hasLeader;
  private final BooleanSupplier isShuttingDown;
  private final Predicate<String> isSwitchingOff;
  private final Supplier<@Nullable List<String>> changesAlone;
  private final Runnable announceExit;
  private final Consumer<String> onReplicationFailure;

  /** The members that still need a status, because it also names this member's version. */
  private final Set<String> withheldFrom = new TreeSet<>();

  private int blockedElections;
  private int secondsWithIncompleteLog;

  /**
   * Creates an exchange that has sent nothing yet.
   *
   * @param hasLeader whether this member's log knows a leader
   * @param isShuttingDown whether this node was asked to shut down
   * @param isSwitchingOff whether a member must wait for the status, because it is being fenced
   * @param changesAlone what would be lost if the other member of a pair has a later log
   * @param announceExit tells the other members that the next exit is not a crash
   * @param onReplicationFailure ends this process for the given reason; the next one reads the disk
   */
  public LogStatusExchange(
      NodeContext context,
      StartupLogSelection logSelection,
      MessageSender messageSender,
      BooleanSupplier hasLeader,
      BooleanSupplier isShuttingDown,
      Predicate<String> isSwitchingOff,
      Supplier<@Nullable List<String>> changesAlone,
      Runnable announceExit,
      Consumer<String> onReplicationFailure) {
    this.context = context;
    this.logSelection = logSelection;
    this.messageSender = messageSender;
    this.hasLeader = hasLeader;
    this.isShuttingDown = isShuttingDown;
    this.isSwitchingOff = isSwitchingOff;
    this.changesAlone = changesAlone;
    this.announceExit = announceExit;
    this.onReplicationFailure = onReplicationFailure;
  }

  /** Opens the log if it is certain which one counts. */
  public void openLogIfDecided() {
    try {
      logSelection.openIfDecided();
    } catch (IOException e) {
      openFailed(e);
    }
  }

  /**
   * Ends the process, because the others rely on a member that is reachable. If only an address is
   * in use, a later attempt may succeed.
   */
  private void openFailed(IOException e) {
    context.logger().warn("the log cannot be opened: " + e.getMessage());
    if (!(e instanceof BindException)) {
      onReplicationFailure.accept("the log cannot be opened: " + e.getMessage());
    }
  }

  /**
   * Sends the status to all other members until this one follows a leader, and has a vote. After
   * that, it needs no previous log. Called once a second.
   */
  public void resendUntilFollowing() {
    if (doubtsOwnVote() || !logSelection.isMember() || !hasLeader.getAsBoolean()) {
      context.site().members().stream()
          .filter(member -> !member.name().equals(context.node()))
          .forEach(member -> send(member.name()));
    } else {
      List.copyOf(withheldFrom).forEach(this::send);
      try {
        logSelection.deleteReplacedLog();
      } catch (IOException e) {
        context.logger().warn("the previous log cannot be deleted: " + e.getMessage());
      }
    }
  }

  /**
   * Whether the addition of this member may have been interrupted. Ratis adopts the voters that
   * come with a snapshot, even if the leader never commits them, and then waits for ever. A leader
   * that gets the status of such a member lets it join anew.
   */
  private boolean doubtsOwnVote() {
    RaftReplica replica = logSelection.replica();
    boolean isIncomplete =
        replica != null
            && logSelection.isCatchingUp()
            && logSelection.isMember()
            && !replica.isComplete();
    secondsWithIncompleteLog = isIncomplete ? secondsWithIncompleteLog + 1 : 0;
    return secondsWithIncompleteLog > INCOMPLETE_LOG_SECONDS;
  }

  /** Sends the status of this member's log to another member. */
  public void send(String member) {
    try {
      if (isSwitchingOff.test(member)) {
        withheldFrom.add(member);
      } else {
        withheldFrom.remove(member);
        messageSender.send(member, logSelection.logStatus().withChangesAlone(changesAlone.get()));
      }
    } catch (IOException e) {
      context.logger().warn("the log cannot be read: " + e.getMessage());
    }
  }

  /**
   * Handles the status of another member's log.
   *
   * @return false if this member drops its own log and restarts
   */
  public boolean statusReceived(String from, ClusterMessage.LogStatus status) {
    boolean wasOpen = logSelection.replica() != null;
    try {
      logSelection.logStatusReceived(status);
      if (logSelection.joinsClusterWithoutEntry()) {
        dropLogAndRestart("no member has a log entry yet, and all are reachable");
        return false;
      }
    } catch (IOException e) {
      openFailed(e);
    }
    if (logSelection.isOlderThan(status)) {
      dropLogAndRestart("`%s` has a later log, of epoch `%d`".formatted(from, status.epoch()));
      return false;
    }
    RaftReplica replica = logSelection.replica();
    if (replica == null || replica.hasVote(from) || !context.site().nodeList().isChanging(from)) {
      blockedElections = blocksElectionOf(status) ? blockedElections + 1 : 0;
    }
    // A status arrives once a second.
    if (blockedElections
        >= context
            .site()
            .electionTimeout()
            .max()
            .multipliedBy(3)
            .plus(ELECTION_MARGIN)
            .toSeconds()) {
      dropLogAndRestart("`%s` has failed while it was removing this member".formatted(from));
      return false;
    }
    // The third member of a former pair stays connected while another one begins a new epoch.
    boolean hasOlderLog =
        replica != null
            && status.epoch() < replica.epoch()
            && (context.site().replicatedNodes() != null || context.site().members().size() > 2);
    // Until it has asked for its vote, and got it, this member cannot take over.
    boolean hasJustJoined = !wasOpen && logSelection.isJoining();
    if (replica != null && (!status.isLogOpen() || hasOlderLog || hasJustJoined)) {
      send(from);
    }
    return true;
  }

  /**
   * Whether this member of a pair may be the only one that has the entry of its own removal. Then
   * it neither votes for the other one nor stands for election. The other one has all committed
   * entries.
   */
  private boolean blocksElectionOf(ClusterMessage.LogStatus other) {
    RaftReplica replica = logSelection.replica();
    return replica != null
        && logSelection.isBeingRemovedFromPair()
        && !hasLeader.getAsBoolean()
        && other.isLogOpen()
        && !other.asksToJoin()
        && other.groupId().equals(replica.logIdentity().id().toString());
  }

  /** Drops the log after the leader has removed this member from the replication. */
  public void removedFromMembers(String leader) {
    try {
      logSelection.markLogDropped();
    } catch (IOException e) {
      context.logger().warn("the log cannot be dropped: " + e.getMessage());
      return;
    }
    if (!isShuttingDown.getAsBoolean()) {
      dropLogAndRestart("`%s` continues without this member, which was removed".formatted(leader));
    }
  }

  /** Ends this process. The next one finds out again which log counts. */
  public void restartWithOwnLog(String reason) {
    context.logger().warn(reason + ": this member keeps its log and restarts");
    announceExit.run();
    onReplicationFailure.accept(reason);
  }

  private void dropLogAndRestart(String reason) {
    try {
      logSelection.markLogDropped();
      context.logger().warn(reason + ": this member drops its log and restarts");
      announceExit.run();
      onReplicationFailure.accept(reason);
    } catch (IOException e) {
      context.logger().warn("the log cannot be dropped: " + e.getMessage());
    }
  }
}
