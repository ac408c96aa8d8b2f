package dev.drover.policy;

import dev.drover.model.Role;
import dev.drover.model.plan.NodeAssessment;
import dev.drover.model.plan.ResourceAssessment;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Checks that removed resources are stopped, if the cluster can control them. */
final class RemovedResourceCheck {
  private RemovedResourceCheck() {}

  /** Returns a sentence for each removed resource that is still active. */
  static List<String> findViolations(IdleCluster cluster) {
    Set<String> maintained =
        cluster.nodes().stream()
            .filter(NodeAssessment::maintenance)
            .map(NodeAssessment::name)
            .collect(Collectors.toSet());
    List<String> violations = new ArrayList<>();
    cluster.view().assessment().resources().stream()
        .flatMap(ResourceAssessment::primitives)
        .filter(view -> view.removed() && view.managed() && !view.maintenance() && !view.blocked())
        .forEach(view ->
            view.roles().entrySet().stream()
                .filter(place -> place.getValue().compareTo(Role.STOPPED) > 0)
                .filter(place -> !maintained.contains(place.getKey()))
                .forEach(place ->
                    violations.add(
                        "removed: " + view.displayName() + " is active on " + place.getKey())));
    return violations;
  }
}
