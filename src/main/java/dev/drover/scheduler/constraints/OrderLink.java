package dev.drover.scheduler.constraints;

import dev.drover.model.config.ResourceSet;
import dev.drover.model.fact.OrderPair;
import dev.drover.model.fact.OrderPair.Kind;
import dev.drover.model.fact.OrderPair.Symmetry;
import dev.drover.model.task.Task;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Puts the action of one resource or set before that of another.
 *
 * @param requireAll as in {@link OrderPair}
 */
record OrderLink(Side first, Side next, boolean requireAll) {
  OrderLink(Side first, Side next) {
    this(first, next, true);
  }

  /**
   * The resources on one side of a link, with their action.
   *
   * @param adjacent the members that are ordered directly with the other side
   * @param anyOf the name that stands for any one member; null if all members are required
   */
  record Side(String action, List<String> members, List<String> adjacent, @Nullable String anyOf) {
    static Side of(String resource, String action) {
      return new Side(action, List.of(resource), List.of(resource), null);
    }

    /** Returns the side of a set that is linked to the previous set. */
    static Side beginOf(ResourceSet set, List<String> members, String action) {
      return ofSet(set, members, action, 0);
    }

    /** Returns the side of a set that is linked to the next set. */
    static Side endOf(ResourceSet set, List<String> members, String action) {
      return ofSet(set, members, action, members.size() - 1);
    }

    private static Side ofSet(ResourceSet set, List<String> members, String action, int endIndex) {
      List<String> adjacent =
          set.orderedAtEndsOnly() && !members.isEmpty() ? List.of(members.get(endIndex)) : members;
      return new Side(
          action, members, adjacent, set.requireAll() ? null : "one-or-more:" + set.id());
    }

    /** Whether the action of one member is enough. Stops and demotions are needed of all. */
    private boolean needsOnlyOne() {
      return anyOf != null && !Task.STOP.matches(action) && !Task.DEMOTE.matches(action);
    }

    private Optional<Side> inverse() {
      return Optional.ofNullable(inverseOf(action))
          .map(opposite -> new Side(opposite, members, adjacent, anyOf));
    }
  }

  /** Returns the opposite actions in the opposite order; empty if an action has no opposite. */
  Optional<OrderLink> inverse() {
    return next.inverse()
        .flatMap(before -> first.inverse().map(after -> new OrderLink(before, after)));
  }

  /** Returns the facts that express this link. */
  List<OrderPair> pairs(String id, Kind kind, Symmetry symmetry) {
    List<List<Endpoint>> layers = layers();
    List<OrderPair> pairs = new ArrayList<>();
    for (int i = 1; i < layers.size(); i++) {
      for (Endpoint before : layers.get(i - 1)) {
        for (Endpoint after : layers.get(i)) {
          pairs.add(
              new OrderPair(
                  id,
                  before.resource,
                  before.action,
                  before.anyOf,
                  after.resource,
                  after.action,
                  after.anyOf,
                  kind,
                  symmetry,
                  requireAll));
        }
      }
    }
    return pairs;
  }

  /** One half of an {@link OrderPair}. */
  private record Endpoint(
      @Nullable String resource, @Nullable String action, @Nullable String anyOf) {}

  /** Returns the endpoints in layers. Each endpoint comes before all those of the next layer. */
  private List<List<Endpoint>> layers() {
    if (first.needsOnlyOne()) {
      return List.of(
          endpoints(first.members, first.action),
          List.of(new Endpoint(null, null, first.anyOf)),
          endpoints(next.members, next.action));
    }
    return List.of(endpoints(first.adjacent, first.action), endpoints(next.adjacent, next.action));
  }

  private static List<Endpoint> endpoints(List<String> resources, String action) {
    return resources.stream().map(resource -> new Endpoint(resource, action, null)).toList();
  }

  private static @Nullable String inverseOf(String action) {
    return switch (Task.find(action)) {
      case START -> Task.STOP.text();
      case STOP -> Task.START.text();
      case PROMOTE -> Task.DEMOTE.text();
      case DEMOTE -> Task.PROMOTE.text();
      default -> null;
    };
  }
}
