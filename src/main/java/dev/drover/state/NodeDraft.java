package dev.drover.state;

import dev.drover.model.AgentId;
import dev.drover.model.PacemakerState;
import dev.drover.model.SessionState;
import dev.drover.model.status.Claim;
import dev.drover.model.status.FailCount;
import dev.drover.model.status.FormerSettings;
import dev.drover.model.status.InstanceName;
import dev.drover.model.status.NodeFlag;
import dev.drover.model.status.NodeFlags;
import dev.drover.model.status.NodeState;
import dev.drover.model.status.OcfExitCode;
import dev.drover.model.status.OperationRecord;
import dev.drover.model.status.ReportedMembership;
import dev.drover.model.status.ResourceHistory;
import dev.drover.model.task.Task;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** A node's reported state while it is being changed; part of a {@link StatusDraft}. */
public final class NodeDraft implements NodeFlags {
  /** The node with its current membership; its other parts are outdated. */
  private NodeState node;

  private boolean isRemote;

  private final Map<String, String> flags;
  private final Map<String, String> attributes;
  private final Map<String, String> privateAttributes;
  private final Map<String, String> utilization;
  private final HistoryDrafts histories;

  public NodeDraft(NodeState state) {
    node = state;
    isRemote = state.remote();
    flags = new LinkedHashMap<>(state.flags());
    attributes = new LinkedHashMap<>(state.attributes());
    privateAttributes = new LinkedHashMap<>(state.privateAttributes());
    utilization = state.utilization();
    histories = new HistoryDrafts(state.history());
  }

  NodeState toState() {
    return new NodeState(
        node.id(),
        node.name(),
        isRemote,
        node.membershipStatus(),
        node.daemonStatus(),
        node.join(),
        node.expected(),
        copy(flags),
        copy(attributes),
        utilization,
        histories.toState(),
        copy(privateAttributes));
  }

  private static Map<String, String> copy(Map<String, String> map) {
    return new LinkedHashMap<>(map);
  }

  public String name() {
    return node.name();
  }

  /** Marks the node as online and part of the cluster. */
  public void markOnline() {
    node = node.withMembership(ReportedMembership.ONLINE);
    remove(NodeFlag.CONFIGURED_AT_SHUTDOWN);
    remove(NodeFlag.ONLY_ISOLATED);
  }

  /** Records that the connection of a remote or guest node has started, if it has a session. */
  public void markConnected() {
    if (has(NodeFlag.SESSION)) {
      markOnline();
      setSession(SessionState.CONNECTED);
    }
  }

  /** Marks the node as shut down. */
  public void markOffline() {
    node = node.withMembership(ReportedMembership.OFFLINE);
  }

  /** Marks the node as lost: it left the cluster without shutting down. */
  public void markLost() {
    node = node.withMembership(ReportedMembership.LOST);
    forgetThatPacemakerIsStopped();
    claimUnattendedAfterLoss();
  }

  /** Claims the services that people may start on this node, which is lost and not fenced. */
  public void claimUnattendedAfterLoss() {
    toState().history().forEach(history -> claimIfUnattended(history, true));
  }

  /** Pacemaker may be started unnoticed on a machine that no longer reports. */
  private void forgetThatPacemakerIsStopped() {
    if (get(NodeFlag.PACEMAKER) == PacemakerState.STOPPED) {
      remove(NodeFlag.PACEMAKER);
    }
  }

  /** Sets the session of a remote or guest node; null makes it an ordinary node. */
  public void setSession(@Nullable SessionState session) {
    isRemote = session != null;
    set(NodeFlag.SESSION, session);
  }

  /** Returns the transient node attributes, which the caller may change. */
  public Map<String, String> attributes() {
    return attributes;
  }

  /** Returns the transient attributes that no decision reads, which the caller may change. */
  public Map<String, String> privateAttributes() {
    return privateAttributes;
  }

  @Override
  public Map<String, String> flags() {
    return flags;
  }

  /** Sets a flag; null removes it. */
  public <T> void set(NodeFlag<T> flag, @Nullable T value) {
    flags.compute(flag.name(), (name, old) -> value == null ? null : flag.formatter().apply(value));
  }

  public void remove(NodeFlag<?> flag) {
    flags.remove(flag.name());
  }

  /** Adds a claim, or replaces the one of the same resource. */
  public void addClaim(Claim claim) {
    claim.addTo(flags);
  }

  public void releaseClaim(String resource) {
    Claim.release(flags, resource);
  }

  /** Releases all claims, because the machine was off. */
  public void releaseClaims() {
    Claim.releaseAll(flags);
  }

  /** Repeats the changes of attributes and flags between two states of this node. */
  public void copyChanges(NodeState before, NodeState after) {
    copyChanges(before.attributes(), after.attributes(), attributes);
    copyChanges(before.flags(), after.flags(), flags);
  }

  private static void copyChanges(
      Map<String, String> before, Map<String, String> after, Map<String, String> target) {
    before.keySet().stream().filter(name -> !after.containsKey(name)).forEach(target::remove);
    after.forEach((name, value) -> {
      if (!value.equals(before.get(name))) {
        target.put(name, value);
      }
    });
  }

  /** Returns the names under which the node's history records resources. */
  public Set<String> historyNames() {
    return histories.all().keySet();
  }

  public boolean hasHistory(String resource) {
    return histories.find(resource) != null;
  }

  /** Returns the recorded operations of a resource, by its name in the node's history. */
  public List<OperationRecord> operations(String resource) {
    HistoryDraft history = histories.find(resource);
    return history == null ? List.of() : List.copyOf(history.operations().values());
  }

  /** Returns the agent recorded in a resource's history; null if there is none. */
  public @Nullable AgentId agent(String resource) {
    HistoryDraft history = histories.find(resource);
    return history == null ? null : history.agent;
  }

  /** Records an operation; it replaces the one with the same id. */
  public void recordOperation(String resource, @Nullable AgentId agent, OperationRecord operation) {
    histories.findOrAdd(resource, agent).operations().put(operation.id(), operation);
  }

  public void removeOperations(String resource, Predicate<OperationRecord> which) {
    HistoryDraft history = histories.find(resource);
    if (history != null) {
      history.operations().values().removeIf(which);
    }
  }

  /**
   * Records that the recurring operation with an interval was cancelled. Its failure is kept, but
   * no longer shows that the operation runs.
   */
  public void recordCancellation(String resource, long intervalMs) {
    HistoryDraft history = histories.find(resource);
    if (history != null) {
      history.endRecurring(operation -> operation.intervalMs() == intervalMs);
    }
  }

  /** Removes a history. If its service may be active, a probe must replace it. */
  public void removeHistory(String resource) {
    HistoryDraft history = histories.all().remove(resource);
    if (findClaim(resource) != null
        || (history != null && history.attributes().containsKey(ResourceHistory.PROBE_AGAIN))) {
      requestProbes();
    }
  }

  /**
   * Reserves a resource for the node while the node is shut down.
   *
   * @param since when the node shut down, in seconds since 1970
   */
  public void setShutdownLock(String resource, String since) {
    HistoryDraft history = histories.find(resource);
    if (history != null) {
      history.attributes().put(ResourceHistory.SHUTDOWN_LOCK, since);
    }
  }

  /** Ends the reservation of a resource for the node. */
  public void clearShutdownLock(String resource) {
    HistoryDraft history = histories.find(resource);
    if (history != null) {
      history.attributes().remove(ResourceHistory.SHUTDOWN_LOCK);
    }
  }

  /** Returns the node from which a live migration may have moved a resource here, or null. */
  public @Nullable String migrationSource(String resource) {
    HistoryDraft history = histories.find(resource);
    return history == null ? null : history.attributes().get(ResourceHistory.MIGRATION_SOURCE);
  }

  /** Sets the {@link #migrationSource} of a resource that has a history; null removes it. */
  public void setMigrationSource(String resource, @Nullable String source) {
    HistoryDraft history = histories.find(resource);
    if (history != null) {
      history.attributes().compute(ResourceHistory.MIGRATION_SOURCE, (name, old) -> source);
    }
  }

  /** Sets an attribute of a resource that has a history; an empty value removes it. */
  public void setHistoryAttribute(String resource, String name, String value) {
    HistoryDraft history = histories.find(resource);
    if (history != null) {
      history.attributes().compute(name, (key, old) -> value.isEmpty() ? null : value);
    }
  }

  /** Returns the settings that a resource's history has kept from an earlier configuration. */
  public FormerSettings formerSettings(String resource) {
    HistoryDraft history = histories.find(resource);
    return history == null ? FormerSettings.UNKNOWN : FormerSettings.in(history.attributes());
  }

  /** Replaces those settings, if the resource has a history. */
  public void setFormerSettings(String resource, FormerSettings settings) {
    for (String name : FormerSettings.ATTRIBUTE_NAMES) {
      setHistoryAttribute(resource, name, settings.attributes().getOrDefault(name, ""));
    }
  }

  /** Marks a resource to be probed again. */
  public void requestProbe(String resource) {
    HistoryDraft history = histories.find(resource);
    if (history != null) {
      history.attributes().put(ResourceHistory.PROBE_AGAIN, "1");
    }
  }

  /**
   * Has resources without a history probed until the machine boots, even without startup probes.
   */
  public void requestProbes() {
    set(NodeFlag.PROBES_REQUESTED, true);
  }

  /** Removes the mark to probe a resource again; returns false if there was none. */
  public boolean clearProbeRequest(String resource) {
    HistoryDraft history = histories.find(resource);
    return history != null && history.attributes().remove(ResourceHistory.PROBE_AGAIN) != null;
  }

  /** Removes the transient attributes, and the history of all resources without a shutdown lock. */
  public void clearExceptLocked() {
    clearExceptLockedAnd(name -> false);
  }

  /**
   * Does the same as {@link #clearExceptLockedAnd}, but keeps the failures of resources in
   * maintenance. Those are probed again.
   */
  public void clearExceptFailedInMaintenanceAnd(Predicate<String> isKept) {
    Map<String, String> failCounts = FailCount.attributesOf(this::isUnmanaged, attributes);
    List<String> failed =
        histories.all().keySet().stream().filter(this::isFailedInMaintenance).toList();
    clearExceptLockedAnd(isKept.or(failed::contains));
    attributes.putAll(failCounts);
    for (String resource : failed) {
      Objects.requireNonNull(histories.find(resource)).endRecurring(operation -> true);
      requestProbe(resource);
    }
  }

  private boolean isFailedInMaintenance(String resource) {
    String primitive = InstanceName.primitiveOf(resource);
    return isUnmanaged(primitive)
        && !FailCount.attributesOf(primitive::equals, attributes).isEmpty();
  }

  /** Does the same as {@link #clearExceptLocked}, but keeps further histories. */
  public void clearExceptLockedAnd(Predicate<String> isKept) {
    histories
        .all()
        .entrySet()
        .removeIf(each -> !isLocked(each.getValue()) && !isKept.test(each.getKey()));
    if (!claims(any -> true).isEmpty()) {
      requestProbes();
    }
    attributes.clear();
    privateAttributes.clear();
    remove(NodeFlag.LEFT_RUNNING);
  }

  /**
   * Keeps what is known about the node after only its daemon was restarted. Its recurring monitors
   * have ended, and its resources must be checked again. The history of a resource whose change was
   * interrupted is removed.
   *
   * @param resumed the names of the histories whose change the new daemon reports on
   */
  public void daemonRestarted(Set<String> resumed) {
    // The history is all that shows an arrival if the node is never probed.
    histories.all().values().stream()
        .filter(history -> history.attributes().containsKey(ResourceHistory.MIGRATION_SOURCE))
        .forEach(history ->
            history
                .operations()
                .values()
                .removeIf(operation -> operation.runningTask() == Task.MIGRATE_FROM));
    histories
        .all()
        .entrySet()
        .removeIf(each ->
            !isLocked(each.getValue())
                && !resumed.contains(each.getKey())
                && each.getValue().operations().values().stream()
                    .anyMatch(operation -> operation.runningTask() != null));
    for (HistoryDraft history : histories.all().values()) {
      history.endRecurring(operation -> true);
      history.attributes().put(ResourceHistory.PROBE_AGAIN, "1");
    }
    attributes.remove("shutdown");
    remove(NodeFlag.LEFT_RUNNING);
  }

  /**
   * Marks the node as shut down while some of its resources keep running. Their history is kept,
   * and so are the properties of the node.
   *
   * @param running the names of these resources in the node's history
   */
  public void markShutDown(Set<String> running) {
    markOffline();
    forgetThatPacemakerIsStopped();
    // a daemon that shuts down stops its watchdog
    remove(NodeFlag.SELF_FENCING_TIME);
    toState().history().forEach(history -> claimIfUnattended(history, false));
    if (running.isEmpty()) {
      clearExceptFailedInMaintenanceAnd(name -> false);
      return;
    }
    histories
        .all()
        .entrySet()
        .removeIf(each ->
            !running.contains(each.getKey())
                && !isFailedInMaintenance(each.getKey())
                && !isLocked(each.getValue()));
    attributes.remove("shutdown");
    set(NodeFlag.LEFT_RUNNING, true);
  }

  /**
   * People may start an unmanaged service wherever its agent can run, unseen from now on. A lost
   * node also misses the probe that follows a maintenance, and may restart a failed service itself.
   */
  private void claimIfUnattended(ResourceHistory history, boolean isLost) {
    AgentId agent = history.agent();
    if (agent == null || !Claim.appliesTo(agent)) {
      return;
    }
    boolean isUnattended =
        isUnmanaged(history.primitive()) || (isLost && mayBeActiveOrAwaitsProbe(history));
    if (isUnattended && findClaim(history.resource()) == null && showsFitNode(history)) {
      new Claim(history.resource(), false, Claim.Evidence.UNATTENDED, agent, history.digest())
          .addTo(flags);
    }
  }

  private static boolean mayBeActiveOrAwaitsProbe(ResourceHistory history) {
    return history.mayBeActive() || history.attributes().containsKey(ResourceHistory.PROBE_AGAIN);
  }

  private static boolean showsFitNode(ResourceHistory history) {
    return history
        .latestOperation()
        .filter(latest -> !OcfExitCode.showsUnfitNode(latest.exitCode()))
        .isPresent();
  }

  private static boolean isLocked(HistoryDraft history) {
    return history.attributes().containsKey(ResourceHistory.SHUTDOWN_LOCK);
  }

  /** Removes all histories, claims and transient attributes, because the machine was off. */
  public void clear() {
    releaseClaims();
    remove(NodeFlag.PROBES_REQUESTED);
    histories.all().clear();
    attributes.clear();
    privateAttributes.clear();
    remove(NodeFlag.LEFT_RUNNING);
    remove(NodeFlag.ONLY_ISOLATED);
  }
}
