package dev.drover.analysis.diagnosis;

import dev.drover.analysis.observation.AwaitedReturn;
import dev.drover.analysis.observation.ClusterObservation;
import dev.drover.analysis.observation.ClusterObservation.OtherNode;
import dev.drover.analysis.observation.NodeCondition;
import dev.drover.analysis.observation.ProblemSearch;
import dev.drover.analysis.observation.ReplicationState;
import dev.drover.controller.gate.LostChanges;
import dev.drover.format.report.AssessmentReport;
import dev.drover.format.report.ClusterStatusData.FencingReportEntry;
import dev.drover.format.report.ClusterStatusData.LinkState;
import dev.drover.format.report.ClusterStatusData.Votes;
import dev.drover.model.config.Configuration;
import dev.drover.model.config.SafeToRunTwice;
import dev.drover.model.fact.AgentTrait;
import dev.drover.model.fact.ClusterProblem;
import dev.drover.model.plan.ClusterAssessment;
import dev.drover.model.plan.ClusterAssessment.ManagementMode;
import dev.drover.model.problem.ProblemId;
import dev.drover.model.problem.ProblemText;
import dev.drover.model.problem.Remedy;
import dev.drover.model.problem.RemedyKind;
import dev.drover.model.status.ClusterMemory.Fencing;
import dev.drover.model.status.NodeState;
import dev.drover.transport.peer.Address;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Finds problems with connections, disks and rules. */
final class MembershipProblems extends ProblemSearch {
  /** A member that returns regains its vote within this time, even on a busy machine. */
  private static final Duration CATCH_UP_TIME = Duration.ofSeconds(30);

  private static final long MEGABYTE = 1 << 20;
  private static final long LITTLE_SPACE = 500 * MEGABYTE;
  private static final long HARDLY_ANY_SPACE = 50 * MEGABYTE;

  /** From this number on, worker nodes that are missing are reported together. */
  private static final int MANY_WORKER_NODES = 4;

  MembershipProblems(ClusterObservation observation) {
    super(observation);
  }

  List<ClusterProblem> find() {
    addRulesProblem();
    addVoteProblems();
    List<OtherNode> expected = observation.expectedNodes();
    List<OtherNode> missingWorkerNodes =
        expected.stream().filter(node -> node.isWorkerNode() && node.isMissing()).toList();
    boolean areTooMany = missingWorkerNodes.size() >= MANY_WORKER_NODES;
    if (areTooMany) {
      addMissingWorkerNodes(missingWorkerNodes);
    }
    for (OtherNode node : expected) {
      if (!node.isMissing()) {
        addBrokenLinks(node);
      } else if (!areTooMany || !node.isWorkerNode()) {
        addMissingNode(node);
      }
    }
    SortedMap<String, NodeCondition> conditions = new TreeMap<>(observation.conditions());
    conditions.forEach(this::addDiskProblem);
    conditions.forEach(this::addBootProblem);
    return problems;
  }

  private void addRulesProblem() {
    String problem = observation.rulesProblem();
    if (problem != null) {
      error(
          ProblemId.RULES_FAILED,
          ClusterProblem.CLUSTER,
          "The cluster's rules are not in use: " + problem.replaceAll("\\s*\n\\s*", "; "),
          RemedyKind.APPLY_POLICY.of());
    }
  }

  private void addVoteProblems() {
    for (String node : observation.votes().unlisted()) {
      warning(
          ProblemId.VOTE_UNLISTED,
          node,
          "%s has a vote, but is missing from the site file".formatted(node),
          RemedyKind.LIST_OR_REMOVE_VOTER.of(node));
    }
    for (String node : observation.votes().withoutVote()) {
      // A node that is missing is reported as such.
      if (observation.otherNodes().stream().noneMatch(other -> isMissing(other, node))) {
        addMemberWithoutVote(node);
      }
    }
  }

  private void addMemberWithoutVote(String node) {
    ReplicationState replication = observation.replication();
    String text =
        "%s currently has no vote%s"
            .formatted(
                node, observation.votes().expected() == 1 ? ", so no failover is possible" : "");
    Address address = replication.addresses().get(node);
    // A daemon does not start on a disk that has failed.
    boolean hasOtherCause =
        observation.otherProblems().stream().anyMatch(other -> other.subject().equals(node));
    String waiting = text + ": it regains it when its daemon rejoins";
    if (hasOtherCause) {
      warning(ProblemId.VOTE_MISSING, node, waiting, Remedy.NONE);
    } else if (hasJustReturned(node)) {
      warning(
          ProblemId.VOTE_MISSING,
          node,
          text + ": it has just returned, and is catching up",
          Remedy.NONE);
    } else if (address != null && replication.joiningMembers().contains(node)) {
      warning(
          ProblemId.VOTE_MISSING,
          node,
          "%s: it has not received the whole cluster state yet".formatted(text),
          LeadershipProblems.checkFirewall(address));
    } else {
      // The daemon restarts by itself if it must. Any other restart begins the transfer again.
      warning(ProblemId.VOTE_MISSING, node, waiting, RemedyKind.READ_LOG.of(node));
    }
  }

  private boolean hasJustReturned(String node) {
    List<String> reached = observation.membersReachedWithin(CATCH_UP_TIME);
    return node.equals(observation.replication().node())
        ? !reached.isEmpty()
        : reached.contains(node);
  }

  private static boolean isMissing(OtherNode other, String node) {
    return other.name().equals(node) && other.isMissing();
  }

  private void addMissingNode(OtherNode node) {
    String name = node.name();
    Instant since = node.lastChange();
    Remedy replace = RemedyKind.REPLACE_IF_REINSTALLED.of();
    boolean isDown =
        observation.state().status().findNode(name).stream().anyMatch(NodeState::wentOffline)
            && !LostChanges.isSplitMember(observation.state(), name);
    Fencing fencing = observation.state().status().memory().fencings().get(name);
    if (isDown
        && (wasFencedAfter(since, name) || (fencing != null && fencing.returnedAt() == null))) {
      error(
          ProblemId.NODE_FENCED,
          name,
          "%s was fenced, and has been unreachable since %s"
              .formatted(name, AssessmentReport.date(since)),
          RemedyKind.RECOVER_FENCED_NODE.of(name).followedBy(replace));
    } else if (isDown) {
      warning(
          ProblemId.NODE_SHUT_DOWN,
          name,
          "%s was shut down at %s".formatted(name, AssessmentReport.date(since)),
          RemedyKind.START_AFTER_SHUTDOWN.of(name).followedBy(replace));
    } else {
      addUnreachableNode(node, RemedyKind.POWER_ON.of(name).followedBy(replace));
    }
  }

  private void addUnreachableNode(OtherNode node, Remedy remedyIfOff) {
    String name = node.name();
    String addresses = node.isWorkerNode() ? "" : " at " + ProblemText.join(node.addresses());
    String text =
        "%s has been unreachable%s since %s"
            .formatted(name, addresses, AssessmentReport.date(node.lastChange()));
    AwaitedReturn awaited = node.awaitedReturn();
    if (awaited == null) {
      error(ProblemId.NODE_UNREACHABLE, name, text, remedyIfOff);
      return;
    }
    boolean isOn = awaited.daemon() != null;
    error(
        ProblemId.NODE_UNREACHABLE,
        name,
        "%s%s, and %s at %s unless it returns"
            .formatted(
                text,
                isOn ? " (its machine answers, but its daemon " + awaited.daemon() + ")" : "",
                isFencedOnceLost(name) ? "will be fenced" : "will count as lost",
                AssessmentReport.date(awaited.deadline())),
        isOn ? RemedyKind.READ_LOG.of(name) : remedyIfOff);
  }

  private boolean isFencedOnceLost(String node) {
    ClusterAssessment assessment = observation.decision().assessment();
    Votes votes = observation.votes();
    return assessment.findNode(node).filter(found -> !found.maintenance()).isPresent()
        && assessment.management() != ManagementMode.MAINTENANCE
        && !SafeToRunTwice.isFencingDisabled(observation.state().configuration())
        && (votes.present() >= votes.majority() || votes.expected() == 2);
  }

  private boolean wasFencedAfter(Instant time, String node) {
    return observation.fencingHistory().stream()
        .anyMatch(fencing ->
            fencing.target().equals(node)
                && fencing.state() == FencingReportEntry.State.SUCCESSFUL
                && !fencing.at().isBefore(time));
  }

  private void addMissingWorkerNodes(List<OtherNode> missing) {
    error(
        ProblemId.NODE_UNREACHABLE,
        ClusterProblem.CLUSTER,
        "%d worker nodes are unreachable: %s"
            .formatted(
                missing.size(), ProblemText.join(missing.stream().map(OtherNode::name).toList())),
        RemedyKind.SHOW_FULL_STATUS.of());
  }

  private void addBrokenLinks(OtherNode node) {
    for (LinkState link : node.links()) {
      if (!link.isUp()) {
        warning(
            ProblemId.LINK_DOWN,
            node.name(),
            "The link with %s at %s has been down since %s"
                .formatted(node.name(), link.address(), AssessmentReport.date(link.since())),
            RemedyKind.TEST_LINK.of(
                link.address().replaceFirst(":\\d+$", "").replaceAll("[\\[\\]]", "")));
      }
    }
  }

  private void addDiskProblem(String node, NodeCondition condition) {
    if (condition.freeBytes() < LITTLE_SPACE) {
      String text =
          "%s has only %d MB left for its data: it cannot store the cluster state when the disk is full"
              .formatted(node, condition.freeBytes() / MEGABYTE);
      Remedy remedy = RemedyKind.SHOW_FREE_SPACE.of(node, condition.dataFolder());
      problems.add(
          condition.freeBytes() < HARDLY_ANY_SPACE
              ? ClusterProblem.error(ProblemId.DISK_SPACE_LOW, node, text, remedy)
              : ClusterProblem.warning(ProblemId.DISK_SPACE_LOW, node, text, remedy));
    }
  }

  /** Only members run these databases. A witness is no node of the configuration. */
  private boolean mayHaveDatabaseThatCannotRejoin(String node) {
    Configuration configuration = observation.state().configuration();
    return configuration.memberNodes().stream().anyMatch(member -> member.name().equals(node))
        && configuration
            .allResources()
            .flatMap(resource -> Stream.ofNullable(resource.agent()))
            .anyMatch(AgentTrait.NEEDS_MANUAL_REJOIN::appliesTo);
  }

  private void addBootProblem(String node, NodeCondition condition) {
    String unit = condition.disabledUnit();
    if (unit != null && !mayHaveDatabaseThatCannotRejoin(node)) {
      warning(
          ProblemId.DAEMON_NOT_ENABLED,
          node,
          "%s does not start Drover at boot: it would not return to the cluster after a reboot or a fencing"
              .formatted(node),
          RemedyKind.ENABLE_DAEMON.of(node, unit));
    }
  }
}
