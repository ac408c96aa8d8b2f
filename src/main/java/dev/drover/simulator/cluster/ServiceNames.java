package dev.drover.simulator.cluster;

import dev.drover.model.ResourceKind;
import dev.drover.model.config.Configuration;
import dev.drover.model.config.ResourceConfig;
import java.util.Set;
import java.util.stream.Stream;

/** Maps configured resources to the names of their services. */
public final class ServiceNames {
  /**
   * Ends a name that stands for numbered instances or parts of a bundle. No resource has such a
   * name.
   */
  private static final String ANY_REPLICA = "*";

  private ServiceNames() {}

  /**
   * Returns the names of all primitives in a resource, without instance numbers. A bundle gives one
   * name for all its containers. The name of an instance or of an unknown resource is returned
   * unchanged.
   */
  public static Stream<String> primitivesOf(Configuration configuration, String resource) {
    return configuration
        .findResource(resource)
        .map(ServiceNames::primitives)
        .orElseGet(() -> Stream.of(resource));
  }

  private static Stream<String> primitives(ResourceConfig resource) {
    if (resource.container() != null) {
      return Stream.of(resource.id() + "-" + resource.container().engine() + "-" + ANY_REPLICA);
    }
    return resource
        .selfAndDescendants()
        .filter(each -> each.kind() == ResourceKind.PRIMITIVE)
        .map(ResourceConfig::id);
  }

  /**
   * Returns whether only one instance of a service may be active, because it is neither a clone nor
   * part of one. Several nodes may use the same fencing device.
   */
  public static boolean isSingleInstance(Configuration configuration, String service) {
    return configuration.resources().stream()
        .anyMatch(resource -> isSingleInstance(resource, service));
  }

  private static boolean isSingleInstance(ResourceConfig resource, String service) {
    return switch (resource.kind()) {
      case PRIMITIVE ->
          resource.id().equals(service)
              && (resource.agent() == null || !resource.agent().isFenceDevice());
      case GROUP ->
          resource.members().stream().anyMatch(member -> isSingleInstance(member, service));
      case CLONE, BUNDLE -> false;
    };
  }

  /** Returns whether a running service has the given name or is an instance of it. */
  public static boolean isInstanceOf(String service, String name) {
    if (name.endsWith(ANY_REPLICA)) {
      return isNumbered(service, name.substring(0, name.length() - ANY_REPLICA.length()));
    }
    return service.startsWith(name) && (service.equals(name) || isNumbered(service, name + ":"));
  }

  /** Returns a name that stands for all numbered instances of a primitive. */
  public static String allInstancesOf(String primitive) {
    return primitive + ":" + ANY_REPLICA;
  }

  /** Returns whether one of the names is that of the service, or stands for all its instances. */
  public static boolean includes(Set<String> names, String service) {
    return names.contains(service)
        || names.stream()
            .anyMatch(name -> name.endsWith(ANY_REPLICA) && isInstanceOf(service, name));
  }

  private static boolean isNumbered(String service, String prefix) {
    return service.startsWith(prefix) && service.substring(prefix.length()).matches("\\d+");
  }
}
