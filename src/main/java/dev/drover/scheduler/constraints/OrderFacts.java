package dev.drover.scheduler.constraints;

import dev.drover.model.config.Configuration;
import dev.drover.model.config.DefaultOrderActions;
import dev.drover.model.config.OrderConstraint;
import dev.drover.model.config.ResourceSet;
import dev.drover.model.fact.OrderPair;
import dev.drover.model.fact.OrderPair.Kind;
import dev.drover.model.fact.OrderPair.Symmetry;
import dev.drover.model.task.Task;
import dev.drover.scheduler.constraints.OrderLink.Side;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Expands order constraints into pairs of actions, including inverse orders. */
public final class OrderFacts {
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
    DefaultOrderActions.resolve(configuration).forEach(facts::add);
    return facts.pairs;
  }

  /** Returns the orders without those that follow an optional order of the same actions. */
  public static List<OrderPair> withoutHidden(List<OrderPair> orders) {
    Set<List<String>> optional = new HashSet<>();
    List<OrderPair> effective = new ArrayList<>();
    for (OrderPair pair : orders) {
      List<String> actions = actionsOf(pair);
      if (!optional.contains(actions)) {
        effective.add(pair);
      }
      if (pair.kind() != OrderPair.Kind.MANDATORY && !actions.contains(null)) {
        optional.add(actions);
      }
    }
    return effective;
  }

  /** Returns a value that is equal for all orders of the same two actions. */
  public static List<String> actionsOf(OrderPair pair) {
    return Arrays.asList(pair.first(), pair.firstAction(), pair.next(), pair.nextAction());
  }

  private void add(OrderConstraint order) {
    String first = order.first();
    String then = order.then();
    if (!order.sets().isEmpty() || first == null || then == null) {
      addSets(order, order.sets());
    } else if (isTagOrTemplate(first) || isTagOrTemplate(then)) {
      addSets(order, List.of(setOf(first, order.firstAction()), setOf(then, order.thenAction())));
    } else {
      nameResolver
          .resolveAll(List.of(first, then))
          .ifPresent(both -> addResources(order, both.get(0), both.get(1)));
    }
  }

  private boolean isTagOrTemplate(String name) {
    return nameResolver.resolveMembers(name).isPresent();
  }

  /** Returns a set that is not sequential, and has all resources to which a name refers. */
  private static ResourceSet setOf(String name, @Nullable String action) {
    return new ResourceSet(name, List.of(name), false, true, action, null, null, null, null, false);
  }

  private void addResources(OrderConstraint order, String first, String then) {
    String firstAction = Objects.requireNonNullElse(order.firstAction(), START);
    String thenAction = Objects.requireNonNullElse(order.thenAction(), firstAction);
    OrderLink link =
        new OrderLink(
            Side.of(first, firstAction),
            Side.of(then, thenAction),
            !Boolean.FALSE.equals(order.requireAll()));
    addLinks(order.id(), kind(order.kind()), order.symmetrical(), List.of(link));
  }

  /** Orders the sets up to the first one that has an unknown name. */
  private void addSets(OrderConstraint order, List<ResourceSet> sets) {
    Side previous = null;
    for (ResourceSet set : sets) {
      List<String> members = nameResolver.resolveAll(set.resources()).orElse(null);
      if (members == null) {
        return;
      }
      String action = Objects.requireNonNullElse(set.action(), START);
      Kind ownKind = kind(set.kind() == null ? order.kind() : set.kind());
      addLinks(
          set.id(),
          ownKind,
          order.symmetrical(),
          linkMembers(members, action, followerLimit(set, ownKind)));
      if (previous != null) {
        OrderLink link = new OrderLink(previous, Side.beginOf(set, members, action));
        addLinks(order.id(), kind(order.kind()), order.symmetrical(), List.of(link));
      }
      previous = Side.endOf(set, members, action);
    }
  }

  /** Returns how many of the following members of a set wait directly for each member. */
  private static int followerLimit(ResourceSet set, Kind kind) {
    if (kind == Kind.SERIALIZE) {
      return Integer.MAX_VALUE;
    }
    return set.sequential() ? 1 : 0;
  }

  private static List<OrderLink> linkMembers(
      List<String> members, String action, int followerLimit) {
    List<OrderLink> links = new ArrayList<>();
    for (int i = 0; i < members.size(); i++) {
      Side member = Side.of(members.get(i), action);
      members.subList(i + 1, members.size()).stream()
          .limit(followerLimit)
          .forEach(follower -> links.add(new OrderLink(member, Side.of(follower, action))));
    }
    return links;
  }

  /** Adds the facts for some links, followed by those for their inverses if these apply. */
  private void addLinks(
      String id, Kind kind, @Nullable Boolean symmetrical, List<OrderLink> links) {
    Symmetry symmetry = symmetry(kind, symmetrical);
    links.forEach(link -> pairs.addAll(link.pairs(id, kind, symmetry)));
    if (symmetry == Symmetry.FORWARD) {
      links.stream()
          .flatMap(link -> link.inverse().stream())
          .forEach(link -> pairs.addAll(link.pairs(id, kind, Symmetry.INVERSE)));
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
}
