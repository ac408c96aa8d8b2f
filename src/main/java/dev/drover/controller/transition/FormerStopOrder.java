package dev.drover.controller.transition;

import dev.drover.model.config.Configuration;
import dev.drover.model.config.ResourceConfig;
import dev.drover.model.plan.Action;
import dev.drover.model.plan.Decision.ExecutableDecision;
import dev.drover.model.status.ClusterState;
import dev.drover.model.status.InstanceName;
import dev.drover.model.status.NodeState;
import dev.drover.model.status.NotificationRound.Instance;
import dev.drover.model.status.ResourceHistory;
import dev.drover.model.task.Task;
import dev.drover.model.task.TaskName;
import dev.drover.state.NodeDraft;
import dev.drover.state.StatusDraft;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * A pair of stops or demotions that were ordered before the resource of one of them was removed.
 *
 * <p>The configuration loses the groups and constraints of a resource together with the resource.
 * So the pairs are stored in its history, where every later leader finds them until it has stopped.
 */
public record FormerStopOrder(InstanceTask first, InstanceTask next) {
  /** The attribute of a history with the pairs. Each is twice a task, a resource and a node. */
  private static final String ATTRIBUTE = "former-stop-order";

  private static final Set<TaskName> STOPPING_TASKS =
      Set.of(Task.DEMOTE, Task.DEMOTED, Task.STOP, Task.STOPPED, Task.NOTIFY, Task.NOTIFIED);

  /**
   * Stores the order of the resources that a new configuration removes.
   *
   * @param planner decides from the state; is called only if a resource is removed
   */
  public static ClusterState record(
      ClusterState state, Configuration changed, Supplier<ExecutableDecision> planner) {
    Set<String> removed =
        state.configuration().allResources().map(ResourceConfig::id).collect(Collectors.toSet());
    changed.allResources().map(ResourceConfig::id).forEach(removed::remove);
    if (removed.isEmpty()) {
      return state;
    }
    Predicate<InstanceTask> isRemoved =
        each -> removed.contains(InstanceName.primitiveOf(each.instance().resource()));
    ExecutableDecision decision = planner.get();
    RecordedResourceNames names = new RecordedResourceNames(decision.decision().assessment());
    Map<Instance, List<String>> texts = new HashMap<>();
    for (FormerStopOrder pair : find(decision, names, isRemoved)) {
      // Only the history of a removed resource keeps the pair, and either may be one.
      for (InstanceTask owner : List.of(pair.first, pair.next)) {
        texts
            .computeIfAbsent(owner.instance(), unseen -> new ArrayList<>())
            .add(text(pair.first) + " " + text(pair.next));
      }
    }
    StatusDraft status = new StatusDraft(state);
    names
        .activeInstances()
        .forEach((instance, id) -> {
          if (removed.contains(InstanceName.primitiveOf(id))) {
            NodeDraft node = status.node(instance.node(), names.isRemote(instance.node()));
            node.setHistoryAttribute(
                names.historyName(node, id),
                ATTRIBUTE,
                String.join(" ", texts.getOrDefault(instance, List.of())));
          }
        });
    return status.toState();
  }

  /** Stores the reverse of each node's starts for removed resources that have no order yet. */
  public static ClusterState recordWithoutRules(ClusterState state, Configuration changed) {
    StatusDraft status = new StatusDraft(state);
    for (NodeState node : state.status().nodes()) {
      List<ResourceHistory> active = inOrderOfStarts(node, state.configuration());
      List<String> started = active.stream().map(ResourceHistory::resource).toList();
      for (ResourceHistory history : active) {
        if (changed.findResource(history.primitive()).isEmpty() && of(history).isEmpty()) {
          reverseStarts(status.node(node.name()), history.resource(), started);
        }
      }
    }
    return status.toState();
  }

  /**
   * Returns a node's active histories by the time of their start. Times are whole seconds, and
   * probes end in any order, so the members of a group keep their configured order.
   */
  private static List<ResourceHistory> inOrderOfStarts(NodeState node, Configuration outgoing) {
    List<ResourceHistory> remaining =
        new ArrayList<>(node.history().stream().filter(ResourceHistory::mayBeActive).toList());
    List<List<ResourceHistory>> services = new ArrayList<>();
    for (ResourceConfig outermost : outgoing.resources()) {
      List<ResourceHistory> members = new ArrayList<>();
      for (ResourceConfig member : outermost.selfAndDescendants().toList()) {
        remaining.stream()
            .filter(each -> each.primitive().equals(member.id()))
            .forEach(members::add);
      }
      remaining.removeAll(members);
      services.add(members);
    }
    remaining.forEach(unconfigured -> services.add(List.of(unconfigured)));
    services.sort(Comparator.comparingLong(FormerStopOrder::activationTime));
    return services.stream().flatMap(List::stream).toList();
  }

  /** Returns when the last member of a service was started or found. */
  private static long activationTime(List<ResourceHistory> members) {
    return members.stream()
        .flatMap(history -> history.operations().stream())
        .filter(each -> each.intervalMs() == 0)
        .mapToLong(each -> each.runningTask() == Task.START ? Long.MAX_VALUE : each.lastChange())
        .max()
        .orElse(0);
  }

  /** Follows the order from each stop and demotion, up to the next one of a removed resource. */
  private static List<FormerStopOrder> find(
      ExecutableDecision decision, RecordedResourceNames names, Predicate<InstanceTask> isRemoved) {
    List<Action> actions = decision.decision().transition().actions();
    Map<Integer, InstanceTask> tasks = new TreeMap<>();
    InstanceTask.stopsAndDemotions(actions, names)
        .forEach((task, action) -> tasks.put(action.id(), task));
    List<FormerStopOrder> pairs = new ArrayList<>();
    tasks.forEach((start, first) -> {
      Set<Integer> seen = new HashSet<>(Set.of(start));
      Deque<Integer> open = new ArrayDeque<>();
      decision.order().forEachSuccessor(start, open::add);
      while (!open.isEmpty()) {
        int id = open.remove();
        if (seen.add(id) && STOPPING_TASKS.contains(actions.get(id - 1).task())) {
          InstanceTask next = tasks.get(id);
          if (next != null && (isRemoved.test(first) || isRemoved.test(next))) {
            pairs.add(new FormerStopOrder(first, next));
          }
          // A demotion may be needless, and then orders nothing.
          if (next == null || next.task() == Task.DEMOTE || !isRemoved.test(next)) {
            decision.order().forEachSuccessor(id, open::add);
          }
        }
      }
    });
    return pairs;
  }

  /**
   * Orders the stop of a resource whose constraints are unknown, in reverse of the node's starts.
   */
  public static void reverseStarts(NodeDraft node, String resource, List<String> started) {
    UnaryOperator<String> stop =
        name -> text(new InstanceTask(new Instance(name, node.name()), Task.STOP));
    int own = started.indexOf(resource);
    List<String> words = new ArrayList<>();
    for (int i = 0; i < started.size(); i++) {
      words.add(stop.apply(started.get(Math.max(i, own))));
      words.add(stop.apply(started.get(Math.min(i, own))));
    }
    node.setHistoryAttribute(resource, ATTRIBUTE, String.join(" ", words));
  }

  /** Copies the pairs of an erased history to the one that has replaced it. */
  public static void keep(ResourceHistory erased, NodeDraft node) {
    node.setHistoryAttribute(
        erased.resource(), ATTRIBUTE, erased.attributes().getOrDefault(ATTRIBUTE, ""));
  }

  public static boolean isStoredIn(ResourceHistory history) {
    return history.attributes().containsKey(ATTRIBUTE);
  }

  /** Returns the pairs that are stored in the history of a removed resource. */
  static List<FormerStopOrder> of(ResourceHistory history) {
    String[] words = history.attributes().getOrDefault(ATTRIBUTE, "").split(" ", -1);
    List<FormerStopOrder> pairs = new ArrayList<>();
    for (int i = 0; i + 6 <= words.length; i += 6) {
      pairs.add(new FormerStopOrder(parse(words, i), parse(words, i + 3)));
    }
    return pairs;
  }

  private static String text(InstanceTask each) {
    return each.task() + " " + each.instance().resource() + " " + each.instance().node();
  }

  private static InstanceTask parse(String[] words, int start) {
    return new InstanceTask(
        new Instance(words[start + 1], words[start + 2]), TaskName.of(words[start]));
  }
}
