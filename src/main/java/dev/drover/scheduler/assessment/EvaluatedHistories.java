package dev.drover.scheduler.assessment;

import dev.drover.model.Role;
import dev.drover.model.fact.AgentReplaced;
import dev.drover.model.fact.ClearFailCount;
import dev.drover.model.fact.HistorySummary;
import dev.drover.model.fact.InstanceNumberReleased;
import dev.drover.model.fact.ProbeAgain;
import dev.drover.model.fact.RecordedResult;
import dev.drover.model.fact.RecordedShutdownLock;
import dev.drover.model.fact.ResultSinceStart;
import dev.drover.model.fact.RunningOperation;
import dev.drover.model.fact.TrustedHistory;
import dev.drover.rules.RuleSession;
import dev.drover.scheduler.facts.DecisionInput;
import dev.drover.scheduler.facts.SortedHistory;
import dev.drover.scheduler.resources.NodesByResource;
import dev.drover.scheduler.resources.PrimitiveState;
import dev.drover.scheduler.resources.ScheduledResource;
import dev.drover.scheduler.resources.ValuesByResource;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Holds the evaluated history of each resource on each node. */
public final class EvaluatedHistories {
  /**
   * A history with the resource it belongs to, and its state.
   *
   * @param readOrder the position among all evaluated histories, from 0
   */
  public record EvaluatedHistory(
      SortedHistory history, ScheduledResource resource, HistoryState state, int readOrder) {}

  private final List<EvaluatedHistory> entries = new ArrayList<>();

  /** The entries by history id; empty until the first lookup. */
  private final Map<String, EvaluatedHistory> entriesByHistoryId = new HashMap<>();

  private final Map<String, String> historyNames = new HashMap<>();

  /** The ids of the resources that each name in a history refers to; empty until needed. */
  private final Map<String, Set<String>> resourceIdsByRecordedName = new HashMap<>();

  private final DecisionInput decisionInput;
  private final InstanceMatcher instanceMatcher;
  private final HistoryReadOrder readOrder;
  private List<EvaluatedHistory> newEntries = List.of();

  /** The numbers of all evaluated histories. */
  private final BitSet evaluatedHistoryNumbers = new BitSet();

  /** The result of {@link #knownNodes()}; null until it is requested, and after each evaluation. */
  private @Nullable NodesByResource knownNodes;

  private boolean hasStarted;

  public EvaluatedHistories(DecisionInput decisionInput) {
    this.decisionInput = decisionInput;
    this.instanceMatcher = new InstanceMatcher(decisionInput.resources(), decisionInput.replicas());
    this.readOrder = new HistoryReadOrder(decisionInput.nodes());
  }

  /**
   * Evaluates all histories that can be read by now. The first call reads those of members and of
   * remote nodes that are known to be connected. Later calls read those of nodes found to be
   * connected since, and finally the rest. Surplus instances and removed resources are added to the
   * resource tree.
   *
   * @return whether there are new results
   */
  public boolean evaluateNext(RuleSession session) {
    boolean isFirst = !hasStarted;
    hasStarted = true;
    knownNodes = null;
    entriesByHistoryId.clear();
    resourceIdsByRecordedName.clear();
    HistoryEvaluator evaluator = new HistoryEvaluator(decisionInput.resultCount(), session);
    Set<InstanceNumberReleased> surplusInstances =
        new HashSet<>(session.facts(InstanceNumberReleased.class));
    List<SortedHistory> unread = unreadHistories(session);
    Set<String> uncertainNodes = isFirst ? uncertainNodes(unread, surplusInstances) : Set.of();
    newEntries = new ArrayList<>();
    // A history may show that another node is up, whose histories come earlier in the report.
    while (unread.removeIf(
        history ->
            evaluateIfReady(history, isFirst, uncertainNodes, evaluator, surplusInstances))) {}
    if (newEntries.isEmpty() && !isFirst) {
      unread.forEach(history -> evaluate(history, evaluator, surplusInstances));
    }
    return isFirst || !newEntries.isEmpty();
  }

  /**
   * Returns the nodes with a history that would match another instance if the node turned out to be
   * lost. All histories of such a node wait. Otherwise, the members of a cloned group might be
   * matched with different instances.
   */
  private static Set<String> uncertainNodes(
      List<SortedHistory> unread, Set<InstanceNumberReleased> surplusInstances) {
    return unread.stream()
        .filter(history -> !mayUseNumber(history, surplusInstances))
        .map(SortedHistory::node)
        .collect(Collectors.toSet());
  }

  private boolean evaluateIfReady(
      SortedHistory history,
      boolean isFirst,
      Set<String> uncertainNodes,
      HistoryEvaluator evaluator,
      Set<InstanceNumberReleased> surplusInstances) {
    boolean isReady =
        readOrder.canReadHistory(history.node(), isFirst, !uncertainNodes.contains(history.node()));
    if (isReady) {
      evaluate(history, evaluator, surplusInstances);
    }
    return isReady;
  }

  /** Returns the trusted histories that are not evaluated yet, in the order of the report. */
  private List<SortedHistory> unreadHistories(RuleSession session) {
    readOrder.readConnections(session);
    Set<String> trustedNodes = session.values(TrustedHistory.class, TrustedHistory::node);
    List<SortedHistory> unread = new ArrayList<>(decisionInput.histories());
    unread.removeIf(history ->
        !trustedNodes.contains(history.node()) || evaluatedHistoryNumbers.get(history.number()));
    // If a clone has too many instances, the one that the cluster has not started is the surplus.
    unread.sort(Comparator.comparing(history -> history.recordedHistory().isForeignCopy()));
    return unread;
  }

  private void evaluate(
      SortedHistory history,
      HistoryEvaluator evaluator,
      Set<InstanceNumberReleased> surplusInstances) {
    HistoryState state =
        decisionInput.isRoutine(history)
            ? evaluator.evaluateRoutine(history)
            : evaluator.evaluate(history);
    boolean active = state.role().isActive();
    boolean isPresent = active || state.pendingTask() != null;
    ScheduledResource resource =
        instanceMatcher.find(history, isPresent, mayUseNumber(history, surplusInstances));
    EvaluatedHistory entry = new EvaluatedHistory(history, resource, state, entries.size());
    newEntries.add(entry);
    entries.add(entry);
    recordHistoryName(entry);
    evaluatedHistoryNumbers.set(history.number());
    if (active) {
      readOrder.addRole(resource.id(), state.role());
    }
  }

  private static boolean mayUseNumber(
      SortedHistory history, Set<InstanceNumberReleased> surplusInstances) {
    return surplusInstances.isEmpty()
        || !surplusInstances.contains(
            new InstanceNumberReleased(history.primitive().name(), history.node()));
  }

  /**
   * Records the name by which the last node to report a resource knows it. A name with an instance
   * number is kept only while the instance is active.
   */
  private void recordHistoryName(EvaluatedHistory entry) {
    String name = entry.history().recordedHistory().resource();
    String id = entry.resource().id();
    if (!name.equals(id)) {
      historyNames.put(id, name);
    }
    if (!entry.history().primitive().isRemoved()
        && !entry.state().role().isActive()
        && historyNames.getOrDefault(id, "").contains(":")) {
      historyNames.remove(id);
    }
  }

  private @Nullable EvaluatedHistory findEntry(String historyId) {
    if (entriesByHistoryId.isEmpty()) {
      entries.forEach(entry -> entriesByHistoryId.put(entry.history().id(), entry));
    }
    return entriesByHistoryId.get(historyId);
  }

  /**
   * Returns the position of a history among all evaluated ones, or the highest number for an
   * unknown one.
   */
  private int readOrder(String historyId) {
    EvaluatedHistory entry = findEntry(historyId);
    return entry == null ? Integer.MAX_VALUE : entry.readOrder();
  }

  /** Returns the ids of all resources that the name of a history refers to, sorted. */
  private Set<String> resourceIdsNamedBy(SortedHistory history) {
    if (resourceIdsByRecordedName.isEmpty()) {
      for (EvaluatedHistory entry : entries) {
        String id = entry.resource().id();
        addRecordedName(id, id);
        addRecordedName(historyNames.getOrDefault(id, id), id);
      }
    }
    return resourceIdsByRecordedName.getOrDefault(history.recordedHistory().resource(), Set.of());
  }

  private void addRecordedName(String name, String resourceId) {
    resourceIdsByRecordedName.computeIfAbsent(name, n -> new TreeSet<>()).add(resourceId);
  }

  /**
   * Returns the name by which nodes know a resource. Returns null if that is its id, or if no node
   * knows it.
   */
  public @Nullable String historyName(ScheduledResource resource) {
    return historyNames.get(resource.id());
  }

  /** Returns the nodes on which it is known whether a resource runs. */
  public NodesByResource knownNodes() {
    if (knownNodes == null) {
      knownNodes = new NodesByResource();
      for (EvaluatedHistory entry : entries) {
        if (entry.state().role() != Role.UNKNOWN) {
          knownNodes.add(entry.resource(), entry.history().node());
        }
      }
    }
    return knownNodes;
  }

  /** Returns the resources and nodes to probe again. */
  public NodesByResource resourcesToProbeAgain(Collection<ProbeAgain> histories) {
    NodesByResource named = new NodesByResource();
    if (!histories.isEmpty()) {
      Set<ProbeAgain> historiesToProbe = Set.copyOf(histories);
      for (EvaluatedHistory entry : entries) {
        String name = entry.history().recordedHistory().resource();
        if (historiesToProbe.contains(new ProbeAgain(name, entry.history().node()))) {
          named.add(entry.resource(), entry.history().node());
        }
      }
    }
    return named;
  }

  /** Returns all evaluated histories in the order in which they were read. */
  public List<EvaluatedHistory> entries() {
    return entries;
  }

  /** Returns the facts about the histories that the last evaluation read. */
  public List<Object> facts() {
    List<Object> facts = new ArrayList<>();
    for (EvaluatedHistory entry : newEntries) {
      SortedHistory history = entry.history();
      HistoryState state = entry.state();
      if (!isRoutineStopped(entry)) {
        facts.add(
            new HistorySummary(
                entry.resource().id(),
                history.node(),
                history.id(),
                state.role(),
                state.response(),
                1 + 2 * entry.readOrder(),
                state.startPending(),
                history.isAllAsExpected(),
                entry.resource().isRemoved(),
                decisionInput.hasNotableHistory(history.primitive()),
                state.overruledResponses()));
      }
      if (!history.primitive().isRemoved()
          && !Objects.equals(history.recordedHistory().agent(), history.primitive().agent())) {
        String startedBy = Objects.toString(history.recordedHistory().agent(), "");
        resourceIdsNamedBy(history)
            .forEach(resource -> facts.add(new AgentReplaced(resource, history.node(), startedBy)));
      }
      if (history.shutdownLockedSince() > 0) {
        facts.add(
            new RecordedShutdownLock(
                entry.resource().id(), history.node(), history.shutdownLockedSince()));
      }
    }
    return facts;
  }

  /** Returns whether a routine history only says that a configured resource is stopped. */
  private boolean isRoutineStopped(EvaluatedHistory entry) {
    return entry.state().role() == Role.STOPPED
        && !entry.resource().isRemoved()
        && decisionInput.isRoutine(entry.history());
  }

  /** Returns the results since the last start of each resource, on the nodes where it is active. */
  public List<Object> resultsSinceStart(ValuesByResource<PrimitiveState> primitiveStates) {
    // An anonymous instance may have several histories on a node, under different instance numbers.
    NodesByResource withActiveHistory = new NodesByResource();
    for (EvaluatedHistory entry : entries) {
      if (entry.state().role().isActive()) {
        withActiveHistory.add(entry.resource(), entry.history().node());
      }
    }
    List<Object> facts = new ArrayList<>();
    for (EvaluatedHistory entry : entries) {
      SortedHistory history = entry.history();
      PrimitiveState state = primitiveStates.get(entry.resource(), PrimitiveState.STOPPED);
      if (entry.resource().isRemoved()
          || !state.isActiveOn(history.node())
          || history.lastStart() < history.lastStop()
          || (!entry.state().role().isActive()
              && withActiveHistory.contains(entry.resource(), history.node()))) {
        continue;
      }
      for (int i = Math.max(0, history.lastStart()); i < history.facts().size(); i++) {
        facts.add(new ResultSinceStart(entry.resource().id(), history.facts().get(i)));
      }
    }
    return facts;
  }

  /** Returns the recurring operations that run, on all nodes. */
  public List<RunningOperation> runningOperations() {
    List<RunningOperation> facts = new ArrayList<>();
    for (EvaluatedHistory entry : entries) {
      for (RecordedResult result : entry.history().resultsOfRunningOperations()) {
        facts.add(new RunningOperation(entry.resource().id(), result));
      }
    }
    return facts;
  }

  /**
   * Returns which fail counts to clear, with history ids replaced by resource ids. They are sorted
   * by the order of evaluation, then by resource and node. If there are several reasons, the first
   * in alphabetical order is kept.
   *
   * @param recorded whether to return fail counts that refer to a history, or the others
   */
  public List<ClearFailCount> failCountsToClear(List<ClearFailCount> facts, boolean recorded) {
    Map<String, ClearFailCount> named = new LinkedHashMap<>();
    List<ClearFailCount> sorted = new ArrayList<>(facts);
    sorted.removeIf(fact -> (findEntry(fact.resource()) != null) != recorded);
    sorted.sort(
        Comparator.<ClearFailCount>comparingInt(fact -> readOrder(fact.resource()))
            .thenComparing(ClearFailCount::resource)
            .thenComparing(fact -> decisionInput.nodes().nameOf(fact.node()))
            .thenComparing(ClearFailCount::reason));
    for (ClearFailCount fact : sorted) {
      EvaluatedHistory entry = findEntry(fact.resource());
      String resource = entry == null ? fact.resource() : entry.resource().id();
      named.merge(
          resource + "@" + fact.node(),
          new ClearFailCount(resource, fact.node(), fact.reason()),
          (a, b) -> a.reason().compareTo(b.reason()) <= 0 ? a : b);
    }
    return List.copyOf(named.values());
  }
}
