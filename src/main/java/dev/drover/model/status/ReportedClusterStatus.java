package dev.drover.model.status;

import dev.drover.model.StoredName;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Holds what the cluster reported last about quorum, nodes and tickets.
 *
 * @param quorate whether this partition has quorum
 * @param leader the id of the leader; null if unknown
 * @param executionDate the recorded time of this status, in seconds since 1970; null if there is
 *     none
 * @param fenceWithoutQuorum whether a partition may fence nodes because it has no quorum, even if
 *     it never had one
 * @param notifications the unfinished notification rounds, oldest first; null stands for none, as
 *     in data of older releases
 * @param remembered the past events that rules can read; null stands for none, likewise
 */
public record ReportedClusterStatus(
    boolean quorate,
    @StoredName("coordinator") @Nullable String leader,
    @Nullable Long executionDate,
    List<NodeState> nodes,
    List<TicketState> tickets,
    @StoredName("panicWithoutQuorum") boolean fenceWithoutQuorum,
    @Nullable List<NotificationRound> notifications,
    @Nullable ClusterMemory remembered) {
  public ReportedClusterStatus {
    notifications = notifications == null || notifications.isEmpty() ? null : notifications;
    remembered = ClusterMemory.EMPTY.equals(remembered) ? null : remembered;
  }

  /**
   * Creates a status in which a partition may fence nodes for missing quorum only if it had quorum
   * before.
   */
  public ReportedClusterStatus(
      boolean quorate,
      @Nullable String leader,
      @Nullable Long executionDate,
      List<NodeState> nodes,
      List<TicketState> tickets) {
    this(quorate, leader, executionDate, nodes, tickets, false, null, null);
  }

  /** Returns a copy with another quorum, nodes and tickets. */
  public ReportedClusterStatus with(
      boolean hasQuorum, List<NodeState> newNodes, List<TicketState> newTickets) {
    return new ReportedClusterStatus(
        hasQuorum,
        leader,
        executionDate,
        newNodes,
        newTickets,
        fenceWithoutQuorum,
        notifications,
        remembered);
  }

  public Optional<NodeState> findNode(String name) {
    return nodes.stream().filter(node -> node.name().equals(name)).findFirst();
  }

  /** Returns the past events that rules can read. */
  public ClusterMemory memory() {
    return remembered == null ? ClusterMemory.EMPTY : remembered;
  }

  /** Returns a copy with another memory. */
  public ReportedClusterStatus withMemory(ClusterMemory memory) {
    return new ReportedClusterStatus(
        quorate, leader, executionDate, nodes, tickets, fenceWithoutQuorum, notifications, memory);
  }

  /** Returns the unfinished notification rounds, oldest first. */
  public List<NotificationRound> notificationRounds() {
    return notifications == null ? List.of() : notifications;
  }

  /**
   * Describes a ticket as last reported.
   *
   * @param lastGranted the time when the ticket was last granted, in seconds since 1970; −1 if it
   *     never was
   */
  public record TicketState(
      String id,
      boolean granted,
      boolean standby,
      long lastGranted,
      Map<String, String> attributes) {

    /**
     * Returns the ticket after it was set to {@code granted}, {@code revoked} or {@code standby}.
     */
    public TicketState changedTo(String state, Instant now) {
      boolean isStandby = state.equals("standby");
      boolean isGranted = state.equals("granted") || (isStandby && granted);
      return new TicketState(
          id,
          isGranted,
          isStandby,
          isGranted && !granted ? now.getEpochSecond() : lastGranted,
          attributes);
    }
  }
}
