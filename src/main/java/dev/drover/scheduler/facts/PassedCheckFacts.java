package dev.drover.scheduler.facts;

import dev.drover.model.config.CheckConfig;
import dev.drover.model.fact.PassedChecks;
import dev.drover.model.fact.ValueParser;
import dev.drover.model.status.NodeState;
import dev.drover.model.status.OperationRecord;
import dev.drover.model.status.ResourceHistory;
import dev.drover.model.task.Task;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Finds the services whose health checks have passed since they started. */
public final class PassedCheckFacts {
  private PassedCheckFacts() {}

  static List<PassedChecks> of(NodeTable.NodeEntry node) {
    return of(node.id(), node.report());
  }

  /** Returns the passes that the report of a node shows. */
  public static List<PassedChecks> of(String nodeId, @Nullable NodeState report) {
    if (report == null || report.wasLost() || report.wentOffline() || !hasAnyPass(report)) {
      return List.of();
    }
    List<PassedChecks> facts = new ArrayList<>();
    for (ResourceHistory history : report.history()) {
      OperationRecord latest = history.latestOperation().orElse(null);
      if (latest == null || !history.mayBeActive() || isStartingOrStopping(latest)) {
        continue;
      }
      String resource = latest.resource();
      long passedAt = time(report, CheckConfig.PASSED_AT + resource);
      if (passedAt > 0 && passedAt != time(report, CheckConfig.OUTDATED_PASS + resource)) {
        boolean stillPasses =
            !latest.hasFailed()
                && time(report, CheckConfig.FAILED_AT + resource) <= passedAt
                && time(report, CheckConfig.FAILING_AT + resource) <= passedAt;
        facts.add(new PassedChecks(resource, nodeId, MemoryFacts.seconds(passedAt), stillPasses));
      }
    }
    return facts;
  }

  private static boolean hasAnyPass(NodeState report) {
    return report.attributes().keySet().stream()
        .anyMatch(name -> name.startsWith(CheckConfig.PASSED_AT));
  }

  private static boolean isStartingOrStopping(OperationRecord latest) {
    return latest.runningTask() == Task.START || latest.runningTask() == Task.STOP;
  }

  private static long time(NodeState report, String attribute) {
    return ValueParser.parseLong(report.attributes().getOrDefault(attribute, ""), 0);
  }
}
