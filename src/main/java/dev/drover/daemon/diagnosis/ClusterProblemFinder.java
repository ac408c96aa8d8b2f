package dev.drover.daemon.diagnosis;

import dev.drover.daemon.diagnosis.ClusterObservation.OtherNode;
import dev.drover.format.ShellCommand;
import dev.drover.model.status.ClusterProblem;
import dev.drover.model.status.Instability;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** Finds what is wrong with a cluster. */
public final class ClusterProblemFinder {
  private ClusterProblemFinder() {}

  /** Returns the problems: first what does not work now, then what may have consequences later. */
  public static List<ClusterProblem> find(ClusterObservation observation) {
    String node = observation.replication().node();
    if (observation.replication().isLeaving()
        && observation.leader() == null
        && observation.otherNodes().stream().allMatch(OtherNode::isMissing)) {
      // All else that this member knows may be outdated, and no other node must be confirmed off.
      return List.of(
          ClusterProblem.error(
              node,
              "%s was being removed, and reaches no other node: they reject it if its removal is complete. Run `drover cluster node list` on another member. If it is not listed there, turn Drover off here."
                  .formatted(node),
              "systemctl disable --now drover"));
    }
    return Stream.of(
            new LeadershipProblems(observation).find(),
            new MembershipProblems(observation).find(),
            new NodeProblems(observation).find(),
            new SafetyGateProblems(observation).find(),
            new ForeignStartProblems(observation).find(),
            new HandoverProblems(observation).find(),
            new ResourceProblems(observation).find(),
            new HoldProblems(observation).find(),
            new LocationProblems(observation).find(),
            new ProtectionProblems(observation).find(),
            Instability.findAll(observation.state().status(), observation.now()).stream()
                .map(ClusterProblemFinder::toProblem)
                .toList(),
            observation.otherProblems())
        .flatMap(List::stream)
        .sorted(Comparator.comparing(ClusterProblem::severity))
        .toList();
  }

  private static ClusterProblem toProblem(Instability found) {
    String command = "drover why " + ShellCommand.quote(found.resource());
    return ClusterProblem.error(found.resource(), found.text() + ".", command);
  }
}
