package dev.drover.state;

import dev.drover.model.StoredName;
import dev.drover.model.status.ClusterMemory;
import dev.drover.model.status.NodeState;
import dev.drover.model.status.NotificationRound;
import dev.drover.model.status.ReportedClusterStatus;
import dev.drover.model.status.ReportedClusterStatus.TicketState;
import dev.drover.model.status.ResourceHistory;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The difference between two cluster statuses, small enough to be replicated after each event.
 *
 * @param quorate whether the cluster has quorum after the change
 * @param nodes the changed nodes
 * @param tickets all tickets after the change
 * @param notifications null if no round is left. An entry in data of an older release lacks it, and
 *     so ends the rounds
 * @param memory null if the memory is empty. An entry in data of an older release lacks it too, and
 *     so erases a memory that was not kept up to date
 * @param removedNodes the nodes whose status is deleted; null if there are none
 */
public record StatusPatch(
    boolean quorate,
    List<NodePatch> nodes,
    List<TicketState> tickets,
    @Nullable RoundPatch notifications,
    @Nullable MemoryPatch memory,
    @Nullable List<String> removedNodes) {

  /**
   * The changes of the notification rounds.
   *
   * @param ids of all rounds after the change, oldest first
   * @param changed the rounds that are new or have changed
   */
  public record RoundPatch(List<String> ids, List<NotificationRound> changed) {
    static @Nullable RoundPatch between(
        List<NotificationRound> before, List<NotificationRound> after) {
      Set<NotificationRound> known = new HashSet<>(before);
      return after.isEmpty()
          ? null
          : new RoundPatch(
              after.stream().map(NotificationRound::id).toList(),
              after.stream().filter(round -> !known.contains(round)).toList());
    }

    RoundPatch part(int from, int to) {
      return new RoundPatch(ids, changed.subList(from, to));
    }

    List<NotificationRound> applyTo(List<NotificationRound> before) {
      Map<String, NotificationRound> known = new HashMap<>();
      before.forEach(round -> known.put(round.id(), round));
      changed.forEach(round -> known.put(round.id(), round));
      return ids.stream().map(known::get).filter(Objects::nonNull).toList();
    }
  }

  /**
   * The changes of one node.
   *
   * @param node the new state, with only the histories that have changed
   * @param removedResources names of the resources whose history was removed
   */
  public record NodePatch(NodeState node, @StoredName("forgotten") List<String> removedResources) {}

  /** Creates the patch that turns {@code before} into {@code after}. */
  public static StatusPatch between(ReportedClusterStatus before, ReportedClusterStatus after) {
    Map<String, NodeState> known = byName(before);
    List<NodePatch> nodes = new ArrayList<>();
    for (NodeState node : after.nodes()) {
      NodeState previous = known.remove(node.name());
      if (!node.equals(previous)) {
        nodes.add(previous == null ? new NodePatch(node, List.of()) : between(previous, node));
      }
    }
    return new StatusPatch(
        after.quorate(),
        nodes,
        after.tickets(),
        RoundPatch.between(before.notificationRounds(), after.notificationRounds()),
        MemoryPatch.between(before.memory(), after.memory()),
        known.isEmpty() ? null : List.copyOf(known.keySet()));
  }

  /** Returns the patch with a whole memory, for members that ignored its earlier changes. */
  public StatusPatch withWholeMemory(ClusterMemory whole) {
    return new StatusPatch(
        quorate, nodes, tickets, notifications, MemoryPatch.between(null, whole), removedNodes);
  }

  private static NodePatch between(NodeState before, NodeState after) {
    Map<String, ResourceHistory> previous = histories(before);
    Map<String, ResourceHistory> current = histories(after);
    List<ResourceHistory> changed =
        after.history().stream().filter(h -> !h.equals(previous.get(h.resource()))).toList();
    List<String> removedResources =
        previous.keySet().stream().filter(name -> !current.containsKey(name)).toList();
    return new NodePatch(after.withHistory(changed), removedResources);
  }

  /** Splits the patch into two to apply in order; returns an empty list if it cannot be split. */
  public List<StatusPatch> split() {
    if (memory != null && memory.canSplit()) {
      RoundPatch sameRounds = notifications == null ? null : notifications.part(0, 0);
      return List.of(
          new StatusPatch(quorate, List.of(), tickets, sameRounds, memory.half(true), null),
          new StatusPatch(
              quorate, nodes, tickets, notifications, memory.half(false), removedNodes));
    }
    if (notifications != null && notifications.changed.size() > 1) {
      int count = notifications.changed.size();
      return List.of(
          new StatusPatch(
              quorate, List.of(), tickets, notifications.part(0, count / 2), memory, null),
          new StatusPatch(
              quorate, nodes, tickets, notifications.part(count / 2, count), memory, removedNodes));
    }
    if (nodes.size() > 1) {
      int middle = nodes.size() / 2;
      return List.of(with(nodes.subList(0, middle)), with(nodes.subList(middle, nodes.size())));
    }
    List<ResourceHistory> histories = nodes.isEmpty() ? List.of() : nodes.get(0).node.history();
    if (histories.size() < 2) {
      return List.of();
    }
    NodePatch node = nodes.get(0);
    int middle = histories.size() / 2;
    return List.of(
        with(
            List.of(
                new NodePatch(
                    node.node.withHistory(histories.subList(0, middle)), node.removedResources))),
        with(
            List.of(
                new NodePatch(
                    node.node.withHistory(histories.subList(middle, histories.size())),
                    List.of()))));
  }

  private StatusPatch with(List<NodePatch> some) {
    return new StatusPatch(quorate, some, tickets, notifications, memory, removedNodes);
  }

  /** Returns the patch without its node changes. */
  StatusPatch withoutNodes() {
    return with(List.of());
  }

  /** Applies the patch to a status. */
  public ReportedClusterStatus applyTo(ReportedClusterStatus before) {
    Map<String, NodeState> known = byName(before);
    if (removedNodes != null) {
      removedNodes.forEach(known::remove);
    }
    for (NodePatch patch : nodes) {
      NodeState previous = known.get(patch.node.name());
      Map<String, ResourceHistory> merged =
          previous == null ? new LinkedHashMap<>() : histories(previous);
      patch.removedResources.forEach(merged::remove);
      patch.node.history().forEach(history -> merged.put(history.resource(), history));
      known.put(patch.node.name(), patch.node.withHistory(List.copyOf(merged.values())));
    }
    return new ReportedClusterStatus(
        quorate,
        before.leader(),
        before.executionDate(),
        List.copyOf(known.values()),
        tickets,
        before.fenceWithoutQuorum(),
        notifications == null ? null : notifications.applyTo(before.notificationRounds()),
        memory == null ? null : memory.applyTo(before.memory()));
  }

  private static Map<String, NodeState> byName(ReportedClusterStatus status) {
    Map<String, NodeState> nodes = new LinkedHashMap<>();
    status.nodes().forEach(node -> nodes.put(node.name(), node));
    return nodes;
  }

  private static Map<String, ResourceHistory> histories(NodeState node) {
    Map<String, ResourceHistory> histories = new LinkedHashMap<>();
    node.history().forEach(history -> histories.put(history.resource(), history));
    return histories;
  }
}
