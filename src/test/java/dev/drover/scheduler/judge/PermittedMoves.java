package dev.drover.scheduler.judge;

import dev.drover.scheduler.judge.Cluster.Role;
import dev.drover.scheduler.judge.Dependencies.Dependency;
import dev.drover.scheduler.judge.Dependencies.Type;
import dev.drover.scheduler.judge.Resource.Service;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/** Goal 4: says which healthy services a scheduler has to move, if that achieves a gain. */
final class PermittedMoves {
  private final Outcome outcome;
  private final Dependencies dependencies;
  private final Gain gain;
  private final Set<Service> inTheWay;

  /** What the service of the gain must be with. It moves even if it is held. */
  private final Set<Service> primaries;

  /** What the service must be apart from, and databases that would have to switch over for it. */
  private final Set<Service> opponents = new HashSet<>();

  private final boolean hasInfluence;

  PermittedMoves(Outcome outcome, Gain gain) {
    this.outcome = outcome;
    this.gain = gain;
    dependencies = outcome.dependencies();
    inTheWay = gain.dependentsInTheWay(outcome);
    primaries =
        dependencies.withPrimaries(
            List.of(gain.service()), each -> each.type() == Type.WITH && !each.isConflict());
    List<Dependency> relations =
        primaries.stream().flatMap(service -> dependencies.of(service).stream()).toList();
    dependencies.of(gain.service()).stream()
        .filter(Dependency::isConflict)
        .forEach(each -> opponents.add(each.primary()));
    hasInfluence =
        relations.stream().allMatch(Dependency::hasInfluence)
            && dependencies.withPrimaries(List.of(gain.service()), Dependency::isNeed).stream()
                .allMatch(service -> service.isCritical || isRunningPrimary(service));
    primaries.remove(gain.service());
  }

  private boolean isRunningPrimary(Service service) {
    return service != gain.service() && outcome.after().of(service).runs();
  }

  /** Returns whether a choice moves a healthy service in a way that the scheduler has not. */
  boolean isMove(Service service, Instances choice) {
    Instances present = outcome.after().of(service);
    Instances healthy = outcome.survivors(service);
    boolean movesInstance =
        !choice.nodes().equals(present.nodes())
            && Instances.isMove(healthy.nodes(), choice.nodes());
    boolean movesRole =
        !choice.promoted().equals(present.promoted())
            && Instances.isMove(healthy.promoted(), choice.promoted());
    return (movesInstance || movesRole) && !inTheWay.contains(service);
  }

  /** Returns false if no placement can justify a move of a service. This only saves time. */
  boolean mightMove(Service service) {
    Set<Service> leaders = dependencies.withPrimaries(List.of(service), PermittedMoves::isWith);
    return hasInfluence
        && (!Collections.disjoint(leaders, primaries)
            || (!outcome.isHeld(service) && !Collections.disjoint(leaders, opponents))
            || yieldsCapacity(service));
  }

  /** Returns whether goal 4 justifies each move that a placement needs. */
  boolean permit(Placement placement) {
    List<Service> moved =
        outcome.constraints().services.stream()
            .filter(service -> isMove(service, placement.of(service)))
            .toList();
    if (moved.isEmpty() || !hasInfluence) {
      return moved.isEmpty();
    }
    Predicate<Dependency> movesAlong =
        each -> isWith(each) && moved.contains(each.dependent()) && moved.contains(each.primary());
    Set<Service> justified = new HashSet<>();
    for (Service service : moved) {
      Set<Service> followers = dependencies.withDependents(List.of(service), movesAlong);
      boolean makesWay =
          opponents.contains(service) && followers.stream().noneMatch(outcome::isHeld);
      if (primaries.contains(service) || makesWay || freesCapacity(service, followers, placement)) {
        justified.addAll(followers);
      }
    }
    return justified.containsAll(moved);
  }

  private boolean yieldsCapacity(Service service) {
    return outcome.constraints().cluster.usesCapacity()
        && service.priority() <= gain.service().priority()
        && !outcome.isHeld(service);
  }

  /** Returns whether a service and its followers no longer fit on a node that it has left. */
  private boolean freesCapacity(Service service, Set<Service> followers, Placement placement) {
    if (!followers.stream().allMatch(this::yieldsCapacity)) {
      return false;
    }
    HardConstraints constraints = outcome.constraints();
    for (String node : constraints.cluster.nodes) {
      int freed =
          followers.stream()
              .filter(each -> leaves(each, Role.ANY, node, placement))
              .mapToInt(each -> each.load)
              .sum();
      boolean leavesNode =
          leaves(service, Role.ANY, node, placement)
              || leaves(service, Role.PROMOTED, node, placement);
      if (leavesNode
          && constraints.exceedsCapacity(node, constraints.loadOn(node, placement) + freed)) {
        return true;
      }
    }
    return false;
  }

  private boolean leaves(Service service, Role role, String node, Placement placement) {
    return Instances.without(
            outcome.survivors(service).nodesWith(role), placement.of(service).nodesWith(role))
        .contains(node);
  }

  private static boolean isWith(Dependency dependency) {
    return dependency.type() == Type.WITH;
  }
}
