package dev.drover.scheduler.facts;

import dev.drover.model.AgentId;
import dev.drover.model.ResourceKind;
import dev.drover.model.config.ContainerConfig.BundleCloneOptions;
import dev.drover.model.config.ResourceConfig;
import dev.drover.model.config.SettingSet;
import dev.drover.model.fact.CloneOptions;
import dev.drover.model.fact.GroupMember;
import dev.drover.model.fact.Resource;
import dev.drover.model.fact.TimerUnit;
import dev.drover.model.status.FormerSettings;
import dev.drover.model.status.InstanceName;
import dev.drover.scheduler.resources.ScheduledResource;
import dev.drover.scheduler.resources.ValuesByResource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Builds the resource tree of a decision, with clones expanded to their instances. */
public final class ResourceTable {
  private final ImpliedResources implied;
  private final ResourceDefinitions definitions;
  private final ValuesByResource<PrimitiveDefinition> primitivesByResource =
      new ValuesByResource<>();
  private final List<ScheduledResource> roots = new ArrayList<>();
  private final Map<String, ScheduledResource> resourcesById = new LinkedHashMap<>();
  private final List<Object> newFacts = new ArrayList<>();
  private int resourceCount;

  ResourceTable(ImpliedResources implied, ResourceDefinitions definitions) {
    this.implied = implied;
    this.definitions = definitions;
  }

  /**
   * Returns the primitive that a resource is an instance of; null for groups, clones and bundles.
   */
  public @Nullable PrimitiveDefinition primitiveOf(ScheduledResource resource) {
    return primitivesByResource.get(resource);
  }

  /** Returns the outermost resources: the configured ones in order, then removed ones. */
  public List<ScheduledResource> roots() {
    return roots;
  }

  public @Nullable ScheduledResource find(String id) {
    return resourcesById.get(id);
  }

  /** Returns all resources in the tree by their ids. */
  public Map<String, ScheduledResource> byId() {
    return Collections.unmodifiableMap(resourcesById);
  }

  /** Returns all resources in the tree, parents first. */
  public List<ScheduledResource> all() {
    return roots.stream().flatMap(ScheduledResource::withDescendants).toList();
  }

  /** Creates the resource tree with all clone instances. */
  void createResources(Map<String, CloneOptions> cloneOptionsById) {
    for (ResourceConfig resource : implied.resources()) {
      roots.add(createTree(resource, null, -1, cloneOptionsById));
    }
  }

  private ScheduledResource createTree(
      ResourceConfig resource,
      @Nullable ScheduledResource parent,
      int instance,
      Map<String, CloneOptions> cloneOptionsById) {
    String id = instance < 0 ? resource.id() : InstanceName.of(resource.id(), instance);
    BundleExpansion bundleExpansion = implied.bundleExpansions().get(resource.id());
    CloneOptions cloneOptions =
        bundleExpansion == null
            ? cloneOptionsById.get(resource.id())
            : bundleExpansion.cloneOptions(
                BundleCloneOptions.of(definitions.options(resource.id())));
    ScheduledResource created = add(id, resource, parent, cloneOptions, instance, false);
    if (resource.kind() == ResourceKind.CLONE && cloneOptions != null) {
      ResourceConfig template = resource.members().get(0);
      for (int i = 0; i < cloneOptions.max(); i++) {
        createTree(template, created, i, cloneOptionsById);
      }
      if (cloneOptions.max() == 0) {
        createSurplusInstance(template, created, 0);
      }
    } else {
      resource.members().forEach(member -> createTree(member, created, instance, cloneOptionsById));
      if (resource.kind() == ResourceKind.GROUP) {
        addGroupMemberFacts(created);
      }
    }
    return created;
  }

  private ScheduledResource add(
      String id,
      ResourceConfig resource,
      @Nullable ScheduledResource parent,
      @Nullable CloneOptions cloneOptions,
      int instance,
      boolean removed) {
    ScheduledResource created =
        new ScheduledResource(
            resourceCount++,
            id,
            resource.id(),
            resource.kind(),
            resource.agent(),
            parent,
            cloneOptions,
            removed,
            definitions.options(resource.id()));
    resourcesById.put(id, created);
    PrimitiveDefinition primitive = definitions.primitives().get(resource.id());
    if (primitive != null) {
      primitivesByResource.put(created, primitive);
    }
    newFacts.add(createFact(created, instance));
    AgentId agent = resource.agent();
    if (agent != null && agent.isTimer()) {
      newFacts.add(new TimerUnit(id));
    }
    return created;
  }

  private void addGroupMemberFacts(ScheduledResource group) {
    String previous = "";
    ScheduledResource clone = group.enclosingClone();
    boolean promotable =
        clone != null && clone.cloneOptions() != null && clone.cloneOptions().promotable();
    for (int i = 0; i < group.members().size(); i++) {
      ScheduledResource member = group.members().get(i);
      newFacts.add(new GroupMember(group.id(), member.id(), previous, i, promotable));
      previous = member.id();
    }
  }

  private Resource createFact(ScheduledResource resource, int instance) {
    ScheduledResource parent = resource.parent();
    AgentId agent = resource.agent();
    ScheduledResource clone = parent == null ? null : parent.enclosingClone();
    CloneOptions cloneOptions = clone == null ? null : clone.cloneOptions();
    boolean isUnique = cloneOptions == null || cloneOptions.globallyUnique();
    return new Resource(
        resource.id(),
        resource.baseName(),
        resource.kind(),
        instance,
        isUnique ? definitions.recordedName(resource.id()) : resource.baseName(),
        parent == null ? "" : parent.id(),
        resource.outermostBelowBundle().id(),
        agent == null ? "" : agent.standard(),
        resource.isRemoved(),
        !isUnique,
        cloneOptions != null && cloneOptions.promotable(),
        PrimitiveDefinition.isRemoteConnection(agent),
        definitions.options(resource.baseName()));
  }

  /** Sorts the outermost resources by priority, the highest first. */
  public void sortByPriority(Map<String, Integer> priorities) {
    roots.sort(
        Comparator.comparing((ScheduledResource root) -> priorities.getOrDefault(root.id(), 0))
            .reversed());
  }

  /**
   * Sorts the outermost resources in the order in which they were placed. Instances inside bundles
   * are sorted in the same way.
   *
   * @param primitives the ids of all primitives in placement order
   */
  public void sortByPlacement(List<String> primitives) {
    Map<String, Integer> positions = new HashMap<>();
    primitives.forEach(id -> positions.put(id, positions.size()));
    Map<ScheduledResource, Integer> ranks = new HashMap<>();
    int lastRank = -1;
    for (ScheduledResource root : roots) {
      int before = lastRank;
      lastRank =
          root.primitives()
              .mapToInt(p -> positions.getOrDefault(p.id(), before))
              .min()
              .orElse(lastRank);
      ranks.put(root, lastRank);
      root.members().stream()
          .filter(member -> root.kind() == ResourceKind.BUNDLE && member.isClone())
          .forEach(clone ->
              clone
                  .members()
                  .sort(Comparator.comparingInt(i -> positions.getOrDefault(i.id(), 0))));
    }
    roots.sort(Comparator.comparingInt(root -> ranks.getOrDefault(root, 0)));
  }

  /**
   * Returns the definition of a removed primitive, and creates it if necessary. All nodes that
   * recorded it share it. If the name is used by another resource now, the primitive gets a new
   * name.
   *
   * @param recorded the name in the history
   * @param launcher the resource that it ran in, or null if unknown
   * @param parameters its agent parameters, if still configured
   */
  PrimitiveDefinition addRemovedPrimitive(
      String recorded,
      AgentId agent,
      @Nullable String launcher,
      List<List<SettingSet>> parameters,
      FormerSettings formerSettings) {
    String name = recorded;
    while (isNameUsed(name)) {
      name += " (removed)";
    }
    return definitions.findOrAddRemoved(
        name, recorded, agent, launcher, parameters, formerSettings);
  }

  private boolean isNameUsed(String name) {
    PrimitiveDefinition primitive = definitions.primitives().get(name);
    return primitive == null
        ? definitions.contains(name) || resourcesById.containsKey(name)
        : !primitive.isRemoved();
  }

  /** Returns the resource for a removed primitive, and creates it if necessary. */
  public ScheduledResource addRemovedResource(PrimitiveDefinition primitive) {
    ScheduledResource known = resourcesById.get(primitive.name());
    if (known != null) {
      return known;
    }
    ScheduledResource resource =
        new ScheduledResource(
            resourceCount++,
            primitive.name(),
            primitive.name(),
            ResourceKind.PRIMITIVE,
            primitive.agent(),
            null,
            null,
            true,
            primitive.options());
    resourcesById.put(resource.id(), resource);
    primitivesByResource.put(resource, primitive);
    roots.add(resource);
    newFacts.add(createFact(resource, -1));
    return resource;
  }

  /** Adds an instance that exceeds the maximum of a clone. It exists only to be stopped. */
  public ScheduledResource addSurplusInstance(ScheduledResource clone) {
    ResourceConfig config = findConfig(implied.resources(), clone.baseName());
    int number = clone.members().size();
    return createSurplusInstance(config.members().get(0), clone, number);
  }

  private ScheduledResource createSurplusInstance(
      ResourceConfig template, ScheduledResource parent, int number) {
    ScheduledResource resource =
        add(InstanceName.of(template.id(), number), template, parent, null, number, true);
    template.members().forEach(member -> createSurplusInstance(member, resource, number));
    if (template.kind() == ResourceKind.GROUP) {
      addGroupMemberFacts(resource);
    }
    return resource;
  }

  private static ResourceConfig findConfig(List<ResourceConfig> resources, String id) {
    for (ResourceConfig resource : resources) {
      if (resource.id().equals(id)) {
        return resource;
      }
      for (ResourceConfig member : resource.members()) {
        if (member.id().equals(id)) {
          return member;
        }
      }
    }
    throw new IllegalArgumentException("no resource " + id);
  }

  /** Returns the facts about resources created since the last call. */
  public List<Object> newFacts() {
    List<Object> found = List.copyOf(newFacts);
    newFacts.clear();
    return found;
  }
}
