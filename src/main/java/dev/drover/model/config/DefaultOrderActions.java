package dev.drover.model.config;

import dev.drover.model.ResourceKind;
import dev.drover.model.task.Task;
import java.util.List;
import java.util.stream.Stream;

/**
 * Finds the action of an order's second resource, if the order names none. It is that of the first
 * resource. In a cluster file, a resource that cannot be promoted or demoted starts instead.
 */
public final class DefaultOrderActions {
  private DefaultOrderActions() {}

  /** Returns the orders of a configuration, in which each such start is stated. */
  public static List<OrderConstraint> resolve(Configuration configuration) {
    FileDefaults defaults = configuration.fileDefaults();
    return defaults == null || defaults.keepsOrders()
        ? configuration.orders()
        : configuration.orders().stream()
            .map(
                order ->
                    dependsOnFormat(order, configuration)
                        ? order.withThenAction(Task.START.text())
                        : order)
            .toList();
  }

  /** Returns the orders of a configuration so that a cluster file and a CIB read them alike. */
  static List<OrderConstraint> stateAll(Configuration configuration) {
    return resolve(configuration).stream()
        .map(
            order ->
                dependsOnFormat(order, configuration)
                    ? order.withThenAction(order.firstAction())
                    : order)
        .toList();
  }

  /** Whether any order means something else in a cluster file than in a CIB. */
  public static boolean areUsedIn(Configuration configuration) {
    return configuration.orders().stream().anyMatch(order -> dependsOnFormat(order, configuration));
  }

  private static boolean dependsOnFormat(OrderConstraint order, Configuration configuration) {
    String then = order.then();
    return then != null
        && order.thenAction() == null
        && (Task.PROMOTE.matches(order.firstAction()) || Task.DEMOTE.matches(order.firstAction()))
        && !canBePromoted(then, configuration);
  }

  private static boolean canBePromoted(String name, Configuration configuration) {
    List<String> names = configuration.tags().getOrDefault(name, List.of(name));
    return configuration.resources().stream()
        .filter(outermost -> isPromotable(outermost, configuration))
        .flatMap(ResourceConfig::selfAndDescendants)
        .flatMap(part -> Stream.concat(Stream.of(part.id()), Stream.ofNullable(part.template())))
        .anyMatch(names::contains);
  }

  private static boolean isPromotable(ResourceConfig outermost, Configuration configuration) {
    ContainerConfig container = outermost.container();
    if (container != null) {
      return Stream.of("promoted-max", "masters")
          .anyMatch(name -> !container.attributes().getOrDefault(name, "0").equals("0"));
    }
    List<SettingSet> options =
        Stream.concat(outermost.meta().stream(), configuration.resourceDefaults().stream())
            .toList();
    return outermost.kind() == ResourceKind.CLONE
        && ResourceConfig.isPromotable(SettingSet.combine(options));
  }
}
