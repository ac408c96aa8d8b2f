package dev.drover.daemon.command.nodes;

import dev.drover.controller.transition.WatchdogFencingTimeout;
import dev.drover.daemon.core.NodeContext;
import dev.drover.daemon.execution.FencingService;
import dev.drover.daemon.leader.ActiveLeader;
import dev.drover.model.config.RemoteNodes;
import dev.drover.model.plan.ExecutionPolicy;
import dev.drover.model.status.ClusterState;
import dev.drover.protocol.FencingAssignment;
import dev.drover.protocol.LeaderToken;
import dev.drover.transport.peer.NodeList;
import dev.drover.transport.peer.PeerRole;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** Finds a node that nothing could fence because of a change of nodes. On the event loop only. */
final class FenceabilityCheck {
  /** A device may be asked for its targets. The operator waits for that. */
  private static final Duration LOOKUP_TIMEOUT = Duration.ofSeconds(20);

  private final NodeContext context;
  private final FencingService fencingService;

  FenceabilityCheck(NodeContext context, FencingService fencingService) {
    this.context = context;
    this.fencingService = fencingService;
  }

  /**
   * Checks a change.
   *
   * @param onChecked receives the reason to reject it, with a hint; empty if there is none
   */
  void check(
      NodeList before, NodeList after, ActiveLeader leader, Consumer<Optional<String>> onChecked) {
    ClusterState state = leader.state();
    if (state.configuration().resources().isEmpty()
        || !FencingService.isEnabled(state.configuration(), context.clock().instant())) {
      onChecked.accept(Optional.empty());
      return;
    }
    ExecutionPolicy policy = leader.clusterController().executionPolicy().orElse(null);
    if (policy == null) {
      onChecked.accept(
          Optional.of("the leader has not decided about fencing yet\nhint: run the command again"));
      return;
    }
    Map<String, CompletableFuture<Boolean>> lookups = new LinkedHashMap<>();
    Set<String> guests = RemoteNodes.of(state.configuration()).machines().keySet();
    for (String node : after.names()) {
      if (!guests.contains(node)
          && needsDevice(node, after, policy)
          && (!needsDevice(node, before, policy) || losesItsDevices(node, before, after, policy))) {
        FencingAssignment assignment =
            new FencingAssignment(
                LeaderToken.NONE,
                0,
                node,
                "reboot",
                0,
                0,
                LOOKUP_TIMEOUT.toMillis(),
                policy.fencingLevels().get(node));
        lookups.put(
            node,
            hasUsableDevices(node, after, policy)
                ? fencingService.hasDeviceFor(
                    assignment.forMember(node, policy.deviceAccess()), state)
                : CompletableFuture.completedFuture(false));
      }
    }
    Runnable report = () -> onChecked.accept(findProblem(lookups, policy));
    var unused =
        CompletableFuture.allOf(lookups.values().toArray(new CompletableFuture<?>[0]))
            .thenRun(() -> context.loop().execute(report));
  }

  /** Names the nodes whose completed lookups have found no device; empty if there are none. */
  private static Optional<String> findProblem(
      Map<String, CompletableFuture<Boolean>> lookups, ExecutionPolicy policy) {
    List<String> nodes =
        lookups.entrySet().stream()
            .filter(lookup -> !lookup.getValue().join())
            .map(Map.Entry::getKey)
            .toList();
    if (nodes.isEmpty()) {
      return Optional.empty();
    }
    String watchdogNote =
        policy.watchdogTimeout().isZero() ? "" : ", and watchdogs need three votes";
    return Optional.of(
        "no device could fence %s after this change%s%nhint: configure a fencing device first, or use `--force`"
            .formatted(String.join(", ", nodes), watchdogNote));
  }

  /** Whether another member must be able to fence a node, and cannot rely on its watchdog. */
  private static boolean needsDevice(String node, NodeList list, ExecutionPolicy policy) {
    boolean hasWatchdogs =
        !policy.watchdogTimeout().isZero()
            && WatchdogFencingTimeout.quorumProblem(list.members().size()).isEmpty();
    PeerRole role = list.roleOf(node);
    return role != null
        && role != PeerRole.WITNESS
        && !hasWatchdogs
        && !executors(node, list).isEmpty();
  }

  private static boolean losesItsDevices(
      String node, NodeList before, NodeList after, ExecutionPolicy policy) {
    return hasUsableDevices(node, before, policy) && !hasUsableDevices(node, after, policy);
  }

  /** Whether the devices of a node are not banned from all other members. */
  private static boolean hasUsableDevices(String node, NodeList list, ExecutionPolicy policy) {
    return executors(node, list).stream()
        .anyMatch(member ->
            !policy
                .deviceAccess()
                .prevents(member, node, policy.fencingLevels().getOrDefault(node, List.of())));
  }

  private static List<String> executors(String target, NodeList list) {
    return list.members().stream()
        .filter(member -> !member.isWitness() && !member.name().equals(target))
        .map(member -> member.name())
        .toList();
  }
}
