package dev.drover.simulator.exploration;

import dev.drover.controller.transition.FencingEffects;
import dev.drover.model.config.Configuration;
import dev.drover.model.config.FencingTargetOptions;
import dev.drover.model.plan.Action;
import dev.drover.simulator.StepReport;
import dev.drover.simulator.StepReport.DecisionRound;
import dev.drover.simulator.cluster.PerformedAction;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * How a node was fenced.
 *
 * @param action such as {@code reboot}; empty if the node has lost a race
 * @param levels the devices of each level that rules have chosen; empty if the configuration
 *     decides
 * @param unknownDevices those of them that are not configured
 */
record Fencing(String action, List<List<String>> levels, List<String> unknownDevices) {
  private static final Fencing LOST_RACE = new Fencing("", List.of(), List.of());

  /** Finds the first successful fencing of each of the fenced nodes. */
  static Map<String, Fencing> byNode(List<String> fenced, List<StepReport> steps) {
    Map<String, Fencing> fencings = new TreeMap<>();
    for (StepReport step : steps) {
      for (DecisionRound round : step.rounds()) {
        for (PerformedAction performed : round.performedActions()) {
          Action action = performed.action();
          String node = action.node();
          if (node != null && performed.succeeded() && isFencing(action)) {
            fencings.putIfAbsent(node, of(action, node, round, step.configuration()));
          }
        }
      }
    }
    fenced.forEach(node -> fencings.putIfAbsent(node, LOST_RACE));
    return fencings;
  }

  static boolean isFencing(Action action) {
    return action.kind() == Action.ExecutorKind.FENCE && !FencingEffects.isUnfencing(action);
  }

  private static Fencing of(
      Action action, String node, DecisionRound round, Configuration configuration) {
    List<List<String>> levels =
        round.decision().executionPolicy().fencingLevels().getOrDefault(node, List.of());
    List<String> devices =
        FencingTargetOptions.allOf(configuration).stream().map(FencingTargetOptions::id).toList();
    List<String> unknown =
        levels.stream()
            .flatMap(List::stream)
            .filter(device -> !devices.contains(device) && !configuration.isWatchdog(device))
            .toList();
    return new Fencing(action.parameters().getOrDefault("stonith_action", ""), levels, unknown);
  }

  /** Whether both fencings are known to be carried out in different ways. */
  boolean differsFrom(Fencing other) {
    return !equals(other) && !equals(LOST_RACE) && !other.equals(LOST_RACE);
  }

  String description() {
    String devices =
        levels.stream()
            .map(level -> String.join(" and ", level))
            .collect(Collectors.joining(", or else "));
    return "is fenced with `%s`%s%s"
        .formatted(
            action,
            devices.isEmpty() ? "" : " by " + devices,
            unknownDevices.isEmpty()
                ? ""
                : ", but no device is named " + String.join(" or ", unknownDevices));
  }
}
