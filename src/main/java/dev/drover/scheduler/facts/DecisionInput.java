package dev.drover.scheduler.facts;

import dev.drover.model.CompoundDuration;
import dev.drover.model.DurationParser;
import dev.drover.model.NodeKind;
import dev.drover.model.config.ResourceConfig;
import dev.drover.model.fact.BundleReplica;
import dev.drover.model.fact.CloneOptions;
import dev.drover.model.fact.ConfiguredPrimitive;
import dev.drover.model.fact.FencingDeviceDigests;
import dev.drover.model.fact.MayHaveChangedManually;
import dev.drover.model.fact.OperationResultCodes;
import dev.drover.model.fact.RecordedFailCount;
import dev.drover.model.fact.RecordedResult;
import dev.drover.model.fact.RemoteConnection;
import dev.drover.model.fact.RemovedRemoteNode;
import dev.drover.model.fact.Resource;
import dev.drover.model.fact.RoleAfterOutcome;
import dev.drover.model.fact.RunsInside;
import dev.drover.model.plan.ResourceAssessment.BundleAssessment;
import dev.drover.model.status.ClusterState;
import dev.drover.model.status.InstanceName;
import dev.drover.model.status.OperationRecord;
import dev.drover.scheduler.constraints.LocationFacts.LocationRuleContext;
import dev.drover.scheduler.resources.ScheduledResource;
import java.time.Instant;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Provides the nodes, resources, operations and histories of one decision as facts. The facts come
 * in two parts, because the rules must decide on the number of instances of a clone before these
 * are created.
 */
public final class DecisionInput {
  private final ClusterState state;
  private final Instant now;
  private final OptionDefaults defaults;
  private final ImpliedResources implied;
  private final NodeTable nodes;
  private final ResourceDefinitions definitions;
  private final ResourceTable resources;
  private final OperationFacts operations;
  private List<SortedHistory> histories = List.of();
  private List<RecordedFailCount> failCounts = List.of();
  private int resultCount;

  /** The numbers of all primitives with a notable history. */
  private final BitSet primitivesWithNotableHistory = new BitSet();

  /** The numbers of all routine histories. */
  private final BitSet routineHistories = new BitSet();

  public DecisionInput(ClusterState state, Instant now, OptionDefaults defaults) {
    this.state = state;
    this.now = now;
    this.defaults = defaults;
    this.implied = new ImpliedResources(state);
    this.nodes = new NodeTable(state, implied, now);
    this.definitions = new ResourceDefinitions(implied.resources(), state, now);
    this.resources = new ResourceTable(implied, definitions);
    this.operations = new OperationFacts(state.configuration().operationDefaults(), now);
  }

  public NodeTable nodes() {
    return nodes;
  }

  public ResourceTable resources() {
    return resources;
  }

  /** Returns the configured resources, and those that bundles and guests imply. */
  public Stream<ResourceConfig> allDefinitions() {
    return implied.resources().stream().flatMap(ResourceConfig::selfAndDescendants);
  }

  /** Whether nobody has set the pause before a retry of a resource. */
  public boolean hasDefaultRetry(String resource) {
    return definitions.hasDefaultRetry(resource);
  }

  ResourceDefinitions definitions() {
    return definitions;
  }

  public OperationFacts operations() {
    return operations;
  }

  void readConfiguredOperations() {
    definitions.primitives().values().forEach(operations::addConfigured);
  }

  public AgentParameterResolver parameters() {
    return new AgentParameterResolver(state.configuration(), nodes, operations, now);
  }

  /** Returns the replicas of each bundle by its name. */
  public Map<String, List<BundleReplica>> replicas() {
    return implied.replicas();
  }

  /**
   * Returns the names of nodes that are not configured: those inside bundles, and those of removed
   * connections.
   */
  public Set<String> impliedNodes() {
    Set<String> names = implied.removedRemoteNodes(List.of());
    implied
        .replicas()
        .values()
        .forEach(replicas -> replicas.forEach(replica -> names.add(replica.connection())));
    state.configuration().nodes().forEach(node -> names.remove(node.name()));
    return names;
  }

  /** Returns the replicas of a bundle for reports; null for any other resource. */
  public @Nullable BundleAssessment assessBundle(String resource) {
    BundleExpansion expansion = implied.bundleExpansions().get(resource);
    return expansion == null ? null : expansion.assessment();
  }

  /** Returns the nodes and resource values that location rules read. */
  public LocationRuleContext ruleContext() {
    Map<String, Map<String, String>> attributes = new LinkedHashMap<>();
    Map<String, String> ids = new LinkedHashMap<>();
    for (NodeTable.NodeEntry node : nodes.entries()) {
      attributes.put(node.id(), node.attributes());
      ids.put(node.name(), node.id());
    }
    return new LocationRuleContext(attributes, ids, new ConfiguredValues());
  }

  private final class ConfiguredValues implements LocationRuleContext.ResourceValues {
    /** Its creation reads the whole configuration, and few decisions need it. */
    private @Nullable AgentParameterResolver resolver;

    @Override
    public Map<String, String> meta(String resource) {
      return definitions.options(resource);
    }

    @Override
    public Map<String, String> parameters(String resource, String nodeId) {
      PrimitiveDefinition primitive = definitions.primitives().get(resource);
      if (primitive == null) {
        return Map.of();
      }
      if (resolver == null) {
        resolver = DecisionInput.this.parameters();
      }
      return resolver.resolve(primitive, nodeId);
    }
  }

  /** Returns all histories in the order of the report; empty before {@link #readHistories}. */
  public List<SortedHistory> histories() {
    return histories;
  }

  /**
   * Returns whether the rules evaluated all outcomes in a history as a whole, and the primitive has
   * no notable history. No rule reads the single results of a routine history.
   */
  public boolean isRoutine(SortedHistory history) {
    return routineHistories.get(history.number());
  }

  /**
   * Returns whether an unexpected result, a live migration or a fail count is recorded for a
   * primitive.
   */
  public boolean hasNotableHistory(PrimitiveDefinition primitive) {
    return primitivesWithNotableHistory.get(primitive.number());
  }

  private void findNotableHistories() {
    for (SortedHistory history : histories) {
      if (!history.isAllAsExpected()) {
        primitivesWithNotableHistory.set(history.primitive().number());
      }
    }
    for (RecordedFailCount failCount : failCounts) {
      PrimitiveDefinition primitive = definitions.primitives().get(failCount.baseName());
      if (primitive != null) {
        primitivesWithNotableHistory.set(primitive.number());
      }
    }
  }

  /** Returns how many operation results are recorded. */
  public int resultCount() {
    return resultCount;
  }

  /** Returns the facts about the cluster, its nodes, and clones without their instances. */
  public List<Object> clusterFacts() {
    List<Object> facts = ClusterFacts.of(state, nodes, now, defaults);
    facts.addAll(definitions.clones());
    for (String name : implied.removedRemoteNodes(state.configuration().nodes())) {
      facts.add(new RemovedRemoteNode(name));
    }
    facts.addAll(definitions.agentStandards());
    facts.addAll(definitions.defaultCloneThresholds());
    return facts;
  }

  /**
   * Creates all clone instances, and reads the histories of all resources.
   *
   * @return the distinct outcomes of all results
   */
  public List<OperationResultCodes> readHistories(List<CloneOptions> cloneOptions) {
    Map<String, CloneOptions> optionsByClone = new LinkedHashMap<>();
    BinaryOperator<CloneOptions> fewerInstances =
        BinaryOperator.minBy(
            Comparator.comparingInt(CloneOptions::max).thenComparing(CloneOptions::toString));
    cloneOptions.forEach(
        options -> optionsByClone.merge(options.resource(), options, fewerInstances));
    resources.createResources(optionsByClone);
    readConfiguredOperations();
    HistoryCollector historyCollector =
        new HistoryCollector(state, nodes, definitions, resources, parameters());
    histories = historyCollector.histories();
    resultCount = historyCollector.resultCount();
    failCounts = FailCountFacts.of(nodes, resources, state.status().memory().clockLag());
    findNotableHistories();
    return historyCollector.distinctOutcomes();
  }

  /**
   * Returns the facts about resources, their instances, operations, histories and failures.
   *
   * @param effects the rules' conclusions about each distinct outcome
   */
  public List<Object> resourceFacts(List<RoleAfterOutcome> effects) {
    findRoutineHistories(effects);
    List<RecordedResult> recordedResults = new ArrayList<>();
    for (SortedHistory history : histories) {
      if (!isRoutine(history)) {
        for (OperationRecord record : history.records()) {
          operations.findOrCreate(history.primitive(), record.operation(), record.intervalMs());
        }
        recordedResults.addAll(history.facts());
      }
    }
    List<Object> facts = new ArrayList<>();
    definitions
        .primitives()
        .values()
        .forEach(primitive -> facts.add(configuredPrimitive(primitive)));
    facts.addAll(resources.newFacts().stream().filter(fact -> !isClone(fact)).toList());
    facts.addAll(operations.newFacts());
    facts.addAll(recordedResults);
    facts.addAll(remoteFacts());
    facts.addAll(MigrationFacts.of(nodes, histories));
    facts.addAll(MigrationFacts.findUnsettled(nodes, histories));
    facts.addAll(ForeignStartFacts.of(nodes, histories));
    facts.addAll(MissedStartFacts.of(histories));
    facts.addAll(fencingDeviceDefinitions(parameters()));
    facts.addAll(failCounts);
    facts.addAll(FailCountFacts.timesOf(nodes, resources, state.status().memory().clockLag()));
    histories.stream()
        .filter(SortedHistory::mustProbeAgain)
        .map(history ->
            new MayHaveChangedManually(history.recordedHistory().resource(), history.node()))
        .forEach(facts::add);
    return facts;
  }

  private void findRoutineHistories(List<RoleAfterOutcome> effects) {
    Set<OperationResultCodes> outcomesWithEffect = new HashSet<>();
    effects.forEach(effect -> outcomesWithEffect.add(effect.outcome()));
    List<OperationResultCodes> previousOutcomes = List.of();
    for (SortedHistory history : histories) {
      if (history.isAllAsExpected() && !hasNotableHistory(history.primitive())) {
        // Most histories have the same outcomes as the one before.
        if (history.outcomes() == previousOutcomes
            || outcomesWithEffect.containsAll(history.outcomes())) {
          previousOutcomes = history.outcomes();
          routineHistories.set(history.number());
        }
      }
    }
  }

  private List<FencingDeviceDigests> fencingDeviceDefinitions(AgentParameterResolver parameters) {
    List<FencingDeviceDigests> found = new ArrayList<>();
    for (PrimitiveDefinition primitive : definitions.primitives().values()) {
      if (primitive.agent().standard().equals("stonith")) {
        for (NodeTable.NodeEntry node : nodes.entries()) {
          found.add(parameters.fencingDeviceDigests(primitive, node));
        }
      }
    }
    return found;
  }

  /** Returns whether a fact describes a clone, which {@link #clusterFacts} contains already. */
  private static boolean isClone(Object fact) {
    return fact instanceof Resource resource && resource.isClone();
  }

  private ConfiguredPrimitive configuredPrimitive(PrimitiveDefinition primitive) {
    ScheduledResource firstInstance =
        primitive.isInClone() ? resources.find(InstanceName.of(primitive.name(), 0)) : null;

    ScheduledResource clone = firstInstance == null ? null : firstInstance.enclosingClone();
    boolean promotable =
        clone != null && clone.cloneOptions() != null && clone.cloneOptions().promotable();
    return new ConfiguredPrimitive(
        primitive.name(),
        primitive.agent().standard(),
        promotable,
        launcher(primitive) != null,
        primitive.isRemoteConnection(),
        primitive.options());
  }

  /** Returns the resource that a guest node runs in; null for any other node. */
  public @Nullable String containerOf(NodeTable.NodeEntry node) {
    PrimitiveDefinition connection = definitions.primitives().get(node.name());
    return node.kind() != NodeKind.GUEST || connection == null ? null : launcher(connection);
  }

  private @Nullable String launcher(PrimitiveDefinition primitive) {
    String launcher = primitive.options().get("container");
    boolean isKnown =
        launcher != null && !launcher.equals(primitive.name()) && isSingleResource(launcher);
    return isKnown ? launcher : null;
  }

  /**
   * Returns whether a name refers to exactly one resource. A cloned one cannot be a guest node or
   * connect to one, because the instance would be ambiguous.
   */
  private boolean isSingleResource(String name) {
    PrimitiveDefinition primitive = definitions.primitives().get(name);
    return primitive == null ? resources.find(name) != null : !primitive.isInClone();
  }

  /**
   * Returns the facts about connections to remote and guest nodes, and about what runs inside
   * containers.
   */
  private List<Object> remoteFacts() {
    List<Object> facts = new ArrayList<>();
    AgentParameterResolver parameters = parameters();
    for (PrimitiveDefinition primitive : definitions.primitives().values()) {
      String launcher = launcher(primitive);
      if (launcher != null && !primitive.isInClone()) {
        facts.add(new RunsInside(primitive.name(), launcher));
      }
      boolean isConnection = primitive.isRemoteConnection() && !primitive.isInClone();
      NodeTable.NodeEntry node = isConnection ? nodes.byName(primitive.name()) : null;
      if (node != null) {
        String reconnect =
            parameters.resolve(primitive, node.id()).getOrDefault("reconnect_interval", "");
        facts.add(
            new RemoteConnection(
                primitive.name(),
                node.id(),
                DurationParser.parseMillisOrZero(CompoundDuration.simplify(reconnect))));
      }
    }
    implied.replicas().values().forEach(facts::addAll);
    return facts;
  }
}
