package dev.drover.model.status;

import java.util.List;

/**
 * Selects the resources that are neither started nor promoted while a policy fails. Without any
 * name or option, it selects all.
 *
 * @param options selects the resources that have one of these options
 */
public record GuardedResources(List<String> resources, List<String> options) {
  public static final GuardedResources ALL = new GuardedResources(List.of(), List.of());
}
