package dev.drover.scheduler.placement.search;

import dev.drover.scheduler.placement.search.Relation.Roles;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * Primitives of which any one can stand in for another in a role: the instances of a clone, or a
 * single primitive.
 */
final class InstanceSet {
  final List<Primitive> members;
  final Roles roles;
  final SearchProblem.Limits limits;

  /** How many members the goals that are kept so far need in the role. */
  int required;

  /** The number of open members. */
  private int open;

  /** The number of other members that have the role. */
  private int withRole;

  private final Map<Integer, Integer> withRoleByNode = new HashMap<>();

  InstanceSet(List<Primitive> members, Roles roles, SearchProblem.Limits limits) {
    this.members = members;
    this.roles = roles;
    this.limits = limits;
    members.forEach(member -> addToCounts(member, 1));
  }

  /** Adds a member to the counts, or subtracts it before it changes. */
  void addToCounts(Primitive member, int sign) {
    if (member.isOpen) {
      open += sign;
    } else if (roles.include(member.place)) {
      withRole += sign;
      withRoleByNode.merge(member.place.node(), sign, Integer::sum);
    }
  }

  Primitive first() {
    return members.get(0);
  }

  /** Returns how many members have the role in some places. */
  int count(Function<Primitive, Place> placeOf) {
    int count = 0;
    for (Primitive member : members) {
      if (roles.include(placeOf.apply(member))) {
        count++;
      }
    }
    return count;
  }

  /** Returns whether the limits hold after a member has got a place, and enough members remain. */
  boolean canHold(Place latest) {
    int onNode = withRoleByNode.getOrDefault(latest.node(), 0);
    boolean exceedsLimit = withRole > limits.total() || onNode > limits.perNode();
    return withRole + open >= required && !(exceedsLimit && roles.include(latest));
  }

  /** Returns a number that the members with the role cannot exceed. */
  int findMaximum() {
    List<Primitive> able =
        members.stream().filter(each -> each.places.stream().anyMatch(roles::include)).toList();
    long nodes =
        able.stream()
            .flatMap(each -> each.places.stream())
            .filter(roles::include)
            .map(Place::node)
            .distinct()
            .count();
    return (int) Math.min(Math.min(able.size(), limits.total()), nodes * limits.perNode());
  }
}
