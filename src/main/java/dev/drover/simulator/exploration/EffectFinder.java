package dev.drover.simulator.exploration;

import dev.drover.format.report.FailedOperation;
import dev.drover.model.Role;
import dev.drover.model.config.CheckConfig;
import dev.drover.model.config.ResourceConfig;
import dev.drover.model.config.SafeToRunTwice;
import dev.drover.model.plan.DecisionExplanation;
import dev.drover.model.plan.NodeAssessment;
import dev.drover.model.plan.ResourceAssessment;
import dev.drover.model.plan.StoppedResource;
import dev.drover.model.plan.SubjectExplanation;
import dev.drover.simulator.Availability;
import dev.drover.simulator.NeededInstances;
import dev.drover.simulator.OutagePeriod;
import dev.drover.simulator.ServingConditions;
import dev.drover.simulator.StepReport;
import dev.drover.simulator.StepReport.PartitionView;
import dev.drover.simulator.Violation;
import dev.drover.simulator.cluster.ServiceNames;
import dev.drover.simulator.cluster.SimulatedCheckRunner.ActiveCheck;
import dev.drover.simulator.cluster.SimulatedMachines;
import dev.drover.simulator.exploration.Effect.Kind;
import dev.drover.simulator.scenario.ScenarioEvent;
import dev.drover.simulator.scenario.ScenarioEvent.NodeEvent;
import dev.drover.simulator.signer.StalledHandover;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds what some steps have done to one service, by the true state of the machines. */
public final class EffectFinder {
  private final ResourceConfig service;
  private final List<StepReport> steps;
  private final StepReport last;
  private final EndState end;
  private final List<String> primitives;
  private final Map<String, Map<String, Role>> before;

  /** The primitives that were promoted. The service is available only while they are. */
  private final Set<String> promoted;

  /** The steps before the fault, and those from it on. */
  private final List<StepReport> allSteps;

  private final ServingConditions conditions;
  private final Map<String, Availability> availabilities = new HashMap<>();

  /** The services in the end, on the machines that clients reach. */
  private final Map<String, Map<String, Role>> after;

  EffectFinder(
      ResourceConfig service, List<StepReport> earlier, List<StepReport> steps, EndState end) {
    this.end = end;
    this.service = service;
    this.steps = steps;
    last = steps.get(steps.size() - 1);
    allSteps = Stream.concat(earlier.stream(), steps.stream()).toList();
    conditions = ServingConditions.after(allSteps);
    before = withNetwork(steps.get(0).servicesBefore(), ServingConditions.after(earlier));
    after = withNetwork(last.servicesAfter(), conditions);
    List<ResourceConfig> parts = service.members().isEmpty() ? List.of(service) : service.members();
    primitives =
        parts.stream()
            .flatMap(part -> ServiceNames.primitivesOf(last.configuration(), part.id()))
            .toList();
    promoted =
        primitives.stream()
            .filter(primitive ->
                SimulatedMachines.rolesByMachine(before, primitive).containsValue(Role.PROMOTED))
            .collect(Collectors.toSet());
  }

  private static Map<String, Map<String, Role>> withNetwork(
      Map<String, Map<String, Role>> running, ServingConditions conditions) {
    Map<String, Map<String, Role>> reachable = new LinkedHashMap<>(running);
    reachable.keySet().removeIf(node -> !conditions.hasNetwork(node));
    return reachable;
  }

  private Availability availabilityOf(String primitive) {
    return availabilities.computeIfAbsent(primitive, name -> new Availability(name, allSteps));
  }

  ResourceConfig service() {
    return service;
  }

  /** Finds the effect of a step in which all checks pass, and no pair has to wait. */
  public static Effect find(ResourceConfig service, StepReport step) {
    return new EffectFinder(service, List.of(), List.of(step), EndState.PLAIN).find(List.of());
  }

  Effect find(List<Violation> violations) {
    List<String> from = servingNodes(before);
    List<String> to = servingNodes(after);
    Optional<Violation> violation = violations.stream().filter(this::concernsService).findFirst();
    if (violation.isPresent()) {
      Violation found = violation.get();
      return new Effect(
          service.id(), Kind.UNSAFE, to, Duration.ZERO, found.text(), found.kind().risk());
    }
    if (from.isEmpty()) {
      return effect(to.isEmpty() ? Kind.NOT_RUNNING : Kind.STARTS, to, Duration.ZERO);
    }
    if (to.isEmpty()) {
      return explainOutage();
    }
    if (runsTwiceByMark()) {
      String reason =
          "both members run the service while they are apart, because it is marked as safe to run twice";
      return new Effect(
          service.id(),
          Kind.RUNS_TWICE,
          servingNodes(last.servicesAfter()),
          OutagePeriod.total(findEndedOutages()),
          reason,
          null);
    }
    Optional<ResourceAssessment> blocked =
        last.views().stream()
            .flatMap(this::assessedParts)
            .filter(part -> part.blocked() && part.failed())
            .findFirst();
    if (blocked.isPresent()) {
      String reason =
          blocked.get().baseName()
              + " has failed, and the cluster waits for an operator to stop it and clean up";
      return new Effect(service.id(), Kind.BLOCKED, to, Duration.ZERO, reason, null);
    }
    Optional<String> halfStopped = findHalfStopped();
    if (halfStopped.isPresent()) {
      String reason =
          "the stop of %s has failed, and the cluster cannot make sure that it has ended"
              .formatted(halfStopped.get());
      return new Effect(service.id(), Kind.BLOCKED, to, Duration.ZERO, reason, null);
    }
    Optional<ActiveCheck> sick = findSickCheck(primitives, to).or(() -> findSickInstance(to));
    if (sick.isPresent()) {
      return keepsFailing(sick.get(), to);
    }
    if (endsWithoutInstance()) {
      return staysDown(
          findUnnoticedDeath()
              .map(UnnoticedDeath::sentence)
              .orElse("an instance that it must run with does not serve"));
    }
    List<OutagePeriod> outages = findEndedOutages();
    if (!outages.isEmpty() && hasOnlyLackedInstance()) {
      String reason =
          "it keeps running, but an instance that it must run with does not serve meanwhile";
      return new Effect(service.id(), Kind.IMPAIRED, to, OutagePeriod.total(outages), reason, null);
    }
    if (!outages.isEmpty() || Collections.disjoint(from, to)) {
      return effect(
          from.containsAll(to) ? Kind.RESTARTS : Kind.MOVES, to, OutagePeriod.total(outages));
    }
    Kind kind = findInstanceChange(from, to);
    Optional<String> impairment =
        kind == Kind.UNAFFECTED ? findLag(to).or(() -> findRedNode(to)) : Optional.empty();
    if (impairment.isPresent()) {
      return new Effect(service.id(), Kind.IMPAIRED, to, Duration.ZERO, impairment.get(), null);
    }
    Optional<UnnoticedDeath> death =
        kind == Kind.LOSES_INSTANCE ? findUnnoticedDeath() : Optional.empty();
    String reason = death.map(UnnoticedDeath::sentence).orElse(null);
    return new Effect(service.id(), kind, to, Duration.ZERO, reason, null);
  }

  /** Returns a check that still fails, if each of the nodes has one among these primitives. */
  private Optional<ActiveCheck> findSickCheck(List<String> checked, List<String> nodes) {
    List<ActiveCheck> sick =
        end.sickChecks().stream().filter(check -> checked.contains(check.service())).toList();
    return sick.stream().map(ActiveCheck::node).toList().containsAll(nodes)
        ? sick.stream().findFirst()
        : Optional.empty();
  }

  /** Returns the check of a needed instance that makes the service useless on all these nodes. */
  Optional<ActiveCheck> findSickInstance(List<String> nodes) {
    return findSickCheck(neededInstances(), nodes);
  }

  private List<String> neededInstances() {
    return primitives.stream()
        .flatMap(each -> NeededInstances.of(each, last.configuration()).stream())
        .distinct()
        .toList();
  }

  private boolean endsWithoutInstance() {
    return !neededInstances().isEmpty()
        && primitives.stream()
            .map(each -> availabilityOf(each).state())
            .anyMatch(Availability.State.WITHOUT_INSTANCE::equals);
  }

  private boolean hasOnlyLackedInstance() {
    return !neededInstances().isEmpty()
        && steps.stream()
            .flatMap(step -> step.stateChanges().stream())
            .allMatch(
                change -> servingNodes(change.runningServices()).equals(servingNodes(before)));
  }

  private Optional<String> findHalfStopped() {
    return primitives.stream()
        .filter(each -> availabilityOf(each).state() == Availability.State.HALF_STOPPED)
        .findFirst();
  }

  private Optional<String> findLag(List<String> nodes) {
    return end.slowChecks().stream()
        .filter(check -> primitives.contains(check.service()) && nodes.contains(check.node()))
        .findFirst()
        .map(check ->
            "%s stays far behind; only `max-behind` with a shared `attribute` notices that"
                .formatted(check.service()));
  }

  private Optional<String> findRedNode(List<String> nodes) {
    if (service
        .selfAndDescendants()
        .anyMatch(part -> CheckConfig.NODE_AGENT.equals(part.agent()))) {
      return Optional.empty();
    }
    List<String> red =
        last.views().stream()
            .flatMap(view -> view.assessment().nodes().stream())
            .filter(NodeAssessment::isRed)
            .map(NodeAssessment::name)
            .toList();
    return changesCheckOrAttribute() && red.containsAll(nodes)
        ? Optional.of(
            "%s stays on %s, whose health is red".formatted(service.id(), String.join(", ", nodes)))
        : Optional.empty();
  }

  private boolean changesCheckOrAttribute() {
    return steps.get(0).step().events().stream()
        .anyMatch(event ->
            event instanceof ScenarioEvent.CheckReturns
                || event instanceof NodeEvent.AttributeChanged);
  }

  private boolean runsTwiceByMark() {
    return SafeToRunTwice.permitsTakeover(last.configuration())
        && primitives.stream()
            .filter(primitive -> ServiceNames.isSingleInstance(last.configuration(), primitive))
            .map(primitive -> SimulatedMachines.rolesByMachine(last.servicesAfter(), primitive))
            .anyMatch(roles -> roles.size() > 1);
  }

  private Effect keepsFailing(ActiveCheck check, List<String> nodes) {
    boolean restarts =
        last.performedActions().stream().anyMatch(action -> action.stops(check.service(), nodes));
    String reason =
        "%s %s while its check %s fails"
            .formatted(
                check.service(),
                restarts ? "restarts again and again" : "keeps running",
                check.check().name());
    return new Effect(service.id(), Kind.KEEPS_FAILING, nodes, Duration.ZERO, reason, null);
  }

  /** Returns what has happened to the instances of a service that was available all the time. */
  private Kind findInstanceChange(List<String> from, List<String> to) {
    int count = countInstances(before);
    int countAfter = countInstances(after);
    if (countAfter != count) {
      return countAfter < count ? Kind.LOSES_INSTANCE : Kind.GAINS_INSTANCE;
    }
    if (!from.containsAll(to)) {
      return Kind.MOVES_INSTANCE;
    }
    return steps.stream()
            .flatMap(step -> step.stateChanges().stream())
            .anyMatch(change -> countInstances(change.runningServices()) < count)
        ? Kind.RESTARTS_INSTANCE
        : Kind.UNAFFECTED;
  }

  /** A primitive that does not run on a node, although the cluster believes so. */
  record UnnoticedDeath(String primitive, String node, boolean isIgnored) {
    String sentence() {
      return isIgnored
          ? "a monitor reports that " + primitive + " has died, but the failure is ignored"
          : "no monitor notices that " + primitive + " has died";
    }

    String remedy() {
      return isIgnored
          ? "remove `on-fail: ignore` from the monitor of " + primitive
          : "give %s a monitor, for each of its roles".formatted(primitive);
    }
  }

  Optional<UnnoticedDeath> findUnnoticedDeath() {
    List<String> lacking = endsWithoutInstance() ? neededInstances() : List.of();
    for (PartitionView view : last.views()) {
      Stream<ResourceAssessment> parts =
          Stream.concat(
              assessedParts(view), lacking.stream().flatMap(view.assessment()::resourcesNamed));
      for (ResourceAssessment part : parts.filter(each -> !each.failed()).toList()) {
        var running = SimulatedMachines.rolesByMachine(last.servicesAfter(), part.baseName());
        for (String node : part.activeOn()) {
          if (view.members().contains(node) && !running.containsKey(node)) {
            return Optional.of(describeDeath(view, part.baseName(), node));
          }
        }
      }
    }
    return Optional.empty();
  }

  private static UnnoticedDeath describeDeath(PartitionView view, String primitive, String node) {
    boolean isReported =
        FailedOperation.of(view.state().status()).stream()
            .filter(failed -> failed.node().equals(node))
            .anyMatch(failed -> ServiceNames.isInstanceOf(failed.resource(), primitive));
    return new UnnoticedDeath(primitive, node, isReported);
  }

  private Effect effect(Kind kind, List<String> nodes, Duration downtime) {
    return new Effect(service.id(), kind, nodes, downtime, null, null);
  }

  private boolean concernsService(Violation violation) {
    return violation.resources().isEmpty()
        || violation.resources().stream()
            .anyMatch(name ->
                Stream.concat(
                        primitives.stream(), service.selfAndDescendants().map(ResourceConfig::id))
                    .anyMatch(part -> ServiceNames.isInstanceOf(name, part)));
  }

  /** Returns the nodes of the last primitive; empty unless all primitives are available. */
  private List<String> servingNodes(Map<String, Map<String, Role>> running) {
    List<String> nodes = List.of();
    for (String primitive : primitives) {
      // The members of a group that were stopped on purpose do not count.
      if (!nodes.isEmpty() && SimulatedMachines.rolesByMachine(before, primitive).isEmpty()) {
        continue;
      }
      nodes =
          SimulatedMachines.rolesByMachine(running, primitive).entrySet().stream()
              .filter(place -> place.getValue() == Role.PROMOTED || !promoted.contains(primitive))
              .map(Map.Entry::getKey)
              .toList();
      if (nodes.isEmpty()) {
        break;
      }
    }
    return nodes;
  }

  private int countInstances(Map<String, Map<String, Role>> running) {
    return primitives.stream()
        .mapToInt(primitive -> SimulatedMachines.rolesByMachine(running, primitive).size())
        .sum();
  }

  /** Returns when any of the primitives was down since the fault. */
  private List<OutagePeriod> findEndedOutages() {
    Instant fault = steps.get(0).startTime();
    return OutagePeriod.union(
        primitives.stream()
            .flatMap(primitive -> availabilityOf(primitive).endedOutages().stream())
            .filter(period -> !period.start().isBefore(fault) && period.end().isAfter(fault))
            .toList());
  }

  /** Returns the outage that an effect stands for; empty if the service has served all the time. */
  Optional<Outage> findOutage(Effect effect, FaultSequence faults) {
    // A clone still serves while one of its instances is blocked.
    boolean servesElsewhere =
        effect.kind() == Kind.BLOCKED && effect.nodes().size() > 1 && findHalfStopped().isEmpty();
    if (effect.isLastingOutage() && !servesElsewhere) {
      return Optional.of(new LastingOutageCause(this, effect, faults, last, end).find());
    }
    return effect.downtime().isZero()
        ? Optional.empty()
        : Optional.of(new DowntimeCause(findEndedOutages(), faults, steps).find(service.id()));
  }

  /** Returns the view of the partition that could run the service; empty if no node is left. */
  Optional<PartitionView> findDecidingView() {
    return last.views().stream()
        .max(
            Comparator.comparing((PartitionView view) -> view.assessment().quorate())
                .thenComparing(view -> view.members().stream().anyMatch(conditions::hasNetwork)));
  }

  private Stream<ResourceAssessment> assessedParts(PartitionView view) {
    return view.assessment().resourcesNamed(service.id()).flatMap(ResourceAssessment::primitives);
  }

  private Effect staysDown(String reason) {
    return new Effect(service.id(), Kind.STAYS_DOWN, List.of(), Duration.ZERO, reason, null);
  }

  private Effect explainOutage() {
    Optional<PartitionView> found = findDecidingView();
    if (found.isEmpty()) {
      return staysDown("no node is left");
    }
    if (end.pairWait() != null) {
      return staysDown(end.pairWait().sentence());
    }
    PartitionView view = found.get();
    Optional<UnnoticedDeath> unnoticed = findUnnoticedDeath();
    if (unnoticed.isPresent()) {
      return staysDown(unnoticed.get().sentence());
    }
    Optional<StalledHandover> handover = StalledHandover.find(service.id(), last);
    if (handover.isPresent()) {
      return staysDown(handover.get().cause());
    }
    DecisionExplanation explanation = view.decision().explanation();
    return new Effect(
        service.id(),
        Kind.STAYS_DOWN,
        List.of(),
        Duration.ZERO,
        describeOutage(explanation),
        null,
        findStoppedPart(explanation)
            .or(() -> explanation.stoppedResources().stream().filter(this::isPart).findFirst())
            .orElse(null));
  }

  private Optional<StoppedResource> findStoppedPart(DecisionExplanation explanation) {
    return promoted.isEmpty()
        ? explanation.stoppedPartsOf(service.id()).stream().findFirst()
        : Optional.empty();
  }

  private String describeOutage(DecisionExplanation explanation) {
    return findStoppedPart(explanation)
        .map(StoppedResource::sentence)
        .or(() -> explanation.explainBriefly(service.id()).map(SubjectExplanation::sentence))
        .orElse("the cluster does not recover " + service.id());
  }

  private boolean isPart(StoppedResource stopped) {
    return stopped.name().equals(service.id()) || primitives.contains(stopped.name());
  }
}
