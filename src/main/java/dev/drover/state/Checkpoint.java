package dev.drover.state;

import dev.drover.model.AgentId;
import dev.drover.model.status.NodeState;
import dev.drover.model.status.ReportedClusterStatus;
import dev.drover.model.status.ResourceHistory;
import dev.drover.state.ClusterStateSnapshot.ClusterEvent;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * What ran where before an event. Old events are deleted, so a timeline begins at the oldest
 * checkpoint that is left, and follows the {@link EventFact}s from there.
 */
public record Checkpoint(List<Node> nodes) {
  /** The number of events from one checkpoint to the next. */
  static final int INTERVAL = EventRetention.MAX_EVENTS / 10;

  /**
   * A node, with its services that are not stopped.
   *
   * @param online whether it belongs to the cluster
   * @param lost whether it has left without being shut down or fenced
   */
  public record Node(
      String name, boolean online, boolean lost, Map<String, ServiceCondition> services) {}

  public static Checkpoint of(ReportedClusterStatus status) {
    return new Checkpoint(status.nodes().stream().map(Checkpoint::describe).toList());
  }

  private static Node describe(NodeState node) {
    Map<String, ServiceCondition> services = new TreeMap<>();
    for (ResourceHistory history : node.history()) {
      AgentId agent = history.agent();
      ServiceCondition condition = ServiceCondition.of(history);
      if (condition != ServiceCondition.STOPPED && (agent == null || !agent.isFenceDevice())) {
        services.put(history.resource(), condition);
      }
    }
    return new Node(node.name(), node.belongsToCluster(), node.wasLost(), services);
  }

  /** Returns whether the event after some others needs a checkpoint. */
  static boolean isDueAfter(List<ClusterEvent> events) {
    for (int i = events.size() - 1; i >= 0 && i > events.size() - INTERVAL; i--) {
      if (events.get(i).checkpoint() != null) {
        return false;
      }
      if (events.get(i).lacksFact()) {
        return true;
      }
    }
    return true;
  }
}
