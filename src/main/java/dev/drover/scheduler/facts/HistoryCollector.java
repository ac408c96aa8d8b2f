package dev.drover.scheduler.facts;

import dev.drover.model.AgentId;
import dev.drover.model.ResourceKind;
import dev.drover.model.fact.OperationResultCodes;
import dev.drover.model.fact.RecordedResult;
import dev.drover.model.status.ClockLag;
import dev.drover.model.status.ClusterState;
import dev.drover.model.status.FormerSettings;
import dev.drover.model.status.InstanceName;
import dev.drover.model.status.Interruption;
import dev.drover.model.status.NodeState;
import dev.drover.model.status.OperationRecord;
import dev.drover.model.status.ResourceHistory;
import dev.drover.scheduler.digest.ParameterDigests;
import dev.drover.scheduler.resources.ScheduledResource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Matches each recorded history with its primitive, and sorts its results. */
final class HistoryCollector {
  private static final AgentId UNKNOWN_AGENT = new AgentId("ocf", "unknown", "unknown");

  private final ResourceDefinitions definitions;
  private final ResourceTable resources;
  private final List<NodeState> reports;
  private final ClockLag clockLag;
  private final AgentParameterResolver parameters;
  private final List<SortedHistory> histories = new ArrayList<>();

  /** The owners of histories by recorded name, without removed ones. */
  private final Map<String, HistoryOwner> ownersByName = new HashMap<>();

  /**
   * The same owners in the order of the first report. Other nodes mostly report in the same order,
   * which saves the lookup by name.
   */
  private final List<HistoryOwner> ownersInOrder = new ArrayList<>();

  private final DistinctOutcomes distinctOutcomes = new DistinctOutcomes();

  private int nextOwnerIndex;

  private int resultCount;

  /**
   * Describes what a recorded name refers to.
   *
   * @param index the position in {@link #ownersInOrder}
   * @param resourceOfSameName the resource with exactly this name, or null
   * @param failCountName the name of its fail counts
   * @param isBundled whether it runs inside a bundle's container
   */
  private record HistoryOwner(
      int index,
      String name,
      PrimitiveDefinition primitive,
      @Nullable ScheduledResource resourceOfSameName,
      String failCountName,
      boolean isBundled) {}

  HistoryCollector(
      ClusterState state,
      NodeTable nodes,
      ResourceDefinitions definitions,
      ResourceTable resources,
      AgentParameterResolver parameters) {
    this.definitions = definitions;
    this.parameters = parameters;
    this.resources = resources;
    this.reports = state.status().nodes();
    this.clockLag = state.status().memory().clockLag();
    for (NodeState report : reports) {
      NodeTable.NodeEntry node = nodes.entryOf(report);
      if (node != null) {
        nextOwnerIndex = 0;
        report.history().forEach(history -> add(node.id(), history));
      }
    }
  }

  /** Returns all histories in the order of the report. */
  List<SortedHistory> histories() {
    return histories;
  }

  /** Returns how many results there are in all histories. */
  int resultCount() {
    return resultCount;
  }

  /** Returns the distinct outcomes of all results, in the order in which they were found. */
  List<OperationResultCodes> distinctOutcomes() {
    return distinctOutcomes.outcomes();
  }

  /** Adds a history. A history without results is added only if it contains a shutdown lock. */
  private void add(String node, ResourceHistory history) {
    if (history.operations().isEmpty()
        && !history.attributes().containsKey(ResourceHistory.SHUTDOWN_LOCK)) {
      return;
    }
    HistoryOwner owner = ownerOf(history);
    List<OperationRecord> records = OperationRecordOrder.sort(history.operations());
    boolean isAllAsExpected = true;
    for (OperationRecord record : records) {
      isAllAsExpected &=
          distinctOutcomes.findOrAdd(record).isRoutine() && !record.recordsLastFailure();
    }
    int firstResultNumber = resultCount;
    resultCount += records.size();
    histories.add(
        new SortedHistory(
            histories.size(),
            history,
            owner.primitive,
            owner.resourceOfSameName,
            node,
            records,
            distinctOutcomes.findOrAdd(records),
            isAllAsExpected,
            sorted -> createFacts(sorted, owner, firstResultNumber)));
  }

  private List<RecordedResult> createFacts(
      SortedHistory history, HistoryOwner owner, int firstResultNumber) {
    List<RecordedResult> facts = new ArrayList<>(history.records().size());
    for (OperationRecord record : history.records()) {
      facts.add(createFact(history, owner, firstResultNumber, facts.size(), record));
    }
    return List.copyOf(facts);
  }

  private HistoryOwner ownerOf(ResourceHistory history) {
    String name = history.resource();
    HistoryOwner owner =
        nextOwnerIndex < ownersInOrder.size() ? ownersInOrder.get(nextOwnerIndex) : null;
    if (owner == null || !owner.name.equals(name)) {
      owner = ownersByName.get(name);
    }
    if (owner == null) {
      PrimitiveDefinition primitive = primitiveOf(history);
      boolean sharesFailCount = primitive.isInClone() && !isUnique(primitive);
      String failCountName = sharesFailCount ? primitive.name() : name;
      owner =
          new HistoryOwner(
              ownersInOrder.size(),
              name,
              primitive,
              resources.find(name),
              failCountName,
              isBundled(primitive));
      if (!primitive.isRemoved()) {
        ownersByName.put(name, owner);
        ownersInOrder.add(owner);
      }
    }
    nextOwnerIndex = owner.index + 1;
    return owner;
  }

  private boolean isBundled(PrimitiveDefinition primitive) {
    ScheduledResource resource =
        resources.find(
            primitive.isInClone() ? InstanceName.of(primitive.name(), 0) : primitive.name());
    return resource != null && resource.outermost().kind() == ResourceKind.BUNDLE;
  }

  private boolean isUnique(PrimitiveDefinition primitive) {
    ScheduledResource firstInstance = resources.find(InstanceName.of(primitive.name(), 0));
    ScheduledResource clone = firstInstance == null ? null : firstInstance.enclosingClone();
    return clone != null && clone.cloneOptions() != null && clone.cloneOptions().globallyUnique();
  }

  /**
   * Returns the primitive that a history belongs to. If its name now refers to a group, clone or
   * bundle, the history belongs to a removed resource. The same applies to a name without instance
   * number if the instances of the clone are unique.
   */
  private PrimitiveDefinition primitiveOf(ResourceHistory history) {
    String name = history.resource();
    ScheduledResource resource = resources.find(name);
    PrimitiveDefinition primitive =
        definitions
            .primitives()
            .get(resource == null ? InstanceName.primitiveOf(name) : resource.baseName());
    if (primitive != null
        && (resource != null || (primitive.isInClone() && !isUnique(primitive)))) {
      return primitive;
    }
    return resources.addRemovedPrimitive(
        name,
        history.agent() == null ? UNKNOWN_AGENT : history.agent(),
        history.attributes().get("container"),
        primitive != null && primitive.agent().equals(history.agent())
            ? primitive.parameters()
            : List.of(),
        formerSettingsOf(history));
  }

  /** A history that was written anew lacks the settings, but that of another node may have them. */
  private FormerSettings formerSettingsOf(ResourceHistory history) {
    FormerSettings own = FormerSettings.of(history);
    if (own.areKnown() || definitions.contains(history.resource())) {
      return own;
    }
    return reports.stream()
        .flatMap(report -> report.findHistory(history.resource()).stream())
        .map(FormerSettings::of)
        .filter(FormerSettings::areKnown)
        .findFirst()
        .orElse(own);
  }

  private RecordedResult createFact(
      SortedHistory history,
      HistoryOwner owner,
      int firstResultNumber,
      int index,
      OperationRecord record) {
    OperationResultCodes outcome = history.outcomes().get(index);
    return new RecordedResult(
        firstResultNumber + index,
        history.id(),
        owner.primitive.name(),
        owner.failCountName,
        history.node(),
        index,
        outcome.operation(),
        record.intervalMs(),
        outcome.status(),
        outcome.rc(),
        outcome.expected(),
        clockLag.secondsOnPresentClock(record.lastChange()),
        record.recordsLastFailure(),
        owner.isBundled,
        ParameterDigests.operationToRepeat(record),
        parameters.compareWithRecord(owner.primitive, record, history.node()),
        Interruption.isReasonOf(record));
  }
}
