package dev.drover.scheduler.constraints;

import dev.drover.model.ResourceKind;
import dev.drover.model.config.Configuration;
import dev.drover.model.config.ResourceConfig;
import dev.drover.model.config.ResourceConfig.GuestNodeConfig;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Resolves the names in constraints to resources.
 *
 * <ul>
 *   <li>A member of a clone refers to the clone, because no single instance can be meant.
 *   <li>A resource inside a bundle refers to the clone in that bundle.
 *   <li>A template refers to the resources made from it.
 *   <li>A tag refers to the resources that have it.
 * </ul>
 */
public final class ConstraintNameResolver {
  private final Map<String, String> resourcesByName = new LinkedHashMap<>();
  private final Map<String, List<String>> membersByName = new LinkedHashMap<>();
  private final List<String> topLevelResources;
  private final List<String> bundles = new ArrayList<>();

  public ConstraintNameResolver(Configuration configuration) {
    configuration.resources().forEach(resource -> add(resource, null));
    topLevelResources = configuration.resources().stream().map(ResourceConfig::id).toList();
    // If a template and a tag have the same name, the template counts.
    configuration.tags().forEach((tag, carriers) -> membersByName.put(tag, carriers));
    membersByName.putAll(configuration.resourcesByTemplate());
  }

  private void add(ResourceConfig resource, @Nullable String enclosingClone) {
    resourcesByName.put(resource.id(), enclosingClone == null ? resource.id() : enclosingClone);
    if (resource.kind() == ResourceKind.BUNDLE) {
      bundles.add(resource.id());
    }
    // The connection to a guest node is a resource with the guest's name.
    GuestNodeConfig.of(resource)
        .ifPresent(guestNode -> resourcesByName.putIfAbsent(guestNode.node(), guestNode.node()));
    String cloneOfMembers = enclosingClone == null ? cloneOfMembers(resource) : enclosingClone;
    resource.members().forEach(member -> add(member, cloneOfMembers));
  }

  /** Returns the clone whose instances a resource's members are, or null if they are not cloned. */
  private static @Nullable String cloneOfMembers(ResourceConfig resource) {
    if (resource.container() != null) {
      return resource.container().cloneName(resource.id());
    }
    return resource.kind() == ResourceKind.CLONE ? resource.id() : null;
  }

  /** Returns the names of the outermost resources, in configuration order. */
  List<String> topLevelResources() {
    return topLevelResources;
  }

  /**
   * Returns the resource that a name refers to. Returns empty if the name is unknown or refers to
   * several resources.
   */
  public Optional<String> resolve(String name) {
    String resource = resourcesByName.get(name);
    if (resource != null) {
      return Optional.of(resource);
    }
    // The name may refer to one instance of a clone, or to an implied resource of a bundle.
    int colon = name.lastIndexOf(':');
    boolean isInstance = colon > 0 && resourcesByName.containsKey(name.substring(0, colon));
    boolean isBundlePart =
        !membersByName.containsKey(name)
            && bundles.stream().anyMatch(bundle -> name.startsWith(bundle + "-"));
    return isInstance || isBundlePart ? Optional.of(name) : Optional.empty();
  }

  /** Returns the resources that a template or tag refers to; empty for any other name. */
  public Optional<List<String>> resolveMembers(String name) {
    return resolve(name).isPresent()
        ? Optional.empty()
        : Optional.ofNullable(membersByName.get(name)).map(this::resolveEach);
  }

  /**
   * Returns the resources that a list of names refers to, in order.
   *
   * @return empty if any name is unknown, since a constraint with such a name is ignored
   */
  Optional<List<String>> resolveAll(List<String> names) {
    List<String> found = new ArrayList<>();
    for (String name : names) {
      List<String> resolved =
          resolve(name).map(List::of).or(() -> resolveMembers(name)).orElse(List.of());
      if (resolved.isEmpty()) {
        return Optional.empty();
      }
      found.addAll(resolved);
    }
    return Optional.of(found);
  }

  private List<String> resolveEach(List<String> names) {
    return names.stream().flatMap(name -> resolve(name).stream()).toList();
  }
}
