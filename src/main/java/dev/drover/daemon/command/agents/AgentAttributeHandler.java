package dev.drover.daemon.command.agents;

import dev.drover.daemon.command.LeaderCommandContext;
import dev.drover.daemon.command.StoredConfiguration;
import dev.drover.daemon.command.TransientAttributeUpdates;
import dev.drover.daemon.command.agents.AgentToolRequests.AttributeName;
import dev.drover.daemon.command.agents.AgentToolRequests.AttributeScope;
import dev.drover.daemon.command.agents.AgentToolRequests.BanResource;
import dev.drover.daemon.command.agents.AgentToolRequests.ChangeAttribute;
import dev.drover.daemon.command.agents.AgentToolRequests.IsAttributeShared;
import dev.drover.daemon.command.agents.AgentToolRequests.ListAttributeValues;
import dev.drover.daemon.command.agents.AgentToolRequests.ListFormerValues;
import dev.drover.daemon.command.agents.AgentToolRequests.ReadAttribute;
import dev.drover.daemon.command.agents.AgentToolRequests.ReadMetaOption;
import dev.drover.daemon.command.changes.AttributeCommandHandler;
import dev.drover.daemon.core.NodeContext;
import dev.drover.executor.check.FormerValues;
import dev.drover.executor.tools.ToolRequestFolder.AgentToolResponse;
import dev.drover.format.OptionCatalogue;
import dev.drover.format.OptionDefinition.OptionScope;
import dev.drover.model.Score;
import dev.drover.model.config.CheckConfig;
import dev.drover.model.config.Configuration;
import dev.drover.model.config.NodeConfig;
import dev.drover.model.config.ResourceConfig;
import dev.drover.model.config.SettingSet;
import dev.drover.model.status.ClusterState;
import dev.drover.model.status.InstanceName;
import dev.drover.model.status.NodeState;
import dev.drover.protocol.ClusterMessage.CommandResponse;
import dev.drover.protocol.NameCheck;
import dev.drover.protocol.OperatorRequest.SetAttribute;
import dev.drover.protocol.ResponseData;
import dev.drover.scheduler.conditions.ConditionContext;
import dev.drover.scheduler.conditions.SettingResolver;
import dev.drover.state.ConfigurationOverride;
import dev.drover.state.ConfigurationOverride.Kind;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Reads and changes what resource agents store in the cluster: attributes and capacities, cluster
 * options, and bans. On the event loop only.
 */
public final class AgentAttributeHandler {
  /** The maximum number of transient attributes of a node, and of overrides of the cluster. */
  private static final int MAX_ATTRIBUTES = 10_000;

  /** The maximum length of all overrides in characters: each snapshot contains them. */
  private static final int MAX_TOTAL_LENGTH = 1 << 20;

  private final NodeContext context;
  private final StoredConfiguration stored;
  private final AttributeCommandHandler attributes;

  public AgentAttributeHandler(
      NodeContext context, StoredConfiguration stored, AttributeCommandHandler attributes) {
    this.context = context;
    this.stored = stored;
    this.attributes = attributes;
  }

  public void read(ReadAttribute command, AgentQuery request) {
    AttributeName attribute = command.attribute();
    if (command.isLatest()) {
      respondWithValue(attribute.name(), findLatestValue(command, request), request);
    } else if (!hasUnknownName(attribute, request.state(), request.respond())) {
      String value = findValue(request.state(), attribute);
      respondWithValue(attribute.name(), value == null ? command.defaultValue() : value, request);
    }
  }

  /** As in Pacemaker, the value is empty if only other nodes have the attribute. */
  private static @Nullable String findLatestValue(ReadAttribute command, AgentQuery request) {
    String name = command.attribute().name();
    String value = request.latestValues().apply(command.attribute().node()).get(name);
    if (value != null) {
      return value;
    }
    return request.state().status().nodes().stream()
            .anyMatch(node -> request.latestValues().apply(node.name()).containsKey(name))
        ? ""
        : command.defaultValue();
  }

  /**
   * Responds with a meta option of a resource, or else of its group, its clone or the defaults. As
   * in Pacemaker, a missing option is no error.
   */
  void readMetaOption(ReadMetaOption command, AgentQuery request) {
    Configuration configuration = request.state().configuration();
    if (isUnknown(() -> findResource(configuration, command.resource()), request.respond())) {
      return;
    }
    String resource = findResource(configuration, command.resource()).id();
    String value = findInheritedOption(configuration.resources(), resource, command.name());
    if (value == null) {
      value = resolve(configuration.resourceDefaults(), command.name());
    }
    request.respondOk(value == null ? "" : value);
  }

  private @Nullable String findInheritedOption(
      List<ResourceConfig> candidates, String resource, String name) {
    for (ResourceConfig candidate : candidates) {
      if (candidate.selfAndDescendants().anyMatch(each -> each.id().equals(resource))) {
        String inner = findInheritedOption(candidate.members(), resource, name);
        return inner == null ? resolve(candidate.meta(), name) : inner;
      }
    }
    return null;
  }

  private static void respondWithValue(String name, @Nullable String value, AgentQuery request) {
    request.respond(
        value == null
            ? CommandResponse.of(AgentToolResponse.NO_SUCH, "`" + name + "` has no value")
            : CommandResponse.ok(value));
  }

  /** Responds with a line for each node that has the attribute, like {@code attrd_updater -A}. */
  void listValues(ListAttributeValues command, AgentQuery request) {
    String name = command.name();
    StringJoiner joiner = new StringJoiner("\n");
    Map<String, String> values = new LinkedHashMap<>();
    for (NodeState node : request.state().status().nodes()) {
      String value = request.latestValues().apply(node.name()).get(name);
      if (value != null) {
        joiner.add("name=\"%s\" host=\"%s\" value=\"%s\"".formatted(name, node.name(), value));
        values.put(node.name(), value);
      }
    }
    request.respond(
        values.isEmpty()
            ? CommandResponse.of(
                AgentToolResponse.NO_SUCH, "`" + name + "` has no value on any node")
            : CommandResponse.ok(joiner.toString()).withData(ResponseData.ofValuesByNode(values)));
  }

  void showWhetherShared(IsAttributeShared command, AgentQuery request) {
    boolean isShared = CheckConfig.isShared(command.name(), request.state().configuration());
    request.respond(CommandResponse.ok(Boolean.toString(isShared)));
  }

  /** Responds with one value in each line. */
  void listFormerValues(ListFormerValues command, AgentQuery request) {
    request.respondOk(String.join("\n", FormerValues.of(command.name(), request.state())));
  }

  /** Returns the context in which the leader answers a request that changes nothing. */
  AgentQuery queryOf(LeaderCommandContext request) {
    return new AgentQuery(
        request.state(), node -> attributes.latestValues(node, request), request.respond());
  }

  /** Sets a value, or removes it if the command has none. */
  public void change(ChangeAttribute command, LeaderCommandContext request) {
    AttributeName attribute = command.attribute();
    if (hasUnknownName(attribute, request.state(), request.respond())) {
      return;
    }
    ClusterState state = request.state();
    checkLimits(command, state);
    if (attribute.scope() == AttributeScope.TRANSIENT) {
      changeTransient(command, request);
      return;
    }
    ConfigurationOverride override = toOverride(command, state);
    if (Objects.equals(findValue(state, attribute), command.value())) {
      request.respondOk("");
      return;
    }
    if (command.value() == null && !isOverridden(override)) {
      throw new IllegalArgumentException(
          "`%s` is set in the configuration file: expected a value that a command has set"
              .formatted(attribute.name()));
    }
    append(override, request);
  }

  void ban(BanResource command, LeaderCommandContext request) {
    Configuration configuration = request.state().configuration();
    NameCheck.checkNode(configuration, command.node());
    String resource = findResource(configuration, command.resource()).id();
    append(
        new ConfigurationOverride(
            Kind.LOCATION, resource, command.node(), Score.MINUS_INFINITY.toString()),
        request);
  }

  private void append(ConfigurationOverride override, LeaderCommandContext request) {
    stored.changeOverrides(List.of(override), request.requestedBy(), request.respond());
  }

  private void changeTransient(ChangeAttribute command, LeaderCommandContext request) {
    attributes.setForAgent(
        new SetAttribute(
            command.attribute().node(),
            command.attribute().name(),
            command.value(),
            SetAttribute.readDampening(command.dampening())),
        command.isPrivate(),
        request);
  }

  private static boolean hasUnknownName(
      AttributeName attribute, ClusterState state, Consumer<CommandResponse> respond) {
    String resource = attribute.resource();
    return isUnknown(
        () -> {
          if (attribute.scope() != AttributeScope.OPTION) {
            NameCheck.checkNode(state.configuration(), attribute.node());
          }
          if (resource != null) {
            findResource(state.configuration(), resource);
          }
        },
        respond);
  }

  /** Responds that there is no such node or resource if the check of its name fails. */
  private static boolean isUnknown(Runnable nameCheck, Consumer<CommandResponse> respond) {
    try {
      nameCheck.run();
      return false;
    } catch (IllegalArgumentException unknown) {
      respond.accept(CommandResponse.of(AgentToolResponse.NO_SUCH, unknown.getMessage()));
      return true;
    }
  }

  private @Nullable String findValue(ClusterState state, AttributeName attribute) {
    Configuration configuration = state.configuration();
    return switch (attribute.scope()) {
      case TRANSIENT ->
          TransientAttributeUpdates.values(state, attribute.node()).get(attribute.name());
      case PERMANENT -> findNodeValue(configuration, attribute, NodeConfig::attributes);
      case NODE_UTILIZATION -> findNodeValue(configuration, attribute, NodeConfig::utilization);
      case RESOURCE_UTILIZATION ->
          resolve(
              findResource(configuration, String.valueOf(attribute.resource())).utilization(),
              attribute.name());
      case OPTION -> resolve(configuration.options(), currentOption(attribute.name()));
    };
  }

  private @Nullable String findNodeValue(
      Configuration configuration,
      AttributeName attribute,
      Function<NodeConfig, List<SettingSet>> sets) {
    return configuration
        .findNode(attribute.node())
        .map(node -> resolve(sets.apply(node), attribute.name()))
        .orElse(null);
  }

  private @Nullable String resolve(List<SettingSet> sets, String name) {
    return SettingResolver.resolve(sets, ConditionContext.atTime(context.clock().instant()))
        .get(name);
  }

  /** Returns the current name of a cluster option; agents may use a former one. */
  private static String currentOption(String name) {
    return OptionCatalogue.currentName(name, OptionScope.CLUSTER);
  }

  /**
   * Finds a resource by its name, or by that of a clone instance.
   *
   * @throws IllegalArgumentException if there is none
   */
  private static ResourceConfig findResource(Configuration configuration, String name) {
    Optional<ResourceConfig> found = configuration.findResource(name);
    String resource = found.isPresent() ? name : InstanceName.primitiveOf(name);
    NameCheck.checkResource(configuration, resource);
    return configuration.findResource(resource).orElseThrow();
  }

  private static ConfigurationOverride toOverride(ChangeAttribute command, ClusterState state) {
    AttributeName attribute = command.attribute();
    String name = attribute.name();
    String capacity = ConfigurationOverride.UTILIZATION_PREFIX + name;
    return switch (attribute.scope()) {
      case OPTION ->
          new ConfigurationOverride(Kind.CLUSTER_OPTION, "", currentOption(name), command.value());
      case NODE_UTILIZATION ->
          new ConfigurationOverride(
              Kind.NODE_ATTRIBUTE, attribute.node(), capacity, command.value());
      case RESOURCE_UTILIZATION ->
          new ConfigurationOverride(
              Kind.RESOURCE_OPTION,
              requireLocalResource(attribute, state),
              capacity,
              command.value());
      default ->
          new ConfigurationOverride(Kind.NODE_ATTRIBUTE, attribute.node(), name, command.value());
    };
  }

  /** Returns the resource of an attribute, which must be known on the agent's node. */
  private static String requireLocalResource(AttributeName attribute, ClusterState state) {
    String resource =
        findResource(state.configuration(), String.valueOf(attribute.resource())).id();
    boolean isLocal =
        state.status().findNode(attribute.node()).stream()
            .flatMap(node -> node.history().stream())
            .anyMatch(history -> history.primitive().equals(resource));
    if (!isLocal) {
      throw new IllegalArgumentException(
          "`%s` never ran on %s: expected a resource of that node"
              .formatted(resource, attribute.node()));
    }
    return resource;
  }

  /**
   * Rejects changes that would make the replicated overrides too large. {@link
   * TransientAttributeUpdates} limits the size of transient attributes.
   */
  private void checkLimits(ChangeAttribute command, ClusterState state) {
    AttributeName attribute = command.attribute();
    String value = Objects.requireNonNullElse(command.value(), "");
    if (attribute.scope() != AttributeScope.TRANSIENT
        && totalOverrideLength() + value.length() > MAX_TOTAL_LENGTH) {
      throw new IllegalArgumentException(
          "the permanent attributes would exceed `" + MAX_TOTAL_LENGTH + "` characters");
    }
    long count =
        Math.max(
            overrides().size(),
            state.status().findNode(attribute.node()).stream()
                .mapToInt(node -> node.attributes().size() + node.privateAttributes().size())
                .max()
                .orElse(0));
    boolean isNew = command.value() != null && findValue(state, attribute) == null;
    if (isNew && count >= MAX_ATTRIBUTES) {
      throw new IllegalArgumentException(
          MAX_ATTRIBUTES + " attributes are already set, which is the limit");
    }
  }

  private List<ConfigurationOverride> overrides() {
    return stored.snapshot().overrides();
  }

  private long totalOverrideLength() {
    return overrides().stream()
        .mapToLong(override ->
            override.name().length() + Objects.requireNonNullElse(override.value(), "").length())
        .sum();
  }

  private boolean isOverridden(ConfigurationOverride override) {
    return overrides().stream().anyMatch(override::hasSameSubject);
  }
}
