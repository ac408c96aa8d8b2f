package dev.drover.state;

import dev.drover.model.config.NodeConfig;
import dev.drover.model.status.ClusterMemory;
import dev.drover.model.status.ClusterState;
import dev.drover.model.status.NodeState;
import dev.drover.model.status.NotificationRound;
import dev.drover.model.status.ReportedClusterStatus;
import dev.drover.model.status.ReportedClusterStatus.TicketState;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;

/** A copy of a cluster's reported status while it is being changed. */
public final class StatusDraft {
  private final ClusterState state;
  private boolean hasQuorum;
  private ClusterMemory memory;

  /** The original states, in order. */
  private final Map<String, NodeState> nodes = new LinkedHashMap<>();

  private final Map<String, NodeDraft> changed = new HashMap<>();
  private final Map<String, TicketState> tickets = new LinkedHashMap<>();
  private final Map<String, NotificationRound> notificationRounds = new LinkedHashMap<>();

  public StatusDraft(ClusterState state) {
    this.state = state;
    ReportedClusterStatus status = state.status();
    hasQuorum = status.quorate();
    memory = status.memory();
    // A state may lack the name of its node; its id then identifies the configured node.
    for (NodeState node : status.nodes()) {
      nodes.put(node.name().isEmpty() ? configuredName(node.id()) : node.name(), node);
    }
    status.tickets().forEach(ticket -> tickets.put(ticket.id(), ticket));
    status.notificationRounds().forEach(round -> notificationRounds.put(round.id(), round));
  }

  /** Returns the changed state. */
  public ClusterState toState() {
    ReportedClusterStatus old = state.status();
    // unchanged nodes keep their object, which makes comparing many nodes fast
    List<NodeState> states = new ArrayList<>(nodes.size());
    nodes.forEach((name, node) -> {
      NodeDraft draft = changed.get(name);
      states.add(draft == null ? node : draft.toState());
    });
    ReportedClusterStatus status =
        new ReportedClusterStatus(
            hasQuorum,
            old.leader(),
            old.executionDate(),
            List.copyOf(states),
            List.copyOf(tickets.values()),
            old.fenceWithoutQuorum(),
            List.copyOf(notificationRounds.values()),
            memory);
    return new ClusterState(state.configuration(), status);
  }

  public void setQuorum(boolean value) {
    hasQuorum = value;
  }

  /** Returns the draft of a node; creates one if the node has never reported. */
  public NodeDraft node(String name) {
    return node(name, false);
  }

  /**
   * Returns the draft of a node; creates one if the node has never reported.
   *
   * @param remote whether a new node is a remote or guest node
   */
  public NodeDraft node(String name, boolean remote) {
    return changed.computeIfAbsent(
        name, n -> new NodeDraft(nodes.computeIfAbsent(n, unreported -> newNodeState(n, remote))));
  }

  private NodeState newNodeState(String name, boolean remote) {
    return new NodeState(
        configuredId(name),
        name,
        remote,
        null,
        null,
        null,
        null,
        Map.of(),
        Map.of(),
        Map.of(),
        List.of(),
        Map.of());
  }

  /** Deletes the state of a node that was removed from the cluster. */
  public void removeNode(String name) {
    nodes.remove(name);
    changed.remove(name);
  }

  /** Replaces the state of a node by one that was reported elsewhere. */
  public void replaceNode(NodeState node) {
    nodes.put(node.name(), node);
    changed.remove(node.name());
  }

  /** Returns the notification rounds by id, oldest first, which the caller may change. */
  public Map<String, NotificationRound> notificationRounds() {
    return notificationRounds;
  }

  /** Changes the past events that rules can read. */
  public void updateMemory(UnaryOperator<ClusterMemory> change) {
    memory = change.apply(memory);
  }

  /** Changes a ticket; a new ticket begins as neither granted nor standby. */
  public void updateTicket(String id, UnaryOperator<TicketState> change) {
    tickets.put(
        id,
        change.apply(tickets.getOrDefault(id, new TicketState(id, false, false, -1, Map.of()))));
  }

  private String configuredId(String name) {
    return state.configuration().findNode(name).map(NodeConfig::id).orElse(name);
  }

  private String configuredName(String id) {
    return state.configuration().nodes().stream()
        .filter(node -> node.id().equals(id))
        .map(NodeConfig::name)
        .findFirst()
        .orElse(id);
  }
}
