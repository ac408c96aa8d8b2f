package dev.drover.analysis.readiness;

import dev.drover.analysis.diagnosis.EligibilityProblems;
import dev.drover.model.config.ResourceConfig;
import dev.drover.model.fact.ClusterProblem;
import dev.drover.model.plan.Decision;
import dev.drover.model.plan.ResourceAssessment;
import dev.drover.model.plan.StoppedResource;
import dev.drover.model.problem.ProblemId;
import dev.drover.model.problem.RemedyKind;
import dev.drover.model.status.ClusterMemory;
import dev.drover.model.status.ClusterReadiness;
import dev.drover.model.status.ClusterReadiness.Limitation;
import dev.drover.model.status.FaultPrediction;
import dev.drover.model.status.FaultPrediction.Trigger;
import dev.drover.model.status.ServiceReadiness;
import dev.drover.model.status.TakeoverRecord;
import dev.drover.simulator.exploration.Effect;
import dev.drover.simulator.forecast.Forecast;
import dev.drover.simulator.forecast.Forecaster;
import dev.drover.simulator.scenario.ScenarioEvent;
import dev.drover.simulator.scenario.ScenarioEvent.AgentEvent;
import dev.drover.simulator.scenario.ScenarioEvent.NodeEvent;
import dev.drover.simulator.signer.chain.HandoverRisks;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.function.BinaryOperator;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Simulates the failure of each service, and the loss of the power or the network of its machine.
 */
public final class ReadinessPredictor {
  /** With more primitives than this, those of different services fail in the same simulation. */
  private static final int MAX_SINGLE_FAILURES = 20;

  /** Limits the memory of one simulation. */
  private static final int MAX_FAILURES_TOGETHER = 200;

  private static final Comparator<FaultPrediction> BY_HARM =
      Comparator.comparing(FaultPrediction::staysDown).thenComparing(FaultPrediction::downtime);

  /** A running service, and what is known of it so far. */
  private static final class Service {
    final ResourceConfig config;
    final List<String> hosts;
    final Map<Trigger, FaultPrediction> worst = new EnumMap<>(Trigger.class);
    boolean needsFailover = true;
    int openSimulations;

    Service(ResourceConfig config, List<String> hosts) {
      this.config = config;
      this.hosts = hosts;
      openSimulations = 2 * hosts.size();
    }

    void add(FaultPrediction prediction) {
      worst.merge(prediction.trigger(), prediction, BinaryOperator.maxBy(BY_HARM));
      openSimulations--;
    }

    ServiceReadiness readiness(ClusterMemory memory) {
      return new ServiceReadiness(
          config.id(),
          true,
          needsFailover,
          openSimulations == 0,
          List.copyOf(worst.values()),
          findSuccessor()
              .flatMap(node -> TakeoverRecord.find(primitiveNames(), node, memory))
              .orElse(null));
    }

    private Optional<String> findSuccessor() {
      return Stream.ofNullable(worst.get(Trigger.POWER_LOSS))
          .filter(prediction -> hosts.size() == 1)
          .flatMap(prediction -> prediction.nodes().stream())
          .filter(node -> !hosts.contains(node))
          .findFirst();
    }

    private List<String> primitiveNames() {
      return config
          .selfAndDescendants()
          .filter(part -> part.agent() != null)
          .map(ResourceConfig::id)
          .toList();
    }
  }

  private record Failure(Service service, String primitive, String node) {}

  private final LiveCluster cluster;
  private final Runnable checkLimit;
  private final Consumer<ServiceReadiness> onEarlyRisk;
  private final Forecaster forecaster;
  private final Forecast present;
  private final Decision decision;
  private final DeviceResults devices;
  private final OutageCauses causes;
  private final IntendedPlacement intended;
  private final List<ClusterProblem> singleCopies;
  private final List<HandoverRisks> signers;
  private final Map<String, Service> running = new LinkedHashMap<>();

  private ReadinessPredictor(
      LiveCluster cluster,
      Instant now,
      Runnable checkLimit,
      Consumer<ServiceReadiness> onEarlyRisk) {
    this.cluster = cluster;
    this.checkLimit = checkLimit;
    this.onEarlyRisk = onEarlyRisk;
    forecaster = cluster.createForecaster(now);
    present = forecaster.run(List.of(), List.of());
    decision = cluster.planner().plan(cluster.state(), now).decision();
    devices = new DeviceResults(cluster, decision);
    causes = new OutageCauses(devices, decision.assessment());
    intended = new IntendedPlacement(cluster, now);
    singleCopies = new EligibilityProblems(cluster.state(), decision).findSingleCopies();
    signers = HandoverRisks.allOf(cluster.state(), now);
  }

  /**
   * Predicts the effects of all faults.
   *
   * @param mustEnd is asked before each decision; once it is true, the result stays incomplete
   * @param onEarlyRisk receives each service that a power loss would leave down, before the other
   *     faults are simulated
   */
  public static ClusterReadiness predict(
      LiveCluster cluster,
      Instant now,
      BooleanSupplier mustEnd,
      Consumer<ServiceReadiness> onEarlyRisk) {
    Runnable checkLimit = LiveCluster.endingIf(mustEnd);
    try {
      List<ServiceReadiness> services =
          new ReadinessPredictor(cluster.withCheck(checkLimit), now, checkLimit, onEarlyRisk)
              .predictAll();
      boolean isComplete = services.stream().allMatch(ServiceReadiness::isComplete);
      return new ClusterReadiness(services, now, isComplete ? null : Limitation.INCOMPLETE);
    } catch (CancellationException beforeFirstFault) {
      return new ClusterReadiness(List.of(), now, Limitation.INCOMPLETE);
    }
  }

  private List<ServiceReadiness> predictAll() {
    Set<String> down = findServicesThatAreDown();
    for (ResourceConfig config : forecaster.services()) {
      checkLimit.run();
      List<String> hosts = present.effectOn(config).nodes();
      if (!hosts.isEmpty() && !down.contains(config.id())) {
        running.put(config.id(), new Service(config, hosts));
      }
    }
    simulateFaults();
    List<ServiceReadiness> services = new ArrayList<>();
    for (ResourceConfig config : forecaster.services()) {
      Service service = running.get(config.id());
      if (service != null) {
        services.add(service.readiness(cluster.state().status().memory()));
      } else if (down.contains(config.id())) {
        services.add(new ServiceReadiness(config.id(), false, true, true, List.of()));
      }
    }
    return List.copyOf(services);
  }

  /** Returns the services with a part that should run or be promoted, but is not. */
  private Set<String> findServicesThatAreDown() {
    Set<String> stopped =
        decision.explanation().stoppedResources().stream()
            .map(StoppedResource::resource)
            .collect(Collectors.toSet());
    return decision.assessment().resources().stream()
        .filter(root -> root.selfAndDescendants().anyMatch(part -> stopped.contains(part.id())))
        .map(ResourceAssessment::id)
        .collect(Collectors.toSet());
  }

  private void simulateFaults() {
    List<List<Failure>> failures = planFailures();
    // Operators list their main service first, so its obstacles should be found first.
    Set<String> hosts = new LinkedHashSet<>();
    running.values().forEach(service -> hosts.addAll(service.hosts));
    hosts.removeIf(host -> !present.isAnswering(host));
    try {
      for (String host : hosts) {
        loseNode(Trigger.POWER_LOSS, host, new NodeEvent.LosesPower(host));
        reportRisksOn(host);
      }
      for (String host : hosts) {
        // The others cannot tell a machine without a network from one without a daemon.
        loseNode(Trigger.NETWORK_LOSS, host, new NodeEvent.DaemonFails(host));
      }
      failures.forEach(this::failTogether);
    } catch (CancellationException limitReached) {
      // The services with open simulations are reported as incomplete.
    }
  }

  private void reportRisksOn(String host) {
    running.values().stream()
        .filter(service -> service.hosts.contains(host))
        .map(service -> service.readiness(cluster.state().status().memory()))
        .filter(ServiceReadiness::isAtRisk)
        .forEach(onEarlyRisk);
  }

  /** Returns the failures of each simulation. It has at most one failure of each service. */
  private List<List<Failure>> planFailures() {
    List<List<Failure>> rounds = new ArrayList<>();
    for (Service service : running.values()) {
      String host = service.hosts.get(0);
      List<String> primitives =
          present.primitivesOn(host, service.config).stream().filter(forecaster::canFail).toList();
      service.openSimulations += primitives.size();
      for (int i = 0; i < primitives.size(); i++) {
        if (i == rounds.size()) {
          rounds.add(new ArrayList<>());
        }
        rounds.get(i).add(new Failure(service, primitives.get(i), host));
      }
    }
    int size =
        rounds.stream().mapToInt(List::size).sum() <= MAX_SINGLE_FAILURES
            ? 1
            : MAX_FAILURES_TOGETHER;
    List<List<Failure>> simulations = new ArrayList<>();
    for (List<Failure> round : rounds) {
      for (int from = 0; from < round.size(); from += size) {
        simulations.add(round.subList(from, Math.min(round.size(), from + size)));
      }
    }
    return simulations;
  }

  private void loseNode(Trigger trigger, String node, ScenarioEvent loss) {
    List<Service> hosted =
        running.values().stream().filter(each -> each.hosts.contains(node)).toList();
    Optional<ClusterProblem> leaderless =
        cluster
            .votes()
            .findObstacleToLoss(node)
            .or(this::findPendingFencing)
            .or(() -> devices.findMissingReach(node));
    if (leaderless.isPresent()) {
      hosted.forEach(
          service -> record(service, withoutTakeover(service, trigger, node, leaderless.get())));
      return;
    }
    List<ScenarioEvent> events = new ArrayList<>(deviceFailures(node));
    events.add(loss);
    FaultForecast forecasts = simulate(events, List.of(node));
    Forecast result = forecasts.firstChoice();
    boolean lacksFencing =
        cluster.votes().needsFencing(node) && !result.fencedNodes().contains(node);
    for (Service service : hosted) {
      FaultPrediction simulated = judge(service, trigger, node, forecasts);
      record(
          service,
          lacksFencing && !simulated.staysDown()
              ? withoutTakeover(
                  service, trigger, node, causes.findUnfencedNode(result).orElse(notFenced(node)))
              : simulated);
    }
  }

  private static ClusterProblem notFenced(String node) {
    return ClusterProblem.warning(
        ProblemId.PAIR_WITHOUT_FENCING,
        node,
        "one of two members continues only after it has fenced the other, and the rules do not fence "
            + node,
        RemedyKind.VERIFY.of());
  }

  /** The simulator would fence such a node at once, whereas the cluster has not managed to. */
  private Optional<ClusterProblem> findPendingFencing() {
    return decision.assessment().uncleanNodes().stream()
        .findFirst()
        .map(node ->
            ClusterProblem.warning(
                ProblemId.FENCING_PENDING,
                node,
                node + " is not fenced yet",
                RemedyKind.ASK_WHY.of(node)));
  }

  /** Nothing starts. Only a member of a pair keeps the instances that it runs already. */
  private FaultPrediction withoutTakeover(
      Service service, Trigger trigger, String node, ClusterProblem obstacle) {
    List<String> others = service.hosts.stream().filter(host -> !host.equals(node)).toList();
    return cluster.votes().isPair() && !others.isEmpty()
        ? new FaultPrediction(trigger, node, others, Duration.ZERO, null)
        : staysDown(trigger, node, obstacle);
  }

  private List<ScenarioEvent> deviceFailures(String target) {
    return devices.findBroken(target).stream()
        .<ScenarioEvent>map(device -> new AgentEvent.FencingDeviceFails(device.name()))
        .toList();
  }

  private void failTogether(List<Failure> failures) {
    List<ScenarioEvent> events = new ArrayList<>();
    failures.stream()
        .map(Failure::node)
        .distinct()
        .forEach(node -> events.addAll(deviceFailures(node)));
    failures.forEach(
        failure -> events.addAll(forecaster.failureOf(failure.primitive, failure.node)));
    FaultForecast result = simulate(events, List.of());
    for (Failure failure : failures) {
      // A failure may lead to the fencing of its node. Even a restart must be committed first.
      Optional<ClusterProblem> obstacle =
          result.firstChoice().fencedNodes().contains(failure.node)
              ? cluster.votes().findObstacleToLoss(failure.node)
              : cluster.votes().findMissingVotes(List.of());
      record(
          failure.service,
          obstacle
              .or(this::findPendingFencing)
              .map(found ->
                  withoutTakeover(failure.service, Trigger.SERVICE_FAILURE, failure.node, found))
              .orElseGet(
                  () -> judge(failure.service, Trigger.SERVICE_FAILURE, failure.node, result)));
    }
  }

  private FaultForecast simulate(List<ScenarioEvent> events, List<String> lostNodes) {
    return FaultForecast.run(forecaster, decision.assessment().examinations(), events, lostNodes);
  }

  private FaultPrediction judge(
      Service service, Trigger trigger, String node, FaultForecast forecasts) {
    checkLimit.run();
    Forecast result = forecasts.of(service.config);
    Effect effect = result.effectOn(service.config);
    if (!FaultForecast.recovers(effect)) {
      return staysDown(
          trigger,
          node,
          OutageCauses.findUnmanaged(decision.assessment(), service.config.id(), node, trigger)
              .or(() -> causes.findUnfencedNode(result))
              .orElseGet(() -> causes.explain(effect, result, trigger, node)));
    }
    if (effect.nodes().stream()
        .anyMatch(host -> !host.equals(node) && service.hosts.contains(host))) {
      return new FaultPrediction(trigger, node, effect.nodes(), Duration.ZERO, null);
    }
    return effect.nodes().stream()
        .filter(target -> !target.equals(node))
        .flatMap(target -> result.findObstacleOn(target, service.config).stream())
        .findFirst()
        .or(() ->
            result
                .findFailedExamination(node, service.config)
                .filter(found -> effect.nodes().contains(node)))
        .map(obstacle -> staysDown(trigger, node, obstacle))
        .orElseGet(() ->
            new FaultPrediction(
                trigger, node, effect.nodes(), result.recoveryTimeOf(service.config), null));
  }

  private static FaultPrediction staysDown(Trigger trigger, String node, ClusterProblem obstacle) {
    return new FaultPrediction(trigger, node, List.of(), Duration.ZERO, obstacle);
  }

  /**
   * The simulated clocks are right, and the simulated follower keeps its distance. A wrong clock
   * can also make the chain seem to stall, so it is the better explanation of that.
   */
  private FaultPrediction withHandoverRisks(Service service, FaultPrediction prediction) {
    ClusterProblem known = prediction.obstacle();
    if (prediction.trigger() == Trigger.SERVICE_FAILURE
        || (known != null && !known.id().equals(ProblemId.HANDOVER_STALLED.text()))) {
      return prediction;
    }
    return signers.stream()
        .filter(each -> service.primitiveNames().contains(each.signer()))
        .filter(each -> each.isOwner(prediction.node()))
        .flatMap(each -> (known == null ? each.findAny() : each.findWrongTime()).stream())
        .findFirst()
        .map(risk -> staysDown(prediction.trigger(), prediction.node(), risk))
        .orElse(prediction);
  }

  private void record(Service service, FaultPrediction simulated) {
    FaultPrediction prediction = withHandoverRisks(service, simulated);
    Optional<ClusterProblem> singleCopy =
        singleCopies.stream()
            .filter(each -> each.subject().equals(service.config.id()))
            .findFirst();
    if (singleCopy.isPresent() && prediction.trigger() != Trigger.SERVICE_FAILURE) {
      // No repair of another obstacle would let the service survive the loss of its node.
      service.add(staysDown(prediction.trigger(), prediction.node(), singleCopy.get()));
      return;
    }
    if (prediction.staysDown()
        && prediction.trigger() == Trigger.POWER_LOSS
        && service.hosts.size() == 1) {
      checkLimit.run();
      service.needsFailover = !intended.dependsOn(service.config, prediction.node());
    }
    service.add(prediction);
  }
}
