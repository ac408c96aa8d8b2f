package dev.drover.simulator.warning;

import dev.drover.controller.transition.FencingEffects;
import dev.drover.model.Role;
import dev.drover.simulator.PerformedActionLog;
import dev.drover.simulator.StepReport;
import dev.drover.simulator.cluster.PerformedAction;
import dev.drover.simulator.cluster.ServiceNames;
import dev.drover.simulator.cluster.SimulatedMachines;
import dev.drover.simulator.scenario.Expectation.ActionPattern;
import dev.drover.simulator.scenario.Expectation.ActionPattern.ActionType;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * An action of a scenario by its strict reading: a group has started or stopped only when all its
 * members have, and an unfencing is no fencing.
 *
 * @param parts the successful actions that belong to it, at least one
 */
record CompleteAction(List<PerformedAction> parts) {
  Instant firstStart() {
    return parts.stream().map(PerformedAction::startTime).min(Instant::compareTo).orElseThrow();
  }

  Instant lastStart() {
    return parts.stream().map(PerformedAction::startTime).max(Instant::compareTo).orElseThrow();
  }

  Instant end() {
    return parts.stream().map(PerformedAction::endTime).max(Instant::compareTo).orElseThrow();
  }

  /** Returns the attempts that match a pattern, whether or not they succeeded. */
  static List<PerformedAction> attempts(ActionPattern pattern, StepReport step) {
    return new PerformedActionLog(step)
        .find(pattern).stream()
            .filter(each ->
                pattern.type() != ActionType.FENCE || !FencingEffects.isUnfencing(each.action()))
            .toList();
  }

  /** Returns each completion of an action in a step, in the order in which they ended. */
  static List<CompleteAction> find(ActionPattern pattern, StepReport step) {
    List<CompleteAction> complete = new ArrayList<>();
    List<PerformedAction> open = new ArrayList<>();
    for (PerformedAction action : attempts(pattern, step)) {
      if (!action.succeeded()) {
        continue;
      }
      // Each instance of a cloned group is complete by itself.
      boolean isCloned =
          !ServiceNames.isSingleInstance(
              step.configuration(), Objects.toString(action.service(), ""));
      String node = isCloned ? action.action().node() : pattern.node();
      Predicate<PerformedAction> isPart = each -> node == null || node.equals(each.action().node());
      open.removeIf(isPart.and(each -> Objects.equals(each.service(), action.service())));
      open.add(action);
      CompleteAction candidate = new CompleteAction(open.stream().filter(isPart).toList());
      if (candidate
          .findMissingMember(new ActionPattern(pattern.type(), pattern.target(), node), step)
          .isEmpty()) {
        complete.add(candidate);
        open.removeIf(isPart);
      }
    }
    return complete;
  }

  /**
   * Returns a member of a group that has not reached the action's result at the end of the parts.
   */
  Optional<String> findMissingMember(ActionPattern pattern, StepReport step) {
    List<String> members =
        ServiceNames.primitivesOf(step.configuration(), pattern.target()).toList();
    if (pattern.type().targetsNode() || members.size() == 1) {
      return Optional.empty();
    }
    return members.stream().filter(member -> !hasResult(member, pattern, step)).findFirst();
  }

  private boolean hasResult(String member, ActionPattern pattern, StepReport step) {
    List<Role> roles =
        SimulatedMachines.rolesByMachine(step.servicesAt(end()), member).entrySet().stream()
            .filter(place -> pattern.node() == null || place.getKey().equals(pattern.node()))
            .map(Map.Entry::getValue)
            .toList();
    return switch (pattern.type()) {
      case START -> !roles.isEmpty();
      case STOP -> roles.isEmpty() || (pattern.node() == null && hasPartFor(member));
      case PROMOTE -> roles.contains(Role.PROMOTED);
      case DEMOTE -> !roles.contains(Role.PROMOTED);
      default -> hasPartFor(member);
    };
  }

  private boolean hasPartFor(String member) {
    return parts.stream()
        .flatMap(part -> Stream.ofNullable(part.service()))
        .anyMatch(service -> ServiceNames.isInstanceOf(service, member));
  }
}
