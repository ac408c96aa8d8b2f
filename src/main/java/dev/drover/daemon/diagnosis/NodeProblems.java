package dev.drover.daemon.diagnosis;

import dev.drover.format.ShellCommand;
import dev.drover.format.report.ClusterStatusData.FencingReportEntry;
import dev.drover.model.config.MigrationPhase;
import dev.drover.model.fact.StartsAtBoot;
import dev.drover.model.plan.ClusterAssessment.ManagementMode;
import dev.drover.model.plan.ClusterAssessment.NodeProblem;
import dev.drover.model.plan.NodeAssessment;
import dev.drover.model.plan.NodeAssessment.RecoveryWaitCondition;
import dev.drover.model.status.ClusterProblem;
import dev.drover.state.ConfigurationOverride;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Finds problems with fencing, standby, maintenance and health of nodes. */
final class NodeProblems extends ProblemSearch {
  private static final String APPLY_CONFIGURATION = "drover config apply FILE";

  /** A failed fencing is tried again within a minute; devices need some time, too. */
  private static final Duration MAX_RETRY_INTERVAL = Duration.ofMinutes(10);

  NodeProblems(ClusterObservation observation) {
    super(observation);
  }

  List<ClusterProblem> find() {
    ManagementMode management = observation.decision().assessment().management();
    List<NodeProblem> conflicts = observation.decision().assessment().pacemakerConflicts();
    conflicts.forEach(conflict -> conflict.nodes().forEach(node -> addConflict(node, conflict)));
    if (MigrationPhase.of(observation.state().configuration()) == MigrationPhase.STARTED) {
      warning(
          ClusterProblem.CLUSTER,
          "The whole cluster is in maintenance for a migration from or to Pacemaker: if a service fails, nothing happens.",
          "drover migrate finish");
    } else if (management != ManagementMode.NORMAL && conflicts.isEmpty()) {
      addManagementProblem(management);
    }
    List<NodeAssessment> nodes = observation.decision().assessment().nodes();
    nodes.forEach(this::addFencingProblem);
    addRuleWarnings(Set.copyOf(observation.decision().assessment().uncleanNodes()));
    for (NodeAssessment node : nodes) {
      if (node.leftRunningCondition() != RecoveryWaitCondition.NOTHING
          && !observation.awaitsLostMember(node.name())) {
        addLeftRunning(node);
      }
      if (node.standby()) {
        addMode(
            node,
            "standby",
            "is in standby%s: " + describeStandby(node) + ".",
            "drover node unstandby %s");
      } else if (node.standbyOnFail() && node.online()) {
        addStandbyAfterFailure(node);
      }
      if (node.maintenance() && management == ManagementMode.NORMAL) {
        addMode(
            node,
            "maintenance",
            "is in maintenance%s: if a service fails there, the cluster does nothing.",
            "drover node maintenance --off %s");
      }
      addHealth(node);
    }
    SingleNodeServices.startedAtBoot(
            observation.state().configuration(), observation.autostartedServices())
        .forEach(this::addStartAtBoot);
    return problems;
  }

  private void addStartAtBoot(StartsAtBoot start) {
    String node = start.nodeName();
    String text =
        "%s starts %s at boot, even while it runs on another node."
            .formatted(node, start.resource());
    error(node, text, ShellCommand.onNode(node, start.command()));
  }

  private void addConflict(String node, NodeProblem conflict) {
    error(
        node,
        "%s: %s.".formatted(node, conflict.text()),
        conflict.command().replace("NODE", ShellCommand.quote(node)));
  }

  private void addManagementProblem(ManagementMode management) {
    warning(
        ClusterProblem.CLUSTER,
        management == ManagementMode.MAINTENANCE
            ? "The whole cluster is in maintenance (`maintenance-mode` is `true`): if a service fails, nothing happens."
            : "The cluster keeps all services stopped, because `stop-all-resources` is `true`.",
        APPLY_CONFIGURATION);
  }

  private void addFencingProblem(NodeAssessment node) {
    String reason = node.uncleanReason();
    if (reason == null) {
      return;
    }
    String name = node.name();
    boolean isPending = observation.isBeingFenced(name);
    Optional<FencingReportEntry> lastFailure =
        isPending ? recentFailure(name) : observation.latestFencing(name);
    if (isPending && lastFailure.isEmpty()) {
      error(
          name,
          "%s is being fenced, because %s: its services start elsewhere afterwards."
              .formatted(name, reason),
          null);
      return;
    }
    String failure =
        lastFailure
            .filter(entry -> entry.state() == FencingReportEntry.State.FAILED)
            .map(entry -> "could not be fenced (%s)".formatted(entry.detail()))
            .orElse("is not fenced yet, because %s".formatted(reason));
    error(
        name,
        "%s %s: its services cannot start elsewhere until it is fenced, or you have checked and confirmed that it is off."
            .formatted(name, failure),
        LeadershipProblems.confirmCommand(name));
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

  /** Adds the warnings of the rules, except for nodes whose fencing is reported already. */
  private void addRuleWarnings(Set<String> uncleanNodes) {
    for (NodeProblem warning : observation.decision().assessment().nodeProblems()) {
      List<String> others =
          warning.nodes().stream().filter(node -> !uncleanNodes.contains(node)).toList();
      if (!others.isEmpty()) {
        NodeProblem problem = new NodeProblem(others, warning.text(), warning.command());
        String subject = others.size() == 1 ? others.get(0) : ClusterProblem.CLUSTER;
        String command =
            others.size() == 1
                ? warning.command().replace("NODE", ShellCommand.quote(subject))
                : warning.command();
        warning(subject, problem.line() + ".", command.isEmpty() ? null : command);
      }
    }
  }

  private void addLeftRunning(NodeAssessment node) {
    String services =
        observation
            .decision()
            .assessment()
            .primitives()
            .filter(primitive -> primitive.activeOn().contains(node.name()))
            .map(primitive -> primitive.displayName())
            .collect(Collectors.joining(", "));
    boolean canConfirm =
        node.leftRunningCondition() == RecoveryWaitCondition.RETURN_OR_CONFIRMATION;
    warning(
        node.name(),
        "%s has left the cluster, but %s may still run there, and %s."
            .formatted(
                node.name(),
                services,
                canConfirm
                    ? "cannot start elsewhere until the node is back, or you confirm that it is off"
                    : "cannot start elsewhere until the node is back or fenced"),
        canConfirm
            ? LeadershipProblems.confirmCommand(node.name())
            : ShellCommand.onNode(node.name(), "systemctl start drover"));
  }

  /** Adds a mode that lasts until an operator ends it. */
  private void addMode(NodeAssessment node, String attribute, String text, String command) {
    Optional<ConfigurationOverride> override =
        observation.findOverride(ConfigurationOverride.Kind.NODE_ATTRIBUTE, node.name(), attribute);
    String since = override.map(ClusterObservation::since).orElse("");
    warning(
        node.name(),
        node.name() + " " + text.formatted(since),
        override.isPresent()
            ? command.formatted(ShellCommand.quote(node.name()))
            // only another value overrides the one in the configuration file
            : "drover attribute set %s %s false"
                .formatted(ShellCommand.quote(node.name()), attribute));
  }

  private String describeStandby(NodeAssessment node) {
    boolean keepsResources =
        observation.decision().explanation().defeatedRequests().stream()
            .anyMatch(request -> request.node().equals(node.name()));
    return keepsResources ? "only held resources run there" : "nothing runs there";
  }

  private void addStandbyAfterFailure(NodeAssessment node) {
    error(
        node.name(),
        "%s is in standby, because a service with `on-fail: standby` failed there: nothing runs there until you clean up that service."
            .formatted(node.name()),
        "drover resource cleanup RESOURCE");
  }

  private void addHealth(NodeAssessment node) {
    String health = node.health().toLowerCase(Locale.ROOT);
    if (health.equals("red") || health.equals("yellow")) {
      warning(
          node.name(),
          "An agent reports the health of %s as %s.".formatted(node.name(), health),
          "drover attribute show " + ShellCommand.quote(node.name()));
    }
  }
}
