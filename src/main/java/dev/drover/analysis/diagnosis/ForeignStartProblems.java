package dev.drover.analysis.diagnosis;

import dev.drover.analysis.observation.ClusterObservation;
import dev.drover.analysis.observation.ProblemSearch;
import dev.drover.model.config.GuardedUnits;
import dev.drover.model.fact.ClusterProblem;
import dev.drover.model.fact.StartedByOtherUnit;
import dev.drover.model.fact.ValueParser;
import dev.drover.model.problem.ProblemId;
import dev.drover.model.problem.ProblemText;
import dev.drover.model.problem.Remedy;
import dev.drover.model.problem.RemedyKind;
import dev.drover.model.status.NodeFlag;
import dev.drover.model.status.NodeState;
import dev.drover.model.status.ResourceHistory;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Finds units that something outside the cluster has started, or is able to start. */
final class ForeignStartProblems extends ProblemSearch {
  ForeignStartProblems(ClusterObservation observation) {
    super(observation);
  }

  List<ClusterProblem> find() {
    for (NodeState node : observation.state().status().nodes()) {
      node.history().forEach(history -> addForeignStart(node, history));
      addGuardFailure(node);
    }
    Map<String, List<StartedByOtherUnit>> startersByResource =
        new UnitStarters(observation.state().configuration())
            .find(observation.autostartedServices()).stream()
                .filter(StartedByOtherUnit::runsOnce)
                .collect(
                    Collectors.groupingBy(
                        StartedByOtherUnit::resource, TreeMap::new, Collectors.toList()));
    startersByResource.forEach(this::addStarters);
    return problems;
  }

  private void addForeignStart(NodeState node, ResourceHistory history) {
    String seconds = history.attributes().get(ResourceHistory.FOREIGN_START);
    if (seconds == null) {
      return;
    }
    String resource = history.primitive();
    Instant time = Instant.ofEpochSecond(ValueParser.parseLong(seconds, 0));
    String start =
        "%s was started on %s outside the cluster %s ago"
            .formatted(
                resource,
                node.name(),
                ClusterObservation.describe(Duration.between(time, observation.now())));
    Remedy cleanup = RemedyKind.FIND_FOREIGN_START.of(resource);
    if (history.isForeignCopy()) {
      error(
          ProblemId.FOREIGN_START,
          resource,
          start + ", although it already ran on another node",
          Remedy.NONE);
    } else if (history.mayBeActive()) {
      warning(ProblemId.FOREIGN_START, resource, start, cleanup);
    } else {
      warning(ProblemId.FOREIGN_START, resource, start + ", and has been stopped there", cleanup);
    }
  }

  private void addGuardFailure(NodeState node) {
    String reason = node.get(NodeFlag.START_GUARD_FAILURE);
    if (reason != null && node.belongsToCluster()) {
      warning(
          ProblemId.START_GUARD_FAILED,
          node.name(),
          "%s cannot apply the option `%s`: %s".formatted(node.name(), GuardedUnits.OPTION, reason),
          Remedy.NONE);
    }
  }

  private void addStarters(String resource, List<StartedByOtherUnit> facts) {
    List<String> starters = facts.stream().map(StartedByOtherUnit::starter).distinct().toList();
    List<String> nodes = facts.stream().map(StartedByOtherUnit::nodeName).distinct().toList();
    boolean hasOption = GuardedUnits.of(observation.state().configuration()).containsKey(resource);
    warning(
        ProblemId.FOREIGN_STARTER,
        resource,
        "%s can start %s on %s, even while it runs on another node"
            .formatted(ProblemText.join(starters), resource, ProblemText.join(nodes)),
        hasOption
            ? Remedy.NONE
            : RemedyKind.ENABLE_RESOURCE_OPTION.of(resource, GuardedUnits.OPTION));
  }
}
