package dev.drover.simulator.forecast;

import dev.drover.controller.transition.FencingEffects;
import dev.drover.format.report.transition.ChangeReport;
import dev.drover.model.Role;
import dev.drover.model.config.Configuration;
import dev.drover.model.config.ResourceConfig;
import dev.drover.model.fact.ClusterProblem;
import dev.drover.model.plan.Action;
import dev.drover.model.plan.Action.ExecutorKind;
import dev.drover.model.plan.Decision;
import dev.drover.model.plan.DecisionExplanation;
import dev.drover.model.plan.JudgedExaminations.JudgedFault;
import dev.drover.model.plan.Outage;
import dev.drover.model.plan.PlannedChange;
import dev.drover.model.plan.TimedWaits;
import dev.drover.model.status.ClusterState;
import dev.drover.model.status.InstanceName;
import dev.drover.model.status.NoticeKind;
import dev.drover.model.task.Task;
import dev.drover.simulator.StepReport;
import dev.drover.simulator.StepReport.DecisionRound;
import dev.drover.simulator.StepReport.PartitionView;
import dev.drover.simulator.cluster.PerformedAction;
import dev.drover.simulator.cluster.ServiceNames;
import dev.drover.simulator.exploration.Effect;
import dev.drover.simulator.exploration.EffectFinder;
import dev.drover.simulator.exploration.FaultTable;
import dev.drover.simulator.signer.StalledHandover;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What a cluster would do until it is idle, and what would become of its services. */
public final class Forecast {
  private final ClusterState before;
  private final Instant startTime;
  private final List<DecisionRound> rounds;
  private final List<PerformedAction> actions;
  private final List<String> answeringNodes;
  private final Set<String> lostNodes;
  private final boolean hasSettled;

  /**
   * All steps as one, without the states in between, which are slow to search in a large cluster.
   */
  private final StepReport summary;

  Forecast(
      ClusterState before,
      List<StepReport> steps,
      Collection<String> lostNodes,
      List<String> answeringNodes) {
    StepReport first = steps.get(0);
    StepReport last = steps.get(steps.size() - 1);
    Map<String, Map<String, Role>> reachable = new LinkedHashMap<>(last.servicesAfter());
    lostNodes.forEach(reachable::remove);
    this.before = before;
    this.answeringNodes = answeringNodes;
    this.lostNodes = Set.copyOf(lostNodes);
    startTime = first.startTime();
    rounds = steps.stream().flatMap(step -> step.rounds().stream()).toList();
    hasSettled = steps.stream().allMatch(step -> step.errors().isEmpty());
    actions =
        steps.stream()
            .flatMap(step -> step.performedActions().stream())
            .filter(PerformedAction::succeeded)
            .toList();
    summary =
        new StepReport(
            last.step(),
            startTime,
            last.endTime(),
            List.of(),
            last.configuration(),
            List.of(),
            last.views(),
            List.of(),
            first.servicesBefore(),
            reachable,
            List.of(),
            List.of(),
            List.of(),
            List.of(),
            last.chainHistory(),
            last.trace());
  }

  /** Returns where a service runs afterwards, or why it does not. The effect has no downtime. */
  public Effect effectOn(ResourceConfig service) {
    return hasSettled
        ? EffectFinder.find(service, summary)
        : new Effect(
            service.id(),
            Effect.Kind.STAYS_DOWN,
            List.of(),
            Duration.ZERO,
            "the cluster does not come to rest",
            null);
  }

  /**
   * Returns the time until the last start or promotion of a service has ended; zero without one.
   */
  public Duration recoveryTimeOf(ResourceConfig service) {
    List<String> primitives =
        ServiceNames.primitivesOf(summary.configuration(), service.id()).toList();
    List<PerformedAction> activations =
        actions.stream()
            .filter(each -> each.action().task().isStartOrPromote())
            .filter(each -> isPartOf(each.service(), primitives))
            .toList();
    // A former primary may start again long after another instance was promoted.
    boolean isPromoted =
        activations.stream().anyMatch(each -> each.action().task() == Task.PROMOTE);
    return activations.stream()
        .filter(each -> !isPromoted || each.action().task() == Task.PROMOTE)
        .map(each -> Duration.between(startTime, each.endTime()))
        .max(Comparator.naturalOrder())
        .orElse(Duration.ZERO);
  }

  /** Returns the primitives of a service that run on a node afterwards, by their agents' names. */
  public List<String> primitivesOn(String node, ResourceConfig service) {
    List<String> primitives =
        ServiceNames.primitivesOf(summary.configuration(), service.id()).toList();
    return summary.servicesAfter().getOrDefault(node, Map.of()).keySet().stream()
        .filter(name -> isPartOf(name, primitives))
        .toList();
  }

  private static boolean isPartOf(@Nullable String name, List<String> primitives) {
    return name != null
        && primitives.stream().anyMatch(each -> ServiceNames.isInstanceOf(name, each));
  }

  /** Returns the running services that would be down afterwards. */
  public List<Outage> outages() {
    return outages(() -> {});
  }

  /** Does the same, and calls a check of the time limit before each service. */
  public List<Outage> outages(Runnable checkLimit) {
    return OutageFinder.findAll(this, checkLimit);
  }

  /** Whether the cluster becomes idle. Otherwise its plans repeat for ever, or are deadlocked. */
  public boolean hasSettled() {
    return hasSettled;
  }

  /** Returns the changes that are carried out, and then those that stay blocked. */
  public List<PlannedChange> changes() {
    List<PlannedChange> changes = PerformedChanges.of(rounds);
    finalView().ifPresent(view -> changes.addAll(ChangeReport.changesOf(view.decision())));
    return changes.stream().distinct().toList();
  }

  /** Returns all decisions, in order. */
  public List<Decision> decisions() {
    return rounds.stream().map(DecisionRound::decision).toList();
  }

  /** Returns the timed waits that have not ended. */
  public List<TimedWaits.Wait> remainingWaits() {
    return finalView()
        .map(view -> view.decision().executionPolicy().timedWaits().waits())
        .orElse(List.of());
  }

  /** Returns the final role of each primitive by node. Instances count together. */
  public Map<String, Map<String, Role>> roles() {
    Map<String, Map<String, Role>> roles = new TreeMap<>();
    finalView().stream()
        .flatMap(view -> view.assessment().primitives())
        .forEach(each ->
            roles.computeIfAbsent(each.baseName(), name -> new TreeMap<>()).putAll(each.roles()));
    return roles;
  }

  /** Returns the state at the end; the initial one if no node is left. */
  public ClusterState finalState() {
    return finalView().map(PartitionView::state).orElse(before);
  }

  /** Returns the primitives of services that ran at the beginning, and run nowhere at the end. */
  List<String> stoppedPrimitives() {
    Set<String> stopped = primitivesIn(summary.servicesBefore());
    stopped.removeAll(primitivesIn(summary.servicesAfter()));
    return FaultTable.findServices(before.configuration())
        .flatMap(ResourceConfig::selfAndDescendants)
        .map(ResourceConfig::id)
        .filter(stopped::contains)
        .toList();
  }

  private static Set<String> primitivesIn(Map<String, Map<String, Role>> servicesByNode) {
    return servicesByNode.values().stream()
        .flatMap(services -> services.keySet().stream())
        .map(InstanceName::primitiveOf)
        .collect(Collectors.toCollection(HashSet::new));
  }

  /** Whether an action fences a node, as opposed to unfencing it. */
  public static boolean isFencing(Action action) {
    return action.kind() == ExecutorKind.FENCE && !FencingEffects.isUnfencing(action);
  }

  /** Returns why a service would not work on a node, although its simulated start succeeds. */
  public Optional<ClusterProblem> findObstacleOn(String node, ResourceConfig service) {
    return new FailingChecks(before.status())
        .findObstacle(service, node)
        .or(() -> LostClientNetwork.findOn(node, before))
        .or(() -> findFailedExamination(node, service));
  }

  /** Returns what an examination has found against a start or promotion of a service on a node. */
  public Optional<ClusterProblem> findFailedExamination(String node, ResourceConfig service) {
    return failedExaminationsOn(node)
        .filter(each ->
            service
                .selfAndDescendants()
                .anyMatch(part -> part.id().equals(each.subject().resource())))
        .findFirst()
        .map(JudgedFault::toProblem);
  }

  /** Returns what examinations have found against any of the starts and promotions on a node. */
  public Stream<JudgedFault> failedExaminationsOn(String node) {
    return finalView().stream()
        .flatMap(view -> view.assessment().examinations().obstaclesOn(node))
        .filter(each ->
            each.subject().kind().concernsService() && activates(each.subject().resource(), node));
  }

  /** Returns the obstacles to a switchover whose instances leave their role to another node. */
  public Stream<JudgedFault> ignoredSwitchoverObstacles() {
    return rounds.stream()
        .limit(1)
        .flatMap(round -> round.decision().assessment().examinations().reportsOnServing())
        .filter(each -> each.fault().is(NoticeKind.SWITCHOVER_OBSTACLE))
        .filter(each -> !fencedNodes().contains(each.node()))
        .filter(each -> handsOver(each.subject().resource(), each.node()));
  }

  private boolean handsOver(String primitive, String node) {
    Role former =
        rounds.get(0).decision().assessment().primitivesNamed(primitive).stream()
            .flatMap(each -> Stream.ofNullable(each.roles().get(node)))
            .max(Comparator.naturalOrder())
            .orElse(Role.STOPPED);
    Map<String, Role> after = roles().getOrDefault(primitive, Map.of());
    return after.get(node) != former
        && after.keySet().stream()
            .anyMatch(other -> after.get(other) == former && activates(primitive, other));
  }

  /** Whether a primitive is started on a node. */
  boolean starts(String primitive, String node) {
    return actions.stream()
        .filter(each -> each.action().task() == Task.START && node.equals(each.action().node()))
        .anyMatch(each -> isPartOf(each.service(), List.of(primitive)));
  }

  private boolean activates(String primitive, String node) {
    return actions.stream()
        .filter(
            each -> each.action().task().isStartOrPromote() && node.equals(each.action().node()))
        .anyMatch(each -> isPartOf(each.service(), List.of(primitive)));
  }

  /** Returns the configuration at the end. */
  public Configuration configuration() {
    return summary.configuration();
  }

  /** Returns the explanation of the last decision. */
  public DecisionExplanation explanation() {
    return finalView().map(view -> view.decision().explanation()).orElse(DecisionExplanation.NONE);
  }

  /** Returns the handover of a service that has not ended. */
  public Optional<StalledHandover> findStalledHandover(String service) {
    return StalledHandover.find(service, summary);
  }

  public List<String> fencedNodes() {
    return actions.stream()
        .map(PerformedAction::action)
        .filter(Forecast::isFencing)
        .flatMap(action -> Stream.ofNullable(action.node()))
        .distinct()
        .toList();
  }

  /** Whether a node was lost or fenced in the simulation. */
  public boolean hasRemoved(String node) {
    return lostNodes.contains(node) || fencedNodes().contains(node);
  }

  /** Whether a node runs a daemon afterwards. Only such a node can get a fault. */
  public boolean isAnswering(String node) {
    return answeringNodes.contains(node);
  }

  /** Returns the final state and decision of the remaining nodes; empty if none is left. */
  public Optional<PartitionView> finalView() {
    return summary.views().stream().findFirst();
  }

  public Instant endTime() {
    return summary.endTime();
  }
}
