package dev.drover.simulator;

import dev.drover.model.Role;
import dev.drover.model.config.Configuration;
import dev.drover.model.fact.OrderPair;
import dev.drover.model.plan.ClusterAssessment;
import dev.drover.model.plan.Decision;
import dev.drover.model.status.ClusterState;
import dev.drover.simulator.cluster.PerformedAction;
import dev.drover.simulator.cluster.SimulatedMachines.StateChange;
import dev.drover.simulator.scenario.Expectation;
import dev.drover.simulator.scenario.Scenario.Step;
import dev.drover.simulator.scenario.ScenarioEvent;
import dev.drover.simulator.signer.ChainHistory;
import dev.drover.simulator.signer.SimulatedStep;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reports decisions, changes and checked expectations of one scenario step.
 *
 * @param startTime when the events of the step happened
 * @param endTime when the cluster became idle
 * @param appliedEvents the events of the step, in order
 * @param configuration the configuration at the end of the step
 * @param rounds all decisions, in the order in which they were made
 * @param views how each partition sees the cluster at the end of the step
 * @param stateChanges all changes of the running services, in order
 * @param servicesBefore the role of each service on each machine at the start of the step
 * @param servicesAfter the same at the end of the step
 * @param violations the safety rules that the cluster violated
 * @param errors errors in the plans, for example that they never end
 * @param notes other remarks about the step
 * @param chainHistory covers this step and all earlier ones
 */
public record StepReport(
    Step step,
    Instant startTime,
    Instant endTime,
    List<AppliedEvent> appliedEvents,
    Configuration configuration,
    List<DecisionRound> rounds,
    List<PartitionView> views,
    List<StateChange> stateChanges,
    Map<String, Map<String, Role>> servicesBefore,
    Map<String, Map<String, Role>> servicesAfter,
    List<ExpectationResult> expectationResults,
    List<String> violations,
    List<String> errors,
    List<String> notes,
    ChainHistory chainHistory,
    StepTrace trace)
    implements SimulatedStep {

  /** Records when an event happened. */
  public record AppliedEvent(Instant time, ScenarioEvent event) {}

  /**
   * How a partition sees the cluster.
   *
   * @param members the nodes of the partition
   * @param decision what the partition decides at the end of the step
   */
  public record PartitionView(List<String> members, ClusterState state, Decision decision) {
    public ClusterAssessment assessment() {
      return decision.assessment();
    }
  }

  /** Returns whether all expectations pass, without any violation or error. */
  public boolean holds() {
    return violations.isEmpty()
        && errors.isEmpty()
        && expectationResults.stream().allMatch(ExpectationResult::holds);
  }

  /** Returns all actions, in the order in which they ended. */
  public List<PerformedAction> performedActions() {
    return rounds.stream()
        .flatMap(round -> round.performedActions().stream())
        .sorted(Comparator.comparing(PerformedAction::endTime))
        .toList();
  }

  /** Returns the services of each machine at a time during the step. */
  public Map<String, Map<String, Role>> servicesAt(Instant time) {
    Map<String, Map<String, Role>> running = servicesBefore;
    for (StateChange change : stateChanges) {
      running = change.time().isAfter(time) ? running : change.runningServices();
    }
    return running;
  }

  /**
   * One decision of a partition, and the actions that followed.
   *
   * @param members the nodes of the partition
   * @param time when the partition decided
   * @param configuredOrders the order constraints at that time
   * @param looseGroups the groups whose members need not share a node
   * @param performedActions the actions that were started, including pseudo actions, in the order
   *     in which they ended
   */
  public record DecisionRound(
      List<String> members,
      Instant time,
      Decision decision,
      List<OrderPair> configuredOrders,
      Set<String> looseGroups,
      List<PerformedAction> performedActions) {}

  /**
   * States whether an expectation passes.
   *
   * @param actual what is true instead, as a sentence without a full stop; null if the expectation
   *     holds
   */
  public record ExpectationResult(Expectation expectation, @Nullable String actual) {
    public boolean holds() {
      return actual == null;
    }
  }

  @Override
  public Stream<Decision> madeDecisions() {
    return rounds.stream().map(DecisionRound::decision);
  }

  @Override
  public Stream<Decision> finalDecisions() {
    return views.stream().map(PartitionView::decision);
  }
}
