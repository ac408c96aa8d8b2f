package dev.drover.policy;

import dev.drover.model.Role;
import dev.drover.model.config.Configuration;
import dev.drover.model.plan.ClusterAssessment;
import dev.drover.model.plan.ResourceAssessment;
import dev.drover.model.plan.ResourceAssessment.BundleAssessment;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds the nodes on which resources are active, by the names that constraints use. */
final class ResourceLocations {
  private final Map<String, List<ResourceAssessment>> views = new HashMap<>();
  private final Configuration configuration;
  private final Set<String> frozen;

  /**
   * Creates the index of all active resources.
   *
   * @param frozen names of resources that lost a ticket with loss-policy freeze
   */
  ResourceLocations(ClusterAssessment assessment, Configuration configuration, Set<String> frozen) {
    this.configuration = configuration;
    this.frozen = frozen;
    assessment.resources().stream()
        .flatMap(ResourceAssessment::selfAndDescendants)
        .forEach(view ->
            views.merge(
                view.baseName(),
                List.of(view),
                (one, other) -> Stream.concat(one.stream(), other.stream()).toList()));
  }

  /** Returns the resources with a tag, or the name itself if it is no tag. */
  List<String> resolveTag(String name) {
    return configuration.tags().getOrDefault(name, List.of(name));
  }

  /**
   * Returns the primitives of a resource, with each instance of a clone. Of a bundle, only the
   * containers count, because their addresses may be active without them.
   */
  List<ResourceAssessment> primitives(String resource) {
    return views.getOrDefault(resource, List.of()).stream()
        .flatMap(ResourceLocations::parts)
        .distinct()
        .toList();
  }

  /** Returns the instances of a clone. */
  List<ResourceAssessment> instances(String clone) {
    return views.getOrDefault(clone, List.of()).stream()
        .flatMap(view -> view.members().stream())
        .toList();
  }

  private static Stream<ResourceAssessment> parts(ResourceAssessment view) {
    BundleAssessment bundle = view.bundle();
    if (bundle == null) {
      return view.primitives();
    }
    Set<String> containers = new HashSet<>();
    bundle.replicas().forEach(replica -> containers.add(replica.container()));
    return view.primitives().filter(part -> containers.contains(part.id()));
  }

  /**
   * Returns the nodes on which any part of a resource is active, in the given role if there is one.
   */
  Set<String> nodes(String resource, @Nullable Role role) {
    Set<String> nodes = new TreeSet<>();
    for (ResourceAssessment view : primitives(resource)) {
      view.roles()
          .forEach((node, has) -> {
            if (has.isActive() && (role != Role.PROMOTED || has == Role.PROMOTED)) {
              nodes.add(node);
            }
          });
    }
    return nodes;
  }

  /**
   * Returns whether the cluster can control a resource: it is managed, not frozen by a ticket, and
   * no failure or running operation prevents actions.
   */
  boolean isControllable(String resource) {
    return !frozen.contains(resource)
        && primitives(resource).stream()
            .noneMatch(view ->
                !view.managed()
                    || view.maintenance()
                    || view.blocked()
                    || view.failed()
                    || view.failures().ignored()
                    || view.removed()
                    || view.pendingOperation() != null);
  }
}
