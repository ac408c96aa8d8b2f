package dev.drover.analysis.diagnosis;

import dev.drover.analysis.observation.ClusterObservation;
import dev.drover.format.ShellCommand;
import dev.drover.format.report.ClusterStatusData.FencingReportEntry;
import dev.drover.model.AgentId;
import dev.drover.model.NodeKind;
import dev.drover.model.ResourceKind;
import dev.drover.model.Role;
import dev.drover.model.config.Configuration;
import dev.drover.model.config.MigrationPhase;
import dev.drover.model.config.SettingSet;
import dev.drover.model.fact.ObservedAutostart;
import dev.drover.model.fact.ObservedCluster;
import dev.drover.model.fact.ObservedDeparture;
import dev.drover.model.fact.ObservedFencing;
import dev.drover.model.fact.ObservedMode;
import dev.drover.model.fact.ObservedNetworkLoss;
import dev.drover.model.fact.ObservedNode;
import dev.drover.model.fact.StartsAtBoot;
import dev.drover.model.fact.ValueParser;
import dev.drover.model.plan.ClusterAssessment;
import dev.drover.model.plan.ClusterAssessment.ManagementMode;
import dev.drover.model.plan.Decision;
import dev.drover.model.plan.NodeAssessment;
import dev.drover.model.plan.NodeAssessment.RecoveryWaitCondition;
import dev.drover.model.plan.ResourceAssessment;
import dev.drover.model.status.ClientNetworkReport;
import dev.drover.model.status.NodeState;
import dev.drover.state.ConfigurationOverride;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Describes the cluster and its nodes to the rules that find problems. */
final class NodeObservations {
  /** A failed fencing is tried again within a minute; devices need some time, too. */
  private static final Duration MAX_RETRY_INTERVAL = Duration.ofMinutes(10);

  private final ClusterObservation observation;
  private final Decision decision;
  private final List<Object> facts = new ArrayList<>();

  NodeObservations(ClusterObservation observation) {
    this.observation = observation;
    this.decision = observation.decision();
  }

  List<Object> toFacts() {
    ClusterAssessment assessment = decision.assessment();
    Configuration configuration = observation.state().configuration();
    facts.add(
        new ObservedCluster(
            assessment.quorate(),
            assessment.management() == ManagementMode.MAINTENANCE,
            assessment.management() == ManagementMode.STOP_ALL,
            MigrationPhase.of(configuration) == MigrationPhase.STARTED,
            !assessment.pacemakerConflicts().isEmpty(),
            observation.votes().expected() == 2));
    assessment.nodes().forEach(this::addNode);
    ClientNetworkReport.lossesIn(observation.state().status()).forEach(this::addNetworkLoss);
    for (StartsAtBoot start :
        SingleNodeServices.startedAtBoot(configuration, observation.autostartedServices())) {
      facts.add(
          new ObservedAutostart(
              start.resource(),
              start.nodeName(),
              ShellCommand.onNode(observation.hosts().of(start.nodeName()), start.command())));
    }
    return facts;
  }

  private void addNode(NodeAssessment node) {
    String name = node.name();
    boolean isDisconnected =
        observation
            .state()
            .status()
            .findNode(name)
            .map(NodeState::session)
            .filter(session -> !session.isUp())
            .isPresent();
    facts.add(
        new ObservedNode(
            name,
            node.online(),
            node.kind() == NodeKind.GUEST,
            isDisconnected,
            node.standbyOnFail(),
            observation.isBeingFenced(name),
            node.health().toLowerCase(Locale.ROOT)));
    String reason = node.uncleanReason();
    if (reason != null) {
      Optional<String> plain = decision.explanation().explainFencing(node);
      facts.add(
          new ObservedFencing(
              name, plain.orElse(reason), findFencingError(name).orElse(null), plain.isPresent()));
    }
    if (node.leftRunningCondition() != RecoveryWaitCondition.NOTHING
        && !observation.awaitsLostMember(name)) {
      addDeparture(node);
    }
    // A failure has a problem of its own, and no attribute ends its standby.
    if (node.standby() && (!node.standbyOnFail() || hasStandbyAttribute(name))) {
      addMode(
          name,
          "standby",
          decision.explanation().defeatedRequests().stream()
              .anyMatch(request -> request.node().equals(name)),
          decision.explanation().findStandbyRule(name));
    }
    if (node.maintenance()) {
      addMode(name, "maintenance", false, decision.explanation().findMaintenanceRule(name));
    }
  }

  private void addNetworkLoss(String node, ClientNetworkReport.Loss loss) {
    String services =
        decision.assessment().resources().stream()
            .filter(service -> service.primitives().anyMatch(part -> serves(service, part, node)))
            .map(ResourceAssessment::id)
            .collect(Collectors.joining(", "));
    facts.add(new ObservedNetworkLoss(node, loss.evidence(), services));
  }

  private static boolean serves(ResourceAssessment service, ResourceAssessment part, String node) {
    AgentId agent = part.agent();
    return part.activeOn().contains(node)
        && (agent == null || !agent.standard().equals("stonith"))
        && (service.kind() != ResourceKind.CLONE || part.role() == Role.PROMOTED);
  }

  private boolean hasStandbyAttribute(String node) {
    Stream<Map<String, String>> configured =
        observation.state().configuration().nodes().stream()
            .filter(each -> each.name().equals(node))
            .map(each -> SettingSet.combine(each.attributes()));
    return Stream.concat(
            configured,
            observation.state().status().findNode(node).map(NodeState::attributes).stream())
        .anyMatch(attributes -> ValueParser.isTrue(attributes.getOrDefault("standby", "")));
  }

  private Optional<String> findFencingError(String node) {
    Optional<FencingReportEntry> last =
        observation.isBeingFenced(node) ? recentFailure(node) : observation.latestFencing(node);
    return last.filter(entry -> entry.state() == FencingReportEntry.State.FAILED)
        .map(FencingReportEntry::detail);
  }

  /** Returns the last failed fencing of a node if that was tried again soon. */
  private Optional<FencingReportEntry> recentFailure(String node) {
    return observation.fencingHistory().stream()
        .filter(fencing -> fencing.target().equals(node))
        .filter(fencing -> fencing.state() != FencingReportEntry.State.PENDING)
        .reduce((earlier, later) -> later)
        .filter(fencing -> fencing.state() == FencingReportEntry.State.FAILED)
        .filter(fencing -> fencing.at().isAfter(observation.now().minus(MAX_RETRY_INTERVAL)));
  }

  private void addDeparture(NodeAssessment node) {
    String services =
        decision
            .assessment()
            .primitives()
            .filter(primitive -> primitive.activeOn().contains(node.name()))
            .map(ResourceAssessment::displayName)
            .collect(Collectors.joining(", "));
    facts.add(
        new ObservedDeparture(
            node.name(),
            services,
            node.leftRunningCondition() == RecoveryWaitCondition.RETURN_OR_CONFIRMATION));
  }

  private void addMode(
      String node, String attribute, boolean keepsResources, Optional<String> rule) {
    Optional<ConfigurationOverride> override =
        observation.findOverride(ConfigurationOverride.Kind.NODE_ATTRIBUTE, node, attribute);
    facts.add(
        new ObservedMode(
            node,
            attribute,
            override.isPresent(),
            override.map(ClusterObservation::since).orElse(""),
            keepsResources,
            rule.orElse("")));
  }
}
