package dev.drover.daemon.leader;

import dev.drover.devices.FenceAgentAction;
import dev.drover.devices.FencingDeviceReader.ParsedDevice;
import dev.drover.model.config.Configuration;
import dev.drover.model.plan.FencingDeviceAccess;
import dev.drover.protocol.ClusterMessage;
import dev.drover.protocol.FencingAssignment;
import dev.drover.scheduler.facts.FencingTopologyBuilder;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the member that carries out a fencing request. The leader tries first, unless it is the
 * target or may not use its devices, or an operator has requested the fencing. After a failure the
 * next member tries, because it may reach a device that the leader does not. On the event loop
 * only.
 */
final class FencingDispatcher {
  private final String node;
  private final Supplier<Set<String>> fencingMembers;
  private final Supplier<FencingDeviceAccess> deviceAccess;
  private final BiPredicate<String, ClusterMessage> send;
  private final Map<FencingAssignment, String> assignedMembers = new LinkedHashMap<>();
  private final Set<FencingAssignment> cancelled = new HashSet<>();

  /**
   * Creates a dispatcher without assignments.
   *
   * @param node the leader's name
   * @param fencingMembers the reachable members, with the leader
   * @param deviceAccess which devices each member may use at present
   * @param send sends a message, and returns false if there is no connection
   */
  FencingDispatcher(
      String node,
      Supplier<Set<String>> fencingMembers,
      Supplier<FencingDeviceAccess> deviceAccess,
      BiPredicate<String, ClusterMessage> send) {
    this.node = node;
    this.fencingMembers = fencingMembers;
    this.deviceAccess = deviceAccess;
    this.send = send;
  }

  /**
   * Assigns a fencing to a member.
   *
   * @return false if the member is unreachable
   */
  boolean assign(FencingAssignment assignment) {
    String member = chooseMember(assignment);
    FencingAssignment restricted = assignment.forMember(member, deviceAccess.get());
    assignedMembers.put(restricted, member);
    return send.test(member, new ClusterMessage.FencingAssignmentMessage(restricted));
  }

  /** Returns an assignment as the member that is next in turn would get it. */
  FencingAssignment restrict(FencingAssignment assignment) {
    return assignment.forMember(chooseMember(assignment), deviceAccess.get());
  }

  private String chooseMember(FencingAssignment assignment) {
    return assignment.chooseMember(node, fencingMembers.get(), deviceAccess.get());
  }

  /** Cancels a fencing unless a device was already asked. */
  void cancel(FencingAssignment assignment) {
    String member = assignedMembers.get(assignment);
    if (member != null) {
      cancelled.add(assignment);
      // An unreachable member continues to fence, as if its device had already been asked.
      var unused = send.test(member, new ClusterMessage.FencingCancellation(assignment));
    }
  }

  /** Repeats the last message about each assignment of a member, because it may be lost. */
  void resendAssignments(String member) {
    assignedMembers.forEach((assignment, assignedTo) -> {
      if (assignedTo.equals(member)) {
        var unused =
            send.test(
                member,
                cancelled.contains(assignment)
                    ? new ClusterMessage.FencingCancellation(assignment)
                    : new ClusterMessage.FencingAssignmentMessage(assignment));
      }
    });
  }

  @Nullable String assignedMember(FencingAssignment assignment) {
    return assignedMembers.get(assignment);
  }

  /**
   * Returns how long a member may take: twice the time of each device with its delay, and the
   * cluster's timeout once more for the rest.
   */
  static Duration timeout(FencingAssignment assignment, Configuration configuration, Instant now) {
    FenceAgentAction action = FenceAgentAction.of(assignment.action()).orElse(FenceAgentAction.OFF);
    Duration clusterTimeout = assignment.timeout();
    return FencingTopologyBuilder.devices(configuration, now)
        .map(ParsedDevice::device)
        .map(device ->
            device
                .options()
                .timeout(action, clusterTimeout)
                .multipliedBy(2)
                .plus(device.options().delay().longest()))
        .reduce(clusterTimeout.plusMillis(assignment.delayMs()), Duration::plus);
  }

  void remove(FencingAssignment assignment) {
    assignedMembers.remove(assignment);
    cancelled.remove(assignment);
  }

  /** Removes and returns the assignments of a lost member, which will send no result. */
  List<FencingAssignment> removeAssignmentsOf(String member) {
    List<FencingAssignment> assignments =
        assignedMembers.entrySet().stream()
            .filter(assignment -> assignment.getValue().equals(member))
            .map(Map.Entry::getKey)
            .sorted(Comparator.comparingLong(FencingAssignment::number))
            .toList();
    assignments.forEach(this::remove);
    return assignments;
  }
}
