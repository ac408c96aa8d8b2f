package dev.drover.daemon.alerts;

import dev.drover.format.NodeNumber;
import dev.drover.model.config.AlertConfig.EventKind;
import dev.drover.model.status.OcfExitCode;
import dev.drover.model.status.OperationResult;
import dev.drover.state.ClusterStateSnapshot.FencingRecord;
import dev.drover.state.OperationHistoryWriter.HistoryEntry;
import dev.drover.state.PlannedOperation;
import java.time.Duration;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * An event of the cluster, as alert agents know it from Pacemaker.
 *
 * @param variables the environment variables that describe it, without {@link #PREFIX}
 * @param attribute the node attribute that has changed; null for other events
 */
record AlertEvent(EventKind kind, Map<String, String> variables, @Nullable String attribute) {
  static final String PREFIX = "CRM_alert_";

  private static AlertEvent of(EventKind kind, Map<String, String> variables) {
    return new AlertEvent(kind, variables, null);
  }

  /** Creates the event of a node that has joined the cluster or left it. */
  static AlertEvent node(String name, String id, boolean isMember) {
    return of(
        EventKind.NODES,
        Map.of(
            "kind",
            "node",
            "node",
            name,
            "nodeid",
            String.valueOf(NodeNumber.of(id, name)),
            "desc",
            isMember ? "member" : "lost"));
  }

  /** Creates the event of a fencing that has completed. */
  static AlertEvent fencing(FencingRecord record) {
    return of(
        EventKind.FENCING,
        Map.of(
            "kind",
            "fencing",
            "node",
            record.target(),
            "task",
            "st_notify_fence",
            "rc",
            record.succeeded() ? "0" : "1",
            "desc",
            "Operation %s of %s for %s: %s%s"
                .formatted(
                    record.action(),
                    record.target(),
                    record.requester(),
                    record.succeeded() ? "OK" : "Error",
                    record.reason().isEmpty() ? "" : " (" + record.reason() + ")")));
  }

  /**
   * Creates the event of an operation that has completed.
   *
   * @param duration how long it took
   */
  static AlertEvent operation(
      PlannedOperation operation, OperationResult result, Duration duration) {
    HistoryEntry entry = operation.entry();
    return of(
        EventKind.RESOURCES,
        Map.of(
            "kind", "resource",
            "node", operation.node(),
            "rsc", entry.resource(),
            "task", entry.task().text(),
            "interval", String.valueOf(entry.intervalMs()),
            "target_rc", String.valueOf(entry.expectedRc()),
            "status", String.valueOf(result.status()),
            "rc", String.valueOf(result.exitCode()),
            "exec_time", String.valueOf(duration.toMillis()),
            "desc", describe(result)));
  }

  /** Returns Pacemaker's words, by which some agents tell events apart. */
  private static String describe(OperationResult result) {
    return switch (result.status()) {
      case OperationResult.DONE -> OcfExitCode.describe(result.exitCode());
      case OperationResult.CANCELLED -> "Cancelled";
      case OperationResult.TIMEOUT -> "Timed Out";
      case OperationResult.NOT_SUPPORTED -> "Not supported";
      case OperationResult.NOT_INSTALLED -> "Not installed";
      default -> "Error";
    };
  }

  /**
   * Creates the event of a changed node attribute.
   *
   * @param value empty if the attribute was removed
   */
  static AlertEvent attribute(String node, String id, String name, String value) {
    return new AlertEvent(
        EventKind.ATTRIBUTES,
        Map.of(
            "kind", "attribute",
            "node", node,
            "nodeid", String.valueOf(NodeNumber.of(id, node)),
            "attribute_name", name,
            "attribute_value", value),
        name);
  }
}
