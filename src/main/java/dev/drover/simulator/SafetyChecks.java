package dev.drover.simulator;

import dev.drover.model.Role;
import dev.drover.model.config.SafeToRunTwice;
import dev.drover.model.fact.ValueParser;
import dev.drover.model.plan.Action;
import dev.drover.model.plan.Action.ExecutorKind;
import dev.drover.model.status.InstanceName;
import dev.drover.model.task.Task;
import dev.drover.model.task.TaskName;
import dev.drover.simulator.StepReport.DecisionRound;
import dev.drover.simulator.cluster.PerformedAction;
import dev.drover.simulator.cluster.ServiceNames;
import dev.drover.simulator.cluster.SimulatedMachines;
import dev.drover.simulator.cluster.SimulatedMachines.StateChange;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * Checks that the cluster makes no resource active twice, promotes no more instances than allowed,
 * splits no group, keeps mandatory orders, respects quorum, sends post-notifications, and starts
 * nothing on a node that it considers unclean. A remote node is clean as soon as the connection
 * resource with its name has started. Violations by operators or broken agents are not reported,
 * nor are second copies in a pair whose services are all {@link SafeToRunTwice}.
 */
final class SafetyChecks {
  private static final Set<TaskName> STARTING_TASKS =
      Set.of(Task.START, Task.PROMOTE, Task.MIGRATE_TO, Task.MIGRATE_FROM);

  private SafetyChecks() {}

  /** Describes each violation in a sentence. */
  static List<String> findViolations(StepReport step) {
    return find(step).stream().map(Violation::text).toList();
  }

  static List<Violation> find(StepReport step) {
    List<Violation> violations = new ArrayList<>();
    Map<String, Map<String, Role>> servicesBefore = step.servicesBefore();
    Map<String, Long> promotionLimits = promotionLimits(step);
    boolean mayRunTwice = SafeToRunTwice.permitsTakeover(step.configuration());
    for (StateChange stateChange : step.stateChanges()) {
      if (stateChange.byCluster()) {
        if (!mayRunTwice) {
          findActiveTwice(step, servicesBefore, stateChange, violations);
        }
        findPromotedTooOften(promotionLimits, servicesBefore, stateChange, violations);
      }
      servicesBefore = stateChange.runningServices();
    }
    for (DecisionRound round : step.rounds()) {
      findStartsOnUncleanNodes(step, round, violations);
    }
    violations.addAll(SplitGroupCheck.findViolations(step));
    violations.addAll(OrderCheck.findViolations(step));
    violations.addAll(QuorumCheck.findViolations(step));
    if (step.errors().isEmpty()) {
      // A step that was cut off may still owe notifications.
      violations.addAll(NotificationCheck.findViolations(step));
    }
    return List.copyOf(violations);
  }

  /** Returns {@code promoted-max} of each primitive that was promoted, as its agent was told. */
  private static Map<String, Long> promotionLimits(StepReport step) {
    Map<String, Long> limits = new HashMap<>();
    for (PerformedAction performed : step.performedActions()) {
      String limit = performed.meta().get("promoted-max");
      String service = performed.service();
      if (limit != null && service != null && performed.action().task() == Task.PROMOTE) {
        limits.merge(InstanceName.primitiveOf(service), ValueParser.parseLong(limit, 1), Math::max);
      }
    }
    return limits;
  }

  private static void findPromotedTooOften(
      Map<String, Long> limits,
      Map<String, Map<String, Role>> servicesBefore,
      StateChange stateChange,
      List<Violation> violations) {
    for (Map.Entry<String, Long> limit : limits.entrySet()) {
      String service = limit.getKey();
      if (!stateChange.concerns(service)) {
        continue;
      }
      List<String> promoted = promotedOn(stateChange.runningServices(), service);
      if (promoted.size()
          > Math.max(limit.getValue(), promotedOn(servicesBefore, service).size())) {
        String nodes = String.join(" and ", promoted);
        String text =
            "after %s %s is promoted on %s, although promoted-max is %d"
                .formatted(stateChange.cause(), service, nodes, limit.getValue());
        violations.add(Violation.ofResource(Violation.Kind.PROMOTED_TOO_OFTEN, service, text));
      }
    }
  }

  /** Returns the machine of each promoted instance of a primitive. */
  private static List<String> promotedOn(Map<String, Map<String, Role>> running, String primitive) {
    List<String> machines = new ArrayList<>();
    running.forEach((machine, services) ->
        services.forEach((service, role) -> {
          if (role == Role.PROMOTED && InstanceName.primitiveOf(service).equals(primitive)) {
            machines.add(machine);
          }
        }));
    return machines;
  }

  private static void findActiveTwice(
      StepReport step,
      Map<String, Map<String, Role>> servicesBefore,
      StateChange stateChange,
      List<Violation> violations) {
    Map<String, Map<String, Role>> running = stateChange.runningServices();
    Set<String> services = new LinkedHashSet<>();
    for (Map<String, Role> onMachine : running.values()) {
      onMachine.keySet().stream().filter(stateChange::concerns).forEach(services::add);
    }
    for (String service : services) {
      Map<String, Role> roles = SimulatedMachines.rolesByMachine(running, service);
      if (roles.size() > 1
          && ServiceNames.isSingleInstance(step.configuration(), service)
          && roles.size() > SimulatedMachines.rolesByMachine(servicesBefore, service).size()) {
        String text =
            "after " + stateChange.cause() + " " + SimulatedMachines.describe(service, roles);
        violations.add(Violation.ofResource(Violation.Kind.ACTIVE_TWICE, service, text));
      }
    }
  }

  private static void findStartsOnUncleanNodes(
      StepReport step, DecisionRound round, List<Violation> violations) {
    Set<String> unclean = Set.copyOf(round.decision().assessment().uncleanNodes());
    for (PerformedAction performed : round.performedActions()) {
      Action action = performed.action();
      if (action.kind() == ExecutorKind.RESOURCE
          && STARTING_TASKS.contains(action.task())
          && unclean.contains(action.node())
          && !wasConnectedBefore(step, round, performed)) {
        violations.add(
            Violation.ofResource(
                Violation.Kind.START_ON_UNCLEAN_NODE,
                action.resource(),
                "%s although %s is unclean"
                    .formatted(PerformedActionLog.describe(performed), action.node())));
      }
    }
  }

  /** Whether the connection has started since the decision, possibly for an earlier one. */
  private static boolean wasConnectedBefore(
      StepReport step, DecisionRound round, PerformedAction start) {
    String node = start.action().node();
    return step.performedActions().stream()
        .filter(performed -> !performed.endTime().isBefore(round.time()))
        .filter(
            performed -> performed.succeeded() && !performed.endTime().isAfter(start.startTime()))
        .map(PerformedAction::action)
        .anyMatch(action -> action.task() == Task.START && Objects.equals(action.resource(), node));
  }
}
