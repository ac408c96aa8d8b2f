package dev.drover.simulator.preview;

import dev.drover.model.plan.ClusterAssessment;
import dev.drover.model.plan.Decision;
import dev.drover.model.plan.StoppedResource;
import dev.drover.model.status.ClusterState;
import dev.drover.simulator.preview.StatusInjections.InjectedResult;
import dev.drover.simulator.preview.StatusInjections.UnknownNameException;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Holds one decision on a cluster state and the state that would result.
 *
 * @param assessmentBefore the assessment of the reported state
 * @param modifications a line for each injected change
 * @param state the state after the injected changes, on which the decision is based
 * @param preview the result of the simulated transition; null if it was not requested
 * @param decisionAfter the next decision, after the transition; null if it was not requested
 */
public record SimulatedDecision(
    ClusterAssessment assessmentBefore,
    List<String> modifications,
    ClusterState state,
    Decision decision,
    TransitionPreview.@Nullable Result preview,
    @Nullable Decision decisionAfter) {
  /** Returns the assessment after the transition; null if it was not requested. */
  public @Nullable ClusterAssessment assessmentAfter() {
    return decisionAfter == null ? null : decisionAfter.assessment();
  }

  /** Returns why resources do not run in the end that should. */
  public List<StoppedResource> stoppedResources() {
    return (decisionAfter == null ? decision : decisionAfter).explanation().stoppedResources();
  }

  /**
   * Injects changes, decides, and simulates the transition if requested.
   *
   * @param failures the operations that fail during the transition
   * @param carryOut whether to simulate the transition
   * @throws UnknownNameException if a change names an unknown node or resource
   */
  public static SimulatedDecision simulate(
      DecisionFunction decisionFunction,
      ClusterState reportedState,
      StatusInjections injections,
      List<InjectedResult> failures,
      Instant now,
      boolean carryOut)
      throws UnknownNameException {
    Decision decision = decisionFunction.decide(reportedState, now);
    ClusterAssessment assessmentBefore = decision.assessment();
    StatusInjections.InjectionResult applied =
        new StatusInjections.InjectionResult(reportedState, List.of());
    if (!injections.isEmpty()) {
      applied =
          injections.applyTo(
              reportedState, assessmentBefore, decision.executionPolicy().fatalTasks(), now);
      decision = decisionFunction.decide(applied.state(), now);
    }

    TransitionPreview.Result preview =
        carryOut ? TransitionPreview.create(applied.state(), decision, failures, now) : null;
    Decision decisionAfter =
        preview == null ? null : decisionFunction.decide(preview.stateAfter(), now);
    return new SimulatedDecision(
        assessmentBefore,
        applied.modifications(),
        applied.state(),
        decision,
        preview,
        decisionAfter);
  }
}
