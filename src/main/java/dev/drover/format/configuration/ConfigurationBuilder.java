package dev.drover.format.configuration;

import dev.drover.format.configuration.OrderCycleFinder.OrderCycle;
import dev.drover.model.DurationParser;
import dev.drover.model.config.Configuration;
import dev.drover.model.config.OrderConstraint;
import dev.drover.model.config.ResourceConfig;
import dev.drover.model.config.ResourceConfig.OperationConfig;
import dev.drover.model.config.SafeToRunTwice;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Merges templates into resources, and checks operations and orders, in the same way whatever file
 * they come from. The reader of a file decides whether it rejects a mistake or warns about it.
 *
 * @param <P> the type of positions in the file
 */
public final class ConfigurationBuilder<P> {
  /** Receives mistakes because of which a part of a configuration has no effect. */
  public interface MistakeListener<P> {
    /**
     * Receives a mistake.
     *
     * @param position null if it is unknown
     * @param expected the valid alternatives, as the end of a sentence that begins with "expected"
     */
    void add(@Nullable P position, String found, String expected);

    /** Returns the number of a line. */
    int line(P position);
  }

  private final MistakeListener<P> listener;

  /** The positions of operations and orders, by object. */
  private final Map<Object, P> positions = new IdentityHashMap<>();

  private final Map<String, P> resourcePositions = new HashMap<>();

  /** Operations of templates occur in several primitives, but are reported once. */
  private final Set<OperationConfig> reportedOperations =
      Collections.newSetFromMap(new IdentityHashMap<>());

  public ConfigurationBuilder(MistakeListener<P> listener) {
    this.listener = listener;
  }

  /** Remembers the position of an operation. */
  public OperationConfig locate(OperationConfig operation, P position) {
    positions.put(operation, position);
    return operation;
  }

  /** Remembers the position of an order constraint. */
  public OrderConstraint locate(OrderConstraint order, P position) {
    positions.put(order, position);
    return order;
  }

  /** Remembers the position of a resource. */
  public void locateResource(String id, P position) {
    resourcePositions.put(id, position);
  }

  /**
   * Completes a primitive.
   *
   * @param own the primitive without the settings of its template. Among sets with the same score,
   *     its own ones come first, so they win.
   * @param template null if there is none
   */
  public ResourceConfig completePrimitive(ResourceConfig own, @Nullable ResourceConfig template) {
    return own.withSettings(
        template == null ? own.meta() : join(own.meta(), template.meta()),
        template == null ? own.parameters() : join(own.parameters(), template.parameters()),
        template == null ? own.utilization() : join(own.utilization(), template.utilization()),
        withoutDuplicates(
            template == null
                ? own.operations()
                : mergeOperations(own.operations(), template.operations())));
  }

  private static <T> List<T> join(List<T> own, List<T> inherited) {
    return Stream.concat(own.stream(), inherited.stream()).toList();
  }

  /**
   * Adds the operations of a template to those of a primitive. An operation of the primitive
   * replaces those of the template with the same name and the same role or interval.
   */
  private static List<OperationConfig> mergeOperations(
      List<OperationConfig> own, List<OperationConfig> inherited) {
    return join(
        own,
        inherited.stream()
            .filter(operation ->
                own.stream()
                    .noneMatch(other ->
                        other.name().equals(operation.name())
                            && (roleOf(other).equals(roleOf(operation))
                                || intervalMillis(other) != 0
                                    && intervalMillis(other) == intervalMillis(operation))))
            .toList());
  }

  /** Returns the role to which an operation applies. Started resources may be unpromoted. */
  private static String roleOf(OperationConfig operation) {
    String role = operation.attributes().getOrDefault("role", "started").toLowerCase(Locale.ROOT);
    return role.equals("unpromoted") ? "started" : role;
  }

  /**
   * Removes operations that repeat the name, interval and role of an earlier one. Of operations for
   * different roles with the same interval none recurs, as in Pacemaker.
   */
  private List<OperationConfig> withoutDuplicates(List<OperationConfig> operations) {
    List<OperationConfig> distinct = new ArrayList<>(operations.size());
    for (OperationConfig operation : operations) {
      OperationConfig first = findSimilar(distinct, operation);
      if (first == null) {
        distinct.add(operation);
        continue;
      }
      P position = positions.get(operation);
      P firstPosition = positions.get(first);
      boolean firstCounts = intervalMillis(first) == 0 || roleOf(first).equals(roleOf(operation));
      if (!firstCounts) {
        distinct.add(operation);
      }
      boolean isSameElement = position != null && position == firstPosition;
      if (!isSameElement && reportedOperations.add(operation)) {
        listener.add(
            position,
            "`%s` again with the interval %s".formatted(operation.name(), operation.interval()),
            "another interval than %s, because %s"
                .formatted(
                    firstPosition == null
                        ? first.interval()
                        : "on line " + listener.line(firstPosition),
                    firstCounts ? "only the first one is used" : "none of them runs"));
      }
    }
    return List.copyOf(distinct);
  }

  private static @Nullable OperationConfig findSimilar(
      List<OperationConfig> operations, OperationConfig operation) {
    for (OperationConfig other : operations) {
      if (other.name().equals(operation.name())
          && intervalMillis(other) == intervalMillis(operation)) {
        return other;
      }
    }
    return null;
  }

  private static long intervalMillis(OperationConfig operation) {
    return DurationParser.parseMillisOrZero(operation.interval());
  }

  /**
   * Checks what is only known of a whole configuration, such as whether resources wait for each
   * other.
   */
  public void check(Configuration configuration) {
    SafeToRunTwice.findMistakes(configuration)
        .forEach(mistake ->
            listener.add(
                resourcePositions.get(mistake.owner()), mistake.found(), mistake.expected()));
    for (OrderCycle cycle : OrderCycleFinder.find(configuration)) {
      OrderConstraint last = cycle.constraints().get(cycle.constraints().size() - 1);
      listener.add(
          positions.get(last),
          "the order `%s → %s`"
              .formatted(String.join(" → ", cycle.resources()), cycle.resources().get(0)),
          "no cycle, because nothing in it can start: remove or change one of "
              + cycle.constraints().stream().map(this::describe).collect(Collectors.joining(", ")));
    }
  }

  private String describe(OrderConstraint order) {
    P position = positions.get(order);
    return position == null
        ? "`" + order.id() + "`"
        : "`%s` (line %d)".formatted(order.id(), listener.line(position));
  }
}
