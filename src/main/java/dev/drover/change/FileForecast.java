package dev.drover.change;

import dev.drover.controller.TransitionPlanner;
import dev.drover.model.Role;
import dev.drover.model.config.Configuration;
import dev.drover.model.config.ResourceConfig;
import dev.drover.model.config.ResourceSet;
import dev.drover.model.config.StatedWitnesses;
import dev.drover.model.plan.Decision;
import dev.drover.model.plan.ResourceAssessment;
import dev.drover.model.plan.StoppedResource;
import dev.drover.model.status.ClusterState;
import dev.drover.model.status.InstanceName;
import dev.drover.protocol.NameCheck;
import dev.drover.simulator.exploration.StartingPoint;
import dev.drover.simulator.forecast.ChangeForecast;
import dev.drover.simulator.forecast.Forecast;
import dev.drover.simulator.forecast.Forecaster;
import dev.drover.simulator.scenario.InitialStatus;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Predicts the change of a file, in which nothing may run yet. The forecast begins with the state
 * in which the cluster settles with the former configuration.
 */
final class FileForecast {
  private final ClusterState before;
  private final ClusterState after;
  private final Forecast former;
  private final ChangeForecast change;

  FileForecast(TransitionPlanner planner, ClusterState before, ClusterState after, Instant now) {
    this.before = before;
    this.after = after;
    Configuration configuration = before.configuration();
    int votes =
        configuration.memberNodes().size()
            + StatedWitnesses.of(configuration).orElse(List.of()).size();
    ClusterState start = StartingPoint.hasStatus(before) ? before : InitialStatus.allOnline(before);
    former = new Forecaster(planner, start, now, votes).withoutObstacles();
    change =
        new Forecaster(planner, former.finalState(), former.endTime(), votes).afterChange(after);
  }

  ChangeEffect effect() {
    ChangeEffect effect = ChangeEffect.of(change);
    return effect
        .withWarnings(effect.describeDefeats())
        .withWarnings(effect.describeUnfitTargets());
  }

  /**
   * Returns the resources that the change may affect, but that stay stopped or unpromoted here.
   * They may run in the real cluster, by scores or attributes that agents set there.
   */
  List<String> findUnpredictable(Set<String> subjects) {
    if (before.status().nodes().stream().anyMatch(node -> !node.history().isEmpty())) {
      return List.of();
    }
    return inactive(former).stream()
        .filter(inactive(change.complete())::contains)
        .filter(mayBeAffected(subjects, before.configuration(), after.configuration()))
        .distinct()
        .toList();
  }

  private static List<String> inactive(Forecast forecast) {
    return forecast.finalView().map(view -> inactive(view.decision())).orElse(List.of());
  }

  private static List<String> inactive(Decision decision) {
    Stream<String> unpromoted =
        decision.assessment().resources().stream()
            .filter(ResourceAssessment::promotable)
            .filter(clone -> clone.primitives().noneMatch(each -> each.role() == Role.PROMOTED))
            .flatMap(ResourceAssessment::primitives)
            .filter(instance -> instance.role().isActive())
            .map(ResourceAssessment::id);
    return Stream.concat(
            decision.explanation().stoppedResources().stream()
                .filter(stopped -> !stopped.lacksPromotion())
                .map(StoppedResource::resource),
            unpromoted)
        .toList();
  }

  /**
   * Returns whether a resource is linked to a subject. A change without subjects may affect all.
   */
  private static Predicate<String> mayBeAffected(
      Set<String> subjects, Configuration before, Configuration after) {
    List<List<String>> links = Stream.concat(links(before), links(after)).toList();
    Set<String> linked = new HashSet<>(subjects);
    for (int size = 0; size < linked.size(); ) {
      size = linked.size();
      links.stream()
          .filter(link -> link.stream().anyMatch(linked::contains))
          .forEach(linked::addAll);
    }

    List<String> bundles =
        Stream.concat(before.resources().stream(), after.resources().stream())
            .filter(resource -> resource.container() != null && linked.contains(resource.id()))
            .map(ResourceConfig::id)
            .toList();
    return id ->
        subjects.isEmpty()
            || linked.contains(InstanceName.primitiveOf(id))
            || (after.findResource(InstanceName.primitiveOf(id)).isEmpty()
                && bundles.stream().anyMatch(bundle -> id.startsWith(bundle + "-")));
  }

  /** Returns the names that each resource, tag, colocation and order links. */
  private static Stream<List<String>> links(Configuration configuration) {
    return Stream.of(
            configuration
                .allResources()
                .map(
                    each -> link(each.id(), each.template(), NameCheck.namesWithin(each).stream())),
            configuration.tags().entrySet().stream()
                .map(tag -> link(tag.getKey(), null, tag.getValue().stream())),
            configuration.colocations().stream()
                .map(each -> link(each.dependent(), each.primary(), namesIn(each.sets()))),
            configuration.orders().stream()
                .map(each -> link(each.first(), each.then(), namesIn(each.sets()))))
        .flatMap(Function.identity());
  }

  private static Stream<String> namesIn(List<ResourceSet> sets) {
    return sets.stream().flatMap(set -> set.resources().stream());
  }

  private static List<String> link(
      @Nullable String one, @Nullable String other, Stream<String> more) {
    return Stream.concat(Stream.of(one, other).filter(Objects::nonNull), more).toList();
  }
}
