package dev.drover.daemon.diagnosis;

import dev.drover.format.ShellCommand;
import dev.drover.model.config.GuardedUnits;
import dev.drover.model.fact.StartedByOtherUnit;
import dev.drover.model.fact.ValueParser;
import dev.drover.model.status.ClusterProblem;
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
    String cleanup = "drover resource cleanup " + ShellCommand.quote(resource);
    if (history.isForeignCopy()) {
      error(resource, start + ", although it already ran on another node.", null);
    } else if (history.mayBeActive()) {
      warning(resource, start + ".", cleanup);
    } else {
      warning(resource, start + ", and has been stopped there.", cleanup);
    }
  }

  private void addGuardFailure(NodeState node) {
    String reason = node.get(NodeFlag.START_GUARD_FAILURE);
    if (reason != null && node.belongsToCluster()) {
      warning(
          node.name(),
          "%s cannot apply the option `%s`: %s."
              .formatted(node.name(), GuardedUnits.OPTION, reason),
          null);
    }
  }

  private void addStarters(String resource, List<StartedByOtherUnit> facts) {
    List<String> starters = facts.stream().map(StartedByOtherUnit::starter).distinct().toList();
    List<String> nodes = facts.stream().map(StartedByOtherUnit::nodeName).distinct().toList();
    boolean hasOption = GuardedUnits.of(observation.state().configuration()).containsKey(resource);
    warning(
        resource,
        "%s can start %s on %s, even while it runs on another node."
            .formatted(ClusterObservation.join(starters), resource, ClusterObservation.join(nodes)),
        hasOption
            ? null
            : "drover resource meta %s %s=true"
                .formatted(ShellCommand.quote(resource), GuardedUnits.OPTION));
  }
}
