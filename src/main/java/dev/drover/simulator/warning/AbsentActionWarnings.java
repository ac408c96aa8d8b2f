package dev.drover.simulator.warning;

import dev.drover.model.Role;
import dev.drover.model.config.Configuration;
import dev.drover.model.config.ResourceConfig;
import dev.drover.model.config.SettingSet;
import dev.drover.simulator.StepReport;
import dev.drover.simulator.StepReport.AppliedEvent;
import dev.drover.simulator.cluster.SimulatedMachines;
import dev.drover.simulator.scenario.Expectation;
import dev.drover.simulator.scenario.Expectation.ActionPattern;
import dev.drover.simulator.scenario.Expectation.ActionPattern.ActionType;
import dev.drover.simulator.scenario.ScenarioEvent;
import dev.drover.simulator.scenario.ScenarioEvent.NodeEvent;
import dev.drover.simulator.scenario.ScenarioWarning;
import dev.drover.simulator.scenario.ScenarioWarning.Kind;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Finds actions that are absent from a step only because they were impossible in it. */
final class AbsentActionWarnings {
  private AbsentActionWarnings() {}

  static Optional<ScenarioWarning> find(ActionPattern action, PassedExpectation passed) {
    return switch (action.type()) {
      case FENCE -> findEarlierFencing(action, passed);
      case STOP ->
          findLoss(action, Role::isActive, passed)
              .or(() -> findEarlierEnd(action, Role::isActive, passed));
      case DEMOTE ->
          findLoss(action, Role.PROMOTED::equals, passed)
              .or(() -> findEarlierEnd(action, Role.PROMOTED::equals, passed));
      case MIGRATE ->
          findUnmigratable(action, passed).or(() -> findLoss(action, Role::isActive, passed));
      default -> Optional.empty();
    };
  }

  /** Finds a node that is still off after its fencing. */
  private static Optional<ScenarioWarning> findEarlierFencing(
      ActionPattern action, PassedExpectation passed) {
    ScenarioEvent boot = new NodeEvent.Boots(action.target());
    boolean isOff = false;
    for (StepReport step : passed.stepsSoFar()) {
      isOff |= !CompleteAction.find(action, step).isEmpty();
      isOff &= !hasEvent(step, boot);
    }
    return isOff ? warnOfEarlierStep(action, passed) : Optional.empty();
  }

  /** Finds a resource that has left a role in an earlier step, and has not had it since. */
  private static Optional<ScenarioWarning> findEarlierEnd(
      ActionPattern action, Predicate<Role> role, PassedExpectation passed) {
    StepReport step = passed.step();
    boolean hasEnded =
        findNodes(action, role, step.servicesBefore(), passed).isEmpty()
            && findNodes(action, role, step.servicesAfter(), passed).isEmpty()
            && passed.stepsSoFar().stream()
                .anyMatch(each -> !CompleteAction.find(action, each).isEmpty());
    return hasEnded ? warnOfEarlierStep(action, passed) : Optional.empty();
  }

  /** A scenario that expects the earlier action means that it is not repeated. */
  private static Optional<ScenarioWarning> warnOfEarlierStep(
      ActionPattern action, PassedExpectation passed) {
    if (passed.stepsSoFar().stream()
        .anyMatch(step -> expects(step, action.type(), action.target(), passed))) {
      return Optional.empty();
    }
    return Optional.of(
        passed
            .warn(
                Kind.OTHER_STEP,
                "`%s` happened in an earlier step, which this expectation does not cover"
                    .formatted(action.description()),
                "if you mean that it is not repeated, add to that step")
            .withStep(SuggestedSteps.happened(action)));
  }

  /** Finds a resource whose instances have all ended with their machines. */
  private static Optional<ScenarioWarning> findLoss(
      ActionPattern action, Predicate<Role> role, PassedExpectation passed) {
    StepReport step = passed.step();
    List<String> nodes = findNodes(action, role, step.servicesBefore(), passed);
    if (nodes.isEmpty()
        || !nodes.stream().allMatch(node -> isLost(node, step))
        || expectsRecovery(action, passed)
        || expectsFencingInstead(action, nodes.get(0), passed)) {
      return Optional.empty();
    }
    return Optional.of(
        passed
            .warn(
                Kind.CANNOT_FAIL,
                "%s ended with the loss of %s, which does not count as `%s`"
                    .formatted(action.target(), String.join(" and ", nodes), action.description()),
                "if you test that it recovers without this action, also expect its start or promotion; to check that it stayed, write")
            .withStep(
                SuggestedSteps.quote(action.target())
                    + " runs on "
                    + SuggestedSteps.quote(nodes.get(0))));
  }

  /** On a node that still has power, the cluster could have acted before it fenced. */
  private static boolean expectsFencingInstead(
      ActionPattern action, String node, PassedExpectation passed) {
    return (action.node() != null || !hasEvent(passed.step(), new NodeEvent.LosesPower(node)))
        && expects(passed.step(), ActionType.FENCE, node, passed);
  }

  private static boolean isLost(String node, StepReport step) {
    return hasEvent(step, new NodeEvent.LosesPower(node))
        || !CompleteAction.find(new ActionPattern(ActionType.FENCE, node, null), step).isEmpty();
  }

  private static Optional<ScenarioWarning> findUnmigratable(
      ActionPattern action, PassedExpectation passed) {
    if (mayMigrate(action.target(), passed.step().configuration())
        || expectsRecovery(action, passed)) {
      return Optional.empty();
    }
    return Optional.of(
        passed
            .warn(
                Kind.CANNOT_FAIL,
                action.target()
                    + " cannot migrate live, which needs an OCF agent and `allow-migrate`",
                "to check that it did not move, write")
            .withStep(SuggestedSteps.quote(action.target()) + " was not started"));
  }

  private static boolean mayMigrate(String name, Configuration configuration) {
    ResourceConfig resource = configuration.findResource(name).orElse(null);
    if (resource == null) {
      return true;
    }
    Stream<SettingSet> options =
        configuration.resources().stream()
            .filter(outermost -> outermost.selfAndDescendants().anyMatch(resource::equals))
            .flatMap(ResourceConfig::selfAndDescendants)
            .flatMap(part -> part.meta().stream());
    boolean hasOption =
        Stream.concat(options, configuration.resourceDefaults().stream())
            .anyMatch(set -> ResourceConfig.choosesMigration(set.values()));
    return resource
        .selfAndDescendants()
        .flatMap(part -> Stream.ofNullable(part.agent()))
        .anyMatch(
            agent -> agent.isRemoteConnection() || (hasOption && agent.standard().equals("ocf")));
  }

  /** A step that expects a new start does not claim that the resource was left alone. */
  private static boolean expectsRecovery(ActionPattern action, PassedExpectation passed) {
    return Stream.of(ActionType.START, ActionType.PROMOTE)
        .anyMatch(type -> expects(passed.step(), type, action.target(), passed));
  }

  private static boolean expects(
      StepReport step, ActionType type, String target, PassedExpectation passed) {
    return step.step().expectations().stream()
        .flatMap(AbsentActionWarnings::requiredActions)
        .anyMatch(each ->
            each.type() == type
                && !Collections.disjoint(passed.services(each.target()), passed.services(target)));
  }

  private static Stream<ActionPattern> requiredActions(Expectation expectation) {
    if (expectation instanceof Expectation.ActionDone done) {
      return Stream.of(done.action());
    } else if (expectation instanceof Expectation.ActionDoneInTime timed) {
      return Stream.concat(Stream.of(timed.action()), Stream.ofNullable(timed.after()));
    } else if (expectation instanceof Expectation.Stopped stopped) {
      return Stream.of(new ActionPattern(ActionType.STOP, stopped.resource(), null));
    }
    return expectation instanceof Expectation.ActionsInOrder order
        ? order.actions().stream()
        : Stream.empty();
  }

  private static boolean hasEvent(StepReport step, ScenarioEvent event) {
    return step.appliedEvents().stream().map(AppliedEvent::event).anyMatch(event::equals);
  }

  /** Returns the nodes that an action covers, and on which its resource has a role. */
  private static List<String> findNodes(
      ActionPattern action,
      Predicate<Role> role,
      Map<String, Map<String, Role>> running,
      PassedExpectation passed) {
    return passed.services(action.target()).stream()
        .flatMap(service -> SimulatedMachines.rolesByMachine(running, service).entrySet().stream())
        .filter(place -> role.test(place.getValue()))
        .map(Map.Entry::getKey)
        .filter(node -> action.node() == null || node.equals(action.node()))
        .distinct()
        .toList();
  }
}
