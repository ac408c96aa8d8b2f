package dev.drover.model.config;

import dev.drover.model.ResourceKind;
import dev.drover.model.Score;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.stream.Stream;

/**
 * The largest size that its settings can give a clone or bundle.
 *
 * @param primitives of each instance
 */
public record CloneSize(int instances, long primitives) {
  /** Returns the sizes of all clones and bundles, by their ids. */
  public static Map<String, CloneSize> allIn(Configuration configuration) {
    int byDefault =
        highestCloneMax(configuration.resourceDefaults()).orElse(configuration.nodes().size());
    Map<String, CloneSize> sizes = new LinkedHashMap<>();
    for (ResourceConfig resource : configuration.resources()) {
      ContainerConfig container = resource.container();
      if (container != null) {
        sizes.put(resource.id(), new CloneSize(container.replicas(), 1));
      } else if (resource.kind() == ResourceKind.CLONE) {
        long primitives = resource.selfAndDescendants().filter(any -> any.agent() != null).count();
        int instances = highestCloneMax(resource.meta()).orElse(byDefault);
        sizes.put(resource.id(), new CloneSize(instances, primitives));
      }
    }
    return sizes;
  }

  /** A set with a condition counts, because it may apply later. */
  private static OptionalInt highestCloneMax(List<SettingSet> sets) {
    return sets.stream()
        .flatMap(set -> Stream.ofNullable(set.values().get("clone-max")))
        .flatMap(value -> Score.parse(value).stream())
        .mapToInt(count -> Math.max(0, count.value()))
        .max();
  }
}
