package dev.drover.scheduler.constraints;

import dev.drover.model.config.Configuration;
import dev.drover.model.config.OrderConstraint;
import dev.drover.model.config.ResourceSet;
import dev.drover.model.fact.OrderPair;
import dev.drover.model.fact.OrderPair.Kind;
import dev.drover.model.fact.OrderPair.Symmetry;
import dev.drover.model.task.Task;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Expands order constraints into pairs of actions, including inverse orders. */
public final class OrderFacts {
  /**
   * Names one of the two actions of an order constraint: the action of a resource, or of any member
   * of a set.
   */
  private record OrderedAction(
      @Nullable String resource, @Nullable String action, @Nullable String anyOfSet) {
    OrderedAction withAction(String otherAction) {
      return new OrderedAction(resource, otherAction, anyOfSet);
    }

    OrderPair pairWith(
        OrderedAction then,
        String id,
        OrderPair.Kind kind,
        OrderPair.Symmetry symmetry,
        boolean requireAll) {
      return new OrderPair(
          id,
          resource,
          action,
          anyOfSet,
          then.resource,
          then.action,
          then.anyOfSet,
          kind,
          symmetry,
          requireAll);
    }
  }

  private static final String START = Task.START.text();

  private final ConstraintNameResolver nameResolver;
  private final List<OrderPair> pairs = new ArrayList<>();

  private OrderFacts(ConstraintNameResolver nameResolver) {
    this.nameResolver = nameResolver;
  }

  /** Expands all order constraints, in configuration order. */
  public static List<OrderPair> of(
      Configuration configuration, ConstraintNameResolver nameResolver) {
    OrderFacts facts = new OrderFacts(nameResolver);
    configuration.orders().forEach(facts::add);
    return facts.pairs;
  }

  private void add(OrderConstraint order) {
    Kind kind = kind(order.kind());
    Symmetry symmetry = symmetry(kind, order.symmetrical());
    if (!order.sets().isEmpty()) {
      addSets(order, order.sets(), kind, symmetry);
    } else if (order.first() != null && order.then() != null) {
      if (nameResolver.resolveMembers(order.first()).isPresent()
          || nameResolver.resolveMembers(order.then()).isPresent()) {
        // A template or tag is treated as a set whose members are not ordered.
        ResourceSet first = toUnorderedSet(order.first(), order.firstAction());
        ResourceSet then = toUnorderedSet(order.then(), order.thenAction());
        addSets(order, List.of(first, then), kind, symmetry);
      } else {
        addPair(order, order.first(), order.then(), kind, symmetry);
      }
    }
  }

  private static ResourceSet toUnorderedSet(String name, @Nullable String action) {
    return new ResourceSet(name, List.of(name), false, true, action, null, null, null, null, false);
  }

  private void addPair(
      OrderConstraint order, String firstName, String thenName, Kind kind, Symmetry symmetry) {
    Optional<String> first = nameResolver.resolve(firstName);
    Optional<String> then = nameResolver.resolve(thenName);
    if (first.isEmpty() || then.isEmpty()) {
      return;
    }
    String firstAction = order.firstAction() == null ? START : order.firstAction();
    String thenAction = order.thenAction() == null ? firstAction : order.thenAction();
    OrderedAction before = new OrderedAction(first.get(), firstAction, null);
    OrderedAction after = new OrderedAction(then.get(), thenAction, null);
    pairs.add(before.pairWith(after, order.id(), kind, symmetry, order.requireAll()));
    String inverseFirst = inverseOf(firstAction);
    String inverseThen = inverseOf(thenAction);
    if (symmetry == Symmetry.FORWARD && inverseFirst != null && inverseThen != null) {
      pairs.add(
          after
              .withAction(inverseThen)
              .pairWith(before.withAction(inverseFirst), order.id(), kind, Symmetry.INVERSE, true));
    }
  }

  private void addSets(
      OrderConstraint order, List<ResourceSet> sets, Kind kind, Symmetry symmetry) {
    OrderedSet previous = null;
    for (ResourceSet set : sets) {
      Optional<List<String>> resources = nameResolver.resolveAll(set.resources());
      if (resources.isEmpty()) {
        return;
      }
      OrderedSet current = new OrderedSet(set, resources.get());
      addPairsWithinSet(order, current, kind);
      if (previous != null) {
        addPairsBetweenSets(order.id(), previous, current, kind, symmetry);
        if (symmetry == Symmetry.FORWARD) {
          addPairsBetweenSets(order.id(), current, previous, kind, Symmetry.INVERSE);
        }
      }
      previous = current;
    }
  }

  /** A resource set with resolved names. */
  private record OrderedSet(ResourceSet definition, List<String> resources) {
    String action() {
      return definition.action() == null ? START : definition.action();
    }

    /** Returns the members that are ordered relative to the neighbouring set. */
    List<String> endMembers(boolean first) {
      if (!definition.orderedAtEndsOnly() || resources.isEmpty()) {
        return resources;
      }
      return List.of(resources.get(first ? 0 : resources.size() - 1));
    }
  }

  private void addPairsWithinSet(OrderConstraint order, OrderedSet set, Kind parentKind) {
    ResourceSet definition = set.definition();
    Kind kind = definition.kind() == null ? parentKind : kind(definition.kind());
    Symmetry symmetry = symmetry(kind, order.symmetrical());
    List<String> resources = set.resources();
    String id = definition.id();
    String action = set.action();
    boolean isSerialized = kind == Kind.SERIALIZE;
    if (!isSerialized && !definition.sequential()) {
      return;
    }
    for (int i = 1; i < resources.size(); i++) {
      List<String> later = resources.subList(i, isSerialized ? resources.size() : i + 1);
      addPairs(id, action, resources.subList(i - 1, i), action, later, kind, symmetry);
    }
    String inverse = inverseOf(action);
    if (symmetry == Symmetry.FORWARD && inverse != null) {
      for (int i = 1; i < resources.size(); i++) {
        List<String> earlier = resources.subList(i - 1, i);
        addPairs(
            id, inverse, resources.subList(i, i + 1), inverse, earlier, kind, Symmetry.INVERSE);
      }
    }
  }

  private void addPairsBetweenSets(
      String id, OrderedSet first, OrderedSet then, Kind kind, Symmetry symmetry) {
    boolean inverse = symmetry == Symmetry.INVERSE;
    String firstAction = inverse ? inverseOf(first.action()) : first.action();
    String thenAction = inverse ? inverseOf(then.action()) : then.action();
    if (firstAction == null || thenAction == null) {
      return;
    }
    // "Any member is enough" applies to starts and promotions only. All members must be stopped or
    // demoted.
    boolean isStopOrDemote = Task.find(firstAction).isStopOrDemote();
    if (first.definition().requireAll() || isStopOrDemote) {
      List<String> earlier = first.endMembers(inverse);
      List<String> later = then.endMembers(!inverse);
      addPairs(id, firstAction, earlier, thenAction, later, kind, symmetry);
      return;
    }
    OrderedAction anyOfSet =
        new OrderedAction(null, null, "one-or-more:" + first.definition().id());
    for (String resource : first.resources()) {
      pairs.add(
          new OrderedAction(resource, firstAction, null)
              .pairWith(anyOfSet, id, kind, symmetry, true));
    }
    for (String resource : then.resources()) {
      pairs.add(
          anyOfSet.pairWith(
              new OrderedAction(resource, thenAction, null), id, kind, symmetry, true));
    }
  }

  private void addPairs(
      String id,
      String firstAction,
      List<String> firstResources,
      String thenAction,
      List<String> thenResources,
      Kind kind,
      Symmetry symmetry) {
    for (String first : firstResources) {
      for (String then : thenResources) {
        OrderedAction before = new OrderedAction(first, firstAction, null);
        pairs.add(
            before.pairWith(new OrderedAction(then, thenAction, null), id, kind, symmetry, true));
      }
    }
  }

  /** Returns the kind with this name; an unknown one counts as mandatory. */
  private static Kind kind(@Nullable String name) {
    if ("Optional".equals(name)) {
      return Kind.OPTIONAL;
    }
    return "Serialize".equals(name) ? Kind.SERIALIZE : Kind.MANDATORY;
  }

  /**
   * Returns whether the inverse is ordered, too. It is by default, but never for serialized
   * actions.
   */
  private static Symmetry symmetry(Kind kind, @Nullable Boolean symmetrical) {
    boolean isAsymmetrical = kind == Kind.SERIALIZE || Boolean.FALSE.equals(symmetrical);
    return isAsymmetrical ? Symmetry.ASYMMETRICAL : Symmetry.FORWARD;
  }

  private static @Nullable String inverseOf(@Nullable String action) {
    return switch (Task.find(action)) {
      case START -> Task.STOP.text();
      case STOP -> Task.START.text();
      case PROMOTE -> Task.DEMOTE.text();
      case DEMOTE -> Task.PROMOTE.text();
      default -> null;
    };
  }
}
