package dev.drover.simulator;

import dev.drover.model.ResourceKind;
import dev.drover.model.Score;
import dev.drover.model.config.CheckConfig;
import dev.drover.model.config.ColocationConstraint;
import dev.drover.model.config.Configuration;
import dev.drover.model.config.ResourceConfig;
import dev.drover.model.config.SettingSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Finds the cloned primitives without which a service is of no use on its node, such as the proxy
 * behind an address. The clone itself shows no outage while another instance runs.
 */
public final class NeededInstances {
  private NeededInstances() {}

  /** Returns the primitives of the unpromotable clones with which a primitive must run. */
  public static List<String> of(String primitive, Configuration configuration) {
    return configuration.colocations().stream()
        .filter(colocation -> ties(colocation, primitive, configuration))
        .flatMap(colocation ->
            configuration.resources().stream()
                .filter(clone -> isPlainClone(clone) && contains(clone, colocation.primary())))
        .flatMap(ResourceConfig::selfAndDescendants)
        .filter(part -> part.agent() != null && !CheckConfig.NODE_AGENT.equals(part.agent()))
        .map(ResourceConfig::id)
        .distinct()
        .toList();
  }

  private static boolean ties(
      ColocationConstraint colocation, String primitive, Configuration configuration) {
    return colocation.score().equals(Score.INFINITY)
        && colocation.nodeAttribute() == null
        && configuration.resources().stream()
            .filter(service -> service.kind() != ResourceKind.CLONE)
            .anyMatch(service ->
                contains(service, primitive) && contains(service, colocation.dependent()));
  }

  private static boolean isPlainClone(ResourceConfig resource) {
    return resource.kind() == ResourceKind.CLONE
        && !ResourceConfig.isPromotable(SettingSet.combine(resource.meta()));
  }

  private static boolean contains(ResourceConfig resource, @Nullable String name) {
    return resource.selfAndDescendants().anyMatch(part -> part.id().equals(name));
  }
}
