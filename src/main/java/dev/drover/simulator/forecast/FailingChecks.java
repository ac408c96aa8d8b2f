package dev.drover.simulator.forecast;

import dev.drover.model.config.CheckConfig;
import dev.drover.model.config.ResourceConfig;
import dev.drover.model.fact.ClusterProblem;
import dev.drover.model.fact.ValueParser;
import dev.drover.model.problem.ProblemId;
import dev.drover.model.problem.RemedyKind;
import dev.drover.model.status.ReportedClusterStatus;
import dev.drover.model.status.ResourceHistory;
import java.util.Optional;

/** Finds the nodes on which a service would be sick. The simulator assumes that all checks pass. */
record FailingChecks(ReportedClusterStatus status) {
  /** Returns why a service would not work on a node to which it moves. */
  Optional<ClusterProblem> findObstacle(ResourceConfig service, String node) {
    return service
        .selfAndDescendants()
        .map(ResourceConfig::id)
        .filter(part -> hasFailedLast(part, node) || hasNeverPassed(part, node))
        .findFirst()
        .map(part ->
            ClusterProblem.warning(
                ProblemId.RESOURCE_UNHEALTHY,
                part,
                "it would move to %s, where the checks of %s have failed and have not passed since"
                    .formatted(node, part),
                RemedyKind.REPAIR_FAILED_CHECK.of(part)));
  }

  /** A later pass on any node shows that the cause may be gone. */
  private boolean hasFailedLast(String primitive, String node) {
    long failedAt = timeOf(CheckConfig.FAILED_AT + primitive, node);
    return failedAt > 0
        && status.nodes().stream()
            .noneMatch(other -> timeOf(CheckConfig.PASSED_AT + primitive, other.name()) > failedAt);
  }

  /** Whether an instance that runs on the node keeps failing its checks since its start. */
  private boolean hasNeverPassed(String primitive, String node) {
    return timeOf(CheckConfig.FAILING_AT + primitive, node)
            > timeOf(CheckConfig.PASSED_AT + primitive, node)
        && status
            .findNode(node)
            .flatMap(found -> found.findHistory(primitive))
            .filter(ResourceHistory::mayBeActive)
            .isPresent();
  }

  private long timeOf(String attribute, String node) {
    return status
        .findNode(node)
        .map(found -> ValueParser.parseLong(found.attributes().getOrDefault(attribute, ""), 0))
        .orElse(0L);
  }
}
