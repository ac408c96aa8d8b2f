package dev.drover.daemon.leader;

import dev.drover.daemon.execution.FencingService;
import dev.drover.model.SessionState;
import dev.drover.model.config.RemoteNodes;
import dev.drover.model.status.ClusterState;
import dev.drover.model.status.NodeState;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * Collects the reports of all nodes for a leader. The leader decides nothing about a node before
 * the node had time to report: see {@link ReportDeadlines}. On the event loop only.
 */
final class NodeReportCollector implements ReportDeadlines.NodeSigns {
  /** Port: the leader that needs the reports. */
  interface Leader {
    ClusterState state();

    /** Returns whether a member's copy of the log answers this leader. */
    boolean isFollowedBy(String node);

    /** Asks a node for a report. */
    void announceLeadership(String node);

    /** Returns whether neither a majority nor a fencing would confirm that a node is lost. */
    boolean takesOverUnchecked();

    /** Keeps the services of a node from starting elsewhere when that node is declared lost. */
    void withholdTakeover(String node);

    void declareLost(String node);

    /** Runs a task after a delay, once the events that arrived meanwhile are handled. */
    void scheduleTimeout(Duration timeout, Consumer<Instant> task);

    /** Handles queued events, and starts to decide if no report is missing. */
    void handleQueuedEvents();
  }

  private final ActiveLeader.Dependencies dependencies;
  private final Leader leader;
  private final ReportDeadlines deadlines;

  /**
   * The nodes that were reachable at their deadline and have not reported since, with that time.
   */
  private final Map<String, Instant> overdueNodes = new TreeMap<>();

  /** The nodes that are declared lost when the running check of the network ends. */
  private final Set<String> nodesBeingGivenUp = new TreeSet<>();

  private boolean isCheckScheduled;
  private boolean isClosed;

  /** Creates a collector that expects no report. */
  NodeReportCollector(ActiveLeader.Dependencies dependencies, Leader leader) {
    this.dependencies = dependencies;
    this.leader = leader;
    this.deadlines =
        new ReportDeadlines(this, dependencies.reportTimeout(), dependencies.bootTimeout());
  }

  /** Expects reports of all nodes that may be up, even if an earlier leader declared them lost. */
  void expectAll() {
    leader.state().status().nodes().stream()
        .filter(node -> !isKnownDown(node))
        .map(NodeState::name)
        .forEach(this::expect);
    expectNewNodes();
  }

  private static boolean isKnownDown(NodeState node) {
    return !node.belongsToCluster() && !node.hadDaemonOnline();
  }

  /**
   * Expects reports of configured nodes that have never reported, because they may be booting. A
   * guest node boots only after a decision. A new node timeout does not change a wait that has
   * begun.
   */
  void expectNewNodes() {
    ClusterState state = leader.state();
    Set<String> unknown = new TreeSet<>();
    state.configuration().nodes().forEach(node -> unknown.add(node.name()));
    unknown.removeAll(RemoteNodes.of(state.configuration()).machines().keySet());
    state.status().nodes().stream()
        .filter(node -> node.session() != SessionState.UNSEEN && node.membershipStatus() != null)
        .forEach(node -> unknown.remove(node.name()));
    unknown.forEach(node -> deadlines.expectBoot(node, now()));
    scheduleCheck();
  }

  private void expect(String node) {
    if (!deadlines.expect(node, now())) {
      giveUp(node);
    }
    scheduleCheck();
  }

  /**
   * Declares a node lost. The only voter first checks whether it is cut off itself. Without {@code
   * reach} it cannot tell, and takes over.
   */
  private void giveUp(String node) {
    if (!leader.takesOverUnchecked()
        || !isOnline(node)
        || !dependencies.networkCheck().hasAddresses()) {
      leader.declareLost(node);
    } else if (nodesBeingGivenUp.add(node)) {
      dependencies.networkCheck().check(hasNetwork -> networkChecked(node, hasNetwork));
    }
  }

  private void networkChecked(String node, boolean hasNetwork) {
    leader.handleQueuedEvents();
    if (!nodesBeingGivenUp.remove(node) || isClosed) {
      return;
    }
    if (isReachable(node)) {
      expect(node);
    } else {
      if (!hasNetwork) {
        leader.withholdTakeover(node);
      }
      leader.declareLost(node);
    }
    leader.handleQueuedEvents();
  }

  private boolean isOnline(String node) {
    return leader.state().status().findNode(node).filter(NodeState::belongsToCluster).isPresent();
  }

  /** Handles that a node is unreachable, and that its daemon did not return in time. */
  void nodeLost(String node) {
    overdueNodes.remove(node);
    expect(node);
    if (deadlines.isAwaiting(node)) {
      dependencies
          .daemonLogger()
          .warn(
              "%s may only be cut off from this member: it has %d s to report"
                  .formatted(node, dependencies.reportTimeout().toSeconds()));
    }
  }

  /** Handles a node's report. */
  void reported(String node) {
    deadlines.reported(node);
    overdueNodes.remove(node);
  }

  /** Returns the reachable nodes without whose reports the leader decides. */
  List<String> nodesWithoutReport() {
    return overdueNodes.keySet().stream().filter(this::isReachable).toList();
  }

  /**
   * Returns whether no report is missing. A guest node sends none after its machine has stopped.
   */
  boolean isComplete() {
    Set<String> awaited = deadlines.awaitedNodes();
    leader.state().status().nodes().stream()
        .filter(node -> node.session() == SessionState.ABSENT)
        .forEach(node -> awaited.remove(node.name()));
    return awaited.isEmpty() && nodesBeingGivenUp.isEmpty();
  }

  private void scheduleCheck() {
    if (!isCheckScheduled && !isClosed && !(isComplete() && overdueNodes.isEmpty())) {
      isCheckScheduled = true;
      leader.scheduleTimeout(dependencies.heartbeatTimeout(), now -> check());
    }
  }

  private void check() {
    isCheckScheduled = false;
    if (isClosed) {
      return;
    }
    ReportDeadlines.Outcome outcome = deadlines.check(now());
    outcome.lost().forEach(this::giveUp);
    outcome.withoutReport().forEach(node -> overdueNodes.putIfAbsent(node, now()));
    if (!outcome.withoutReport().isEmpty()) {
      dependencies
          .daemonLogger()
          .warn("deciding without a report of " + String.join(", ", outcome.withoutReport()));
    }
    deadlines.awaitedNodes().stream().filter(this::isReachable).forEach(leader::announceLeadership);
    nodesWithoutReport().forEach(this::checkOverdueNode);
    scheduleCheck();
    leader.handleQueuedEvents();
  }

  /**
   * Asks an overdue node again, and finally declares it lost. It gets no operation that could
   * expire, so its services would otherwise never be recovered. Without fencing, that would start
   * them a second time.
   */
  private void checkOverdueNode(String node) {
    leader.announceLeadership(node);
    if (!dependencies.mayBlameOthers().getAsBoolean()) {
      overdueNodes.put(node, now());
    }
    Instant limit = overdueNodes.getOrDefault(node, now()).plus(OperationDeadlines.MAX_SILENCE);
    if (now().isAfter(limit)
        && isOnline(node)
        && FencingService.isEnabled(
            leader.state().configuration(), dependencies.clock().instant())) {
      dependencies.daemonLogger().warn(node + " counts as lost: its daemon does not report");
      leader.declareLost(node);
    }
  }

  private Instant now() {
    return dependencies.pauses().runningTime();
  }

  @Override
  public boolean isReachable(String node) {
    return dependencies.reachableNodes().get().contains(node);
  }

  @Override
  public boolean answersLeader(String node) {
    return leader.isFollowedBy(node);
  }

  @Override
  public boolean isLostForMajority(String node) {
    return dependencies.lossConfirmation().confirmsLossOf(node);
  }

  @Override
  public boolean wasEverReachable(String node) {
    return dependencies.lossConfirmation().wasEverReachable(node);
  }

  /** Expects no report any more. */
  void close() {
    isClosed = true;
  }
}
