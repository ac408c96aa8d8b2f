package dev.drover.simulator.preview;

import dev.drover.controller.transition.ActionRecorder;
import dev.drover.controller.transition.OperationEffects.FailureCounter;
import dev.drover.controller.transition.PacemakerActionOrder;
import dev.drover.controller.transition.Transition;
import dev.drover.model.plan.Action;
import dev.drover.model.plan.Action.ExecutedAction;
import dev.drover.model.plan.Action.ExecutorKind;
import dev.drover.model.plan.Decision;
import dev.drover.model.status.ClusterState;
import dev.drover.model.status.NodeState;
import dev.drover.model.status.OperationResult;
import dev.drover.model.task.Task;
import dev.drover.simulator.preview.StatusInjections.InjectedResult;
import dev.drover.state.StatusDraft;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Carries out one transition with every action ending at once. As in Pacemaker's simulator, cluster
 * actions and unfencing do not change the state, so that the reports of both can be compared.
 */
public final class TransitionPreview {
  /**
   * The result of a transition.
   *
   * @param executed the actions in the order in which they were carried out
   * @param stateAfter the resulting cluster state
   * @param transitionState {@link Transition.State#COMPLETE} if all actions succeeded
   */
  public record Result(
      List<ExecutedAction> executed, ClusterState stateAfter, Transition.State transitionState) {}

  private final Decision decision;
  private final List<InjectedResult> failures;
  private final Instant now;
  private final StatusDraft status;
  private final ActionRecorder recorder;
  private final List<String> sessions;

  private TransitionPreview(
      ClusterState state, Decision decision, List<InjectedResult> failures, Instant now) {
    this.decision = decision;
    this.failures = failures;
    this.now = now;
    sessions =
        state.status().nodes().stream()
            .filter(n -> n.session() != null)
            .map(NodeState::name)
            .toList();
    status = new StatusDraft(state);
    recorder = new ActionRecorder(decision);
  }

  /**
   * Carries out the transition of a decision.
   *
   * @param failures the operations that fail, with their results
   * @param now the time of all actions
   */
  public static Result create(
      ClusterState state, Decision decision, List<InjectedResult> failures, Instant now) {
    return new TransitionPreview(state, decision, failures, now).run();
  }

  private Result run() {
    List<Action> order = PacemakerActionOrder.of(decision.assessment(), decision.transition());
    Transition transition =
        new Transition(decision.transition(), order, decision.executionPolicy().lastTasks());
    List<ExecutedAction> executed = new ArrayList<>();
    for (Optional<Action> next = startNext(transition);
        next.isPresent();
        next = startNext(transition)) {
      ExecutedAction result = execute(next.get());
      executed.add(result);
      transition.finish(next.get(), !result.failed());
    }
    return new Result(List.copyOf(executed), status.toState(), transition.state());
  }

  /**
   * Returns the next action. No limit on parallel actions applies, because every action ends at
   * once.
   */
  private static Optional<Action> startNext(Transition transition) {
    return transition.startNext(action -> true);
  }

  private ExecutedAction execute(Action action) {
    String resource = action.resource();
    String node = action.node();
    if (action.kind() == ExecutorKind.RESOURCE && resource != null && node != null) {
      return executeWithInjectedResult(action, resource, node);
    }
    if (action.kind() == ExecutorKind.FENCE) {
      recorder.recordFencing(status, action);
    }
    return ExecutedAction.done(action, 0);
  }

  private ExecutedAction executeWithInjectedResult(Action action, String resource, String node) {
    String agentName = recorder.names().agentName(resource);
    Optional<InjectedResult> failure =
        failures.stream()
            .filter(f ->
                f.matches(resource, action.task(), action.intervalMs(), node)
                    || f.matches(agentName, action.task(), action.intervalMs(), node))
            .findFirst();
    failure.ifPresent(f ->
        FailureCounter.count(
            status.node(node),
            f.resource(),
            action.task(),
            action.intervalMs(),
            f.exitCode(),
            decision.executionPolicy().fatalTasks().contains(action.task()),
            now));
    int exitCode = failure.map(InjectedResult::exitCode).orElse(recorder.expectedRc(action));
    recorder.record(status, action, OperationResult.exited(exitCode), now);
    if (action.task() == Task.START && failure.isEmpty() && sessions.contains(resource)) {
      status.node(resource).markConnected();
    }
    return new ExecutedAction(action, failure.isPresent(), exitCode);
  }
}
