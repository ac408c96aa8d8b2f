package dev.drover.scheduler.facts;

import dev.drover.model.NaturalOrder;
import dev.drover.model.NodeKind;
import dev.drover.model.Score;
import dev.drover.model.config.Configuration;
import dev.drover.model.config.NodeConfig;
import dev.drover.model.status.ClusterState;
import dev.drover.model.status.NodeState;
import dev.drover.scheduler.conditions.ConditionContext;
import dev.drover.scheduler.conditions.SettingResolver;
import dev.drover.scheduler.facts.NodeTable.NodeAttributeResolver;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Looks up nodes by id or name, with their attributes and last report. */
public final class NodeTable {
  /**
   * A node with its values for this decision.
   *
   * @param order the position among all nodes, sorted by name
   * @param score the score of every resource for this node
   * @param attributes permanent and transient attributes; transient ones override permanent ones
   * @param capacity the total capacity, by name
   * @param report the last report, or null if the node never reported
   */
  public record NodeEntry(
      String id,
      String name,
      NodeKind kind,
      int order,
      Score score,
      Map<String, String> attributes,
      Map<String, String> capacity,
      @Nullable NodeState report) {}

  private final List<NodeEntry> entries = new ArrayList<>();
  private final Map<String, NodeEntry> byId = new HashMap<>();
  private final Map<String, NodeEntry> byName = new HashMap<>();

  NodeTable(ClusterState state, ImpliedResources implied, Instant now) {
    String clusterName =
        SettingResolver.resolve(state.configuration().options(), ConditionContext.atTime(now))
            .get(Configuration.CLUSTER_NAME);
    NodeAttributeResolver attributeResolver =
        new NodeAttributeResolver(now, clusterName, state.status().leader());
    Map<String, NodeState> reports = new HashMap<>();
    for (NodeState report : state.status().nodes()) {
      reports.putIfAbsent(report.id(), report);
      reports.putIfAbsent(report.name(), report);
    }
    List<NodeConfig> configured =
        new ArrayList<>(implied.withImpliedNodes(state.configuration().nodes()));
    configured.sort(Comparator.comparing(NodeConfig::name, NaturalOrder.NAMES));
    for (NodeConfig node : configured) {
      NodeState report = reports.getOrDefault(node.id(), reports.get(node.name()));
      Map<String, String> attributes =
          attributeResolver.resolve(node.id(), node.name(), node.kind(), node, report);
      add(
          new NodeEntry(
              node.id(),
              node.name(),
              node.kind(),
              entries.size(),
              node.score(),
              attributes,
              capacity(node, report, now),
              report));
    }
  }

  /** Returns the node's capacity. Configured values override reported ones. */
  private static Map<String, String> capacity(
      NodeConfig node, @Nullable NodeState report, Instant now) {
    Map<String, String> capacity =
        new LinkedHashMap<>(report == null ? Map.of() : report.utilization());
    capacity.putAll(SettingResolver.resolve(node.utilization(), ConditionContext.atTime(now)));
    return capacity;
  }

  private void add(NodeEntry entry) {
    entries.add(entry);
    byId.put(entry.id(), entry);
    byName.put(entry.name(), entry);
  }

  /** Returns all nodes, sorted by name. */
  public List<NodeEntry> entries() {
    return entries;
  }

  public @Nullable NodeEntry byId(@Nullable String id) {
    return id == null ? null : byId.get(id);
  }

  public @Nullable NodeEntry byName(@Nullable String name) {
    return name == null ? null : byName.get(name);
  }

  /** Returns the name of a node; its id if the node is unknown. */
  public String nameOf(String id) {
    NodeEntry entry = byId.get(id);
    return entry == null ? id : entry.name();
  }

  /** Returns the node that a report belongs to, or null. */
  @Nullable NodeEntry entryOf(NodeState report) {
    NodeEntry entry = byId.get(report.id());
    return entry != null ? entry : byName.get(report.name());
  }

  /**
   * Combines the built-in, permanent and transient attributes of a node. Transient ones override
   * permanent ones.
   */
  public static final class NodeAttributeResolver {
    private final Instant now;

    /** The cluster's name, or null. */
    private final @Nullable String clusterName;

    /** The id of the leader, or null. */
    private final @Nullable String leader;

    public NodeAttributeResolver(
        Instant now, @Nullable String clusterName, @Nullable String leader) {
      this.now = now;
      this.clusterName = clusterName;
      this.leader = leader;
    }

    /**
     * Returns the attributes of one node.
     *
     * @param config its configuration, or null
     * @param state its last report, or null
     */
    public Map<String, String> resolve(
        String id,
        String name,
        NodeKind kind,
        @Nullable NodeConfig config,
        @Nullable NodeState state) {
      Map<String, String> attributes = new LinkedHashMap<>();
      attributes.put("#kind", kindName(kind));
      attributes.put("#uname", name);
      attributes.put("#id", id);
      attributes.put("#is_dc", Boolean.toString(id.equalsIgnoreCase(leader)));
      if (clusterName != null) {
        attributes.put("#cluster-name", clusterName);
      }
      if (config != null) {
        SettingResolver.addTo(attributes, config.attributes(), ConditionContext.atTime(now));
      }
      addSiteName(attributes);
      if (state != null) {
        attributes.putAll(state.attributes());
        addSiteName(attributes);
      }
      return attributes;
    }

    private static String kindName(NodeKind kind) {
      return switch (kind) {
        case MEMBER -> "cluster";
        case REMOTE -> "remote";
        case GUEST -> "container";
      };
    }

    /**
     * Adds the site's name, unless it is known already. The configured name therefore overrides a
     * reported one.
     */
    private void addSiteName(Map<String, String> attributes) {
      String site = attributes.getOrDefault(NodeConfig.SITE_NAME, clusterName);
      if (site != null) {
        attributes.putIfAbsent("#site-name", site);
      }
    }
  }
}
