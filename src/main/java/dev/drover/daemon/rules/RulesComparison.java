package dev.drover.daemon.rules;

import dev.drover.controller.TransitionPlanner;
import dev.drover.format.SpellingSuggestion;
import dev.drover.model.Role;
import dev.drover.model.plan.Action;
import dev.drover.model.plan.Action.ExecutorKind;
import dev.drover.model.plan.Decision;
import dev.drover.model.plan.Decision.ResourcePlacement;
import dev.drover.model.plan.TimedWaits.Wait;
import dev.drover.model.status.ClusterState;
import dev.drover.model.status.InstanceName;
import dev.drover.model.task.Task;
import dev.drover.scheduler.facts.FencingTopologyBuilder;
import dev.drover.simulator.forecast.Forecast;
import dev.drover.simulator.forecast.Forecaster;
import dev.drover.simulator.signer.chain.HandoverPreview;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Finds the decisions that new rules change: about the cluster as it is, and about the cluster
 * after the loss of each node. This is the quick preview of a rollback; {@code policy apply}
 * explores both policies in the command.
 */
public final class RulesComparison {
  /**
   * The changed decisions.
   *
   * @param text a line for each change, for people
   * @param isHarmful whether a service would stop or lose its promoted role, or a node would be
   *     fenced, or no longer be fenced, or be fenced by a device that does not exist
   */
  public record RulesChanges(String text, boolean isHarmful) {
    /** Adds why the built-in rules have taken the place of the current ones. */
    public RulesChanges afterFailure(String failure) {
      return new RulesChanges(
          "The current rules fail, so these are compared with the rules that take their place: %s%n%s"
              .formatted(failure, text),
          isHarmful);
    }
  }

  private static final String NOW = "now";

  private final Set<String> fencingDevices;
  private final int votes;
  private final List<String> lines = new ArrayList<>();
  private final List<String> notes = new ArrayList<>();
  private final Set<String> changesNow = new HashSet<>();
  private final Set<String> unknownDevices = new TreeSet<>();
  private boolean isHarmful;

  private RulesComparison(Set<String> fencingDevices, int votes) {
    this.votes = votes;
    this.fencingDevices = fencingDevices;
  }

  /** Decides by the present and by the new rules, and compares the decisions. */
  static RulesChanges compare(
      TransitionPlanner presentRules,
      TransitionPlanner newRules,
      ClusterState state,
      NodeLossRehearsal losses,
      Instant now) {
    RulesComparison comparison =
        new RulesComparison(
            FencingTopologyBuilder.devices(state.configuration(), now)
                .map(parsed -> parsed.device().id())
                .collect(Collectors.toSet()),
            losses.members().size());
    comparison.compare(NOW, presentRules, newRules, state, now);
    int omittedNodes =
        losses.forEachLoss(
            state,
            NodeLossRehearsal.TIME_FOR_WORKER_NODES,
            (node, stateAfterLoss) ->
                comparison.compare(
                    "if " + node + " fails", presentRules, newRules, stateAfterLoss, now));
    return comparison.changes(omittedNodes);
  }

  private RulesChanges changes(int omittedNodes) {
    String text =
        lines.isEmpty()
            ? "These rules make the same decisions as the current ones, now and if a node fails"
            : "These rules change what the cluster does:\n" + String.join("\n", lines);
    String omission =
        omittedNodes == 0
            ? ""
            : "\nNot simulated, because it takes too long: the loss of further worker nodes (%d)"
                .formatted(omittedNodes);
    return new RulesChanges(text + String.join("", notes) + omission, isHarmful);
  }

  private void compare(
      String situation,
      TransitionPlanner presentRules,
      TransitionPlanner newRules,
      ClusterState state,
      Instant now) {
    Forecaster presentForecaster = new Forecaster(presentRules, state, now, votes);
    Forecaster newForecaster = new Forecaster(newRules, state, now, votes);
    Decision present = presentForecaster.presentDecision();
    Decision proposed = newForecaster.presentDecision();
    Set<String> reported = compare(situation, present, proposed);
    compare(situation, presentForecaster.withoutObstacles(), newForecaster, reported);
    List<String> known = HandoverPreview.findObstacles(state, present, now);
    for (String obstacle : HandoverPreview.findObstacles(state, proposed, now)) {
      if (known.isEmpty()) {
        isHarmful = true;
        add(situation, obstacle);
      } else {
        notes.add("\nWith any rules, %s: %s".formatted(situation, obstacle));
      }
    }
  }

  private void compare(
      String situation, Forecast present, Forecaster newRules, Set<String> reported) {
    Forecast proposed = newRules.withoutObstacles();
    addWaits(situation, proposed, present, "waits");
    addWaits(situation, present, proposed, "no longer waits");
    if (!proposed.hasSettled()) {
      if (present.hasSettled()) {
        isHarmful = true;
        add(situation, "the cluster does not settle");
      }
      return;
    }
    Map<String, Map<String, Role>> formerRoles = present.roles();
    // A wait excuses only the services that run once it is over.
    Map<String, Map<String, Role>> rolesAfterWaits = newRules.afterLongWaits(proposed).roles();
    for (Map.Entry<String, Map<String, Role>> each : proposed.roles().entrySet()) {
      Map<String, Role> roles = each.getValue();
      Map<String, Role> former = formerRoles.getOrDefault(each.getKey(), Map.of());
      boolean isLost =
          losesRole(former, roles)
              && losesRole(former, rolesAfterWaits.getOrDefault(each.getKey(), Map.of()));
      boolean isUnreported = !reported.contains(each.getKey()) || (isLost && !isHarmful);
      if (!roles.equals(former) && isUnreported) {
        add(
            situation,
            "%s is %s instead of %s".formatted(each.getKey(), describe(roles), describe(former)));
      }
      isHarmful |= isLost;
    }
    newRules.findRivals(proposed).stream()
        .filter(rival -> reported.contains(rival.signer()))
        .forEach(rival -> add(situation, rival.describe()));
  }

  private static boolean losesRole(Map<String, Role> former, Map<String, Role> roles) {
    return roles.size() < former.size()
        || (former.containsValue(Role.PROMOTED) && !roles.containsValue(Role.PROMOTED));
  }

  /** Returns each wait as the first decision has it, because later ones may move its end. */
  private static Collection<Wait> waitsOf(Forecast forecast) {
    Map<Wait, Wait> waits = new LinkedHashMap<>();
    forecast.decisions().stream()
        .flatMap(decision -> decision.executionPolicy().timedWaits().waits().stream())
        .forEach(wait ->
            waits.putIfAbsent(
                new Wait(wait.resource(), wait.node(), Instant.EPOCH, wait.reason()), wait));
    return waits.values();
  }

  private void addWaits(String situation, Forecast with, Forecast without, String verb) {
    Collection<Wait> common = waitsOf(without);
    for (Wait wait : waitsOf(with)) {
      if (!common.contains(wait)) {
        String what =
            wait.resource() + " " + verb + (wait.node() == null ? "" : " for " + wait.node());
        add(situation, "%s until %s: %s".formatted(what, wait.until(), wait.reason()));
      }
    }
  }

  private static String describe(Map<String, Role> roles) {
    StringJoiner text = new StringJoiner(", ").setEmptyValue(Role.STOPPED.toString());
    roles.forEach((node, role) -> text.add(role + " on " + node));
    return text.toString();
  }

  /** Compares two decisions, and returns the primitives for which they differ. */
  private Set<String> compare(String situation, Decision present, Decision proposed) {
    Set<String> changed = new HashSet<>();
    Set<String> resources = new TreeSet<>(present.placements().keySet());
    resources.addAll(proposed.placements().keySet());
    Set<String> newlyStopped = stoppedResources(proposed);
    newlyStopped.removeAll(stoppedResources(present));
    for (String resource : resources) {
      String change =
          describeChange(
              present.placements().get(resource),
              proposed.placements().get(resource),
              newlyStopped.contains(resource));
      if (change != null) {
        changed.add(InstanceName.primitiveOf(resource));
        add(situation, resource + " " + change);
      }
    }
    Set<String> presentlyFenced = fencedNodes(present);
    Set<String> fenced = fencedNodes(proposed);
    for (String node : fenced) {
      if (!presentlyFenced.contains(node)) {
        isHarmful = true;
        add(situation, node + " is fenced");
      }
    }
    presentlyFenced.removeAll(fenced);
    isHarmful |= !presentlyFenced.isEmpty();
    presentlyFenced.forEach(node -> add(situation, node + " is not fenced"));
    proposed
        .executionPolicy()
        .fencingLevels()
        .keySet()
        .forEach(node -> addUnknownDevices(situation, node, present, proposed));
    return changed;
  }

  /** Adds the devices that only the new rules choose for a node, if they are not configured. */
  private void addUnknownDevices(
      String situation, String node, Decision present, Decision proposed) {
    Set<String> devices = chosenDevices(proposed, node);
    devices.removeAll(chosenDevices(present, node));
    devices.removeAll(fencingDevices);
    for (String device : devices) {
      String choice = "a fencing level of %s names `%s`".formatted(node, device);
      if (unknownDevices.add(choice)) {
        isHarmful = true;
        String suggestion =
            SpellingSuggestion.closest(device, fencingDevices)
                .map(" (did you mean `%s`?)"::formatted)
                .orElse("");
        add(situation, choice + ", which is not a fencing device" + suggestion);
      }
    }
  }

  private static Set<String> chosenDevices(Decision decision, String node) {
    return decision.executionPolicy().fencingLevels().getOrDefault(node, List.of()).stream()
        .flatMap(List::stream)
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /** Adds a change, unless it is the same already before any node fails. */
  private void add(String situation, String change) {
    if (situation.equals(NOW)) {
      changesNow.add(change);
    } else if (changesNow.contains(change)) {
      return;
    }
    lines.add("  " + situation + ": " + change);
  }

  /** Describes what changes for a resource; null if nothing does. */
  private @Nullable String describeChange(
      @Nullable ResourcePlacement present, @Nullable ResourcePlacement proposed, boolean stops) {
    String formerNode = activeNode(present);
    String nextNode = activeNode(proposed);
    if (nextNode == null) {
      if (formerNode == null) {
        return null;
      }
      isHarmful = true;
      String reason = proposed == null ? null : proposed.reason();
      return "does not run" + (reason == null ? "" : ": " + reason);
    }
    boolean wasPromoted = present != null && present.nextRole() == Role.PROMOTED;
    boolean isPromoted = proposed != null && proposed.nextRole() == Role.PROMOTED;
    isHarmful |= wasPromoted && !isPromoted;
    if (!nextNode.equals(formerNode)) {
      return "runs on "
          + nextNode
          + (formerNode == null ? "" : " instead of " + formerNode)
          + (wasPromoted && !isPromoted ? ", not promoted" : "");
    }
    if (wasPromoted != isPromoted) {
      return (isPromoted ? "is promoted on " : "is not promoted on ") + nextNode;
    }
    return stops ? "restarts on " + nextNode : null;
  }

  /** Returns the node on which a resource runs after a decision; null if there is none. */
  private static @Nullable String activeNode(@Nullable ResourcePlacement placement) {
    return placement == null || !placement.nextRole().isActive() ? null : placement.node();
  }

  private static Set<String> stoppedResources(Decision decision) {
    return decision.transition().executedActions().stream()
        .filter(action -> action.kind() == ExecutorKind.RESOURCE && action.task() == Task.STOP)
        .map(Action::resource)
        .filter(Objects::nonNull)
        .collect(Collectors.toCollection(TreeSet::new));
  }

  private static Set<String> fencedNodes(Decision decision) {
    return decision.transition().executedActions().stream()
        .filter(Forecast::isFencing)
        .map(Action::node)
        .filter(Objects::nonNull)
        .collect(Collectors.toCollection(TreeSet::new));
  }
}
