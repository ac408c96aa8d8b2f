package dev.drover.daemon.command.nodes;

import dev.drover.controller.transition.RequestedFencing;
import dev.drover.daemon.command.CommandDependencies;
import dev.drover.daemon.command.LeaderCommandContext;
import dev.drover.daemon.leader.LeadershipTransfer;
import dev.drover.protocol.ClusterMessage.CommandResponse;
import dev.drover.protocol.MemberRequest.StopDaemon;
import dev.drover.protocol.NameCheck;
import dev.drover.protocol.OperatorRequest.StopNodes;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Has the daemons of nodes stopped for an operator. Each of them moves its resources elsewhere
 * first. On the event loop only.
 */
public final class NodeStopHandler {

  /** Longer than a daemon needs to request its shutdown after it was told to stop. */
  private static final Duration REQUEST_TIME = Duration.ofSeconds(10);

  private final CommandDependencies dependencies;

  /** The nodes that were told to stop, with the time of that. */
  private final Map<String, Instant> stoppedNodes = new HashMap<>();

  public NodeStopHandler(CommandDependencies dependencies) {
    this.dependencies = dependencies;
  }

  public void stop(StopNodes command, LeaderCommandContext request) {
    Set<String> leaving = leavingNodes(request);
    Set<String> reachable = dependencies.membership().reachableNodes().names();
    reachable.removeIf(node -> leaving.contains(node) || !isConnected(node));
    List<String> nodes = command.isAll() ? reachable.stream().sorted().toList() : command.nodes();
    checkNames(nodes);
    Set<String> remaining = new HashSet<>(reachable);
    nodes.forEach(remaining::remove);
    if (!command.isForced() && !remaining.isEmpty() && !hasQuorumWithout(nodes, request)) {
      request.reject(
          "%s would have no quorum without %s, and might stop all resources%s%nhint: use `--all` to stop the whole cluster, or `--force` to proceed anyway"
              .formatted(
                  remaining.stream().sorted().collect(Collectors.joining(", ")),
                  String.join(", ", nodes),
                  describeMissingVotes(nodes)));
      return;
    }
    // The leader comes last, because it sends the requests to the others.
    String self = dependencies.context().node();
    List<String> ordered = new ArrayList<>(nodes);
    if (ordered.remove(self)) {
      ordered.add(self);
    }
    stopNext(ordered, new TreeMap<>(), request);
  }

  private void checkNames(List<String> nodes) {
    List<String> known = dependencies.context().site().nodeList().names();
    nodes.forEach(node -> NameCheck.check("node", node, known));
  }

  /** Returns the nodes that are about to leave the cluster. */
  private Set<String> leavingNodes(LeaderCommandContext request) {
    Instant now = dependencies.context().monotonicClock().instant();
    stoppedNodes.values().removeIf(time -> time.plus(REQUEST_TIME).isBefore(now));
    Set<String> leaving = new HashSet<>(LeadershipTransfer.nodesShuttingDown(request.state()));
    leaving.addAll(stoppedNodes.keySet());
    return leaving;
  }

  /** Returns whether the votes that work are a quorum after some nodes have left. */
  boolean hasQuorumWithout(List<String> nodes, LeaderCommandContext request) {
    Set<String> leaving = leavingNodes(request);
    Set<String> voters =
        dependencies.membership().voters().names().stream()
            .filter(voter -> isConnected(voter) && !leaving.contains(voter))
            .filter(voter ->
                nodes.contains(voter)
                    || (dependencies.workingVotes().contains(voter)
                        && RequestedFencing.operator(request.state(), voter).isEmpty()))
            .collect(Collectors.toSet());
    boolean areBothPresent = voters.size() == 2;
    nodes.forEach(voters::remove);
    // One of two members gives its vote back when it leaves.
    return dependencies.membership().voters().isMajority(voters)
        || (dependencies.failover().isTwoMemberCluster() && areBothPresent && !voters.isEmpty());
  }

  /** Explains, after a space, which members besides some nodes have no working vote. */
  String describeMissingVotes(List<String> nodes) {
    List<String> others = new ArrayList<>(dependencies.context().site().memberNames());
    others.removeAll(nodes);
    return dependencies.workingVotes().describeMissing(others);
  }

  private boolean isConnected(String node) {
    return node.equals(dependencies.context().node())
        || dependencies.messaging().linkStates().isAnyUp(node);
  }

  /** Sends the requests one after the other, and responds when all nodes have answered. */
  private void stopNext(
      List<String> nodes, Map<String, String> problems, LeaderCommandContext request) {
    if (nodes.isEmpty()) {
      request.respond(
          problems.isEmpty()
              ? CommandResponse.ok("")
              : CommandResponse.rejected(
                  problems.entrySet().stream()
                      .map(problem -> problem.getKey() + " does not stop: " + problem.getValue())
                      .collect(Collectors.joining("\n"))));
      return;
    }
    String node = nodes.get(0);
    List<String> others = nodes.subList(1, nodes.size());
    dependencies
        .messaging()
        .pendingRequests()
        .send(
            node,
            new StopDaemon(node).sentFor(request.requestedBy()),
            response -> {
              if (response.exitCode() == CommandResponse.OK) {
                stoppedNodes.put(node, dependencies.context().monotonicClock().instant());
              } else {
                problems.put(node, response.text());
              }
              stopNext(others, problems, request);
            });
  }
}
