package dev.drover.protocol;

import dev.drover.model.StoredName;
import dev.drover.model.config.Configuration;
import dev.drover.model.config.FencingTargetOptions;
import dev.drover.transport.peer.NodeList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A message between members, worker nodes and operators. */
public sealed interface ClusterMessage {
  /** From a new leader to every node: announces its leadership and requests a report. */
  record LeaderAnnouncement(LeaderToken token) implements ClusterMessage {}

  /**
   * From a node to the leader: answers a {@link LeaderAnnouncement}.
   *
   * @param protocolVersion the node's {@link MessageCodec#VERSION}; null if that is version 0
   */
  record NodeReportMessage(
      NodeReport report, @StoredName("protocol") @Nullable Integer protocolVersion)
      implements ClusterMessage {
    /** Creates the report of a node of this version. */
    public NodeReportMessage(NodeReport report) {
      this(report, MessageCodec.VERSION);
    }
  }

  /** From the leader to a node: assigns an operation. */
  record OperationAssignmentMessage(OperationAssignment assignment) implements ClusterMessage {}

  /** From a node to the leader: reports the result of an operation. */
  record OperationResultMessage(@StoredName("finished") OperationReport report)
      implements ClusterMessage {}

  /** From the leader to a node: confirms that all results up to this serial number are recorded. */
  record ResultsCommitted(long serial) implements ClusterMessage {}

  /** From the leader to a member: asks it to fence a node. */
  record FencingAssignmentMessage(@StoredName("job") FencingAssignment assignment)
      implements ClusterMessage {}

  /** From the leader to a member: cancels fencing if no device was asked yet. */
  record FencingCancellation(@StoredName("job") FencingAssignment assignment)
      implements ClusterMessage {}

  /**
   * From a member to the leader: reports the result of fencing.
   *
   * @param reason the device that fenced the node, or why fencing failed
   * @param targetStartId the id of the daemon start that fencing has completed, by which a later
   *     leader recognizes a result that it has already recorded; null if unknown
   * @param isIsolated whether the node may still run although fencing has succeeded; null from a
   *     member of release 0.7.0
   */
  record FencingResultMessage(
      @StoredName("job") FencingAssignment assignment,
      @StoredName("done") boolean succeeded,
      String reason,
      @StoredName("boot") @Nullable String targetStartId,
      @Nullable Boolean isIsolated)
      implements ClusterMessage {
    /** Creates the result of fencing that has failed. */
    public static FencingResultMessage failed(FencingAssignment assignment, String reason) {
      return new FencingResultMessage(assignment, false, reason, null, false);
    }

    /** Whether fencing has succeeded by devices that may have left the node its power. */
    public boolean leavesPower(Configuration configuration) {
      if (!succeeded || assignment.action().equals("on")) {
        return false;
      }
      return isIsolated != null
          ? isIsolated
          : FencingTargetOptions.isolating(configuration).stream()
              .anyMatch(device -> device.mayFence(assignment.target()));
    }
  }

  /**
   * From the leader to a node, in short intervals: grants or denies a watchdog lease. A node that
   * requires a lease is reset when its lease expires.
   *
   * @param token the epoch and term of the leader
   * @param sentAt a timestamp of the leader's {@code LeaseClock}
   * @param answeredRequest the {@code sentAt} of the request that is granted, from which the lease
   *     runs; 0 if no lease is granted
   * @param isLeaseRequired whether the node must reset itself when its lease expires
   */
  record LeaseGrant(
      LeaderToken token,
      @StoredName("number") long sentAt,
      @StoredName("answers") long answeredRequest,
      @StoredName("demanded") boolean isLeaseRequired)
      implements ClusterMessage {}

  /**
   * From a node to the leader: answers a {@link LeaseGrant} and requests the next lease. If the
   * node requires a lease, it also sends this to a new leader without being asked.
   *
   * @param daemonStartId the same as in the node's report
   * @param sentAt a timestamp of the node's {@code LeaseClock}
   * @param followedGrant the {@code sentAt} of the answered grant if the node still follows its
   *     sender; otherwise 0
   * @param maxResetTimeMs the longest time from the end of the lease until the node is reset, in
   *     milliseconds; 0 if the node cannot reset itself
   * @param isLeaseRequired whether the node resets itself when its lease expires
   */
  record LeaseRequest(
      String node,
      @StoredName("boot") String daemonStartId,
      @StoredName("number") long sentAt,
      @StoredName("answers") long followedGrant,
      @StoredName("withinMs") long maxResetTimeMs,
      @StoredName("promised") boolean isLeaseRequired)
      implements ClusterMessage {}

  /**
   * From the leader to a node that is still running after it was fenced: the node must discard its
   * operations and start over.
   */
  record FencedNotice(LeaderToken token) implements ClusterMessage {}

  /** From a node to the leader: asks to shut down, after its resources were stopped or moved. */
  record ShutdownRequest(String node) implements ClusterMessage {}

  /**
   * From the leader to a node: confirms that the node may shut down.
   *
   * @param isRemovedFromMembers whether the node is no longer a voter, and must drop its log
   */
  record ShutdownConfirmation(String node, @StoredName("released") boolean isRemovedFromMembers)
      implements ClusterMessage {}

  /**
   * From a member to another one before it opens its log, and as the answer: describes the log on
   * disk.
   *
   * @param epoch of the log; below 0 if there is none
   * @param groupId the Raft group of the log; empty if there is none
   * @param isLogOpen whether the member has opened its log, and needs no answer
   * @param asksToJoin whether the log is empty and the member asks to join the cluster
   * @param hasFoundedCluster whether the member founded the cluster since its machine was booted
   * @param protocolVersion the member's {@link MessageCodec#VERSION}; null from an unsupported
   *     member that announces none
   * @param hasEntry whether the log has ever had an entry, or the member keeps a previous log; null
   *     if an unsupported member does not tell
   * @param changesAlone the changes by operators since the member has taken over without fencing;
   *     null unless it leads such a log
   * @param damagedEpoch the latest epoch of the logs that the member has set aside and not replaced
   *     yet, or 0 if that is unreadable; null without such a log
   */
  record LogStatus(
      String node,
      long epoch,
      @StoredName("group") String groupId,
      @StoredName("open") boolean isLogOpen,
      @StoredName("asks") boolean asksToJoin,
      @StoredName("founded") boolean hasFoundedCluster,
      @StoredName("protocol") @Nullable Integer protocolVersion,
      @Nullable Boolean hasEntry,
      @Nullable List<String> changesAlone,
      @Nullable Long damagedEpoch)
      implements ClusterMessage {
    /** Creates the status of a member that has not taken over without fencing. */
    public LogStatus(
        String node,
        long epoch,
        String groupId,
        boolean isLogOpen,
        boolean asksToJoin,
        boolean hasFoundedCluster,
        @Nullable Integer protocolVersion,
        @Nullable Boolean hasEntry) {
      this(
          node,
          epoch,
          groupId,
          isLogOpen,
          asksToJoin,
          hasFoundedCluster,
          protocolVersion,
          hasEntry,
          null,
          null);
    }

    public LogStatus withChangesAlone(@Nullable List<String> changes) {
      return new LogStatus(
          node,
          epoch,
          groupId,
          isLogOpen,
          asksToJoin,
          hasFoundedCluster,
          protocolVersion,
          hasEntry,
          changes,
          damagedEpoch);
    }
  }

  /**
   * From an operator to a member, or from a member to the leader: runs a command.
   *
   * @param requestId chosen by the sender, and repeated in the response
   * @param requester the operator or node that sends the command
   * @param certifiedAt when the certificate of a forwarded operator was created, in milliseconds
   *     since 1970; otherwise null
   */
  record CommandRequest(
      @StoredName("number") long requestId,
      @StoredName("by") String requester,
      @StoredName("verb") String command,
      @StoredName("words") Map<String, String> arguments,
      @Nullable Long certifiedAt)
      implements ClusterMessage {
    /** Creates a request that is not forwarded for an operator. */
    public CommandRequest(
        long requestId, String requester, String command, Map<String, String> arguments) {
      this(requestId, requester, command, arguments, null);
    }
  }

  /**
   * The response to a {@link CommandRequest}.
   *
   * @param exitCode the exit code of the operator's program
   * @param text readable text, or JSON
   * @param data what programs need to know of the result; null if there is nothing
   */
  record CommandResponse(
      @StoredName("number") long requestId,
      @StoredName("exit") int exitCode,
      String text,
      @Nullable ResponseData data)
      implements ClusterMessage {
    public static final int OK = 0;
    public static final int REJECTED = 1;

    /** The command or its data is invalid; {@code EX_DATAERR} in {@code sysexits.h}. */
    public static final int INVALID = 65;

    /** No member can carry out the command now; {@code EX_UNAVAILABLE} in {@code sysexits.h}. */
    public static final int UNAVAILABLE = 69;

    /** The cluster was too slow or too busy, and has changed nothing. */
    public static final int TIMED_OUT = 75;

    /** Creates a response without data. */
    public CommandResponse(long requestId, int exitCode, String text) {
      this(requestId, exitCode, text, null);
    }

    public boolean succeeded() {
      return exitCode == OK;
    }

    public CommandResponse withText(String newText) {
      return new CommandResponse(requestId, exitCode, newText, data);
    }

    public CommandResponse withData(ResponseData newData) {
      return new CommandResponse(requestId, exitCode, text, newData);
    }

    /** Returns the data, which are empty if there are none. */
    public ResponseData result() {
      return data == null ? ResponseData.EMPTY : data;
    }

    /** Creates a response whose request number is set when it is sent. */
    public static CommandResponse of(int exitCode, @Nullable String text) {
      return new CommandResponse(0, exitCode, text == null ? "" : text);
    }

    public static CommandResponse ok(String text) {
      return of(OK, text);
    }

    public static CommandResponse rejected(String reason) {
      return of(REJECTED, reason);
    }

    /** Rejects a command that this release does not have. */
    public static CommandResponse unknown(String verb) {
      return rejected("unknown command `" + verb + "`").withData(ResponseData.UNKNOWN_COMMAND);
    }

    public static CommandResponse invalid(@Nullable String reason) {
      return of(INVALID, reason);
    }

    public static CommandResponse unavailable(String reason) {
      return of(UNAVAILABLE, reason);
    }
  }

  /**
   * From a member or witness to every node, at each connection and change: the latest committed
   * list of nodes. It is sent only after the first change, which all nodes must understand.
   */
  record NodeListMessage(NodeList nodes) implements ClusterMessage {}

  /**
   * From a member or witness to the others: answers a {@link LogStatus}, and is repeated each
   * second while its disk is slow or has a problem.
   *
   * @param daemonId another one for each process
   * @param isExitPlanned whether the process is about to exit on purpose
   * @param isBlocked whether the member can do no work because of its disk, and must be fenced
   * @param isShuttingDown whether no daemon follows the planned exit
   * @param syncTimes how long its disk takes to sync; null if that is unknown
   */
  record MemberHealth(
      String daemonId,
      boolean isExitPlanned,
      @Nullable DiskProblem diskProblem,
      boolean isBlocked,
      boolean isShuttingDown,
      @Nullable SyncTimes syncTimes)
      implements ClusterMessage {}

  /**
   * Between the members of a pair: hands over a vote, so that one of them can continue alone.
   *
   * @param logId the log in which both have a vote
   * @param number chosen by the requester, and repeated in the further steps
   */
  record VoteMessage(Step step, String logId, long number) implements ClusterMessage {
    /** The steps of a handover. */
    public enum Step {
      REQUEST,
      /** The sender will not continue alone with this log. */
      GRANT,
      /** The requester will never use the grant. */
      RELEASE,
      /** The sender's log ends with its own removal, so the receiver has every committed entry. */
      REMOVED
    }

    public VoteMessage with(Step next) {
      return new VoteMessage(next, logId, number);
    }
  }
}
