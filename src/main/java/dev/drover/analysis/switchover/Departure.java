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

  /** Whether the resource has arrived elsewhere, or has no other node left to go to. */
  public boolean isOver(Decision decision) {
    Set<String> next = nextNodes(decision);
    return next.isEmpty()
        || (!next.contains(ban.name())
            && instances(decision).allMatch(each -> hasArrived(each, decision)));
  }

  private boolean hasArrived(ResourceAssessment instance, Decision decision) {
    Set<String> present =
        instance.roles().keySet().stream()
            .filter(node -> isBanned(instance.roles().getOrDefault(node, Role.STOPPED)))
            .collect(Collectors.toSet());
    return instance.pendingOperation() == null
        && present.equals(nextNode(instance, decision).collect(Collectors.toSet()));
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
    if (last == null || !isOver(last.decision())) {
      return Optional.empty();
    }
    String resource = ShellCommand.quote(ban.target());
    Optional<String> target = nextNodes(last.decision()).stream().sorted().findFirst();
    if (target.isEmpty()) {
      return Optional.of(
          "no other node can take %s over%nhint: see `drover why %s`, or stop it with `drover resource ban` or `disable`"
              .formatted(ban.target(), resource));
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
