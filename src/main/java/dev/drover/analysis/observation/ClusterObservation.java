package dev.drover.analysis.observation;

import dev.drover.format.Prose;
import dev.drover.format.report.AssessmentReport;
import dev.drover.format.report.ClusterStatusData.FencingReportEntry;
import dev.drover.format.report.ClusterStatusData.LinkState;
import dev.drover.format.report.ClusterStatusData.Votes;
import dev.drover.model.NodeKind;
import dev.drover.model.SessionState;
import dev.drover.model.fact.ClusterProblem;
import dev.drover.model.plan.Decision;
import dev.drover.model.status.Autostarts;
import dev.drover.model.status.ClusterState;
import dev.drover.protocol.OperationAssignment;
import dev.drover.state.ConfigurationOverride;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Holds all that a member knows of the cluster at one moment.
 *
 * @param leader the name of the leader; null if there is none
 * @param replication how this member takes part in the replication
 * @param decision what the rules conclude from the state
 * @param overrides the changes that commands made separately from the configuration file
 * @param fencingHistory the fencing requests, oldest first
 * @param overdueOperations the operations without a result after their timeout
 * @param slowOperations the operations that have had no result for a while, but are not overdue
 * @param otherNodes all other members, witnesses and worker nodes
 * @param conditions what nodes reported about their machines, by node name
 * @param autostartedServices what nodes start by themselves, by node name
 * @param rulesProblem why the cluster's rules are not used; null if they are
 * @param otherProblems what the cluster's own rules lack in this release, and a change of nodes in
 *     progress
 * @param problemRules runs the rules of the stage {@code 9-diagnose} on some facts
 */
public record ClusterObservation(
    Instant now,
    @Nullable String leader,
    Votes votes,
    ReplicationState replication,
    ClusterState state,
    Decision decision,
    List<ConfigurationOverride> overrides,
    List<FencingReportEntry> fencingHistory,
    List<OperationAssignment> overdueOperations,
    List<OperationAssignment> slowOperations,
    List<OtherNode> otherNodes,
    NodeHosts hosts,
    Map<String, NodeCondition> conditions,
    Map<String, Autostarts> autostartedServices,
    @Nullable String rulesProblem,
    List<ClusterProblem> otherProblems,
    Function<List<Object>, List<ClusterProblem>> problemRules) {

  /**
   * Another node, and the links to it.
   *
   * @param addresses the addresses of the node; empty for a worker node, which connects by itself
   * @param awaitedReturn null unless the node is unreachable, and is not lost yet
   */
  public record OtherNode(
      String name,
      List<String> addresses,
      List<LinkState> links,
      @Nullable AwaitedReturn awaitedReturn) {
    public OtherNode(String name, List<String> addresses, List<LinkState> links) {
      this(name, addresses, links, null);
    }

    public boolean isMissing() {
      return links.stream().noneMatch(LinkState::isUp);
    }

    /** Returns when a link last went up or down. */
    public Instant lastChange() {
      return links.stream()
          .map(LinkState::since)
          .max(Comparator.naturalOrder())
          .orElse(Instant.EPOCH);
    }

    public boolean isWorkerNode() {
      return addresses.isEmpty();
    }
  }

  /** Returns the override of an attribute or option; empty if no command has set it. */
  public Optional<ConfigurationOverride> findOverride(
      ConfigurationOverride.Kind kind, String target, String name) {
    return overrides.stream()
        .filter(override -> override.kind() == kind)
        .filter(override -> override.target().equals(target) && override.name().equals(name))
        .findFirst();
  }

  /** Returns since when an override is in effect, in parentheses after a space; may be empty. */
  public static String since(ConfigurationOverride override) {
    Long time = override.changedAt();
    return time == null
        ? ""
        : " (since %s)".formatted(AssessmentReport.date(Instant.ofEpochMilli(time)));
  }

  /** Returns the latest fencing of a node. */
  public Optional<FencingReportEntry> latestFencing(String node) {
    return fencingHistory.stream()
        .filter(fencing -> fencing.target().equals(node))
        .reduce((earlier, later) -> later);
  }

  public boolean isBeingFenced(String node) {
    return latestFencing(node)
        .filter(entry -> entry.state() == FencingReportEntry.State.PENDING)
        .isPresent();
  }

  /** Returns a duration in its largest unit. */
  public static String describe(Duration duration) {
    long minutes = duration.toMinutes();
    if (minutes < 1) {
      return "less than a minute";
    }
    if (minutes < 60) {
      return Prose.count(minutes, "minute");
    }
    if (minutes < 48 * 60) {
      return Prose.count(minutes / 60, "hour");
    }
    return Prose.count(minutes / (24 * 60), "day");
  }

  /** Returns the members to which a link has come up or gone down recently, and one is up. */
  public List<String> membersReachedWithin(Duration time) {
    return otherNodes.stream()
        .filter(node -> !node.isWorkerNode() && !node.isMissing())
        .filter(node -> node.lastChange().plus(time).isAfter(now))
        .map(OtherNode::name)
        .toList();
  }

  /** Returns the other nodes whose daemons should be reachable. */
  public List<OtherNode> expectedNodes() {
    return otherNodes.stream().filter(node -> !isGuestThatIsDown(node.name())).toList();
  }

  /**
   * Whether a node is a guest whose daemon is away with its machine, which has its own problems.
   */
  public boolean isGuestThatIsDown(String name) {
    return isGuest(name)
        && state.status().nodes().stream()
            .noneMatch(node -> node.name().equals(name) && node.session() != SessionState.ABSENT);
  }

  /** Whether a name is that of a guest node, whose connection stops with its machine. */
  boolean isGuest(String name) {
    return decision
        .assessment()
        .findNode(name)
        .filter(node -> node.kind() == NodeKind.GUEST)
        .isPresent();
  }

  /** Whether a member is lost and its services wait, which {@code SafetyGateProblems} reports. */
  public boolean awaitsLostMember(String node) {
    return state().status().findNode(node).filter(state()::awaitsLostMember).isPresent();
  }
}
