package dev.drover.model.plan;

import dev.drover.model.Role;
import dev.drover.model.Score;
import dev.drover.model.fact.Colocation;
import dev.drover.model.fact.OrderPair;
import dev.drover.model.status.NotificationRound.Instance;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Holds what the rules concluded from a cluster state.
 *
 * @param placements the next node and role of each primitive, by resource name
 * @param transition the actions and their order
 * @param executionPolicy the limits and timeouts of the transition
 * @param scores the scores during the placement
 * @param derivations the rules and facts behind each derived fact; empty unless requested
 * @param explanation answers why a resource runs where it does, or not at all
 * @param checks finds dangers in the configuration, on demand
 */
public record Decision(
    ClusterAssessment assessment,
    Map<String, ResourcePlacement> placements,
    TransitionGraph transition,
    ExecutionPolicy executionPolicy,
    List<AllocationScore> scores,
    List<Derivation> derivations,
    DecisionExplanation explanation,
    ConfigurationChecks checks) {

  /** Returns a copy with derivations. */
  public Decision withDerivations(List<Derivation> other) {
    return new Decision(
        assessment, placements, transition, executionPolicy, scores, other, explanation, checks);
  }

  /** Returns a copy with an explanation. */
  public Decision withExplanation(DecisionExplanation other) {
    return new Decision(
        assessment, placements, transition, executionPolicy, scores, derivations, other, checks);
  }

  /** Returns a copy with checks. */
  public Decision withChecks(ConfigurationChecks other) {
    return new Decision(
        assessment,
        placements,
        transition,
        executionPolicy,
        scores,
        derivations,
        explanation,
        other);
  }

  /** Returns a copy with another policy for carrying it out. */
  public Decision withExecutionPolicy(ExecutionPolicy other) {
    return new Decision(
        assessment, placements, transition, other, scores, derivations, explanation, checks);
  }

  /**
   * States a primitive's next node and role, or why it is placed nowhere.
   *
   * @param node the name of the next node; null if there is none
   * @param reason why the primitive cannot run anywhere; null if no rule gives a reason
   */
  public record ResourcePlacement(
      String resource, Role nextRole, @Nullable String node, @Nullable String reason) {}

  /**
   * Records one score at the moment a resource was placed.
   *
   * @param step {@link #PLACEMENT} or {@link #PROMOTION}
   * @param node the name of the node; empty for the promotion score of an instance without a node
   */
  public record AllocationScore(String step, String resource, String node, Score score) {
    /** The step that chooses the node of a primitive. */
    public static final String PLACEMENT = "placement";

    /** The step that determines the promotion score of an instance. */
    public static final String PROMOTION = "promotion score";
  }

  /**
   * Records which rule derived a fact, and from which facts.
   *
   * @param fact the derived fact as text
   * @param rule the name of the rule
   * @param sourceFacts the facts that the rule matched, as text
   */
  public record Derivation(String fact, String rule, List<String> sourceFacts) {}

  /**
   * Holds a decision together with the agent calls that carry it out.
   *
   * @param agentCalls the call of each executed resource action, by the number of the action
   * @param order the order of all actions, executed or not
   * @param notifyCalls the call of each active instance that is owed a post-notification, without
   *     the variables of the notification
   * @param configuredOrders the order constraints, with sets and tags resolved
   * @param configuredColocations the colocation constraints, likewise
   * @param orderedClones the clones whose instances start, stop and change roles one at a time
   * @param looseGroups the groups whose members need not share a node
   */
  public record ExecutableDecision(
      Decision decision,
      Map<Integer, PlannedAgentCall> agentCalls,
      ActionOrder order,
      Map<Instance, PlannedAgentCall> notifyCalls,
      List<OrderPair> configuredOrders,
      List<Colocation> configuredColocations,
      Set<String> orderedClones,
      Set<String> looseGroups) {

    /** Returns a copy with another form of the same decision, such as one with derivations. */
    public ExecutableDecision withDecision(Decision sameDecision) {
      return new ExecutableDecision(
          sameDecision,
          agentCalls,
          order,
          notifyCalls,
          configuredOrders,
          configuredColocations,
          orderedClones,
          looseGroups);
    }
  }
}
