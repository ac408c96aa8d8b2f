package dev.drover.daemon.metrics;

import dev.drover.analysis.diagnosis.ClusterProblemFinder;
import dev.drover.analysis.diagnosis.EligibilityProblems;
import dev.drover.analysis.diagnosis.ServiceHealth;
import dev.drover.analysis.observation.ClusterObservation;
import dev.drover.controller.TransitionPlanner;
import dev.drover.daemon.command.surveys.ClusterObserver.UndecidedObservation;
import dev.drover.format.report.ClusterStatusData.Votes;
import dev.drover.model.NodeKind;
import dev.drover.model.ResourceKind;
import dev.drover.model.Score;
import dev.drover.model.config.Configuration;
import dev.drover.model.config.LocationConstraint;
import dev.drover.model.config.Secrets;
import dev.drover.model.fact.ClusterProblem;
import dev.drover.model.fact.ValueParser;
import dev.drover.model.plan.ClusterAssessment.ManagementMode;
import dev.drover.model.plan.Decision;
import dev.drover.model.plan.NodeAssessment;
import dev.drover.model.plan.ResourceAssessment;
import dev.drover.model.status.ClusterState;
import dev.drover.model.status.FailCount;
import dev.drover.model.status.NodeFlag;
import dev.drover.model.status.NodeState;
import dev.drover.model.status.ResourceHistory;
import dev.drover.scheduler.conditions.ConditionContext;
import dev.drover.scheduler.conditions.MigrationThresholds;
import dev.drover.scheduler.conditions.SettingResolver;
import dev.drover.state.ClusterStateSnapshot.LastChange;
import dev.drover.state.PolicyRevision;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Describes nodes, resources, votes and problems of the cluster by metrics. Those that Pacemaker's
 * {@code ha_cluster_exporter} has as well have the same names and labels. Not thread-safe.
 */
final class ClusterMetrics {
  /** As long as the leader waits for its next decision if nothing happens. */
  private static final Duration MAX_DECISION_AGE = Duration.ofMinutes(1);

  /** The prefixes of the attributes that Pacemaker's status, and so its exporter, leaves out. */
  private static final List<String> HIDDEN_ATTRIBUTES =
      List.of(
          "#", FailCount.PREFIX, FailCount.LAST_FAILURE_PREFIX, "shutdown", "standby", "terminate");

  /** A decision, and what it was based on. */
  private record KnownDecision(
      ClusterState state, TransitionPlanner planner, Instant time, Decision decision) {}

  private final MeterRegistry registry;
  private final InstantSource clock;
  private final Map<String, MultiGauge> gauges = new HashMap<>();
  private @Nullable KnownDecision latestDecision;
  private int refusalCount;

  ClusterMetrics(MeterRegistry registry, InstantSource clock) {
    this.registry = registry;
    this.clock = clock;
    FunctionCounter.builder("drover_gate_refusals", this, metrics -> metrics.refusalCount)
        .description("The starts and promotions that the safety gate has refused in the cluster")
        .register(registry);
  }

  /** Replaces all values; without an observation there are none. */
  void update(Optional<UndecidedObservation> undecided) {
    gauges.values().forEach(gauge -> gauge.register(List.of(), true));
    if (undecided.isEmpty()) {
      return;
    }
    ClusterState state = undecided.get().state();
    Decision decision = decide(state, undecided.get().planner());
    ClusterObservation observation = undecided.get().observe().apply(decision);
    refusalCount =
        state.status().nodes().stream().mapToInt(node -> node.get(NodeFlag.REFUSAL_COUNT, 0)).sum();
    setNodes(observation);
    setNodeAttributes(state, decision);
    setResources(decision);
    setFailures(state);
    setConfiguration(
        state.configuration(),
        observation.decision().assessment().management(),
        undecided.get().lastChange());
    setPolicyRevision(undecided.get().rules());
    setVotesAndLinks(observation);
    setProblems(observation);
    setUnhealthyResources(observation);
    setSingleCopies(observation);
    ReadinessMetrics.report(undecided.get().readiness(), this::set);
  }

  /** Decides again only if something has changed, or may have expired. */
  private Decision decide(ClusterState state, TransitionPlanner planner) {
    Instant now = clock.instant();
    KnownDecision known = latestDecision;
    if (known == null
        || known.state != state
        || known.planner != planner
        || Duration.between(known.time, now).abs().compareTo(MAX_DECISION_AGE) > 0) {
      known = new KnownDecision(state, planner, now, planner.plan(state, now).decision());
      latestDecision = known;
    }
    return known.decision;
  }

  private void set(String name, String description, Map<Tags, Double> values) {
    gauges
        .computeIfAbsent(
            name, first -> MultiGauge.builder(name).description(description).register(registry))
        .register(
            values.entrySet().stream()
                .<MultiGauge.Row<?>>map(
                    value -> MultiGauge.Row.of(value.getKey(), value.getValue()))
                .toList(),
            true);
  }

  private void set(String name, String description, double value) {
    set(name, description, Map.of(Tags.empty(), value));
  }

  private static double toNumber(boolean value) {
    return value ? 1 : 0;
  }

  private static double toNumber(Score score) {
    if (score.isInfinity()) {
      return Double.POSITIVE_INFINITY;
    }
    return score.isMinusInfinity() ? Double.NEGATIVE_INFINITY : score.value();
  }

  private void setNodes(ClusterObservation observation) {
    Map<Tags, Double> values = new LinkedHashMap<>();
    for (NodeAssessment node : observation.decision().assessment().nodes()) {
      if (observation.isGuestThatIsDown(node.name())) {
        continue;
      }
      boolean isExpected =
          observation.state().status().findNode(node.name()).stream()
              .anyMatch(NodeState::shouldBeUp);
      Tags tags =
          Tags.of(
              "node", node.name(), "type", node.kind() == NodeKind.MEMBER ? "member" : "remote");
      Map.of(
              "online", node.online(),
              "standby", node.standby(),
              "standby_onfail", node.standbyOnFail(),
              "maintenance", node.maintenance(),
              "pending", node.pending(),
              "unclean", node.uncleanReason() != null,
              "shutdown", node.shutdown(),
              "expected_up", isExpected,
              "dc", node.name().equals(observation.leader()))
          .forEach((status, holds) -> values.put(tags.and("status", status), toNumber(holds)));
    }
    set("ha_cluster_pacemaker_nodes", "1 if a node is in the status that a label names", values);
  }

  private void setNodeAttributes(ClusterState state, Decision decision) {
    Map<Tags, Double> values = new LinkedHashMap<>();
    for (NodeAssessment node : decision.assessment().nodes()) {
      if (!node.online()) {
        continue;
      }
      attributesOf(node.name(), state)
          .forEach((name, value) -> {
            if (HIDDEN_ATTRIBUTES.stream().noneMatch(name::startsWith)
                && !Secrets.isSecretName(name)) {
              values.put(
                  Tags.of(
                      "node", node.name(), "name", name, "value", Secrets.maskValue(name, value)),
                  1.0);
            }
          });
    }
    set(
        "ha_cluster_pacemaker_node_attributes",
        "Always 1; the labels describe an attribute of a node that is online",
        values);
  }

  /** Returns the attributes of a node. Transient ones override permanent ones. */
  private Map<String, String> attributesOf(String node, ClusterState state) {
    Map<String, String> attributes = new LinkedHashMap<>();
    ConditionContext context = ConditionContext.atTime(clock.instant());
    state.configuration().findNode(node).stream()
        .forEach(configured -> SettingResolver.addTo(attributes, configured.attributes(), context));
    state.status().findNode(node).stream()
        .forEach(reported -> attributes.putAll(reported.attributes()));
    return attributes;
  }

  private void setResources(Decision decision) {
    Map<Tags, Double> values = new LinkedHashMap<>();
    decision.assessment().resources().forEach(root -> addResource(root, "", "", false, values));
    set(
        "ha_cluster_pacemaker_resources",
        "1 if a resource is in the status that a label names",
        values);
  }

  /**
   * Adds a resource and its members.
   *
   * @param group the name of the group that contains it, or empty
   * @param clone the name of the clone that contains it, or empty
   */
  private static void addResource(
      ResourceAssessment resource,
      String group,
      String clone,
      boolean isUnique,
      Map<Tags, Double> values) {
    if (resource.kind() != ResourceKind.PRIMITIVE) {
      for (ResourceAssessment member : resource.members()) {
        addResource(
            member,
            resource.kind() == ResourceKind.GROUP ? resource.baseName() : group,
            resource.kind() == ResourceKind.CLONE ? resource.baseName() : clone,
            isUnique || resource.unique(),
            values);
      }
      return;
    }
    String pending = resource.pendingOperation();
    Tags tags =
        Tags.of(
            "resource",
            isUnique || resource.unique() ? resource.displayName() : resource.baseName(),
            "agent",
            String.valueOf(resource.agent()),
            "group",
            group,
            "clone",
            clone,
            "managed",
            String.valueOf(resource.managed()));
    List<String> nodeLabels = resource.activeOn().isEmpty() ? List.of("") : resource.activeOn();
    for (String node : nodeLabels) {
      String role =
          pending != null ? pending : resource.roles().getOrDefault(node, resource.role()).label();
      Tags withPlace = tags.and("node", node, "role", role.toLowerCase(Locale.ROOT));
      Map.of(
              "active", resource.role().isActive(),
              "orphaned", resource.removed(),
              "blocked", resource.blocked(),
              "failed", resource.failed(),
              "failure_ignored", resource.failures().ignored())
          .forEach((status, holds) -> values.put(withPlace.and("status", status), toNumber(holds)));
    }
  }

  private void setFailures(ClusterState state) {
    MigrationThresholds thresholds = new MigrationThresholds(state, clock.instant());
    Map<Tags, Double> failCountValues = new LinkedHashMap<>();
    Map<Tags, Double> thresholdValues = new LinkedHashMap<>();
    for (NodeState node : state.status().nodes()) {
      Map<String, FailCount> failCounts = FailCount.read(node.attributes(), name -> name);
      for (ResourceHistory history : node.history()) {
        String resource = history.resource();
        Tags tags = Tags.of("node", node.name(), "resource", resource);
        FailCount failCount = failCounts.get(resource);
        failCountValues.put(tags, failCount == null ? 0 : toNumber(failCount.count()));
        thresholdValues.put(tags, toNumber(thresholds.of(resource)));
      }
    }
    set(
        "ha_cluster_pacemaker_fail_count",
        "The number of failures of a resource on a node; +Inf if it may no longer run there",
        failCountValues);
    set(
        "ha_cluster_pacemaker_migration_threshold",
        "The number of failures after which a resource leaves a node",
        thresholdValues);
  }

  private void setConfiguration(
      Configuration configuration, ManagementMode management, @Nullable LastChange lastChange) {
    Map<Tags, Double> locations = new LinkedHashMap<>();
    for (LocationConstraint location : configuration.locations()) {
      String resource = location.resource();
      String node = location.node();
      Score score = location.score();
      if (resource != null && node != null && score != null) {
        String role =
            location.role() == null ? "" : location.role().label().toLowerCase(Locale.ROOT);
        locations.put(
            Tags.of("constraint", location.id(), "resource", resource, "node", node, "role", role),
            toNumber(score));
      }
    }
    set(
        "ha_cluster_pacemaker_location_constraints",
        "The score of a resource for a node, from the constraints that name both",
        locations);
    Map<String, String> options =
        SettingResolver.resolve(configuration.options(), ConditionContext.atTime(clock.instant()));
    set(
        "ha_cluster_pacemaker_stonith_enabled",
        "1 if fencing is enabled",
        toNumber(!ValueParser.isFalse(options.getOrDefault("fencing-enabled", "true"))));
    set(
        "ha_cluster_pacemaker_maintenance_mode_enabled",
        "1 if the whole cluster is in maintenance",
        toNumber(management == ManagementMode.MAINTENANCE));
    if (lastChange != null) {
      set(
          "ha_cluster_pacemaker_config_last_change",
          "When the configuration or the rules were last changed, in seconds since 1970",
          lastChange.time() / 1000.0);
    }
  }

  private void setPolicyRevision(Map<String, String> rules) {
    set(
        "drover_policy_revision",
        "1 for the revision of the policy that was applied last, as `drover policy history` names it",
        Map.of(Tags.of("revision", PolicyRevision.fingerprintOf(rules)), 1.0));
  }

  private void setVotesAndLinks(ClusterObservation observation) {
    Votes votes = observation.votes();
    set(
        "ha_cluster_corosync_quorate",
        "1 if this node reaches a majority of the votes",
        toNumber(votes.present() >= votes.majority()));
    set(
        "ha_cluster_corosync_quorum_votes",
        "The votes that exist, that this node reaches, and that are needed",
        Map.of(
            Tags.of("type", "expected_votes"), (double) votes.expected(),
            Tags.of("type", "highest_expected"), (double) votes.expected(),
            Tags.of("type", "total_votes"), (double) votes.present(),
            Tags.of("type", "quorum"), (double) votes.majority()));
    Map<Tags, Double> links = new LinkedHashMap<>();
    observation
        .expectedNodes()
        .forEach(node ->
            node.links()
                .forEach(link ->
                    links.put(
                        Tags.of("node", node.name(), "address", link.address()),
                        toNumber(link.isUp()))));
    set("drover_link_up", "1 if heartbeats of another node arrive over a link", links);
    set(
        "ha_cluster_corosync_ring_errors",
        "The number of links over which no heartbeats arrive",
        observation.expectedNodes().stream()
            .flatMap(node -> node.links().stream())
            .filter(link -> !link.isUp())
            .count());
  }

  private void setUnhealthyResources(ClusterObservation observation) {
    Map<Tags, Double> values = new LinkedHashMap<>();
    ServiceHealth.findFailures(observation)
        .forEach((name, failures) ->
            values.put(Tags.of("resource", name), toNumber(!failures.isEmpty())));
    set(
        "drover_resource_unhealthy",
        "Whether the health checks of a resource have failed, and have not passed since",
        values);
  }

  private void setSingleCopies(ClusterObservation observation) {
    Map<Tags, Double> values = new LinkedHashMap<>();
    observation.decision().assessment().resources().stream()
        .filter(service -> !service.removed())
        .forEach(service -> values.put(Tags.of("resource", service.id()), 0.0));
    new EligibilityProblems(observation.state(), observation.decision())
        .findSingleCopies()
        .forEach(problem -> values.put(Tags.of("resource", problem.subject()), 1.0));
    set(
        "drover_single_copy",
        "1 while no node besides that of a service's primary is eligible for promotion",
        values);
  }

  private void setProblems(ClusterObservation observation) {
    Set<String> resources =
        observation
            .decision()
            .assessment()
            .allResources()
            .map(ResourceAssessment::baseName)
            .collect(Collectors.toSet());
    Map<Tags, Double> problems = new LinkedHashMap<>();
    for (ClusterProblem problem : ClusterProblemFinder.find(observation)) {
      String subject = problem.subject();
      String kind = kindOfSubject(subject, resources);
      Tags tags =
          Tags.of(
              "severity", problem.severity().name().toLowerCase(Locale.ROOT),
              "kind", kind,
              "subject", subject);
      problems.merge(tags, 1.0, Double::sum);
    }
    set(
        "drover_problems",
        "The number of problems of a node, a resource or the cluster; see `drover status`",
        problems);
  }

  private static String kindOfSubject(String subject, Set<String> resources) {
    if (subject.equals(ClusterProblem.CLUSTER)) {
      return "cluster";
    }
    return resources.contains(subject) ? "resource" : "node";
  }
}
