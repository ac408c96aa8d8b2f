package dev.drover.scheduler;

import static dev.drover.rules.source.StageNames.ACT;
import static dev.drover.rules.source.StageNames.ASSESS;
import static dev.drover.rules.source.StageNames.EXECUTE;
import static dev.drover.rules.source.StageNames.FENCE;
import static dev.drover.rules.source.StageNames.ORDER;
import static dev.drover.rules.source.StageNames.PLACE;
import static dev.drover.rules.source.StageNames.SCORE;

import dev.drover.model.fact.CloneOptions;
import dev.drover.model.fact.Colocation;
import dev.drover.model.fact.HeldWithoutFencing;
import dev.drover.model.fact.OrderPair;
import dev.drover.model.fact.Placed;
import dev.drover.model.fact.Priority;
import dev.drover.model.fact.RoleAfterOutcome;
import dev.drover.model.plan.ActionOrder;
import dev.drover.model.plan.ClusterAssessment;
import dev.drover.model.plan.ConfigurationChecks;
import dev.drover.model.plan.Decision;
import dev.drover.model.plan.Decision.ExecutableDecision;
import dev.drover.model.plan.Decision.ResourcePlacement;
import dev.drover.model.plan.DecisionExplanation;
import dev.drover.model.plan.ExecutionPolicy;
import dev.drover.model.plan.FencingDeviceAccess;
import dev.drover.model.status.ClusterState;
import dev.drover.rules.Conclusion;
import dev.drover.rules.RuleEngine;
import dev.drover.rules.RuleSession;
import dev.drover.rules.source.InvalidRulesException;
import dev.drover.rules.source.InvalidRulesException.RuleProblem;
import dev.drover.rules.source.RuleCatalogue;
import dev.drover.scheduler.actions.ActionPlanner;
import dev.drover.scheduler.actions.PlannedAgentCallBuilder;
import dev.drover.scheduler.actions.PlanningInput;
import dev.drover.scheduler.assessment.AssessmentBuilder;
import dev.drover.scheduler.assessment.EvaluatedHistories;
import dev.drover.scheduler.assessment.ResourceStateBuilder;
import dev.drover.scheduler.explanation.DecisionTracer;
import dev.drover.scheduler.explanation.DecisionTracer.DecisionTrace;
import dev.drover.scheduler.explanation.OnDemandExplanation;
import dev.drover.scheduler.facts.DecisionInput;
import dev.drover.scheduler.facts.MemoryFacts;
import dev.drover.scheduler.facts.MissingDigests;
import dev.drover.scheduler.facts.NodeTable;
import dev.drover.scheduler.facts.OptionDefaults;
import dev.drover.scheduler.placement.CapacityAmounts;
import dev.drover.scheduler.placement.PlacementInputBuilder;
import dev.drover.scheduler.placement.ResourcePlacer.PlacementResult;
import dev.drover.scheduler.placement.ScoreHistory;
import dev.drover.scheduler.placement.UtilizationFacts;
import dev.drover.scheduler.resources.Placement;
import dev.drover.scheduler.resources.PrimitiveState;
import dev.drover.scheduler.resources.ScheduledResource;
import dev.drover.scheduler.resources.ValuesByResource;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Decides what to do from the cluster state, the rules and the clock.
 *
 * <p>The rules run stage by stage. Between the stages, Java code evaluates operation histories,
 * places resources and orders actions. The result depends on nothing but the arguments. Instances
 * are thread-safe.
 */
public final class Scheduler {
  private final RuleEngine rules;
  private final OptionDefaults defaults;

  /**
   * Creates a scheduler for one set of rules.
   *
   * @param defaults the values of options that are not configured
   */
  public Scheduler(RuleEngine rules, OptionDefaults defaults) {
    this.rules = rules;
    this.defaults = defaults;
  }

  /** Returns whether an operator has written or changed rules, so that they may never end. */
  public boolean hasOwnRules() {
    return !rules.isPackaged();
  }

  /** Decides what to do. */
  public Decision decide(ClusterState state, Instant now) {
    return decide(state, now, Detail.SCORES, (stages, decision) -> decision);
  }

  /** Decides what to do, and lists for each conclusion the rule and the facts that led to it. */
  public Decision explain(ClusterState state, Instant now) {
    return decide(state, now, Detail.DERIVATIONS, (stages, decision) -> decision);
  }

  /** Decides what to do, and builds the agent call for each action. The scores are left out. */
  public ExecutableDecision decideWithAgentCalls(ClusterState state, Instant now) {
    return decideWithAgentCalls(state, now, Detail.ACTIONS);
  }

  /** Decides what to do, and builds the agent call for each action. */
  public ExecutableDecision decideWithAgentCalls(ClusterState state, Instant now, Detail detail) {
    return decide(state, now, detail, DecisionStages::makeExecutable);
  }

  /** Lists how much a decision records; each level includes those before it. */
  public enum Detail {
    /** What is needed to carry it out. */
    ACTIONS,
    /** The scores of all resources on all nodes. */
    SCORES,
    /** The rule and the facts behind each conclusion. */
    DERIVATIONS
  }

  /** Returns the state with the digests that Pacemaker needs: see {@link MissingDigests}. */
  public ClusterState withDigests(ClusterState state, Instant now) {
    return MissingDigests.add(state, now, defaults);
  }

  private <T> T decide(
      ClusterState state,
      Instant now,
      Detail detail,
      BiFunction<DecisionStages, Decision, T> finish) {
    DecisionInput decisionInput = new DecisionInput(state, now, defaults);
    try (RuleSession session = rules.openSession()) {
      boolean isTraced = detail == Detail.DERIVATIONS;
      DecisionStages stages =
          new DecisionStages(
              decisionInput, state, now, session, detail != Detail.ACTIONS, isTraced);
      Decision decision = decide(stages, session);
      if (isTraced) {
        decision =
            decision.withDerivations(
                stages.conclusions.stream().map(Conclusion::toDerivation).toList());
      }
      decision =
          decision.withChecks(
              new CheckRunner(rules, reported -> factsForChecks(state, now, reported)));
      return finish.apply(
          stages, OnDemandExplanation.addTo(decision, state, new TracerAtTime(this, now)));
    }
  }

  /** Decides, and returns all facts of that decision with those that only checks know. */
  private List<Object> factsForChecks(ClusterState state, Instant now, List<Object> reported) {
    DecisionInput decisionInput = new DecisionInput(state, now, defaults);
    List<Object> facts = new ArrayList<>(reported);
    try (RuleSession session = rules.openSession()) {
      DecisionStages stages = new DecisionStages(decisionInput, state, now, session, false, false);
      stages.afterLastStage = () -> facts.addAll(session.facts(Object.class));
      decide(stages, session);
    }
    return CheckFacts.addTo(facts, state, decisionInput, now);
  }

  /** Runs all stages. If that fails because of a conclusion, the error names its rule. */
  private static Decision decide(DecisionStages stages, RuleSession session) {
    try {
      return stages.decide();
    } catch (InvalidRulesException hasItsPlace) {
      throw hasItsPlace;
    } catch (RuntimeException error) {
      RuleProblem cause = InvalidConclusionFinder.find(session);
      throw cause == null ? error : new InvalidRulesException(cause);
    }
  }

  /** Decides with the rules of a scheduler, and records what explains the decision. */
  private record TracerAtTime(Scheduler scheduler, Instant now) implements DecisionTracer {
    @Override
    public DecisionTrace trace(ClusterState state) {
      try (RuleSession session = scheduler.rules.openSession()) {
        DecisionInput decisionInput = new DecisionInput(state, now, scheduler.defaults);
        DecisionStages stages = new DecisionStages(decisionInput, state, now, session, true, true);
        Decision decision = stages.decide();
        return new DecisionTrace(
            state, now, decisionInput.nodes(), decision, stages.conclusions, stages.scoreHistory);
      }
    }

    @Override
    public RuleCatalogue rules() {
      return scheduler.rules.catalogue();
    }

    @Override
    public boolean hasOwnRules() {
      return scheduler.hasOwnRules();
    }

    @Override
    public OptionDefaults defaults() {
      return scheduler.defaults;
    }
  }

  /**
   * Runs the stages of one decision, in this order: assess, fence, score, place, act and order.
   *
   * <p>Each stage inserts facts into the rule session, fires the rules of that stage, and evaluates
   * their conclusions.
   */
  private static final class DecisionStages {
    private final DecisionInput decisionInput;
    private final ClusterState state;
    private final Instant now;
    private final RuleSession session;
    private final boolean recordScores;
    private final boolean isTraced;
    private final ScoreHistory scoreHistory;
    private final WaitFacts waitFacts;
    private final EvaluatedHistories histories;

    /** What the rules concluded, and from what; empty unless the decision is traced. */
    private List<Conclusion> conclusions = List.of();

    private Runnable afterLastStage = () -> {};
    private List<OrderPair> orders = List.of();
    private List<Colocation> colocations = List.of();
    private final Set<String> orderedClones = new HashSet<>();
    private Set<String> looseGroups = Set.of();
    private @Nullable CapacityAmounts capacities;
    private Supplier<ActionOrder> actionOrder = () -> ActionOrder.NONE;

    /**
     * Creates the stages of a decision.
     *
     * @param recordScores whether the decision contains the scores of all resources on all nodes
     * @param isTraced whether to record what explains the decision
     */
    DecisionStages(
        DecisionInput decisionInput,
        ClusterState state,
        Instant now,
        RuleSession session,
        boolean recordScores,
        boolean isTraced) {
      this.decisionInput = decisionInput;
      this.state = state;
      this.now = now;
      this.session = session;
      this.recordScores = recordScores;
      this.isTraced = isTraced;
      this.histories = new EvaluatedHistories(decisionInput);
      this.scoreHistory = new ScoreHistory(isTraced);
      this.waitFacts = new WaitFacts(session, decisionInput.nodes(), state.status().memory(), now);
    }

    /** Runs all stages, and closes the session before the last one ends. */
    Decision decide() {
      assess();
      ClusterAssessment assessment = fence();
      ConstraintFacts constraintFacts = new ConstraintFacts(state, decisionInput, now);
      ValuesByResource<PrimitiveState> primitiveStates = applyConstraints(constraintFacts);
      FencingDeviceAccess deviceAccess = chooseFencingDevices();
      assessment =
          assessment.withNodeProblems(
              AssessmentBuilder.nodeProblems(session, decisionInput.nodes()),
              AssessmentBuilder.pacemakerConflicts(session, decisionInput.nodes()));
      session.insertAll(UtilizationFacts.of(decisionInput, now, session::isReadByRules));
      session.fireStage(SCORE);
      PlacementResult placementResult = place(constraintFacts, primitiveStates);
      act(primitiveStates, placementResult);
      colocations = constraintFacts.configuredColocations(session);
      Supplier<ActionPlanner.Plan> planned = planActions(primitiveStates, placementResult);
      ExecutionPolicy executionPolicy =
          ExecutionPolicyBuilder.build(
              session,
              state.configuration(),
              decisionInput.nodes(),
              deviceAccess,
              waitFacts.toTimedWaits());
      if (isTraced) {
        conclusions = waitFacts.addTo(session.conclusions());
      }
      orders = constraintFacts.orders();
      afterLastStage.run();
      // The facts use most of the memory, and the actions do not need them.
      session.close();
      ActionPlanner.Plan ordered = planned.get();
      actionOrder = ordered.order();
      return new Decision(
          assessment,
          resourcePlacements(placementResult),
          ordered.transition(),
          executionPolicy,
          placementResult.scores(),
          List.of(),
          DecisionExplanation.NONE,
          ConfigurationChecks.NONE);
    }

    /** Adds what is needed to carry out the decision that these stages have made. */
    ExecutableDecision makeExecutable(Decision decision) {
      PlannedAgentCallBuilder calls = new PlannedAgentCallBuilder(decisionInput);
      return new ExecutableDecision(
          decision,
          calls.build(decision.transition()),
          actionOrder.get(),
          calls.buildNotifyCalls(state.status().notificationRounds(), decision.assessment()),
          orders,
          colocations,
          orderedClones,
          looseGroups);
    }

    /** Evaluates the operation histories, one record of each after the other. */
    private void assess() {
      session.insertAll(decisionInput.clusterFacts());
      session.insertAll(
          MemoryFacts.of(
              state.status().memory(), decisionInput.nodes(), now, session::isReadByRules));
      session.fireStage(ASSESS);
      List<CloneOptions> cloneOptions = new ArrayList<>(session.facts(CloneOptions.class));
      cloneOptions.stream()
          .filter(CloneOptions::ordered)
          .forEach(clone -> orderedClones.add(clone.resource()));
      session.insertAll(decisionInput.readHistories(cloneOptions));
      session.fireStage(ASSESS);
      session.insertAll(decisionInput.resourceFacts(session.facts(RoleAfterOutcome.class)));
      session.fireStage(ASSESS);
      decisionInput
          .resources()
          .sortByPriority(
              session.index(Priority.class, Priority::resource, Priority::value, Math::max));
      while (histories.evaluateNext(session)) {
        session.insertAll(decisionInput.resources().newFacts());
        session.insertAll(histories.facts());
        session.fireStage(ASSESS);
      }
    }

    /** Decides which nodes to fence, and summarizes the state of the cluster. */
    private ClusterAssessment fence() {
      session.fireStage(FENCE);
      ResourceStateBuilder stateBuilder = new ResourceStateBuilder(session);
      AssessmentBuilder assessmentBuilder =
          new AssessmentBuilder(
              decisionInput, histories, stateBuilder, primitiveStates(stateBuilder));
      return assessmentBuilder.build(session, state.status().quorate());
    }

    /**
     * Inserts the configured constraints, and repeats the first two stages with them.
     *
     * @return the state of each resource, on which the later stages are based
     */
    private ValuesByResource<PrimitiveState> applyConstraints(ConstraintFacts constraintFacts) {
      session.insertAll(constraintFacts.facts());
      session.fireStage(ASSESS);
      session.fireStage(FENCE);
      ValuesByResource<PrimitiveState> primitiveStates =
          primitiveStates(new ResourceStateBuilder(session));
      for (HeldWithoutFencing fact : session.facts(HeldWithoutFencing.class)) {
        ScheduledResource resource = decisionInput.resources().find(fact.resource());
        if (resource != null) {
          primitiveStates.put(
              resource, primitiveStates.get(resource, PrimitiveState.STOPPED).unmanaged());
        }
      }
      return primitiveStates;
    }

    /** Reads which fencing devices may be used, and tells the rules which nodes have none left. */
    private FencingDeviceAccess chooseFencingDevices() {
      NodeTable nodes = decisionInput.nodes();
      FencingDeviceAccess access = FencingDeviceFacts.readAccess(session, state, nodes);
      session.insertAll(FencingDeviceFacts.nodesWithoutUsableDevice(access, state, nodes, now));
      session.fireStage(FENCE);
      return access;
    }

    private ValuesByResource<PrimitiveState> primitiveStates(ResourceStateBuilder stateBuilder) {
      Set<ScheduledResource> starting = new HashSet<>();
      for (EvaluatedHistories.EvaluatedHistory entry : histories.entries()) {
        if (entry.state().startPending()) {
          starting.add(entry.resource());
        }
      }
      ValuesByResource<PrimitiveState> primitiveStates = new ValuesByResource<>();
      for (ScheduledResource resource : decisionInput.resources().all()) {
        primitiveStates.put(resource, stateBuilder.stateOf(resource, starting.contains(resource)));
      }
      return primitiveStates;
    }

    /** Chooses a node and a role for each resource. */
    private PlacementResult place(
        ConstraintFacts constraintFacts, ValuesByResource<PrimitiveState> primitiveStates) {
      session.fireStage(PLACE);
      waitFacts.insertBans();
      PlacementInputBuilder inputBuilder =
          new PlacementInputBuilder(decisionInput, session, primitiveStates, scoreHistory, now);
      session.insertAll(inputBuilder.capacityUsers());
      looseGroups = inputBuilder.looseGroups();
      capacities = inputBuilder.capacities();
      PlacementResult placementResult =
          inputBuilder
              .build(
                  constraintFacts.configuredColocations(session),
                  constraintFacts.impliedColocations(session),
                  histories)
              .place(recordScores);
      decisionInput.resources().sortByPlacement(List.copyOf(placementResult.placements().keySet()));
      session.insertAll(placedFacts(placementResult));
      return placementResult;
    }

    private List<Placed> placedFacts(PlacementResult placementResult) {
      Map<String, ScheduledResource> resources = decisionInput.resources().byId();
      List<Placed> placed = new ArrayList<>();
      for (Map.Entry<String, Placement> each : placementResult.placements().entrySet()) {
        String node = Objects.requireNonNullElse(each.getValue().node(), "");
        String baseName = Objects.requireNonNull(resources.get(each.getKey())).baseName();
        placed.add(new Placed(each.getKey(), node, each.getValue().role(), baseName));
      }
      return placed;
    }

    /** Decides which actions are needed. */
    private void act(
        ValuesByResource<PrimitiveState> primitiveStates, PlacementResult placementResult) {
      session.insertAll(histories.resultsSinceStart(primitiveStates));
      StateUnknownFacts unknownFacts = new StateUnknownFacts(decisionInput, histories.knownNodes());
      session.insertAll(unknownFacts.onUnconnectedNodes(session, placementResult.placements()));
      session.fireStage(ACT);
      session.insertAll(unknownFacts.onFencedNodes(session));
      session.insertAll(FencingLevelFacts.of(session, state, decisionInput.nodes(), now));
    }

    /** Decides how resources depend on each other, and derives their actions. */
    private Supplier<ActionPlanner.Plan> planActions(
        ValuesByResource<PrimitiveState> primitiveStates, PlacementResult placementResult) {
      session.fireStage(ORDER);
      session.fireStage(EXECUTE);
      waitFacts.insertWithheldStarts();
      PlanningInput input =
          new PlanningInput(
              decisionInput,
              histories,
              primitiveStates,
              placementResult.placements(),
              colocations,
              Objects.requireNonNull(capacities));
      return new ActionPlanner(input, session, () -> session.fireStage(ORDER)).plan();
    }

    private Map<String, ResourcePlacement> resourcePlacements(PlacementResult placementResult) {
      Map<String, ResourcePlacement> resourcePlacements = new LinkedHashMap<>();
      for (var entry : new TreeMap<>(placementResult.placements()).entrySet()) {
        String id = entry.getKey();
        Placement placement = entry.getValue();
        String node =
            placement.node() == null ? null : decisionInput.nodes().nameOf(placement.node());
        resourcePlacements.put(
            id,
            new ResourcePlacement(id, placement.role(), node, placementResult.reasons().get(id)));
      }
      return resourcePlacements;
    }
  }
}
