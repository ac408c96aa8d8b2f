package dev.drover.daemon.command.surveys;

import dev.drover.analysis.diagnosis.SingleNodeServices;
import dev.drover.controller.dispatch.EventLine;
import dev.drover.daemon.command.CommandDependencies;
import dev.drover.daemon.core.NodeContext;
import dev.drover.daemon.leader.ActiveLeader;
import dev.drover.model.config.Configuration;
import dev.drover.model.guard.GuardedService;
import dev.drover.model.guard.GuardedUnits;
import dev.drover.model.guard.UnguardedUnits;
import dev.drover.model.guard.UnmanagedUnits;
import dev.drover.model.plan.ExecutionPolicy;
import dev.drover.model.plan.ExecutionPolicy.UnmanagedResources;
import dev.drover.model.status.ClusterState;
import dev.drover.model.status.NodeFlag;
import dev.drover.model.status.NodeState;
import dev.drover.protocol.Capability;
import dev.drover.protocol.ClusterMessage.CommandResponse;
import dev.drover.protocol.MemberRequest.GuardUnits;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Tells each node which units to guard, while this member leads. Only the leader does so, because
 * an outdated configuration must never remove a guard. On the event loop only.
 */
public final class StartGuardDistributor {
  private static final Duration CHECK_INTERVAL = Duration.ofSeconds(1);

  /** A request is repeated after this time, which restores a guard that someone has deleted. */
  private static final Duration REPEAT_INTERVAL = Duration.ofMinutes(1);

  private static final Duration RETRY_INTERVAL = Duration.ofSeconds(10);

  /**
   * The latest request to a node, and when it is to be repeated.
   *
   * @param serial that of the node's last result at the time
   */
  private record Request(
      String daemonStartId, long serial, Map<String, GuardedService> units, Instant due) {}

  private final CommandDependencies dependencies;
  private final NodeContext context;
  private final Map<String, Request> latestRequests = new HashMap<>();
  private Configuration configuration = Configuration.EMPTY;
  private Map<String, GuardedService> units = Map.of();
  private Map<String, String> unguarded = Map.of();

  public StartGuardDistributor(CommandDependencies dependencies) {
    this.dependencies = dependencies;
    this.context = dependencies.context();
  }

  /** Sends the requests from now on. */
  public void start() {
    context.loop().repeat(CHECK_INTERVAL, this::sendDueRequests);
  }

  private void sendDueRequests() {
    ActiveLeader leader = dependencies.leadershipManager().activeLeader();
    if (leader == null) {
      latestRequests.clear();
      return;
    }
    ClusterState state = leader.state();
    if (state.configuration() != configuration) {
      configuration = state.configuration();
      units = new TreeMap<>(GuardedUnits.of(configuration));
      units.putAll(SingleNodeServices.projectsIn(configuration));
      updateUnguarded();
    }
    UnmanagedResources unmanaged =
        leader.clusterController().executionPolicy().map(ExecutionPolicy::unmanaged).orElse(null);
    if (unmanaged == null) {
      return;
    }
    UnmanagedUnits unmanagedUnits = new UnmanagedUnits(state, unmanaged);
    for (NodeState node : state.status().nodes()) {
      boolean isConcerned = !units.isEmpty() || node.has(NodeFlag.HAS_START_GUARDS);
      if (isConcerned
          && dependencies.membership().reachableNodes().contains(node.name())
          && node.has(NodeFlag.DAEMON_START_ID)) {
        Map<String, GuardedService> wanted = unitsFor(node.name(), unmanaged);
        wanted.replaceAll((resource, unit) ->
            unmanagedUnits.isLeftToOperator(resource, unit, node.name())
                ? unit.leftToOperator()
                : unit);
        if (isDue(node, wanted)) {
          send(leader, node, wanted);
        }
      }
    }
  }

  private void updateUnguarded() {
    Map<String, String> previous = unguarded;
    unguarded = UnguardedUnits.format(configuration);
    if (!unguarded.equals(previous)) {
      latestRequests.clear();
    }
  }

  /** Where a resource is not probed, a unit of the same name may be none of the cluster's. */
  private Map<String, GuardedService> unitsFor(String node, UnmanagedResources unmanaged) {
    Set<String> unwatched = unmanaged.unwatchedOn(node);
    Map<String, GuardedService> wanted = new TreeMap<>(units);
    wanted
        .entrySet()
        .removeIf(each -> !each.getValue().guard().isStrict() && unwatched.contains(each.getKey()));
    if (dependencies
        .messaging()
        .protocolVersions()
        .hasReportedOlder(node, Capability.FILE_DEFAULTS)) {
      wanted.values().removeIf(unit -> GuardedUnits.awaitsUpgrade(unit.guard(), configuration));
    }
    return wanted;
  }

  private boolean isDue(NodeState node, Map<String, GuardedService> wanted) {
    Request latest = latestRequests.get(node.name());
    return latest == null
        || !latest.units().equals(wanted)
        || mayHaveLostPermit(node, latest)
        || !latest.daemonStartId().equals(node.get(NodeFlag.DAEMON_START_ID))
        || !context.monotonicClock().instant().isBefore(latest.due());
  }

  /** Each probe takes back the permit of an unmanaged unit. */
  private static boolean mayHaveLostPermit(NodeState node, Request latest) {
    return latest.serial() != serialOf(node)
        && latest.units().values().stream().anyMatch(GuardedService::isLeftToOperator);
  }

  private static long serialOf(NodeState node) {
    return node.get(NodeFlag.LAST_RECORDED_SERIAL, 0L);
  }

  private void send(ActiveLeader leader, NodeState node, Map<String, GuardedService> wanted) {
    String name = node.name();
    Request request =
        new Request(
            node.get(NodeFlag.DAEMON_START_ID, ""), serialOf(node), wanted, after(REPEAT_INTERVAL));
    latestRequests.put(name, request);
    // A later leader must know of the guards, so that it can have them removed.
    setFlag(leader, name, NodeFlag.HAS_START_GUARDS, true);
    Map<String, String> agents = new TreeMap<>(unguarded);
    wanted.forEach((resource, service) -> agents.put(resource, service.format()));
    dependencies
        .messaging()
        .pendingRequests()
        .send(
            name,
            new GuardUnits(name, agents).sentFor(context.node()),
            response -> responseReceived(name, request, response));
  }

  private void responseReceived(String node, Request request, CommandResponse response) {
    ActiveLeader leader = dependencies.leadershipManager().activeLeader();
    if (leader == null || !request.equals(latestRequests.get(node))) {
      return;
    }
    if (request.units().isEmpty() && response.succeeded()) {
      setFlag(leader, node, NodeFlag.HAS_START_GUARDS, null);
      setFlag(leader, node, NodeFlag.START_GUARD_FAILURE, null);
    } else if (response.succeeded()) {
      setFlag(leader, node, NodeFlag.START_GUARD_FAILURE, null);
    } else {
      latestRequests.put(
          node,
          new Request(
              request.daemonStartId(), request.serial(), request.units(), after(RETRY_INTERVAL)));
      if (response.exitCode() != CommandResponse.UNAVAILABLE) {
        recordFailure(leader, node, response.text());
      }
    }
  }

  private void recordFailure(ActiveLeader leader, String node, String reason) {
    if (!reason.equals(flagOf(leader, node, NodeFlag.START_GUARD_FAILURE))) {
      leader
          .clusterController()
          .addEvent(
              EventLine.problem("%s: cannot prevent foreign starts (%s)".formatted(node, reason)));
      setFlag(leader, node, NodeFlag.START_GUARD_FAILURE, reason);
    }
  }

  private <T> void setFlag(ActiveLeader leader, String node, NodeFlag<T> flag, @Nullable T value) {
    if (!Objects.equals(value, flagOf(leader, node, flag))) {
      leader
          .clusterController()
          .changeStatusWithoutPlanning(
              status -> status.node(node).set(flag, value), context.clock().instant());
    }
  }

  private static <T> @Nullable T flagOf(ActiveLeader leader, String node, NodeFlag<T> flag) {
    return leader.state().status().findNode(node).map(found -> found.get(flag)).orElse(null);
  }

  private Instant after(Duration delay) {
    return context.monotonicClock().instant().plus(delay);
  }
}
