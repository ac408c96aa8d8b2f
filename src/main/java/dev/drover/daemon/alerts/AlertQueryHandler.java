package dev.drover.daemon.alerts;

import dev.drover.executor.tools.ToolRequestFolder.AgentToolResponse;
import dev.drover.executor.tools.ToolRequestFolder.RequestHandler;
import dev.drover.format.OptionCatalogue;
import dev.drover.format.OptionDefinition.OptionScope;
import dev.drover.model.config.Configuration;
import dev.drover.model.config.SettingSet;
import dev.drover.model.status.ClusterState;
import dev.drover.scheduler.conditions.ConditionContext;
import dev.drover.scheduler.conditions.SettingResolver;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Answers the queries of alert agents for cluster options, node attributes and this node's name.
 *
 * <p>The answers come from this member's copy of the state, because many alerts are sent while the
 * cluster has no leader. Alert agents are unprivileged, so they can neither change the cluster nor
 * read the parameters of resources.
 */
final class AlertQueryHandler implements RequestHandler {
  /** Pacemaker's {@code CRM_EX_INSUFFICIENT_PRIV}. */
  private static final int NOT_PERMITTED = 4;

  /** The name of the cluster, unless its configuration has one. */
  private final String cluster;

  private final String node;

  /** Is called on any thread. */
  private final Supplier<ClusterState> state;

  private final InstantSource clock;

  AlertQueryHandler(
      String cluster, String node, Supplier<ClusterState> state, InstantSource clock) {
    this.cluster = cluster;
    this.node = node;
    this.state = state;
    this.clock = clock;
  }

  InstantSource clock() {
    return clock;
  }

  @Override
  public void handleRequest(Map<String, String> fields, Consumer<AgentToolResponse> respond) {
    respond.accept(
        switch (fields.getOrDefault("do", "")) {
          case "name" -> new AgentToolResponse(AgentToolResponse.OK, node);
          case "get" -> read(fields);
          default -> notPermitted();
        });
  }

  private AgentToolResponse read(Map<String, String> fields) {
    ClusterState current = state.get();
    String target = fields.getOrDefault("node", node);
    String name = fields.getOrDefault("name", "");
    Map<String, String> values = new HashMap<>();
    switch (fields.getOrDefault("scope", "")) {
      case "option" -> {
        values.put(Configuration.CLUSTER_NAME, cluster);
        values.putAll(resolve(current.configuration().options()));
        name = OptionCatalogue.currentName(name, OptionScope.CLUSTER);
      }
      case "permanent" ->
          current.configuration().findNode(target).stream()
              .forEach(configured -> values.putAll(resolve(configured.attributes())));
      case "transient" -> values.putAll(AlertSender.attributesOf(target, current));
      default -> {
        return notPermitted();
      }
    }
    String value = values.containsKey(name) ? values.get(name) : fields.get("default");
    return value == null
        ? new AgentToolResponse(AgentToolResponse.NO_SUCH, "`" + name + "` has no value")
        : new AgentToolResponse(AgentToolResponse.OK, value);
  }

  private Map<String, String> resolve(List<SettingSet> sets) {
    return SettingResolver.resolve(sets, ConditionContext.atTime(clock.instant()));
  }

  private static AgentToolResponse notPermitted() {
    return new AgentToolResponse(
        NOT_PERMITTED,
        "alert agents may only query a cluster option, a node attribute or the name of their node");
  }
}
