package dev.drover.analysis.switchover;

import dev.drover.analysis.readiness.LiveCluster;
import dev.drover.analysis.readiness.OutagePredictor;
import dev.drover.format.ShellCommand;
import dev.drover.model.Role;
import dev.drover.model.Score;
import dev.drover.model.config.Configuration;
import dev.drover.model.plan.Decision;
import dev.drover.model.plan.Decision.ResourcePlacement;
import dev.drover.model.plan.ResourceAssessment;
import dev.drover.model.status.ClusterState;
import dev.drover.model.status.FailCount;
import dev.drover.model.status.InstanceName;
import dev.drover.model.status.NodeState;
import dev.drover.model.task.TaskName;
import dev.drover.simulator.StepReport.PartitionView;
import dev.drover.simulator.forecast.Forecast;
import dev.drover.state.ConfigurationOverride;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Judges a move without a target.
 *
 * @param ban keeps the resource, or its promoted role, from the node that it leaves
 */
public record Departure(ConfigurationOverride ban) {
  /** Returns an operator's ban that the ban of a departure would replace, and so end. */
  public static Optional<ConfigurationOverride> findLastingBan(
      ConfigurationOverride ban, List<ConfigurationOverride> present) {
    return present.stream()
        .filter(each -> each.hasSameSubject(ban) && each.role() == ban.role())
        .filter(each -> each.endsAt() == null)
        .filter(each -> Score.parse(String.valueOf(each.value()), Score.ZERO).isMinusInfinity())
        .findFirst();
  }

  /**
   * Whether the resource has arrived elsewhere, or has no other node left to go to. Neither is
   * certain while one of its operations is in progress.
   */
  public boolean isOver(ClusterState state, Decision decision) {
    if (isLeaving(state, decision)
        || instances(decision).anyMatch(each -> each.pendingOperation() != null)) {
      return false;
    }
    Set<String> next = nextNodes(decision);
    return next.isEmpty()
        || (!next.contains(ban.name())
            && instances(decision).allMatch(each -> hasArrived(each, decision)));
  }

  /** A stop or demotion in progress is no pending operation: the history only notes it. */
  private boolean isLeaving(ClusterState state, Decision decision) {
    Set<String> primitives =
        instances(decision).map(ResourceAssessment::baseName).collect(Collectors.toSet());
    return state.status().findNode(ban.name()).stream()
        .flatMap(node -> node.history().stream())
        .filter(history -> primitives.contains(InstanceName.primitiveOf(history.resource())))
        .flatMap(history -> history.operations().stream())
        .flatMap(last -> Stream.ofNullable(last.runningTask()))
        .anyMatch(TaskName::isStopOrDemote);
  }

  private boolean hasArrived(ResourceAssessment instance, Decision decision) {
    Set<String> present =
        instance.roles().keySet().stream()
            .filter(node -> isBanned(instance.roles().getOrDefault(node, Role.STOPPED)))
            .collect(Collectors.toSet());
    return present.equals(nextNode(instance, decision).collect(Collectors.toSet()));
  }

  /**
   * Returns why the resource would end up where it is, with a hint.
   *
   * @param effective returns the configuration after changes of the overrides
   */
  public Optional<String> findObstacle(
      LiveCluster cluster,
      OutagePredictor predictor,
      Function<List<ConfigurationOverride>, Configuration> effective) {
    Forecast forecast = predictor.simulateChange(effective.apply(List.of(ban)));
    PartitionView last = forecast.finalView().orElse(null);
    if (last == null || !isOver(last.state(), last.decision())) {
      return Optional.empty();
    }
    String resource = ShellCommand.quote(ban.target());
    Optional<String> target = nextNodes(last.decision()).stream().sorted().findFirst();
    if (target.isEmpty() || leavesPartBehind(cluster, forecast, last.decision())) {
      return Optional.of(
          "no other node can take %s over%s%nhint: see `drover why %s`, or stop it with `drover resource ban` or `disable`"
              .formatted(ban.target(), adviseCleanup(cluster.state(), last.decision()), resource));
    }
    ClusterState released =
        new ClusterState(effective.apply(List.of(ban.removal())), last.state().status());
    Set<String> primitives =
        instances(last.decision()).map(ResourceAssessment::baseName).collect(Collectors.toSet());
    ClusterState settled =
        new PromotionScores(released, primitives).exchange(ban.name(), target.get());
    Decision afterwards = cluster.planner().plan(settled, forecast.endTime()).decision();
    if (!nextNodes(afterwards).contains(ban.name())) {
      return Optional.empty();
    }
    return Optional.of(
        "%s would not stay on %s: the scores would take it back to %s%nhint: see `drover why --full %s`; to keep it away, name a node, or use `drover resource ban`"
            .formatted(ban.target(), target.get(), ban.name(), resource));
  }

  /** Whether a member that would otherwise run finds no node, although others do. */
  private boolean leavesPartBehind(LiveCluster cluster, Forecast forecast, Decision withBan) {
    Decision withoutBan = cluster.planner().plan(cluster.state(), forecast.endTime()).decision();
    return !placedPrimitives(withBan).containsAll(placedPrimitives(withoutBan));
  }

  private Set<String> placedPrimitives(Decision decision) {
    return instances(decision)
        .filter(each -> nextNode(each, decision).findAny().isPresent())
        .map(ResourceAssessment::baseName)
        .collect(Collectors.toSet());
  }

  /** Returns a hint in a line of its own for each primitive that has failed on another node. */
  private String adviseCleanup(ClusterState state, Decision decision) {
    return instances(decision)
        .map(ResourceAssessment::baseName)
        .distinct()
        .map(primitive -> adviseCleanup(state, primitive))
        .collect(Collectors.joining());
  }

  private String adviseCleanup(ClusterState state, String primitive) {
    List<String> nodes =
        state.status().nodes().stream()
            .filter(node -> !node.name().equals(ban.name()))
            .filter(node -> !FailCount.attributesOf(primitive::equals, node.attributes()).isEmpty())
            .map(NodeState::name)
            .sorted()
            .toList();
    return nodes.isEmpty()
        ? ""
        : "%nhint: %s has failed on %s; fix the cause, and then run `drover resource cleanup %s`"
            .formatted(primitive, String.join(", ", nodes), ShellCommand.quote(primitive));
  }

  private Set<String> nextNodes(Decision decision) {
    return instances(decision)
        .flatMap(each -> nextNode(each, decision))
        .collect(Collectors.toSet());
  }

  private Stream<String> nextNode(ResourceAssessment instance, Decision decision) {
    ResourcePlacement placement = decision.placements().get(instance.id());
    return placement != null && isBanned(placement.nextRole())
        ? Stream.ofNullable(placement.node())
        : Stream.empty();
  }

  private boolean isBanned(Role role) {
    return ban.role() == null ? role.isActive() : role == ban.role();
  }

  private Stream<ResourceAssessment> instances(Decision decision) {
    return decision
        .assessment()
        .allResources()
        .filter(part -> part.baseName().equals(ban.target()))
        .flatMap(ResourceAssessment::primitives);
  }
}
