package dev.drover.analysis.diagnosis;

import dev.drover.analysis.observation.ClusterObservation;
import dev.drover.analysis.observation.ClusterObservation.OtherNode;
import dev.drover.analysis.observation.ProblemSearch;
import dev.drover.analysis.observation.ReplicationState;
import dev.drover.analysis.observation.UnopenedLog;
import dev.drover.controller.PairSituation;
import dev.drover.controller.PairSituation.Circumstance;
import dev.drover.controller.PairVerdict;
import dev.drover.format.report.ClusterStatusData.Votes;
import dev.drover.model.config.SafeToRunTwice;
import dev.drover.model.fact.ClusterProblem;
import dev.drover.model.plan.ClusterAssessment;
import dev.drover.model.plan.ClusterAssessment.ManagementMode;
import dev.drover.model.problem.ProblemId;
import dev.drover.model.problem.ProblemText;
import dev.drover.model.problem.Remedy;
import dev.drover.model.problem.RemedyKind;
import dev.drover.transport.peer.Address;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** Finds out why no member leads, and what may soon end the present leadership. */
final class LeadershipProblems extends ProblemSearch {
  private static final String NOTHING_HAPPENS = "no service is started, moved or recovered";
  private static final String ONLY_RESTARTS = "services are at most restarted in place";
  private static final String NO_QUORUM = "There is no quorum (%s): %s until ";

  /** Members that reach each other elect a leader within this time. */
  private static final Duration ELECTION_TIME = Duration.ofSeconds(10);

  private final ReplicationState replication;

  LeadershipProblems(ClusterObservation observation) {
    super(observation);
    this.replication = observation.replication();
  }

  List<ClusterProblem> find() {
    UnopenedLog unopenedLog = replication.unopenedLog();
    if (replication.replacesDamagedLog()) {
      error(
          ProblemId.STATE_DAMAGED,
          replication.node(),
          "The copy of the cluster state on %1$s is damaged, and was set aside: %1$s has no vote until a leader has sent it a new one"
              .formatted(replication.node()),
          RemedyKind.READ_LOG.of(replication.node()));
    }
    if (observation.leader() != null) {
      addLittleQuorum();
      addOnlyVoter(observation.leader());
      replication.silentMembers().forEach(this::addSilentMember);
    } else if (unopenedLog != null) {
      addUnopenedLog(unopenedLog);
    } else if (replication.memberWithoutLog() != null
        && replication.continueAloneProblem() != null) {
      addOnlyOutdatedLog(replication.memberWithoutLog());
    } else if (replication.memberWithoutLog() != null) {
      addError(
          ProblemId.STATE_LOST,
          "%1$s has lost its copy of the cluster state, and cannot vote: %2$s until it is fenced"
              .formatted(replication.memberWithoutLog(), NOTHING_HAPPENS),
          RemedyKind.CONFIRM_FENCING.of(replication.memberWithoutLog()));
    } else if (replication.lostPartner() != null) {
      addError(
          ProblemId.STATE_AWAITED,
          "%1$s failed while a third member was gaining or losing its vote: %2$s until it is back with its copy of the cluster state"
              .formatted(replication.lostPartner(), NOTHING_HAPPENS),
          RemedyKind.CONFIRM_LOST_STATE.of(replication.lostPartner(), replication.node()));
    } else if (observation.votes().present() >= observation.votes().majority()) {
      addMissingLeader();
    } else {
      addLostQuorum();
    }
    return problems;
  }

  private void addOnlyOutdatedLog(String other) {
    addError(
        ProblemId.STATE_LOST,
        "%1$s has lost its copy of the cluster state, and that of %2$s may be outdated: %3$s"
            .formatted(other, replication.node(), NOTHING_HAPPENS),
        RemedyKind.CONFIRM_LOST_STATE.of(other, replication.node()));
  }

  private String countedVotes() {
    return "%d of %d votes"
        .formatted(observation.votes().present(), observation.votes().expected());
  }

  private void addLittleQuorum() {
    Votes votes = observation.votes();
    if (votes.present() == votes.majority() && votes.present() < votes.expected()) {
      warning(
          ProblemId.QUORUM_AT_RISK,
          ClusterProblem.CLUSTER,
          "Only %s are present: if one more is lost, the cluster loses quorum"
              .formatted(countedVotes()),
          Remedy.NONE);
    }
  }

  /** A member that is reachable tells the leader after a reboot that it has not continued. */
  private void addOnlyVoter(String leader) {
    List<String> others = observation.votes().withoutVote();
    boolean isAlone =
        observation.votes().expected() == 1 && others.size() == 1 && isMissing(others.get(0));
    if (isAlone && !SafeToRunTwice.permitsTakeover(observation.state().configuration())) {
      warning(
          ProblemId.QUORUM_AT_RISK,
          ClusterProblem.CLUSTER,
          "%s leads alone: if it reboots, all services stay down until %s is back, or you confirm that it is off"
              .formatted(leader, others.get(0)),
          Remedy.NONE);
    }
  }

  private void addSilentMember(String member) {
    Address address = Objects.requireNonNull(replication.addresses().get(member));
    warning(
        ProblemId.VOTE_MISSING,
        member,
        "%s is reachable, but does not receive the cluster state, so its vote is missing"
            .formatted(member),
        checkFirewall(address));
  }

  private void addUnopenedLog(UnopenedLog unopenedLog) {
    List<String> members = unopenedLog.members();
    String names = ProblemText.join(members);
    String node = replication.node();
    switch (unopenedLog.reason()) {
      case NEW_CLUSTER ->
          addError(
              ProblemId.STATE_AWAITED,
              members.isEmpty()
                  ? "%s has no copy of the cluster state: it waits for a member that has one"
                      .formatted(node)
                  : "The cluster starts when all members have reached each other: %s has not answered %s yet"
                      .formatted(names, node),
              members.isEmpty()
                  ? RemedyKind.SHOW_QUORUM.of()
                  : RemedyKind.START_DAEMON.of(members.get(0)));
      case MAYBE_OUTDATED -> {
        boolean isOneOfTwo = members.size() == 1;
        String other = isOneOfTwo ? names : "one of " + names;
        addError(
            ProblemId.STATE_AWAITED,
            "%s waits for %s, which may have continued while %s was off: until then, %s"
                .formatted(node, other, node, NOTHING_HAPPENS),
            isOneOfTwo
                ? RemedyKind.CONFIRM_DATA_LOSS.of(other)
                : RemedyKind.START_DAEMON.of(members.get(0)));
      }
      case LED_ALONE ->
          addError(
              ProblemId.STATE_AWAITED,
              "%1$s led alone before it went down, and waits for %2$s: until then, its services stay down"
                  .formatted(node, names),
              RemedyKind.CONFIRM_AFTER_LEADING_ALONE.of(names, node));
      case STARTS_ALONE -> addLoneStart(names);
      case INCOMPLETE -> addIncompleteLog(names);
      case LAST_COPY -> addOnlyOutdatedLog(names);
      case OVERTAKEN ->
          error(
              ProblemId.STATE_DAMAGED,
              names,
              "%s has continued without %s, and its later copy of the cluster state is damaged: %s"
                  .formatted(names, node, NOTHING_HAPPENS),
              isMissing(names)
                  ? RemedyKind.CONFIRM_LOST_STATE.of(names, node)
                  : RemedyKind.CONFIRM_OUTDATED_MEMBER.of(node, names));
      case DAMAGED ->
          error(
              ProblemId.STATE_DAMAGED,
              node,
              "The only copy of the cluster state, in %s on %s, is damaged: %s"
                  .formatted(unopenedLog.detail(), node, NOTHING_HAPPENS),
              RemedyKind.SALVAGE_STATE.of());
      case DIFFERENT_ORIGIN ->
          addError(
              ProblemId.STATE_DIVERGED,
              "%s and %s have different copies of the cluster state, possibly because one was restored: %s"
                  .formatted(node, names, NOTHING_HAPPENS),
              RemedyKind.DISCARD_STATE.of(unopenedLog.detail()));
      case ADDRESS_UNAVAILABLE ->
          addError(
              ProblemId.REPLICATION_ADDRESS_UNAVAILABLE,
              "%s cannot take part in replication: %s"
                  .formatted(node, unopenedLog.detail().replaceAll("\\s*\n\\s*", "; ")),
              RemedyKind.SHOW_PORTS.of(node));
    }
  }

  private void addLoneStart(String other) {
    List<Address> silent = replication.silentNetwork();
    if (silent.isEmpty()) {
      addError(
          ProblemId.STATE_AWAITED,
          "%s gives %s some seconds to answer, and then takes over alone, because every service is safe to run twice"
              .formatted(replication.node(), other),
          Remedy.NONE);
      return;
    }
    addError(
        ProblemId.REACH_LOST,
        "%s takes over from %s only once it has a network, but none of %s answers: until then, %s"
            .formatted(
                replication.node(),
                other,
                ProblemText.join(silent.stream().map(Address::toString).toList()),
                NOTHING_HAPPENS),
        RemedyKind.CONFIRM_DATA_LOSS.of(other));
  }

  private void addIncompleteLog(String other) {
    String node = replication.node();
    if (!isMissing(other)) {
      addError(
          ProblemId.STATE_AWAITED,
          "%1$s has no vote yet, and waits for the cluster state from %2$s: until then, no failover is possible"
              .formatted(node, other),
          Remedy.NONE);
      return;
    }
    addError(
        ProblemId.STATE_AWAITED,
        "%1$s waits for %2$s, which was lost before %1$s had regained its vote and caught up: until %2$s is back, %3$s"
            .formatted(node, other, NOTHING_HAPPENS),
        RemedyKind.CONFIRM_DATA_LOSS.of(other));
  }

  /** Adds that no member leads although enough of them reach each other. */
  private void addMissingLeader() {
    for (OtherNode other : observation.otherNodes()) {
      if (!other.isMissing() && observation.isBeingFenced(other.name())) {
        addError(
            ProblemId.FENCING_PENDING,
            "%s is being fenced, because it was lost. It is back, but may still lose its power: %s until the fencing device has answered"
                .formatted(other.name(), NOTHING_HAPPENS),
            Remedy.NONE);
        return;
      }
    }
    Address blocked =
        observation.otherNodes().stream()
            .filter(other -> !other.isMissing())
            .flatMap(other -> Stream.ofNullable(replication.addresses().get(other.name())))
            .findFirst()
            .orElse(null);
    List<String> slowMembers =
        observation.otherProblems().stream()
            .filter(problem -> problem.id().equals(ProblemId.DISK_SLOW.text()))
            .map(ClusterProblem::subject)
            .toList();
    if (!slowMembers.isEmpty()) {
      addError(
          ProblemId.NO_LEADER,
          "The cluster has no leader, and slow syncs on %s delay the election: %s until it has ended"
              .formatted(ProblemText.join(slowMembers), NOTHING_HAPPENS),
          RemedyKind.SHOW_DISK_LOAD.of(slowMembers.get(0)));
    } else if (!observation.membersReachedWithin(ELECTION_TIME).isEmpty()) {
      addError(
          ProblemId.NO_LEADER,
          "The cluster has no leader, because its members have only just reached each other: %s until they have elected one"
              .formatted(NOTHING_HAPPENS),
          Remedy.NONE);
    } else if (blocked == null) {
      addError(ProblemId.NO_LEADER, "The cluster has no leader: " + NOTHING_HAPPENS, Remedy.NONE);
    } else {
      addError(
          ProblemId.NO_LEADER,
          "The cluster has no leader: %s".formatted(NOTHING_HAPPENS),
          checkFirewall(blocked));
    }
  }

  private void addLostQuorum() {
    String text = NO_QUORUM.formatted(countedVotes(), NOTHING_HAPPENS);
    List<String> missing =
        observation.otherNodes().stream()
            .filter(node -> node.isMissing() && !node.isWorkerNode())
            .map(OtherNode::name)
            .toList();
    if (observation.votes().expected() != 2 || missing.size() != 1) {
      addError(
          ProblemId.NO_QUORUM,
          text + "more members are back",
          RemedyKind.RECOVER_FROM_DISASTER.of());
      return;
    }
    String other = missing.get(0);
    String problem = replication.continueAloneProblem();
    String inPlace = NO_QUORUM.formatted(countedVotes(), ONLY_RESTARTS);
    boolean isSafeToRunTwice = SafeToRunTwice.permitsTakeover(observation.state().configuration());
    PairVerdict verdict =
        PairSituation.PARTNER_LOST
            .with(Circumstance.STATE_IN_DOUBT, problem != null)
            .with(Circumstance.NO_NETWORK, !replication.silentNetwork().isEmpty())
            .with(Circumstance.SAFE_TO_RUN_TWICE, isSafeToRunTwice)
            .with(Circumstance.NO_FENCING, !isToBeFenced(other))
            .verdict();
    if (verdict == PairVerdict.WAIT_STATE_IN_DOUBT) {
      addError(
          ProblemId.NO_QUORUM,
          "%s%s is back. %s does not continue alone: %s"
              .formatted(
                  text,
                  other,
                  replication.node(),
                  Objects.requireNonNull(problem).replace("`", "")),
          RemedyKind.CONFIRM_DATA_LOSS.of(other));
    } else if (verdict == PairVerdict.WAIT_NO_NETWORK) {
      addError(
          ProblemId.REACH_LOST,
          "%s%s is back, or this node has a network: it does not %s %s, because none of %s answers"
              .formatted(
                  inPlace,
                  other,
                  isSafeToRunTwice ? "take over from" : "fence",
                  other,
                  ProblemText.join(
                      replication.silentNetwork().stream().map(Address::toString).toList())),
          RemedyKind.REPAIR_REACH.of(replication.silentNetwork().get(0).host(), other));
    } else if (verdict == PairVerdict.FENCE_FIRST) {
      addError(
          ProblemId.NO_QUORUM, "%s%s is back or fenced".formatted(inPlace, other), Remedy.NONE);
    } else {
      addError(
          ProblemId.NO_QUORUM,
          "%s%s is back".formatted(text, other),
          RemedyKind.CONFIRM_FENCING.of(other));
    }
  }

  private boolean isMissing(String node) {
    return observation.otherNodes().stream()
        .anyMatch(other -> other.name().equals(node) && other.isMissing());
  }

  private boolean isToBeFenced(String node) {
    ClusterAssessment assessment = observation.decision().assessment();
    return assessment.management() != ManagementMode.MAINTENANCE
        && assessment.nodes().stream()
            .anyMatch(assessed -> assessed.name().equals(node) && assessed.uncleanReason() != null);
  }

  private void addError(ProblemId id, String text, Remedy remedy) {
    error(id, ClusterProblem.CLUSTER, text, remedy);
  }

  static Remedy checkFirewall(Address address) {
    return RemedyKind.CHECK_FIREWALL.of(address.host(), String.valueOf(address.port()));
  }
}
