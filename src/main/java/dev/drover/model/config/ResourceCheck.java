package dev.drover.model.config;

import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** A health check with the primitive that it belongs to. */
public record ResourceCheck(String resource, CheckConfig check) {
  /** Returns the checks of all primitives. */
  public static List<ResourceCheck> in(Configuration configuration) {
    return configuration.resources().stream().flatMap(ResourceCheck::within).toList();
  }

  /** Returns the checks of a resource and its members. */
  public static Stream<ResourceCheck> within(ResourceConfig resource) {
    return resource
        .selfAndDescendants()
        .flatMap(each ->
            CheckConfig.allIn(SettingSet.combine(each.meta())).stream()
                .map(check -> new ResourceCheck(each.id(), check)));
  }

  /** Returns the checks that a change adds, or whose settings it changes. */
  public static List<ResourceCheck> changedBetween(Configuration before, Configuration after) {
    Set<ResourceCheck> former = Set.copyOf(in(before));
    return in(after).stream().filter(each -> !former.contains(each)).toList();
  }
}
