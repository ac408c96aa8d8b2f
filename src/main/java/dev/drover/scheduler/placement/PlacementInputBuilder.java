package dev.drover.scheduler.placement;

import dev.drover.model.Role;
import dev.drover.model.Score;
import dev.drover.model.fact.Colocation;
import dev.drover.model.fact.ConfiguredPrimitive;
import dev.drover.model.fact.EmptiedOneByOne;
import dev.drover.model.fact.Fence;
import dev.drover.model.fact.Frozen;
import dev.drover.model.fact.GroupColocation;
import dev.drover.model.fact.HeldByPolicy;
import dev.drover.model.fact.HoldLifted;
import dev.drover.model.fact.LeadingMember;
import dev.drover.model.fact.MemberNodeUnavailable;
import dev.drover.model.fact.MustNotBePlaced;
import dev.drover.model.fact.NonCollocatedGroup;
import dev.drover.model.fact.NonCritical;
import dev.drover.model.fact.PlacedWith;
import dev.drover.model.fact.PlacementStrategy;
import dev.drover.model.fact.Priority;
import dev.drover.model.fact.PromotionNotAllowed;
import dev.drover.model.fact.RemoteConnection;
import dev.drover.model.fact.RequiredMember;
import dev.drover.model.fact.ReservedNode;
import dev.drover.model.fact.RoleLimit;
import dev.drover.model.fact.RoleReleased;
import dev.drover.model.fact.Stays;
import dev.drover.model.fact.Stickiness;
import dev.drover.model.fact.TakesOnlyFreeCapacity;
import dev.drover.model.fact.Usable;
import dev.drover.model.fact.UsableWhenConnected;
import dev.drover.model.fact.UsesCapacity;
import dev.drover.model.fact.UsesHostAttributes;
import dev.drover.model.status.Destination;
import dev.drover.rules.RuleSession;
import dev.drover.scheduler.assessment.EvaluatedHistories;
import dev.drover.scheduler.facts.ColocationDomains;
import dev.drover.scheduler.facts.DecisionInput;
import dev.drover.scheduler.facts.NodeTable.NodeEntry;
import dev.drover.scheduler.facts.PrimitiveDefinition;
import dev.drover.scheduler.resources.PrimitiveState;
import dev.drover.scheduler.resources.ScheduledResource;
import dev.drover.scheduler.resources.ValuesByResource;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads the rules' conclusions about nodes, resources and colocations. */
public final class PlacementInputBuilder {
  private final DecisionInput decisionInput;
  private final RuleSession session;
  private final ScoreHistory history;
  private final PlacementStrategy strategy;
  private final CapacityAmounts capacities;
  private final Map<String, TargetNode> nodes = new LinkedHashMap<>();
  private final Map<String, ScoredResource> resources = new LinkedHashMap<>();

  /** What each name stands for. That of a resource in a clone stands for its instances. */
  private final Map<String, List<ScoredResource>> named = new HashMap<>();

  private final List<ScoredResource> roots = new ArrayList<>();
  private final List<ColocationLink> links = new ArrayList<>();

  /**
   * Lists the nodes and resources of a decision.
   *
   * @param history records how the scores come about
   */
  public PlacementInputBuilder(
      DecisionInput decisionInput,
      RuleSession session,
      ValuesByResource<PrimitiveState> states,
      ScoreHistory history,
      Instant now) {
    this.decisionInput = decisionInput;
    this.session = session;
    this.history = history;
    this.strategy =
        session.facts(PlacementStrategy.class).stream()
            .reduce(PlacementStrategy::combineWith)
            .orElse(new PlacementStrategy(false, false, false));
    List<NodeEntry> entries = decisionInput.nodes().entries();
    this.capacities = new CapacityAmounts(session, strategy.capacityCounts(), entries, now);
    for (NodeEntry entry :
        entries.stream().sorted(Comparator.comparing(NodeEntry::name)).toList()) {
      nodes.put(entry.id(), new TargetNode(nodes.size(), entry, capacities.ofNode(entry)));
    }
    decisionInput.resources().roots().forEach(root -> roots.add(addTree(root, null, states)));
    session
        .facts(ConfiguredPrimitive.class)
        .forEach(fact -> named.put(fact.name(), new ArrayList<>()));
    for (ScoredResource each : resources.values()) {
      named.computeIfAbsent(each.resource.baseName(), first -> new ArrayList<>()).add(each);
    }
    resources.forEach((id, resource) -> named.put(id, List.of(resource)));
  }

  private ScoredResource addTree(
      ScheduledResource resource,
      @Nullable ScoredResource parent,
      ValuesByResource<PrimitiveState> states) {
    ScoredResource added =
        new ScoredResource(
            resource,
            parent,
            states.get(resource, PrimitiveState.STOPPED),
            new NodeScores(resource.id(), nodes.size(), history.isEnabled));
    resources.put(resource.id(), added);
    added.currentNode = nodes.get(added.state.currentNode());
    PrimitiveDefinition primitive = decisionInput.resources().primitiveOf(resource);
    if (primitive != null) {
      added.requiredCapacity = capacities.requiredBy(resource.id(), primitive.utilization());
    }
    resource.members().forEach(member -> added.members.add(addTree(member, added, states)));
    return added;
  }

  /** Returns a fact for each primitive that requires capacity that counts. */
  public List<UsesCapacity> capacityUsers() {
    return resources.values().stream()
        .filter(each -> each.resource.isPrimitive() && !each.requiredCapacity.isEmpty())
        .map(resource -> new UsesCapacity(resource.id()))
        .toList();
  }

  /** Returns the capacities and requirements that count. */
  public CapacityAmounts capacities() {
    return capacities;
  }

  /** Notes the resources, by their names, that could not start at once. */
  public void addWaiting(List<String> names) {
    forPrimitives(names, name -> name, (name, primitive) -> primitive.hasToWait = true);
  }

  /** Returns the groups whose members need not share a node. */
  public Set<String> looseGroups() {
    Set<String> groups =
        new HashSet<>(session.values(NonCollocatedGroup.class, NonCollocatedGroup::group));
    session.facts(GroupColocation.class).stream()
        .filter(fact -> !fact.score().isInfinity())
        .forEach(fact -> groups.add(fact.group()));
    return groups;
  }

  /**
   * Creates the placer.
   *
   * @param configured the configured colocations, in configuration order
   * @param implied the colocations that only rules have concluded
   * @param destinations where the transition that this decision interrupts was to start resources
   */
  public ResourcePlacer build(
      List<Colocation> configured,
      List<Colocation> implied,
      EvaluatedHistories histories,
      Collection<Destination> destinations) {
    readNodes();
    readStructure();
    readRestrictions();
    readColocations(configured, implied);
    PlacementInput input =
        new PlacementInput(
            List.copyOf(nodes.values()),
            nodes,
            resources,
            roots,
            links,
            strategy,
            new PromotionScoreReader(decisionInput.nodes(), histories));
    new PreferenceReader(session, input, resources, named).read(domains(each -> each.currentNode));
    if (!session.facts(Fence.class).isEmpty()) {
      session.insertAll(PresentPlaces.findAllowed(input));
    }
    if (!destinations.isEmpty()) {
      new DestinationReader(input, named)
          .read(
              destinations,
              session.index(Stickiness.class, Stickiness::resource, Stickiness::value, Math::max));
    }
    return new ResourcePlacer(input, history);
  }

  /** Passes each fact on with the resource that it names, if that exists. */
  private <F> void forResources(
      List<F> facts, Function<F, String> id, BiConsumer<F, ScoredResource> action) {
    for (F fact : facts) {
      ScoredResource resource = resources.get(id.apply(fact));
      if (resource != null) {
        action.accept(fact, resource);
      }
    }
  }

  /** Passes each fact on with every primitive in the resource that it names. */
  private <F> void forPrimitives(
      List<F> facts, Function<F, String> id, BiConsumer<F, ScoredResource> action) {
    for (F fact : facts) {
      for (ScoredResource resource : named.getOrDefault(id.apply(fact), List.of())) {
        resource.primitives().forEach(each -> action.accept(fact, each));
      }
    }
  }

  private void readNodes() {
    Set<String> usable = session.values(Usable.class, Usable::node);
    Set<String> connectable = session.values(UsableWhenConnected.class, UsableWhenConnected::node);
    Set<String> gone = session.values(MemberNodeUnavailable.class, MemberNodeUnavailable::node);
    Set<String> oneByOne = session.values(EmptiedOneByOne.class, EmptiedOneByOne::node);
    Map<String, String> connections =
        session.index(RemoteConnection.class, RemoteConnection::node, RemoteConnection::resource);
    for (NodeEntry entry : decisionInput.nodes().entries()) {
      TargetNode node = Objects.requireNonNull(nodes.get(entry.id()));
      node.isUsable = usable.contains(node.id);
      node.isUsableWhenConnected = connectable.contains(node.id);
      node.isGone = gone.contains(node.id);
      node.isEmptiedOneByOne = oneByOne.contains(node.id);
      node.connection = resources.get(connections.get(node.id));
      node.container = resources.get(decisionInput.containerOf(entry));
    }
    forResources(
        session.facts(ReservedNode.class),
        ReservedNode::resource,
        (fact, resource) -> {
          resource.reservedNode = nodes.get(fact.node());
          if (resource.reservedNode != null) {
            resource.reservedNode.isReserved = true;
          }
        });
  }

  private void readStructure() {
    Set<LeadingMember> leading = new HashSet<>(session.facts(LeadingMember.class));
    Set<RequiredMember> required = new HashSet<>(session.facts(RequiredMember.class));
    for (ScoredResource member : resources.values()) {
      ScoredResource parent = member.parent;
      if (parent != null && leading.contains(new LeadingMember(parent.id(), member.id()))) {
        parent.leadingMembers.add(member);
      }
      if (parent != null && required.contains(new RequiredMember(parent.id(), member.id()))) {
        parent.requiredMembers.add(member);
      }
    }
    for (ScoredResource root : roots) {
      if (root.hasInstances() && root.resource.cloneOptions() != null) {
        root.primitives(ScoredResource::leading).forEach(instance -> instance.collective = root);
        root.requiredCapacity =
            CapacityAmounts.sum(
                root.leading().stream().limit(1).flatMap(first -> first.primitives().stream()));
      }
    }
    Map<String, Integer> priorities =
        session.index(Priority.class, Priority::resource, Priority::value, Math::max);
    resources.forEach((id, resource) -> resource.priority = priorities.getOrDefault(id, 0));
    forResources(
        session.facts(UsesHostAttributes.class),
        UsesHostAttributes::resource,
        (fact, resource) -> resource.usesHostAttributes = true);
  }

  /** Of several facts of a kind, the last one counts: that with the alphabetically first reason. */
  private static <F> List<F> byReason(List<F> facts, Function<F, String> reason) {
    facts.sort(Comparator.comparing(reason).reversed());
    return facts;
  }

  private void readRestrictions() {
    forPrimitives(
        session.facts(Frozen.class),
        Frozen::resource,
        (fact, resource) -> {
          resource.isFrozen = true;
          resource.isPromotionAllowed &= resource.state.role() == Role.PROMOTED;
        });
    forPrimitives(
        session.facts(TakesOnlyFreeCapacity.class),
        TakesOnlyFreeCapacity::resource,
        (fact, resource) -> resource.takesOnlyFreeCapacity = true);
    forPrimitives(
        session.facts(PromotionNotAllowed.class),
        PromotionNotAllowed::resource,
        (fact, resource) -> resource.isPromotionAllowed = false);
    forPrimitives(
        byReason(session.facts(RoleLimit.class), RoleLimit::reason),
        RoleLimit::resource,
        (fact, resource) -> {
          resource.isPromotionAllowed &= fact.role() == Role.PROMOTED;
          if (fact.role() == Role.STOPPED) {
            resource.stopCause = fact;
          }
        });
    forPrimitives(
        byReason(session.facts(MustNotBePlaced.class), MustNotBePlaced::reason),
        MustNotBePlaced::resource,
        (fact, resource) -> resource.stopCause = fact);
    forResources(
        byReason(session.facts(Stays.class), Stays::reason),
        Stays::resource,
        (fact, resource) -> resource.hold = resource.resource.isPrimitive() ? fact : null);
    forResources(
        session.facts(HoldLifted.class),
        HoldLifted::resource,
        (fact, resource) -> resource.hold = null);
    forResources(
        session.facts(HeldByPolicy.class),
        HeldByPolicy::resource,
        (fact, resource) -> resource.isHeldByPolicy = true);
    forResources(
        session.facts(RoleReleased.class),
        RoleReleased::resource,
        (fact, resource) -> resource.isRoleReleased = true);
    resources.values().forEach(resource -> resource.concludedHold = resource.hold);
  }

  private ColocationDomains domains(Function<ScoredResource, @Nullable TargetNode> nodeOf) {
    return new ColocationDomains(
        decisionInput,
        session.values(UsesHostAttributes.class, UsesHostAttributes::resource),
        container ->
            Optional.ofNullable(resources.get(container.id()))
                .map(nodeOf)
                .map(node -> node.id)
                .orElse(null));
  }

  /** A group's own members come first, then the dependents with the highest priority. */
  private void readColocations(List<Colocation> configured, List<Colocation> implied) {
    ColocationDomains domains = domains(each -> each.isDecided ? each.node : each.currentNode);
    List<PlacedWith> placedWith = session.facts(PlacedWith.class);
    placedWith.sort(Comparator.comparing(PlacedWith::dependent).thenComparing(PlacedWith::primary));
    Map<String, Integer> groupScores =
        session.index(
            GroupColocation.class, GroupColocation::group, fact -> fact.score().value(), Math::min);
    Set<String> nonCritical = session.values(NonCritical.class, NonCritical::member);
    Stream.concat(
            placedWith.stream().map(fact -> toColocation(fact, groupScores)), implied.stream())
        .map(each -> nonCritical.contains(each.dependent()) ? each.withInfluence(false) : each)
        .forEach(colocation -> addLinks(colocation, domains));
    configured.stream()
        .sorted(Comparator.comparingInt(colocation -> -priorityOf(colocation.dependent())))
        .forEach(colocation -> addLinks(colocation, domains));
  }

  /** The score is {@code INFINITY} unless the dependent's group has a lower one. */
  private Colocation toColocation(PlacedWith fact, Map<String, Integer> groupScores) {
    ScoredResource member = resources.get(fact.dependent());
    String group = member == null || member.parent == null ? "" : member.parent.id();
    int score = groupScores.getOrDefault(group, Score.LIMIT);
    return Colocation.of(
        "#member", fact.dependent(), fact.primary(), Colocation.NODE, new Score(score));
  }

  private int priorityOf(String id) {
    ScoredResource resource = resources.get(id);
    return resource == null ? 0 : resource.priority;
  }

  private void addLinks(Colocation colocation, ColocationDomains domains) {
    ScoredResource dependent = resources.get(colocation.dependent());
    ScoredResource primary = resources.get(colocation.primary());
    if (dependent == null || primary == null || dependent == primary) {
      return;
    }
    // Of a cloned group, only other clones need all members.
    Function<ScoredResource, List<ScoredResource>> marking =
        colocation.score().isInfinity() && (primary.resource.isGroup() || dependent.hasInstances())
            ? ScoredResource::required
            : ScoredResource::leading;
    Role primaryRole = primary.isPromotable() ? colocation.primaryRole() : null;
    // In a bundle, only the bundled resource has a role.
    List<ScoredResource> primaries =
        primary.primitives(each ->
            primaryRole != null && each.hasInstances() ? each.members : marking.apply(each));
    Role dependentRole = dependent.isPromotable() ? colocation.dependentRole() : null;
    for (ScoredResource each : ends(dependent, PlacementInputBuilder::dependentMembers)) {
      ColocationLink link =
          new ColocationLink(colocation, each, dependentRole, primaries, primaryRole, domains);
      links.add(link);
      each.primaries.add(link);
      ends(primary, marking).forEach(end -> end.dependents.add(link));
    }
  }

  /** Returns the members of a dependent group to which a colocation applies directly. */
  private static List<ScoredResource> dependentMembers(ScoredResource group) {
    // A member that is held cannot pass the colocation on to the members after it.
    return group.leading().stream().anyMatch(ScoredResource::isHeld)
        ? group.members
        : group.leading();
  }

  /** A colocation of a group belongs to some of its members. */
  private static List<ScoredResource> ends(
      ScoredResource resource, Function<ScoredResource, List<ScoredResource>> selection) {
    return resource.resource.isGroup() ? resource.primitives(selection) : List.of(resource);
  }
}
