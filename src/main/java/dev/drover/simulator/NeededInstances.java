package dev.drover.simulator;

import dev.drover.model.ResourceKind;
import dev.drover.model.Score;
import dev.drover.model.config.CheckConfig;
import dev.drover.model.config.ColocationConstraint;
import dev.drover.model.config.Configuration;
import dev.drover.model.config.ResourceConfig;
import dev.drover.model.config.SettingSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Finds the cloned primitives without which a service is of no use on its node, such as the proxy
 * behind an address. The clone itself shows no outage while another instance runs.
 */
public final class NeededInstances {
  private NeededInstances() {}

  /** Returns the primitives of the unpromotable clones with which a primitive must run. */
  public static List<String> of(String primitive, Configuration configuration) {
    Set<String> parts = findServiceParts(primitive, configuration);
    return configuration.colocations().stream()
        .filter(colocation -> ties(colocation, parts))
        .flatMap(colocation ->
            configuration.resources().stream()
                .filter(clone -> contains(clone, colocation.primary()) && isPlainClone(clone)))
        .flatMap(ResourceConfig::selfAndDescendants)
        .filter(part -> part.agent() != null && !CheckConfig.NODE_AGENT.equals(part.agent()))
        .map(ResourceConfig::id)
        .distinct()
        .toList();
  }

  /** Returns the names in the service around a primitive; none if that is a clone. */
  private static Set<String> findServiceParts(String primitive, Configuration configuration) {
    return configuration.resources().stream()
        .filter(service -> service.kind() != ResourceKind.CLONE && contains(service, primitive))
        .flatMap(ResourceConfig::selfAndDescendants)
        .map(ResourceConfig::id)
        .collect(Collectors.toSet());
  }

  private static boolean ties(ColocationConstraint colocation, Set<String> parts) {
    return parts.contains(colocation.dependent())
        && colocation.score().equals(Score.INFINITY)
        && colocation.nodeAttribute() == null;
  }

  private static boolean isPlainClone(ResourceConfig resource) {
    return resource.kind() == ResourceKind.CLONE
        && !ResourceConfig.isPromotable(SettingSet.combine(resource.meta()));
  }

  private static boolean contains(ResourceConfig resource, @Nullable String name) {
    return resource.findPart(name) != null;
  }
}
