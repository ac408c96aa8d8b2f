package dev.drover.format.configuration;

import dev.drover.model.config.ResourceConfig;
import java.util.List;

/** Separates primitives from their templates, which {@link ConfigurationBuilder} has merged. */
public final class ResourceTemplates {
  private ResourceTemplates() {}

  /** Returns a primitive without the settings and operations of its template. */
  public static ResourceConfig withoutInherited(ResourceConfig primitive, ResourceConfig template) {
    return primitive.withSettings(
        without(primitive.meta(), template.meta()),
        without(primitive.parameters(), template.parameters()),
        without(primitive.utilization(), template.utilization()),
        without(primitive.operations(), template.operations()));
  }

  private static <T> List<T> without(List<T> parts, List<T> inherited) {
    return parts.stream().filter(part -> !inherited.contains(part)).toList();
  }
}
