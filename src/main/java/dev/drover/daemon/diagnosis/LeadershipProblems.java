package dev.drover.daemon.diagnosis;

import dev.drover.daemon.diagnosis.ClusterObservation.OtherNode;
import dev.drover.daemon.membership.UnopenedLog;
import dev.drover.format.ShellCommand;
import dev.drover.format.report.ClusterStatusData.Votes;
import dev.drover.model.config.SafeToRunTwice;
import dev.drover.model.status.ClusterProblem;
import dev.drover.transport.peer.Address;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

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
    if (observation.leader() != null) {
      addLittleQuorum();
      replication.silentMembers().forEach(this::addSilentMember);
    } else if (unopenedLog != null) {
      addUnopenedLog(unopenedLog);
    } else if (replication.memberWithoutLog() != null
        && replication.continueAloneProblem() != null) {
      addOnlyOutdatedLog(replication.memberWithoutLog());
    } else if (replication.memberWithoutLog() != null) {
      addError(
          "%1$s has lost its copy of the cluster state, and cannot vote: %2$s until it is fenced. If fencing fails, power it off and confirm that it is off."
              .formatted(replication.memberWithoutLog(), NOTHING_HAPPENS),
          confirmCommand(replication.memberWithoutLog()));
    } else if (replication.lostPartner() != null) {
      addError(
          "%1$s failed while a third member was gaining or losing its vote: %2$s until it is back with its copy of the cluster state. If it or that copy is lost for good, power %1$s off, and continue on %3$s without the changes that only the others have."
              .formatted(replication.lostPartner(), NOTHING_HAPPENS, replication.node()),
          confirmLossCommand(replication.lostPartner()));
    } else if (observation.votes().present() >= observation.votes().majority()) {
      addMissingLeader();
    } else {
      addLostQuorum();
    }
    return problems;
  }

  private void addOnlyOutdatedLog(String other) {
    addError(
        "%1$s has lost its copy of the cluster state, and that of %2$s may be outdated: %3$s. To continue without the changes that only %1$s had, power %1$s off, and confirm that on %2$s."
            .formatted(other, replication.node(), NOTHING_HAPPENS),
        confirmLossCommand(other));
  }

  private String countedVotes() {
    return "%d of %d votes"
        .formatted(observation.votes().present(), observation.votes().expected());
  }

  private void addLittleQuorum() {
    Votes votes = observation.votes();
    if (votes.present() == votes.majority() && votes.present() < votes.expected()) {
      warning(
          ClusterProblem.CLUSTER,
          "Only %s are present: if one more is lost, the cluster loses quorum."
              .formatted(countedVotes()),
          null);
    }
  }

  private void addSilentMember(String member) {
    Address address = Objects.requireNonNull(replication.addresses().get(member));
    warning(
        member,
        "%s is reachable, but does not receive the cluster state, so its vote is missing. Check whether a firewall blocks %s."
            .formatted(member, address),
        connectCommand(address));
  }

  private void addUnopenedLog(UnopenedLog unopenedLog) {
    List<String> members = unopenedLog.members();
    String names = ClusterObservation.join(members);
    String node = replication.node();
    switch (unopenedLog.reason()) {
      case NEW_CLUSTER ->
          addError(
              members.isEmpty()
                  ? "%s has no copy of the cluster state: it waits for a member that has one."
                      .formatted(node)
                  : "The cluster starts when all members have reached each other: %s has not answered %s yet."
                      .formatted(names, node),
              members.isEmpty() ? "drover quorum status" : startCommand(members.get(0)));
      case MAYBE_OUTDATED -> {
        boolean isOneOfTwo = members.size() == 1;
        String other = isOneOfTwo ? names : "one of " + names;
        addError(
            "%s waits for %s, which may have continued while %s was off: until then, %s%s."
                .formatted(
                    node,
                    other,
                    node,
                    NOTHING_HAPPENS,
                    isOneOfTwo
                        ? ". If %1$s is off and will never return, you can continue without the changes that only it has"
                            .formatted(other)
                        : ""),
            isOneOfTwo ? confirmLossCommand(other) : startCommand(members.get(0)));
      }
      case INCOMPLETE -> addIncompleteLog(names);
      case LAST_COPY -> addOnlyOutdatedLog(names);
      case DIFFERENT_ORIGIN ->
          addError(
              "%s and %s have different copies of the cluster state, possibly because one was restored: %s. On the node with the wrong one, stop Drover, move the directory aside, and start Drover."
                  .formatted(node, names, NOTHING_HAPPENS),
              "mv %1$s %1$s.wrong".formatted(unopenedLog.detail()));
      case ADDRESS_UNAVAILABLE ->
          addError(
              "%s cannot take part in replication: %s."
                  .formatted(node, unopenedLog.detail().replaceAll("\\s*\n\\s*", "; ")),
              ShellCommand.onNode(node, "ss -ltnp"));
    }
  }

  private void addIncompleteLog(String other) {
    String node = replication.node();
    if (observation.otherNodes().stream()
        .noneMatch(each -> each.name().equals(other) && each.isMissing())) {
      addError(
          "%1$s has no vote yet, and waits for the cluster state from %2$s: until then, no failover is possible."
              .formatted(node, other),
          null);
      return;
    }
    addError(
        "%1$s waits for %2$s, which was lost before %1$s had regained its vote and caught up: until %2$s is back, %3$s. If %2$s is off and will never return, you can continue without the changes that only it has."
            .formatted(node, other, NOTHING_HAPPENS),
        confirmLossCommand(other));
  }

  /** Adds that no member leads although enough of them reach each other. */
  private void addMissingLeader() {
    for (OtherNode other : observation.otherNodes()) {
      if (!other.isMissing() && observation.isBeingFenced(other.name())) {
        addError(
            "%s is being fenced, because it was lost. It is back, but may still lose its power: %s until the fencing device has answered."
                .formatted(other.name(), NOTHING_HAPPENS),
            null);
        return;
      }
    }
    Address blocked =
        observation.otherNodes().stream()
            .filter(other -> !other.isMissing())
            .flatMap(other -> Stream.ofNullable(replication.addresses().get(other.name())))
            .findFirst()
            .orElse(null);
    if (!observation.membersReachedWithin(ELECTION_TIME).isEmpty()) {
      addError(
          "The cluster has no leader, because its members have only just reached each other: %s until they have elected one."
              .formatted(NOTHING_HAPPENS),
          null);
    } else if (blocked == null) {
      addError("The cluster has no leader: " + NOTHING_HAPPENS + ".", null);
    } else {
      addError(
          "The cluster has no leader: %s. If this persists, check whether a firewall blocks the replication address %s."
              .formatted(NOTHING_HAPPENS, blocked),
          connectCommand(blocked));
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
          text + "more members are back. If they are lost, see docs/disaster-recovery.md.", null);
      return;
    }
    String other = missing.get(0);
    String problem = replication.continueAloneProblem();
    String inPlace = NO_QUORUM.formatted(countedVotes(), ONLY_RESTARTS);
    if (problem != null) {
      addError(
          "%s%s is back. %s does not continue alone: %s. If %s is off and will never return, you can continue without the changes that only it has."
              .formatted(text, other, replication.node(), problem.replace("`", ""), other),
          confirmLossCommand(other));
    } else if (!replication.silentNetwork().isEmpty()) {
      addError(
          "%s%s is back, or this node has a network: it does not %s %s, because none of %s answers."
              .formatted(
                  inPlace,
                  other,
                  SafeToRunTwice.permitsTakeover(observation.state().configuration())
                      ? "take over from"
                      : "fence",
                  other,
                  ClusterObservation.join(
                      replication.silentNetwork().stream().map(Address::toString).toList())),
          "ping " + replication.silentNetwork().get(0).host());
    } else if (isToBeFenced(other)) {
      addError("%s%s is back or fenced.".formatted(inPlace, other), null);
    } else {
      addError(
          "%s%s is back, or you have checked and confirmed that it is off.".formatted(text, other),
          confirmCommand(other));
    }
  }

  private boolean isToBeFenced(String node) {
    return observation.decision().assessment().nodes().stream()
        .anyMatch(assessed -> assessed.name().equals(node) && assessed.uncleanReason() != null);
  }

  private void addError(String text, @Nullable String command) {
    error(ClusterProblem.CLUSTER, text, command);
  }

  static String startCommand(String node) {
    return ShellCommand.onNode(node, "systemctl start drover");
  }

  static String confirmCommand(String node) {
    return "drover stonith confirm --it-is-off " + ShellCommand.quote(node);
  }

  static String confirmLossCommand(String node) {
    return "drover stonith confirm --it-is-off --accept-data-loss " + ShellCommand.quote(node);
  }

  static String connectCommand(Address address) {
    return "nc -zv %s %d".formatted(address.host(), address.port());
  }
}
