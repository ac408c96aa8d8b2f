package dev.drover.daemon.leader;

import java.time.Duration;
import java.time.Instant;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * Decides how long a leader waits for the report of each node.
 *
 * <p>An unreachable node is lost at once if the leader was not cut off itself, unless the node
 * still answers the leader's replication. Every other node has a deadline. The first such answer
 * and the first heartbeat can each extend it once. At its deadline, an unreachable node is lost. A
 * reachable node is not: the leader decides without its report.
 *
 * <p>Every call passes the time of a clock that never jumps, and stands still while the leader is
 * paused.
 */
final class ReportDeadlines {
  /** Port: checks whether nodes are alive, apart from their reports. */
  interface NodeSigns {
    /** Returns whether the node's heartbeats arrive. */
    boolean isReachable(String node);

    /**
     * Returns whether the node's copy of the log answers this leader, for example with its vote.
     */
    boolean answersLeader(String node);

    /** Returns whether the node is unreachable for the majority as well. */
    boolean isLostForMajority(String node);

    /** Returns whether the node was reachable at any time since this member started. */
    boolean wasEverReachable(String node);
  }

  /**
   * The nodes whose deadline has passed.
   *
   * @param lost the unreachable nodes, which are lost now
   * @param withoutReport the reachable nodes that have not reported in time
   */
  record Outcome(Set<String> lost, Set<String> withoutReport) {}

  private enum Sign {
    VOTE,
    HEARTBEAT
  }

  private static final class Deadline {
    private Instant end;
    private final Set<Sign> extendedBy = EnumSet.noneOf(Sign.class);

    private Deadline(Instant end) {
      this.end = end;
    }
  }

  private final NodeSigns nodeSigns;
  private final Duration reportTimeout;
  private final Duration bootTimeout;
  private final Map<String, Deadline> deadlines = new LinkedHashMap<>();

  /**
   * Creates an instance that waits for no node.
   *
   * @param reportTimeout how long a running node may take to report
   * @param bootTimeout how long a node may take that may be booting, or is reachable but busy
   */
  ReportDeadlines(NodeSigns nodeSigns, Duration reportTimeout, Duration bootTimeout) {
    this.nodeSigns = nodeSigns;
    this.reportTimeout = reportTimeout;
    this.bootTimeout = bootTimeout;
  }

  /**
   * Starts to wait for a node's report.
   *
   * @return false if the node is lost already
   */
  boolean expect(String node, Instant now) {
    if (!nodeSigns.isReachable(node)
        && !nodeSigns.answersLeader(node)
        && nodeSigns.isLostForMajority(node)) {
      deadlines.remove(node);
      return false;
    }
    deadlines.computeIfAbsent(
        node,
        name ->
            new Deadline(now.plus(nodeSigns.wasEverReachable(name) ? reportTimeout : bootTimeout)));
    extendOnSign(node, now);
    return true;
  }

  /** Starts to wait for a node that has never been reachable, and may be booting. */
  void expectBoot(String node, Instant now) {
    deadlines.putIfAbsent(node, new Deadline(now.plus(bootTimeout)));
  }

  private void extendOnSign(String node, Instant now) {
    if (nodeSigns.isReachable(node)) {
      extend(node, Sign.HEARTBEAT, now.plus(bootTimeout));
    } else if (nodeSigns.answersLeader(node)) {
      extend(node, Sign.VOTE, now.plus(reportTimeout));
    }
  }

  private void extend(String node, Sign sign, Instant end) {
    Deadline deadline = deadlines.get(node);
    if (deadline != null && deadline.extendedBy.add(sign) && end.isAfter(deadline.end)) {
      deadline.end = end;
    }
  }

  /** Handles a node's report. */
  void reported(String node) {
    deadlines.remove(node);
  }

  /** Returns whether a node's report is missing. */
  boolean isAwaiting(String node) {
    return deadlines.containsKey(node);
  }

  /** Returns the nodes whose reports are missing. */
  Set<String> awaitedNodes() {
    return new TreeSet<>(deadlines.keySet());
  }

  /** Checks all deadlines. The returned nodes are not awaited any more. */
  Outcome check(Instant now) {
    Set<String> lost = new TreeSet<>();
    Set<String> withoutReport = new TreeSet<>();
    for (Map.Entry<String, Deadline> awaited : List.copyOf(deadlines.entrySet())) {
      String node = awaited.getKey();
      extendOnSign(node, now);
      boolean hasExpired = !now.isBefore(awaited.getValue().end);
      if (nodeSigns.isReachable(node)) {
        if (hasExpired) {
          withoutReport.add(node);
        }
      } else if (hasExpired
          || (!nodeSigns.answersLeader(node) && nodeSigns.isLostForMajority(node))) {
        lost.add(node);
      }
    }
    deadlines.keySet().removeAll(lost);
    deadlines.keySet().removeAll(withoutReport);
    return new Outcome(lost, withoutReport);
  }
}
