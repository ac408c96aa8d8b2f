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
import dev.drover.model.fact.Placed;
import dev.drover.model.fact.Priority;
import dev.drover.model.fact.RoleAfterOutcome;
import dev.drover.model.fact.StartNotBefore;
import dev.drover.model.plan.ClusterAssessment;
import dev.drover.model.plan.ConfigurationChecks;
import dev.drover.model.plan.Decision;
import dev.drover.model.plan.Decision.ExecutableDecision;
import dev.drover.model.plan.Decision.ResourcePlacement;
import dev.drover.model.plan.DecisionExplanation;
import dev.drover.model.plan.ExecutionPolicy;
import dev.drover.model.plan.FencingDeviceAccess;
import dev.drover.model.plan.JudgedExaminations;
import dev.drover.model.status.ClusterState;
import dev.drover.rules.Conclusion;
import dev.drover.rules.RuleSession;
import dev.drover.scheduler.actions.ActionPlanner;
import dev.drover.scheduler.actions.PlannedAgentCallBuilder;
import dev.drover.scheduler.actions.PlanningInput;
import dev.drover.scheduler.assessment.AssessmentBuilder;
import dev.drover.scheduler.assessment.EvaluatedHistories;
import dev.drover.scheduler.assessment.ResourceStateBuilder;
import dev.drover.scheduler.facts.ClientNetworkFacts;
import dev.drover.scheduler.facts.DecisionInput;
import dev.drover.scheduler.facts.MemoryFacts;
import dev.drover.scheduler.facts.NodeTable;
import dev.drover.scheduler.placement.CapacityAmounts;
import dev.drover.scheduler.placement.PlacementInputBuilder;
import dev.drover.scheduler.placement.Prerequisites;
import dev.drover.scheduler.placement.ResourcePlacer;
import dev.drover.scheduler.placement.ResourcePlacer.PlacementResult;
import dev.drover.scheduler.placement.ScoreHistory;
import dev.drover.scheduler.placement.UtilizationFacts;
import dev.drover.scheduler.resources.Placement;
import dev.drover.scheduler.resources.PrimitiveState;
import dev.drover.scheduler.resources.ScheduledResource;
import dev.drover.scheduler.resources.ValuesByResource;
import dev.drover.scheduler.review.DecisionFacts;
import dev.drover.scheduler.review.FailureFallback;
import dev.drover.scheduler.review.LateConclusions;
import dev.drover.scheduler.review.RuleGap;
import dev.drover.scheduler.review.RuleGapFinder;
import dev.drover.scheduler.signer.HandoverFacts;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Runs the stages of one decision: see {@link #run}.
 *
 * <p>Each stage inserts facts into the rule session, fires the rules of that stage, and returns
 * what the later ones need of their conclusions.
 */
final class DecisionStages {
  /** The result of the stage {@code 1-assess}. */
  private record Histories(EvaluatedHistories evaluated, Set<String> orderedClones) {}

  /** The result of the stage {@code 2-fence}. */
  private record Situation(
      Histories histories,
      ClusterAssessment assessment,
      ConstraintFacts constraints,
      ValuesByResource<PrimitiveState> states,
      FencingDeviceAccess deviceAccess) {}

  /** The result of the stage {@code 4-place}. */
  private record Places(
      ResourcePlacer placer,
      PlacementResult result,
      Set<String> looseGroups,
      CapacityAmounts capacities) {}

  /** The result of the stage {@code 6-order}. */
  private record Actions(List<Colocation> colocations, Supplier<ActionPlanner.Plan> plan) {}

  /** The results of all stages. */
  record Conclusions(
      Situation situation, Places places, Actions actions, ExecutionPolicy executionPolicy) {}

  private final DecisionInput decisionInput;
  private final ClusterState state;
  private final Instant now;
  private final RuleSession session;
  private final DecisionDetail detail;
  private final ScoreHistory scoreHistory;
  private final WaitFacts waitFacts;
  private final HandoverFacts handoverFacts;
  private final ExaminationFacts examinationFacts;
  private final boolean hasOwnRules;
  private final FailureFallback fallback;
  private final LateConclusions lateConclusions;

  /**
   * Prepares a decision.
   *
   * @param hasOwnRules whether a user has changed the rules, so that they may have gaps
   */
  DecisionStages(
      DecisionInput decisionInput,
      ClusterState state,
      Instant now,
      RuleSession session,
      DecisionDetail detail,
      boolean hasOwnRules) {
    this.hasOwnRules = hasOwnRules;
    this.fallback = new FailureFallback(session);
    this.lateConclusions = new LateConclusions(session);
    this.decisionInput = decisionInput;
    this.state = state;
    this.now = now;
    this.session = session;
    this.detail = detail;
    this.scoreHistory = new ScoreHistory(detail == DecisionDetail.DERIVATIONS);
    this.waitFacts = new WaitFacts(session, decisionInput.nodes(), state.status().memory(), now);
    this.handoverFacts = new HandoverFacts(state, decisionInput.nodes(), now);
    this.examinationFacts = new ExaminationFacts(decisionInput.nodes());
  }

  /** Runs all stages. */
  Conclusions run(Prerequisites prerequisites, DeferredDisplacements deferred) {
    Histories histories = assess();
    Situation situation = fence(histories);
    score();
    Places places = place(situation, prerequisites, deferred);
    act(situation, places);
    Actions actions = order(situation, places, deferred);
    ExecutionPolicy executionPolicy = execute(situation);
    return new Conclusions(situation, places, actions, executionPolicy);
  }

  /** Returns what the resources need in order to start, if that would change their places. */
  Optional<Prerequisites> findOverlooked(Conclusions conclusions) {
    ResourcePlacer placer = conclusions.places().placer();
    Supplier<Prerequisites> concluded =
        () ->
            Prerequisites.read(
                session, conclusions.situation().constraints().orders(), waitFacts.insertedFacts());
    if (!placer.mayHaveWastedPlace(concluded)) {
      return Optional.empty();
    }
    Prerequisites prerequisites = concluded.get();
    Map<String, Placement> placements = placer.place(prerequisites, false).placements();
    return placements.equals(conclusions.places().result().placements())
        ? Optional.empty()
        : Optional.of(prerequisites);
  }

  RuleSession session() {
    return session;
  }

  /** Returns all facts with their origins, after the last stage. */
  DecisionFacts readFacts() {
    return new DecisionFacts(
        state,
        now,
        session.facts(Object.class),
        waitFacts.addTo(session.conclusions()),
        fallback.responses(),
        lateConclusions.find(),
        findGaps());
  }

  private List<RuleGap> findGaps() {
    return hasOwnRules
        ? RuleGapFinder.find(session, decisionInput.nodes(), fallback.responses())
        : List.of();
  }

  private ClusterAssessment withGaps(ClusterAssessment assessment) {
    return assessment.withNodeProblems(
        Stream.concat(
                assessment.nodeProblems().stream(), findGaps().stream().map(RuleGap::toProblem))
            .toList(),
        assessment.pacemakerConflicts());
  }

  /** Returns how the clock can have influenced the stages that have run. */
  ClockDependence findClockDependence() {
    return ClockDependence.of(session, state.status().memory(), now);
  }

  /**
   * Closes the session, and builds the decision.
   *
   * @param clockDependence that of all sessions of the decision
   */
  FinishedDecision finish(Conclusions results, ClockDependence clockDependence) {
    List<Conclusion> conclusions =
        detail == DecisionDetail.DERIVATIONS ? waitFacts.addTo(session.conclusions()) : List.of();
    JudgedExaminations examinations = examinationFacts.readConclusions(session);
    ClusterAssessment assessment = withGaps(results.situation().assessment());
    // The facts use most of the memory, and the actions do not need them.
    session.close();
    ActionPlanner.Plan plan = results.actions().plan().get();
    Decision decision =
        new Decision(
            assessment.withExaminations(examinations),
            resourcePlacements(results.places().result()),
            plan.transition(),
            results.executionPolicy(),
            results.places().result().scores(),
            List.of(),
            DecisionExplanation.NONE,
            ConfigurationChecks.NONE);
    return new FinishedDecision(
        decision,
        decisionInput,
        conclusions,
        scoreHistory,
        clockDependence,
        complete -> makeExecutable(complete, plan, results));
  }

  private ExecutableDecision makeExecutable(
      Decision decision, ActionPlanner.Plan plan, Conclusions results) {
    PlannedAgentCallBuilder calls = new PlannedAgentCallBuilder(decisionInput);
    return new ExecutableDecision(
        decision,
        calls.build(decision.transition()),
        plan.order().get(),
        calls.buildNotifyCalls(state.status().notificationRounds(), decision.assessment()),
        results.situation().constraints().orders(),
        results.actions().colocations(),
        results.situation().histories().orderedClones(),
        results.places().looseGroups());
  }

  /** Evaluates the operation histories, one record of each after the other. */
  private Histories assess() {
    EvaluatedHistories histories = new EvaluatedHistories(decisionInput);
    session.insertAll(decisionInput.clusterFacts());
    session.insertAll(handoverFacts.facts());
    session.insertAll(examinationFacts.facts());
    session.insertAll(ClientNetworkFacts.of(state, decisionInput.nodes()));
    session.insertAll(MemoryFacts.of(state, decisionInput.nodes(), now, session::isReadByRules));
    session.fireStage(ASSESS);
    List<CloneOptions> cloneOptions = new ArrayList<>(session.facts(CloneOptions.class));
    session.insertAll(decisionInput.readHistories(cloneOptions));
    session.fireStage(ASSESS);
    session.insertAll(decisionInput.resourceFacts(session.facts(RoleAfterOutcome.class)));
    session.fireStage(ASSESS);
    decisionInput
        .resources()
        .sortByPriority(
            session.index(Priority.class, Priority::resource, Priority::value, Math::max));
    while (evaluateNext(histories)) {
      session.insertAll(decisionInput.resources().newFacts());
      session.insertAll(histories.facts());
      session.fireStage(ASSESS);
    }

    return new Histories(
        histories,
        cloneOptions.stream()
            .filter(CloneOptions::ordered)
            .map(CloneOptions::resource)
            .collect(Collectors.toSet()));
  }

  private boolean evaluateNext(EvaluatedHistories histories) {
    if (!hasOwnRules) {
      return histories.evaluateNext(session);
    }
    fallback.insertMissing();
    boolean hasResults = histories.evaluateNext(session);
    lateConclusions.noteEvaluation(histories);
    return hasResults;
  }

  /** Decides which nodes to fence and with which devices, and summarizes the cluster's state. */
  private Situation fence(Histories histories) {
    session.fireStage(FENCE);
    ResourceStateBuilder stateBuilder = new ResourceStateBuilder(session);
    EvaluatedHistories evaluated = histories.evaluated();
    ClusterAssessment assessment =
        new AssessmentBuilder(
                decisionInput, evaluated, stateBuilder, primitiveStates(stateBuilder, evaluated))
            .build(session, state.status().quorate());
    ConstraintFacts constraints = new ConstraintFacts(state, decisionInput, now);
    ValuesByResource<PrimitiveState> states = applyConstraints(constraints, evaluated);
    FencingDeviceAccess deviceAccess = chooseFencingDevices();
    ClusterAssessment withProblems =
        assessment.withNodeProblems(
            AssessmentBuilder.nodeProblems(session, decisionInput.nodes()),
            AssessmentBuilder.pacemakerConflicts(session, decisionInput.nodes()));
    return new Situation(histories, withProblems, constraints, states, deviceAccess);
  }

  /**
   * Inserts the configured constraints, and repeats the first two stages with them.
   *
   * @return the state of each resource, on which the later stages are based
   */
  private ValuesByResource<PrimitiveState> applyConstraints(
      ConstraintFacts constraintFacts, EvaluatedHistories histories) {
    session.insertAll(constraintFacts.facts());
    session.fireStage(ASSESS);
    session.fireStage(FENCE);
    ValuesByResource<PrimitiveState> primitiveStates =
        primitiveStates(new ResourceStateBuilder(session), histories);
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
    session.insertAll(FencingDeviceFacts.nodesWithOnlyObservingLevels(state, nodes, now));
    session.insertAll(FencingDeviceFacts.nodesWithoutUsableDevice(access, state, nodes, now));
    session.insertAll(FencingDeviceFacts.nodesWithoutWatchdogLevel(state, nodes, now));
    session.fireStage(FENCE);
    return access;
  }

  private ValuesByResource<PrimitiveState> primitiveStates(
      ResourceStateBuilder stateBuilder, EvaluatedHistories histories) {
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

  /** Concludes scores, bans and colocations. */
  private void score() {
    session.insertAll(UtilizationFacts.of(decisionInput, now, session::isReadByRules));
    session.fireStage(SCORE);
  }

  /** Chooses a node and a role for each resource. */
  private Places place(
      Situation situation, Prerequisites prerequisites, DeferredDisplacements deferred) {
    session.fireStage(PLACE);
    waitFacts.insertBans();
    waitFacts.insertPreferences(deferred);
    PlacementInputBuilder inputBuilder =
        new PlacementInputBuilder(decisionInput, session, situation.states(), scoreHistory, now);
    session.insertAll(inputBuilder.capacityUsers());
    inputBuilder.addWaiting(
        waitFacts.findPendingStarts().stream().map(StartNotBefore::resource).toList());
    Set<String> looseGroups = inputBuilder.looseGroups();
    ResourcePlacer placer =
        inputBuilder.build(
            deferred.retainApplicable(situation.constraints().configuredColocations(session)),
            deferred.retainApplicable(situation.constraints().impliedColocations(session)),
            situation.histories().evaluated(),
            state.status().memory().plannedDestinations());
    PlacementResult result = placer.place(prerequisites, detail != DecisionDetail.ACTIONS);
    decisionInput.resources().sortByPlacement(List.copyOf(result.placements().keySet()));
    session.insertAll(placedFacts(result));
    return new Places(placer, result, looseGroups, inputBuilder.capacities());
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
  private void act(Situation situation, Places places) {
    EvaluatedHistories histories = situation.histories().evaluated();
    session.insertAll(histories.resultsSinceStart(situation.states()));
    session.insertAll(histories.runningOperations());
    StateUnknownFacts unknownFacts = new StateUnknownFacts(decisionInput, histories.knownNodes());
    session.insertAll(unknownFacts.onUnconnectedNodes(session, places.result().placements()));
    session.fireStage(ACT);
    session.insertAll(unknownFacts.onFencedNodes(session));
    session.insertAll(FencingLevelFacts.of(session, state, decisionInput.nodes(), now));
  }

  /** Decides how resources depend on each other, and derives their actions. */
  private Actions order(Situation situation, Places places, DeferredDisplacements deferred) {
    List<Colocation> colocations = situation.constraints().configuredColocations(session);
    session.fireStage(ORDER);
    // A rule of the last stage may withhold a start, which has consequences for the others.
    session.fireStage(EXECUTE);
    waitFacts.insertWithheldStarts();
    waitFacts.withholdCompanions(deferred);
    PlanningInput input =
        new PlanningInput(
            decisionInput,
            situation.histories().evaluated(),
            situation.states(),
            places.result().placements(),
            colocations,
            places.capacities());
    return new Actions(
        colocations, new ActionPlanner(input, session, () -> session.fireStage(ORDER)).plan());
  }

  /** Reads how the actions are to be carried out. */
  private ExecutionPolicy execute(Situation situation) {
    return ExecutionPolicyBuilder.build(
        session,
        state.configuration(),
        decisionInput.nodes(),
        situation.deviceAccess(),
        waitFacts.toTimedWaits(handoverFacts.readWaits(session)));
  }

  private Map<String, ResourcePlacement> resourcePlacements(PlacementResult placementResult) {
    Map<String, ResourcePlacement> resourcePlacements = new LinkedHashMap<>();
    for (var entry : new TreeMap<>(placementResult.placements()).entrySet()) {
      String id = entry.getKey();
      Placement placement = entry.getValue();
      String node =
          placement.node() == null ? null : decisionInput.nodes().nameOf(placement.node());
      resourcePlacements.put(
          id, new ResourcePlacement(id, placement.role(), node, placementResult.reasons().get(id)));
    }
    return resourcePlacements;
  }
}
