package dev.drover.daemon.command.surveys;

import dev.drover.analysis.observation.NodeCondition;
import dev.drover.daemon.core.NodeContext;
import dev.drover.daemon.messaging.PendingRequests;
import dev.drover.daemon.rules.LoadFailure;
import dev.drover.model.fact.ClusterProblem;
import dev.drover.protocol.ClusterMessage.CommandResponse;
import dev.drover.protocol.MemberRequest.ShowCondition;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Asks all nodes for their condition while this member leads, so that the status contains it
 * without waiting for them. On the event loop only.
 */
final class NodeConditionCollector {

  private static final Duration INTERVAL = Duration.ofSeconds(5);

  /** The maximum number of nodes that are asked at a time. */
  private static final int MAX_REQUESTS = 20;

  /** What a member has reported while the rules of a log entry were in force. */
  private record UnloadableRules(long rulesIndex, String description) {}

  private final NodeContext context;
  private final Supplier<NodeCondition> ownCondition;
  private final PendingRequests pendingRequests;
  private final BooleanSupplier isLeader;
  private final Map<String, NodeCondition> conditions = new HashMap<>();
  private final Map<String, String> releases = new HashMap<>();
  private final LongSupplier rulesIndex;
  private final Map<String, UnloadableRules> unloadableRules = new TreeMap<>();

  /** The number of the last request to each node. */
  private final Map<String, Long> lastRequests = new HashMap<>();

  private long requestCount;

  NodeConditionCollector(
      NodeContext context,
      Supplier<NodeCondition> ownCondition,
      PendingRequests pendingRequests,
      BooleanSupplier isLeader,
      LongSupplier rulesIndex) {
    this.context = context;
    this.ownCondition = ownCondition;
    this.pendingRequests = pendingRequests;
    this.isLeader = isLeader;
    this.rulesIndex = rulesIndex;
  }

  /** Asks regularly from now on. */
  void start() {
    context.loop().repeat(INTERVAL, this::askNodes);
  }

  private void askNodes() {
    if (!isLeader.getAsBoolean()) {
      conditions.clear();
      releases.clear();
      unloadableRules.clear();
      return;
    }
    List<String> listed = context.site().nodeList().names();
    conditions.keySet().retainAll(Set.copyOf(listed));
    unloadableRules.keySet().retainAll(Set.copyOf(listed));
    List<String> nodes =
        listed.stream()
            .filter(node -> !node.equals(context.node()))
            .sorted(Comparator.comparing(node -> lastRequests.getOrDefault(node, 0L)))
            .limit(MAX_REQUESTS)
            .toList();
    for (String node : nodes) {
      lastRequests.put(node, ++requestCount);
      pendingRequests.send(
          node,
          new ShowCondition().sentFor(context.node()),
          response -> responseReceived(node, response));
    }
  }

  private void responseReceived(String node, CommandResponse response) {
    if (response.exitCode() == CommandResponse.OK) {
      NodeCondition.parse(response.text(), response.result().disabledUnit())
          .ifPresent(found -> conditions.put(node, found));
      releases.compute(node, (name, former) -> response.result().release());
      String failure = response.result().unloadableRules();
      if (failure == null) {
        unloadableRules.remove(node);
      } else {
        unloadableRules.put(node, new UnloadableRules(rulesIndex.getAsLong(), failure));
      }
    }
  }

  /** Returns the condition of this node, for which any thread may read its disk. */
  NodeCondition own() {
    return ownCondition.get();
  }

  /** Returns the conditions of the other nodes that answered. */
  Map<String, NodeCondition> others() {
    return Map.copyOf(conditions);
  }

  /** Returns a problem for each other member that cannot load the cluster's rules. */
  List<ClusterProblem> findUnloadableRules() {
    return unloadableRules.entrySet().stream()
        .filter(entry -> entry.getValue().rulesIndex() == rulesIndex.getAsLong())
        .map(entry -> LoadFailure.toProblem(entry.getKey(), entry.getValue().description()))
        .toList();
  }

  /** Returns the version that another member has reported last; null if there is none. */
  @Nullable String releaseOf(String node) {
    return releases.get(node);
  }
}
