package dev.drover.protocol;

import dev.drover.format.SpellingSuggestion;
import dev.drover.model.config.Configuration;
import dev.drover.model.config.RemoteNodes;
import dev.drover.model.config.ResourceConfig;
import dev.drover.model.plan.ClusterAssessment;
import dev.drover.model.plan.ResourceAssessment;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/** Rejects node and resource names that the configuration does not contain. */
public final class NameCheck {
  private NameCheck() {}

  /**
   * Checks the name of a node.
   *
   * @throws IllegalArgumentException if there is no such node
   */
  public static void checkNode(Configuration configuration, String name) {
    check(
        "node",
        name,
        RemoteNodes.declaredIn(configuration).nodes().stream().map(node -> node.name()).toList());
  }

  /**
   * Checks the name of a resource.
   *
   * @throws IllegalArgumentException if there is no such resource
   */
  public static void checkResource(Configuration configuration, String name) {
    check("resource", name, configuration.allResources().map(ResourceConfig::id).toList());
  }

  /**
   * Returns all names under which nodes may have recorded operations of a resource and its members.
   * Clone instances and the implicit resources of bundles have names of their own.
   */
  public static Set<String> historyNames(ClusterAssessment assessment, String name) {
    Set<String> names = new LinkedHashSet<>();
    assessment
        .resourcesNamed(name)
        .flatMap(ResourceAssessment::selfAndDescendants)
        .forEach(resource ->
            Stream.of(resource.id(), resource.baseName(), resource.historyName())
                .filter(Objects::nonNull)
                .forEach(names::add));
    return names;
  }

  /** Returns the names of a resource and of all that it contains. */
  public static Set<String> namesWithin(ResourceConfig resource) {
    return Set.copyOf(resource.selfAndDescendants().map(ResourceConfig::id).toList());
  }

  /**
   * Checks a name.
   *
   * @param kind what the name should belong to
   * @throws IllegalArgumentException if it is not among the known ones
   */
  public static void check(String kind, String name, List<String> known) {
    if (!known.contains(name)) {
      String suggestion = SpellingSuggestion.hintLine(name, Set.copyOf(known));
      throw new IllegalArgumentException(
          "`%s` is not a %s: expected one of %s%s"
              .formatted(name, kind, String.join(", ", known), suggestion));
    }
  }
}
