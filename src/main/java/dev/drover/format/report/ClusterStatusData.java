package dev.drover.format.report;

import dev.drover.model.Score;
import dev.drover.model.fact.ClusterProblem;
import dev.drover.model.plan.ClusterAssessment;
import dev.drover.model.plan.StoppedResource;
import dev.drover.model.status.CheckState;
import dev.drover.model.status.FailCount;
import dev.drover.model.status.NodeState;
import dev.drover.model.status.PairTakeover;
import dev.drover.model.status.ReportedClusterStatus;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Holds what one node reports about a running cluster.
 *
 * @param cluster the name of the cluster
 * @param assessment the state of nodes and resources
 * @param leader the name of the leader; null if unknown
 * @param votes the votes that form the quorum
 * @param updated the time of this report
 * @param changed the time of the last change of configuration or rules; null if unknown
 * @param changedBy the author of that change; null if unknown
 * @param failedOperations failed operations that were not cleaned up yet
 * @param failCounts the fail counts of all resources on all nodes
 * @param checks the states of the health checks
 * @param fencingHistory the fencing requests, oldest first
 * @param changedByCommands changes that commands made in addition to the configuration file, one
 *     line each
 * @param temporaryChanges those of these changes that expire
 * @param stops those of these changes that stop a resource, or keep the cluster from managing it
 * @param daemons the daemon on each node
 * @param warnings why the cluster's rules are not used; usually empty
 * @param problems what is wrong, the worst first
 * @param stoppedResources why resources do not run that should
 * @param pair null unless two members have agreed which of them is favoured
 */
public record ClusterStatusData(
    String cluster,
    ClusterAssessment assessment,
    @Nullable String leader,
    Votes votes,
    Instant updated,
    @Nullable Instant changed,
    @Nullable String changedBy,
    List<FailedOperation> failedOperations,
    List<FailCountEntry> failCounts,
    List<CheckState> checks,
    List<FencingReportEntry> fencingHistory,
    List<String> changedByCommands,
    List<String> temporaryChanges,
    List<StopEntry> stops,
    List<DaemonState> daemons,
    List<String> warnings,
    List<ClusterProblem> problems,
    List<StoppedResource> stoppedResources,
    @Nullable PairTakeover pair) {
  public ClusterStatusData {
    failedOperations = List.copyOf(failedOperations);
    failCounts = List.copyOf(failCounts);
    checks = List.copyOf(checks);
    fencingHistory = List.copyOf(fencingHistory);
    changedByCommands = List.copyOf(changedByCommands);
    temporaryChanges = List.copyOf(temporaryChanges);
    stops = List.copyOf(stops);
    daemons = List.copyOf(daemons);
    warnings = List.copyOf(warnings);
    problems = List.copyOf(problems);
    stoppedResources = List.copyOf(stoppedResources);
  }

  /**
   * Counts the votes of the members.
   *
   * @param present the number of reachable members with a vote
   * @param expected the number of all members with a vote
   * @param unlisted members with a vote that are missing in the site file of the reporting node
   * @param withoutVote members in that site file that have no vote now
   */
  public record Votes(int present, int expected, List<String> unlisted, List<String> withoutVote) {
    public Votes {
      unlisted = List.copyOf(unlisted);
      withoutVote = List.copyOf(withoutVote);
    }

    /** Returns how many votes make a quorum. */
    public int majority() {
      return expected / 2 + 1;
    }
  }

  /**
   * Describes a stop or maintenance that a command has set.
   *
   * @param subject the resource or node; null for the cluster
   * @param sentence such as "web is disabled"
   * @param by the operator; null if an older member has stored it
   * @param at null if unknown
   */
  public record StopEntry(
      @Nullable String subject,
      String option,
      String value,
      String sentence,
      @Nullable String by,
      @Nullable Instant at) {
    /** Returns the line of this entry. */
    String line() {
      return sentence
          + ": set"
          + (by == null ? "" : " by " + by)
          + (at == null ? "" : " at " + AssessmentReport.date(at));
    }
  }

  /**
   * Describes the daemon on one node.
   *
   * @param state one or two words, such as {@code leader} or {@code unreachable}
   * @param version null if unknown
   * @param links the links to the reporting node; empty for that node itself
   */
  public record DaemonState(
      String node, String state, @Nullable String version, List<LinkState> links) {
    public DaemonState {
      links = List.copyOf(links);
    }
  }

  /**
   * Describes a link between two nodes.
   *
   * @param address the address that one node uses to connect to the other
   * @param isUp whether heartbeats arrive over this link
   * @param since the time of the last change of {@code isUp}
   */
  public record LinkState(String address, boolean isUp, Instant since) {}

  /**
   * States how often a resource failed on a node.
   *
   * @param resource the name in the history of the node
   * @param count the sum over all operations; INFINITY if the resource must not run there again
   * @param last the time of the last failure; null if unknown
   */
  public record FailCountEntry(String node, String resource, Score count, @Nullable Instant last) {
    /**
     * Returns the fail counts of all nodes, in the order of the nodes and then of the resource
     * names.
     */
    public static List<FailCountEntry> of(ReportedClusterStatus status) {
      List<FailCountEntry> all = new ArrayList<>();
      for (NodeState node : status.nodes()) {
        FailCount.read(node.attributes(), name -> name)
            .forEach((resource, failCount) -> {
              Long seconds = failCount.lastFailure();
              Instant last = seconds == null ? null : Instant.ofEpochSecond(seconds);
              all.add(new FailCountEntry(node.name(), resource, failCount.count(), last));
            });
      }
      return all;
    }

    /** Returns the line of this entry. */
    String line() {
      String when = last == null ? "" : " last-failure='" + AssessmentReport.date(last) + "'";
      return resource + ": fail-count=" + count + when;
    }
  }

  /**
   * Describes one fencing request and its result.
   *
   * @param target the node to fence
   * @param action {@code reboot}, {@code off} or {@code on}
   * @param requestedBy the node or user that requested the fencing
   * @param device the device that fenced the node; null if none has yet
   * @param at the time of the result, or of the request if it is pending
   * @param detail the reason of a failure; empty if unknown
   */
  public record FencingReportEntry(
      String target,
      String action,
      State state,
      String requestedBy,
      @Nullable String device,
      Instant at,
      String detail) {
    /** The progress of a fencing request. */
    public enum State {
      PENDING,
      SUCCESSFUL,
      FAILED
    }

    /** Returns whether a failed entry has no later successful one for the same node. */
    static boolean isUnresolvedFailure(FencingReportEntry entry, List<FencingReportEntry> history) {
      int index = history.lastIndexOf(entry);
      return entry.state == State.FAILED
          && history.subList(index + 1, history.size()).stream()
              .noneMatch(
                  later -> later.state == State.SUCCESSFUL && later.target.equals(entry.target));
    }

    /** Returns the line of this entry. */
    String line() {
      List<String> parts = new ArrayList<>();
      parts.add("asked by " + requestedBy);
      if (device != null) {
        parts.add("device " + device);
      }
      parts.add((state == State.PENDING ? "since " : "at ") + AssessmentReport.date(at));
      String reason = detail.isEmpty() ? "" : " (" + detail + ")";
      return "%s of %s %s: %s%s"
          .formatted(
              action, target, DecisionJson.toKebabCase(state), String.join(", ", parts), reason);
    }
  }
}
