package dev.drover.simulator;

import dev.drover.model.NodeKind;
import dev.drover.model.config.RemoteNodes;
import dev.drover.model.plan.Decision;
import dev.drover.model.task.Task;
import dev.drover.simulator.scenario.Expectation;
import dev.drover.simulator.scenario.Expectation.ActionPattern;
import dev.drover.simulator.scenario.Scenario;
import dev.drover.simulator.scenario.ScenarioEvent;
import dev.drover.simulator.scenario.ScenarioEvent.AgentEvent;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Chooses how remote and guest nodes are simulated. They are worker nodes, as in a running cluster,
 * unless a scenario describes what only the connections of Pacemaker can do.
 */
final class ConnectionModel {
  private ConnectionModel() {}

  /**
   * Whether the nodes of a scenario can run as worker nodes.
   *
   * @param start the decision before the first step
   */
  static boolean hasWorkerNodes(Scenario scenario, Decision start) {
    Set<String> names = RemoteNodes.of(scenario.cluster().configuration()).kinds().keySet();
    boolean isNew =
        scenario.cluster().status().nodes().stream().allMatch(node -> node.history().isEmpty());
    return !names.isEmpty()
        && !scenario.usesConnections()
        && startsSettled(start, names, isNew)
        && !involvesConnections(scenario, names);
  }

  /** Returns whether nothing stops at first, and each node that is no member can be a worker. */
  private static boolean startsSettled(Decision start, Set<String> names, boolean isNew) {
    return start.assessment().nodes().stream()
            .filter(node -> node.kind() != NodeKind.MEMBER)
            .allMatch(node -> names.contains(node.name()) && (isNew || node.online()))
        && start.transition().executedActions().stream()
            .noneMatch(each -> each.task() == Task.STOP);
  }

  /** Returns whether a scenario expects an action of a connection, or has an event for one. */
  private static boolean involvesConnections(Scenario scenario, Set<String> names) {
    boolean expectsAction =
        scenario
            .allExpectations()
            .flatMap(ConnectionModel::expectedActions)
            .anyMatch(each -> !each.type().targetsNode() && names.contains(each.target()));
    return expectsAction
        || scenario.steps().stream()
            .flatMap(step -> step.events().stream())
            .anyMatch(event -> affects(event, names));
  }

  private static Stream<ActionPattern> expectedActions(Expectation expectation) {
    if (expectation instanceof Expectation.ActionsInOrder order) {
      return order.actions().stream();
    } else if (expectation instanceof Expectation.ActionDoneInTime timed) {
      return Stream.of(timed.action());
    }
    return expectation instanceof Expectation.ActionDone done
        ? Stream.of(done.action())
        : Stream.empty();
  }

  private static boolean affects(ScenarioEvent event, Set<String> connections) {
    return event instanceof ScenarioEvent.During during
        ? during.events().stream().anyMatch(each -> affects(each, connections))
        : event instanceof AgentEvent fault && connections.contains(fault.resource());
  }
}
