package dev.drover.simulator.exploration;

import dev.drover.format.report.FailedOperation;
import dev.drover.model.ResourceKind;
import dev.drover.model.config.CheckConfig;
import dev.drover.model.config.Configuration;
import dev.drover.model.config.ResourceConfig;
import dev.drover.model.plan.NodeAssessment;
import dev.drover.model.signer.SignerConfig;
import dev.drover.model.status.InstanceName;
import dev.drover.model.status.NodeFlag;
import dev.drover.simulator.StepReport;
import dev.drover.simulator.StepReport.PartitionView;
import dev.drover.simulator.cluster.PairObstacle;
import dev.drover.simulator.cluster.ServiceNames;
import dev.drover.simulator.cluster.SimulatedMachines;
import dev.drover.simulator.scenario.ChainEvent;
import dev.drover.simulator.scenario.ScenarioEvent;
import dev.drover.simulator.signer.StalledHandover;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Finds why a service does not serve again after a fault, and what would prevent that. */
final class LastingOutageCause {
  private final EffectFinder finder;
  private final ResourceConfig service;
  private final Effect effect;
  private final FaultSequence faults;
  private final StepReport last;
  private final Configuration configuration;
  private final EndState end;

  LastingOutageCause(
      EffectFinder finder, Effect effect, FaultSequence faults, StepReport last, EndState end) {
    this.finder = finder;
    this.service = finder.service();
    this.effect = effect;
    this.faults = faults;
    this.last = last;
    this.configuration = last.configuration();
    this.end = end;
  }

  Outage find() {
    String reason = Objects.requireNonNull(effect.reason());
    String cause = reason.endsWith(".") ? reason.substring(0, reason.length() - 1) : reason;
    return findWithoutUsableNode()
        .orElseGet(() -> new Outage(service.id(), null, cause, findRemedy(), true));
  }

  /** Finds the outages in which the cluster has no node on which the service could safely serve. */
  private Optional<Outage> findWithoutUsableNode() {
    if (faults.kinds().contains(Fault.Kind.FENCING_FAILURE)) {
      return uncounted(
          "fencing fails too, so the lost node may still run its services",
          "make sure that the node is off, and run `drover stonith confirm`; a further fencing level makes this rarer");
    }
    if (StalledHandover.find(service.id(), last)
        .filter(StalledHandover::isChainHalted)
        .isPresent()) {
      return uncounted(
          "the chain is halted too, and another node may sign only after a new block",
          "wait for the chain; the signer then starts by itself");
    }
    if (faults.count() > 1
        && StalledHandover.find(service.id(), last)
            .filter(wait -> getsNoBlocks(wait.node()))
            .isPresent()) {
      return uncounted(
          "the backup receives no blocks either, and it may sign only after a new one",
          "repair the backup, or bring another node back; `drover status` reports a backup that has fallen behind");
    }
    if (faults.count() > 1
        && effect.kind() == Effect.Kind.KEEPS_FAILING
        && usableNodes(last).stream().allMatch(this::getsNoBlocks)) {
      return uncounted(
          "the only usable node receives no blocks", "repair that node, or bring another one back");
    }
    if (events().anyMatch(this::breaksServiceEverywhere)) {
      return uncounted(
          "a check fails on every node, so neither a restart nor a move helps",
          "repair the service, or what its check needs");
    }
    if (events()
        .anyMatch(event ->
            event instanceof ScenarioEvent.NetworkSplits split && split.partitions().size() > 2)) {
      return uncounted(
          "no voter reaches another one, so none has a majority",
          "repair the network; a second link between the machines makes this rarer");
    }
    Optional<Outage> withoutEligibleNode = LostEligibleNodes.find(service, last);
    if (withoutEligibleNode.isPresent()) {
      return withoutEligibleNode;
    }
    if (faults.count() > 1 && usableNodes(last).isEmpty()) {
      return uncounted(
          "a second fault has had the last usable node fenced",
          "end the standby, or let the fenced node boot");
    }
    if (isFollowerWithoutNode()) {
      return uncounted(
          "it is the signer's follower, and the signer has the only healthy node",
          "bring the other node back, because the signer cannot fail over until then");
    }
    return Optional.empty();
  }

  private Optional<Outage> uncounted(String cause, String remedy) {
    return Optional.of(new Outage(service.id(), null, cause, remedy, false));
  }

  private boolean getsNoBlocks(String node) {
    return events().anyMatch(new ChainEvent.NodeLags(node, null)::equals);
  }

  private Stream<ScenarioEvent> events() {
    return faults.faults().stream().flatMap(fault -> fault.events().stream());
  }

  /** If the check of a node fails everywhere, the services themselves are still healthy. */
  private boolean breaksServiceEverywhere(ScenarioEvent event) {
    return event instanceof ScenarioEvent.CheckReturns result
        && result.node() == null
        && result.risePerMinute() == 0
        && Optional.ofNullable(result.resource())
            .flatMap(configuration::findResource)
            .filter(resource -> !CheckConfig.NODE_AGENT.equals(resource.agent()))
            .isPresent();
  }

  static List<String> usableNodes(StepReport step) {
    return step.views().stream()
        .flatMap(view -> view.assessment().nodes().stream())
        .filter(node -> node.online() && !node.standby())
        .map(NodeAssessment::name)
        .toList();
  }

  private boolean isFollowerWithoutNode() {
    if (service.kind() == ResourceKind.CLONE) {
      return false;
    }
    List<String> parts = service.selfAndDescendants().map(ResourceConfig::id).toList();
    Set<String> taken = new HashSet<>();
    for (SignerConfig signer : SignerConfig.in(configuration)) {
      if (!parts.contains(signer.resource())
          && signer.followers().stream().anyMatch(parts::contains)) {
        taken.addAll(
            SimulatedMachines.rolesByMachine(last.servicesAfter(), signer.resource()).keySet());
      }
    }
    List<String> failing = effect.kind() == Effect.Kind.KEEPS_FAILING ? effect.nodes() : List.of();
    return !taken.isEmpty()
        && usableNodes(last).stream()
            .allMatch(node -> taken.contains(node) || failing.contains(node));
  }

  private String findRemedy() {
    if (effect.kind() == Effect.Kind.KEEPS_FAILING) {
      return finder
          .findSickInstance(effect.nodes())
          .map(check -> "give %s a `migration-threshold`".formatted(check.service()))
          .orElse("give it a `migration-threshold`, and another node on which it may run");
    }
    if (hasIsolatedSigner()) {
      return "add a fencing device that cuts the power; without one, turn the node off, and run `drover stonith confirm`";
    }
    if (effect.kind() == Effect.Kind.BLOCKED) {
      return "enable fencing, with a device for each node, and set no `on-fail: block`";
    }
    PartitionView view = finder.findDecidingView().orElse(null);
    if (view == null) {
      return faults.faults().stream().anyMatch(fault -> fault.kind() == Fault.Kind.FENCING_RACE)
          ? "give the main service a `priority`, and set `priority-fencing-delay`, so that one node wins"
          : "add a node";
    }
    PairObstacle wait = end.pairWait();
    if (wait == PairObstacle.NOT_FENCED || wait == PairObstacle.ONLY_ISOLATED) {
      return "enable fencing, with a device for each member that cuts its power";
    }
    if (wait == PairObstacle.MAINTENANCE) {
      return "end the maintenance";
    }
    if (wait != null || !view.assessment().quorate()) {
      return "add a witness or a node, so that the remaining voters are a majority";
    }
    List<String> unfenced =
        view.assessment().nodes().stream()
            .filter(node -> node.uncleanReason() != null)
            .map(NodeAssessment::name)
            .toList();
    if (!unfenced.isEmpty()) {
      return "configure a fencing device for %s; `drover cluster verify` says what is missing"
          .formatted(String.join(" and ", unfenced));
    }
    return finder
        .findUnnoticedDeath()
        .map(EffectFinder.UnnoticedDeath::remedy)
        .orElseGet(() -> findRemedyForPlacement(view));
  }

  private boolean hasIsolatedSigner() {
    return last.views().stream()
        .flatMap(view -> view.state().status().nodes().stream())
        .filter(node -> node.has(NodeFlag.ONLY_ISOLATED))
        .flatMap(node -> node.activeResources().stream())
        .map(InstanceName::primitiveOf)
        .anyMatch(name -> service.selfAndDescendants().anyMatch(part -> part.id().equals(name)));
  }

  private String findRemedyForPlacement(PartitionView view) {
    Optional<StalledHandover> handover = StalledHandover.find(service.id(), last);
    if (handover.isPresent()) {
      return "let a follower with a `block-time` check run on " + handover.get().node();
    }
    List<String> primitives = ServiceNames.primitivesOf(configuration, service.id()).toList();
    boolean hasFailed =
        FailedOperation.of(view.state().status()).stream()
            .anyMatch(failed ->
                primitives.stream()
                    .anyMatch(each -> ServiceNames.isInstanceOf(failed.resource(), each)));
    return hasFailed
        ? "set `x-drover-retry-after` or `failure-timeout`, with an `on-fail` that restarts it, so that it is tried again"
        : "give it another node: add one, or relax what the cause names";
  }
}
