package dev.drover.analysis.diagnosis;

import dev.drover.analysis.observation.ClusterObservation;
import dev.drover.analysis.observation.ProblemSearch;
import dev.drover.model.fact.ClusterProblem;
import dev.drover.model.fact.ValueParser;
import dev.drover.model.problem.ProblemId;
import dev.drover.model.problem.Remedy;
import dev.drover.model.problem.RemedyKind;
import dev.drover.model.status.NodeFlag;
import dev.drover.model.status.NodeState;
import dev.drover.model.status.ResourceHistory;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/** Finds services that were started outside the cluster, and nodes that cannot prevent that. */
final class ForeignStartProblems extends ProblemSearch {
  ForeignStartProblems(ClusterObservation observation) {
    super(observation);
  }

  List<ClusterProblem> find() {
    for (NodeState node : observation.state().status().nodes()) {
      node.history().forEach(history -> addForeignStart(node, history));
      addGuardFailure(node);
    }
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
          "%s cannot prevent foreign starts: %s".formatted(node.name(), reason),
          Remedy.NONE);
    }
  }
}
