package dev.drover.daemon.command;

import dev.drover.format.report.JsonObjectWriter;
import dev.drover.model.config.CheckConfig;
import dev.drover.model.config.Secrets;
import dev.drover.model.status.ClientNetworkReport;
import dev.drover.model.status.ClusterState;
import dev.drover.model.status.NodeFlag;
import dev.drover.model.status.NodeState;
import dev.drover.scheduler.conditions.ConditionContext;
import dev.drover.scheduler.conditions.SettingResolver;
import dev.drover.state.StatusDraft;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Collects changes of transient node attributes during their dampening time, then applies them
 * together. A value that returns to its old value in that time causes no change.
 *
 * <p>A private attribute changes at once, and causes no decision. An attribute stays private or
 * ordinary on its node until it is removed. On the event loop only.
 */
public final class TransientAttributeUpdates {
  /** Port: reads and changes the cluster's status, equal only for the same leadership. */
  public interface StatusWriter {
    /** Changes the status, and adds an event line unless it is empty. */
    void change(Consumer<StatusDraft> edit, String eventLine);

    /** Changes a part of the status that no decision reads. */
    void changeWithoutPlanning(Consumer<StatusDraft> edit);

    /** Returns the current state. */
    ClusterState state();
  }

  /** The limit for the attributes of one node, which are sent in one message. */
  static final int MAX_NODE_BYTES = 128 * 1024;

  private static final int MAX_PENDING = 1000;

  private record Name(String node, String attribute) {}

  /** Changes when a node leaves the cluster, or its daemon restarts. */
  private record Membership(@Nullable String status, @Nullable String daemonStartId) {}

  /** The latest requested value, and the callbacks of all its requests. */
  private static final class PendingValue {
    private final List<Runnable> callbacks = new ArrayList<>();
    private @Nullable String value;

    /** The membership of the node when the value was requested. */
    private Optional<Membership> membership = Optional.empty();
  }

  private final BiConsumer<Duration, Runnable> scheduler;
  private final Map<Name, PendingValue> pendingValues = new LinkedHashMap<>();

  /** The attributes whose dampening time is running, on any node. */
  private final Set<String> dampened = new HashSet<>();

  /** The leadership that all pending changes belong to. */
  private @Nullable StatusWriter currentLeader;

  /**
   * Creates an instance without pending changes.
   *
   * @param scheduler runs a task on the event loop after a delay
   */
  public TransientAttributeUpdates(BiConsumer<Duration, Runnable> scheduler) {
    this.scheduler = scheduler;
  }

  /**
   * Sets or removes an attribute.
   *
   * @param value null removes the attribute
   * @param dampening how long to wait for further changes of this attribute on any node, counted
   *     from the first change; zero applies all of them at once
   * @param onApplied runs once the change applies
   * @throws IllegalArgumentException if too many changes are pending, or the attributes are too
   *     large
   */
  public void set(
      StatusWriter leader,
      String node,
      String attribute,
      @Nullable String value,
      Duration dampening,
      Runnable onApplied) {
    if (privateValues(leader.state(), node).containsKey(attribute)) {
      setPrivate(leader, node, attribute, value, onApplied);
      return;
    }
    if (pendingValues.size() >= MAX_PENDING) {
      throw new IllegalArgumentException(
          MAX_PENDING + " attribute changes are already pending, which is the limit");
    }
    useLeader(leader);
    Name name = new Name(node, attribute);
    Map<String, String> currentValues = values(leader.state(), node);
    if (!pendingValues.containsKey(name) && Objects.equals(currentValues.get(attribute), value)) {
      // Agents often set the same value again, which needs neither a decision nor a log entry.
      onApplied.run();
      return;
    }
    checkSize(leader, name, value);
    PendingValue pendingValue = pendingValues.computeIfAbsent(name, unseen -> new PendingValue());
    pendingValue.value = value;
    pendingValue.membership = membershipOf(leader, node);
    pendingValue.callbacks.add(onApplied);
    if (dampening.isZero()) {
      apply(leader, attribute);
    } else if (dampened.add(attribute)) {
      scheduler.accept(dampening, () -> dampeningEnded(leader, attribute));
    }
  }

  /**
   * Sets or removes an attribute that is private unless the node has it as an ordinary one.
   *
   * @param value null removes the attribute
   * @param onApplied runs once the change applies
   * @throws IllegalArgumentException if the attributes are too large
   */
  public void setPrivate(
      StatusWriter leader,
      String node,
      String attribute,
      @Nullable String value,
      Runnable onApplied) {
    useLeader(leader);
    Name name = new Name(node, attribute);
    String current = privateValues(leader.state(), node).get(attribute);
    if (current == null
        && (pendingValues.containsKey(name)
            || values(leader.state(), node).containsKey(attribute))) {
      set(leader, node, attribute, value, Duration.ZERO, onApplied);
      return;
    }
    if (!Objects.equals(current, value)) {
      checkSize(leader, name, value);
      leader.changeWithoutPlanning(
          status -> setValue(status.node(node).privateAttributes(), attribute, value));
    }
    onApplied.run();
  }

  /** Returns the latest requested attributes of a node, including private and dampened ones. */
  public Map<String, String> latestValues(StatusWriter leader, String node) {
    useLeader(leader);
    Map<String, String> all = valuesWithPrivate(leader.state(), node);
    pendingValues.forEach((name, pendingValue) -> {
      if (name.node.equals(node)) {
        setValue(all, name.attribute, pendingValue.value);
      }
    });
    return all;
  }

  /**
   * Drops the changes that were pending when this member stopped leading. Another leader may have
   * later values.
   */
  private void useLeader(StatusWriter leader) {
    if (leader.equals(currentLeader)) {
      return;
    }
    currentLeader = leader;
    List<PendingValue> dropped = List.copyOf(pendingValues.values());
    pendingValues.clear();
    dampened.clear();
    dropped.forEach(pendingValue -> pendingValue.callbacks.forEach(Runnable::run));
  }

  private void dampeningEnded(StatusWriter leader, String attribute) {
    if (leader.equals(currentLeader)) {
      dampened.remove(attribute);
      apply(leader, attribute);
    }
  }

  private void apply(StatusWriter leader, String attribute) {
    Map<Name, PendingValue> all = new LinkedHashMap<>(pendingValues);
    all.keySet().removeIf(name -> !name.attribute.equals(attribute));
    pendingValues.keySet().removeAll(all.keySet());
    Map<Name, PendingValue> changes = new LinkedHashMap<>(all);
    // The values that returned to the old ones need no change.
    changes.entrySet().removeIf(each -> isUnchanged(leader, each.getKey(), each.getValue()));
    // A node that has left or restarted meanwhile must not get a value from before.
    changes
        .entrySet()
        .removeIf(
            each -> !each.getValue().membership.equals(membershipOf(leader, each.getKey().node)));
    if (!changes.isEmpty()) {
      change(leader, changes);
    }
    all.values().forEach(pendingValue -> pendingValue.callbacks.forEach(Runnable::run));
  }

  /** Rejects a value if it makes a node's attributes too large, with all pending changes. */
  private void checkSize(StatusWriter leader, Name added, @Nullable String value) {
    if (value == null) {
      return;
    }
    Map<String, String> all = latestValues(leader, added.node);
    // A value counts until its removal applies.
    values(leader.state(), added.node).forEach(all::putIfAbsent);
    all.put(added.attribute, value);
    long size =
        all.entrySet().stream()
            .mapToLong(each -> bytes(each.getKey()) + bytes(each.getValue()))
            .sum();
    if (size > MAX_NODE_BYTES) {
      throw new IllegalArgumentException(
          "the attributes of `%s` would have more than `%d` bytes in total"
              .formatted(added.node, MAX_NODE_BYTES));
    }
  }

  private static Optional<Membership> membershipOf(StatusWriter leader, String node) {
    Optional<NodeState> status = leader.state().status().findNode(node);
    return status
        .filter(state -> state.membershipStatus() != null)
        .map(
            state -> new Membership(state.membershipStatus(), state.get(NodeFlag.DAEMON_START_ID)));
  }

  private static long bytes(String text) {
    return text.getBytes(StandardCharsets.UTF_8).length;
  }

  private static boolean isUnchanged(StatusWriter leader, Name name, PendingValue pendingValue) {
    return Objects.equals(
        values(leader.state(), name.node).get(name.attribute), pendingValue.value);
  }

  private static void change(StatusWriter leader, Map<Name, PendingValue> changes) {
    List<String> lines = new ArrayList<>();
    // The values and times of checks change all the time, and would displace all other events.
    List<String> measured =
        CheckConfig.in(leader.state().configuration()).map(CheckConfig::attribute).toList();
    Map<Name, PendingValue> logged = new LinkedHashMap<>(changes);
    logged
        .keySet()
        .removeIf(name ->
            measured.contains(name.attribute) || CheckConfig.isTimeAttribute(name.attribute));
    logged.forEach((name, pendingValue) ->
        describeChange(leader.state(), name, pendingValue.value).ifPresent(lines::add));
    List<NodeState> nodes = leader.state().status().nodes();
    leader.change(
        status ->
            changes.forEach((name, pendingValue) -> {
              String value = pendingValue.value;
              setValue(status.node(name.node).attributes(), name.attribute, value);
              if (value != null) {
                CheckFailureMarks.update(status, nodes, name.node, name.attribute, value);
              }
            }),
        String.join("; ", lines));
  }

  private static Optional<String> describeChange(
      ClusterState state, Name name, @Nullable String value) {
    if (name.attribute.equals(ClientNetworkReport.ATTRIBUTE)) {
      String before = values(state, name.node).getOrDefault(name.attribute, "");
      return ClientNetworkReport.describeChange(name.node, before, Objects.toString(value, ""));
    }
    String shown = value == null ? "removed" : "`" + Secrets.maskValue(name.attribute, value) + "`";
    return Optional.of("attribute `%s` of %s is %s".formatted(name.attribute, name.node, shown));
  }

  private static void setValue(Map<String, String> all, String attribute, @Nullable String value) {
    if (value == null) {
      all.remove(attribute);
    } else {
      all.put(attribute, value);
    }
  }

  /** Returns the transient attributes of a node, without the private ones. */
  public static Map<String, String> values(ClusterState state, String node) {
    return state.status().findNode(node).map(NodeState::attributes).orElse(Map.of());
  }

  /** Returns a new map with all transient attributes of a node. */
  public static Map<String, String> valuesWithPrivate(ClusterState state, String node) {
    Map<String, String> all = new HashMap<>(values(state, node));
    all.putAll(privateValues(state, node));
    return all;
  }

  private static Map<String, String> privateValues(ClusterState state, String node) {
    return state.status().findNode(node).map(NodeState::privateAttributes).orElse(Map.of());
  }

  /**
   * Formats all attributes of a node as {@code NAME=VALUE}, and marks transient and private ones.
   */
  public static String format(ClusterState state, String node, Instant at) {
    Map<String, String> lines = permanentValues(state, node, at);
    lines.replaceAll((name, value) -> name + "=" + value);
    privateValues(state, node)
        .forEach((name, value) -> lines.putIfAbsent(name, name + "=" + value + " (private)"));
    values(state, node)
        .forEach((name, value) -> lines.put(name, name + "=" + value + " (transient)"));
    return String.join("\n", lines.values());
  }

  /** Formats all attributes of a node as JSON, with an object for each kind. */
  public static String toJson(ClusterState state, String node, Instant at) {
    return JsonObjectWriter.toDocument(
        1,
        json -> {
          json.writeTexts("permanent", permanentValues(state, node, at));
          json.writeTexts("transient", values(state, node));
          json.writeTexts("private", privateValues(state, node));
        });
  }

  private static Map<String, String> permanentValues(ClusterState state, String node, Instant at) {
    Map<String, String> values = new TreeMap<>();
    state.configuration().findNode(node).stream()
        .map(each -> SettingResolver.resolve(each.attributes(), ConditionContext.atTime(at)))
        .forEach(values::putAll);
    return values;
  }
}
