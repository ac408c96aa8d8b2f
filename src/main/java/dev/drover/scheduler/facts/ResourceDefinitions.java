package dev.drover.scheduler.facts;

import dev.drover.model.AgentId;
import dev.drover.model.ResourceKind;
import dev.drover.model.config.DefaultSettings;
import dev.drover.model.config.ResourceConfig;
import dev.drover.model.config.ResourceConfig.OperationConfig;
import dev.drover.model.config.SettingSet;
import dev.drover.model.fact.CloneAgentStandard;
import dev.drover.model.fact.DefaultCloneThreshold;
import dev.drover.model.fact.Resource;
import dev.drover.model.status.ClusterState;
import dev.drover.model.status.EarlierFailures;
import dev.drover.model.status.FormerSettings;
import dev.drover.scheduler.conditions.ConditionContext;
import dev.drover.scheduler.conditions.SettingResolver;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Holds the configured resources with their options resolved, and the primitives that are known
 * only from a history.
 */
final class ResourceDefinitions {
  private final List<SettingSet> defaults;
  private final DefaultSettings defaultSettings;
  private final EarlierFailures earlierFailures;
  private final Set<String> retriedByDefault = new HashSet<>();
  private final List<DefaultCloneThreshold> defaultCloneThresholds = new ArrayList<>();
  private final Instant now;
  private final Map<String, Map<String, String>> options = new LinkedHashMap<>();
  private final MapInterner optionInterner = new MapInterner();
  private final Map<String, PrimitiveDefinition> primitives = new LinkedHashMap<>();
  private final Map<String, String> recordedNames = new HashMap<>();
  private final List<Resource> clones = new ArrayList<>();
  private final Set<CloneAgentStandard> agentStandards = new LinkedHashSet<>();

  ResourceDefinitions(List<ResourceConfig> resources, ClusterState state, Instant now) {
    this.defaults = state.configuration().resourceDefaults();
    this.defaultSettings = DefaultSettings.of(state.configuration());
    this.earlierFailures = new EarlierFailures(state, defaultSettings);
    this.now = now;
    resources.forEach(resource -> readConfig(resource, List.of(), false));
  }

  private void readConfig(
      ResourceConfig resource, List<ResourceConfig> enclosing, boolean inClone) {
    ConditionContext context = ConditionContext.atTime(now).withAgent(resource.agent());
    Map<String, String> resolved = new LinkedHashMap<>();
    SettingResolver.addTo(resolved, resource.meta(), context);
    for (int i = enclosing.size() - 1; i >= 0; i--) {
      List<SettingSet> inherited = enclosing.get(i).meta();
      SettingResolver.resolve(inherited, context).forEach(resolved::putIfAbsent);
    }
    SettingResolver.addTo(resolved, defaults, context);
    if (!resolved.containsKey(DefaultSettings.RETRY_AFTER)) {
      retriedByDefault.add(resource.id());
    }
    Map<String, String> unstated = earlierFailures.defaultOptionsOf(resource.id());
    if (inClone
        && resource.agent() != null
        && unstated.containsKey(DefaultSettings.THRESHOLD)
        && !resolved.containsKey(DefaultSettings.THRESHOLD)) {
      defaultCloneThresholds.add(new DefaultCloneThreshold(resource.id()));
    }
    unstated.forEach(resolved::putIfAbsent);
    Map<String, String> resolvedOptions = optionInterner.intern(resolved);
    options.put(resource.id(), resolvedOptions);
    AgentId agent = resource.agent();
    if (agent != null) {
      primitives.put(
          resource.id(),
          new PrimitiveDefinition(
              primitives.size(),
              resource.id(),
              agent,
              resolvedOptions,
              parameters(resource, enclosing),
              resource.utilization(),
              withDefaultOperations(resource),
              inClone,
              false,
              FormerSettings.UNKNOWN));
      enclosing.stream()
          .filter(outer -> outer.kind() == ResourceKind.CLONE)
          .forEach(
              clone -> agentStandards.add(new CloneAgentStandard(clone.id(), agent.standard())));
    }
    if (resource.kind() == ResourceKind.CLONE) {
      String parent = enclosing.isEmpty() ? "" : enclosing.get(enclosing.size() - 1).id();
      clones.add(createCloneFact(resource.id(), parent));
    }
    List<ResourceConfig> enclosingOfMembers = new ArrayList<>(enclosing);
    enclosingOfMembers.add(resource);
    for (ResourceConfig member : resource.members()) {
      readConfig(member, enclosingOfMembers, inClone || resource.kind() == ResourceKind.CLONE);
    }
  }

  private List<OperationConfig> withDefaultOperations(ResourceConfig primitive) {
    List<OperationConfig> monitors = defaultSettings.monitorsOf(primitive.id());
    List<OperationConfig> stated = defaultSettings.withStopResponse(primitive);
    return monitors.isEmpty() ? stated : Stream.concat(stated.stream(), monitors.stream()).toList();
  }

  /** Whether nobody has set the pause before a retry of a resource. */
  boolean hasDefaultRetry(String name) {
    return retriedByDefault.contains(name);
  }

  /**
   * Returns the parameters of a resource, then those of the resources that contain it, from inside
   * to outside.
   */
  private static List<List<SettingSet>> parameters(
      ResourceConfig resource, List<ResourceConfig> enclosing) {
    List<List<SettingSet>> parameters = new ArrayList<>();
    parameters.add(resource.parameters());
    for (int i = enclosing.size() - 1; i >= 0; i--) {
      parameters.add(enclosing.get(i).parameters());
    }
    return parameters;
  }

  private Resource createCloneFact(String id, String parent) {
    return new Resource(
        id,
        id,
        ResourceKind.CLONE,
        -1,
        id,
        parent,
        id,
        "",
        false,
        false,
        false,
        false,
        options(id));
  }

  /** Returns the facts about clones, before the number of their instances is known. */
  List<Resource> clones() {
    return clones;
  }

  /** Returns the standards of the agents in each clone. */
  List<DefaultCloneThreshold> defaultCloneThresholds() {
    return defaultCloneThresholds;
  }

  Set<CloneAgentStandard> agentStandards() {
    return agentStandards;
  }

  /** Returns every primitive by its name: the configured ones in order, then removed ones. */
  Map<String, PrimitiveDefinition> primitives() {
    return primitives;
  }

  /** Returns the meta options of a resource, defaults included; empty for an unknown one. */
  Map<String, String> options(String name) {
    return options.getOrDefault(name, Map.of());
  }

  /** Returns whether a resource with this name is configured or was removed. */
  boolean contains(String name) {
    return options.containsKey(name);
  }

  /** Returns the name by which nodes recorded a removed primitive; other names are not changed. */
  String recordedName(String name) {
    return recordedNames.getOrDefault(name, name);
  }

  /**
   * Returns the definition of a removed primitive, and creates it if necessary.
   *
   * @param name the name that the primitive has now
   * @param recorded the name in the history
   * @param launcher the resource that it ran in, or null if unknown
   * @param parameters its agent parameters, if still configured
   */
  PrimitiveDefinition findOrAddRemoved(
      String name,
      String recorded,
      AgentId agent,
      @Nullable String launcher,
      List<List<SettingSet>> parameters,
      FormerSettings formerSettings) {
    PrimitiveDefinition known = primitives.get(name);
    if (known != null) {
      return known;
    }
    recordedNames.put(name, recorded);
    ConditionContext context = ConditionContext.atTime(now).withAgent(agent);
    Map<String, String> resolvedOptions = SettingResolver.resolve(defaults, context);
    resolvedOptions.putAll(formerSettings.resourceOptions());
    if (launcher != null) {
      resolvedOptions.put("container", launcher);
    }
    options.put(name, resolvedOptions);
    PrimitiveDefinition primitive =
        new PrimitiveDefinition(
            primitives.size(),
            name,
            agent,
            resolvedOptions,
            parameters,
            List.of(),
            List.of(),
            false,
            true,
            formerSettings);
    primitives.put(name, primitive);
    return primitive;
  }

  /**
   * Keeps one copy of equal maps. Ten thousand resources have few different sets of options. Rules
   * read them often, and a few maps stay in the processor's cache.
   */
  static final class MapInterner {
    private final Map<Map<String, String>, Map<String, String>> interned = new HashMap<>();

    /** Returns the first map that equals the given one. Neither may be changed afterwards. */
    Map<String, String> intern(Map<String, String> map) {
      Map<String, String> first = interned.putIfAbsent(map, map);
      return first == null ? map : first;
    }
  }
}
