package dev.drover.model.config;

import dev.drover.model.ResourceKind;
import dev.drover.model.task.Task;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the action of an order's second resource, if the order names none. It is that of the first
 * resource. In a cluster file, a resource that cannot be promoted or demoted starts instead.
 */
public final class DefaultOrderActions {
  private DefaultOrderActions() {}

  /** Returns the orders of a configuration, in which each such start is stated. */
  public static List<OrderConstraint> resolve(Configuration configuration) {
    FileDefaults defaults = configuration.fileDefaults();
    if (defaults == null || defaults.keepsOrders()) {
      return configuration.orders();
    }
    return configuration.orders().stream()
        .map(order ->
            dependsOnFormat(order, configuration) ? order.withThenAction(Task.START.text()) : order)
        .toList();
  }

  /** Returns the orders of a configuration so that a cluster file and a CIB read them alike. */
  static List<OrderConstraint> stateAll(Configuration configuration) {
    return resolve(configuration).stream()
        .map(order ->
            dependsOnFormat(order, configuration)
                ? order.withThenAction(order.firstAction())
                : order)
        .toList();
  }

  /** Whether any order means something else in a cluster file than in a CIB. */
  public static boolean areUsedIn(Configuration configuration) {
    return configuration.orders().stream().anyMatch(order -> dependsOnFormat(order, configuration));
  }

  /** With a tag or template, the second action is a start in both formats. */
  private static boolean dependsOnFormat(OrderConstraint order, Configuration configuration) {
    return order.thenAction() == null
        && (Task.PROMOTE.matches(order.firstAction()) || Task.DEMOTE.matches(order.firstAction()))
        && findOutermost(order.first(), configuration).isPresent()
        && findOutermost(order.then(), configuration)
            .filter(then -> !isPromotable(then, configuration))
            .isPresent();
  }

  private static Optional<ResourceConfig> findOutermost(
      @Nullable String name, Configuration configuration) {
    return configuration.resources().stream()
        .filter(
            outermost -> outermost.selfAndDescendants().anyMatch(part -> part.id().equals(name)))
        .findFirst();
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
