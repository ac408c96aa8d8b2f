package dev.drover.scheduler.judge;

import dev.drover.scheduler.judge.Cluster.Action;
import dev.drover.scheduler.judge.Cluster.Colocation;
import dev.drover.scheduler.judge.Cluster.Order;
import dev.drover.scheduler.judge.Cluster.Role;
import dev.drover.scheduler.judge.Resource.Service;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** The mandatory relations between the services of a cluster, from groups and constraints. */
final class Dependencies {
  enum Type {
    WITH,
    APART,
    AFTER,
    /** An order between interleaved clones, which holds on each node. */
    AFTER_ON_NODE
  }

  record Dependency(
      Service dependent, Type type, Service primary, Role role, boolean hasInfluence) {
    /** Returns whether the dependent runs only while the primary does. */
    boolean isNeed() {
      return type != Type.APART;
    }

    /** Returns whether the dependent can be in the way of its primary, or of its promotion. */
    boolean isConflict() {
      return type == Type.APART || role == Role.UNPROMOTED;
    }

    boolean isMet(Instances ofDependent, Instances ofPrimary) {
      List<String> nodes = ofPrimary.nodesWith(role);
      return switch (type) {
        case WITH, AFTER_ON_NODE -> nodes.containsAll(ofDependent.nodes());
        case APART -> Collections.disjoint(nodes, ofDependent.nodes());
        case AFTER -> !ofDependent.runs() || !nodes.isEmpty();
      };
    }
  }

  private final Cluster cluster;
  private final List<Dependency> all = new ArrayList<>();

  Dependencies(Cluster cluster) {
    this.cluster = cluster;
    cluster.resources.forEach(this::addMembers);
    cluster.colocations.stream().filter(Colocation::isMandatory).forEach(this::addColocation);
    for (Order order : cluster.orders) {
      if (order.isMandatory() && order.isSymmetrical()) {
        Role role = order.firstAction() == Action.PROMOTE ? Role.PROMOTED : Role.ANY;
        Type type =
            order.first().isClone() && order.then().isClone() ? Type.AFTER_ON_NODE : Type.AFTER;
        all.add(new Dependency(order.then().first(), type, order.first().last(), role, true));
      }
    }
  }

  private void addMembers(Resource group) {
    for (int i = 1; i < group.services.size(); i++) {
      Service member = group.services.get(i);
      Service previous = group.services.get(i - 1);
      all.add(new Dependency(member, Type.WITH, previous, Role.ANY, member.isCritical));
    }
  }

  /** A dependent needs all members of a group, and must stay apart from each of them. */
  private void addColocation(Colocation colocation) {
    Resource dependent = colocation.dependent();
    Resource primary = colocation.primary();
    Role role = colocation.primaryRole();
    boolean hasInfluence = colocation.hasInfluence() && dependent.isCritical();
    if (colocation.score() > 0) {
      all.add(new Dependency(dependent.first(), Type.WITH, primary.last(), role, hasInfluence));
      return;
    }
    for (Service one : dependent.services) {
      for (Service other : primary.services) {
        all.add(new Dependency(one, Type.APART, other, role, hasInfluence));
      }
    }
  }

  List<Dependency> all() {
    return all;
  }

  List<Dependency> of(Service dependent) {
    return all.stream().filter(each -> each.dependent() == dependent).toList();
  }

  /** Returns the services and all that they depend on, by relations that pass a test. */
  Set<Service> withPrimaries(Collection<Service> services, Predicate<Dependency> test) {
    return closure(services, links(test, Dependency::dependent, Dependency::primary));
  }

  /** Returns the services and all that depend on them, by relations that pass a test. */
  Set<Service> withDependents(Collection<Service> services, Predicate<Dependency> test) {
    return closure(services, links(test, Dependency::primary, Dependency::dependent));
  }

  /** Returns a service and all that relations connect with it, in either direction. */
  Set<Service> connectedWith(Service service, Predicate<Dependency> test) {
    return closure(List.of(service), linksBothWays(test));
  }

  /** Returns a service and all that it depends on or only prefers, directly or not. */
  Set<Service> withAllPrimaries(Service service) {
    List<Link> links = links(any -> true, Dependency::dependent, Dependency::primary);
    for (Colocation colocation : cluster.colocations) {
      links.add(new Link(colocation.dependent().first(), colocation.primary().last()));
    }
    return closure(List.of(service), links);
  }

  /** Returns a service and all that any constraint or the capacity of nodes connects with it. */
  Set<Service> partOf(Service service) {
    List<Link> links = linksBothWays(any -> true);
    for (Colocation colocation : cluster.colocations) {
      links.add(new Link(colocation.dependent().first(), colocation.primary().first()));
      links.add(new Link(colocation.primary().first(), colocation.dependent().first()));
    }
    List<Service> loaded = cluster.services().stream().filter(each -> each.load > 0).toList();
    loaded.forEach(one -> loaded.forEach(other -> links.add(new Link(one, other))));
    return closure(List.of(service), links);
  }

  private record Link(Service from, Service to) {}

  private List<Link> linksBothWays(Predicate<Dependency> test) {
    List<Link> links = links(test, Dependency::dependent, Dependency::primary);
    links.addAll(links(test, Dependency::primary, Dependency::dependent));
    return links;
  }

  private List<Link> links(
      Predicate<Dependency> test,
      Function<Dependency, Service> from,
      Function<Dependency, Service> to) {
    return all.stream()
        .filter(test)
        .map(each -> new Link(from.apply(each), to.apply(each)))
        .collect(Collectors.toCollection(ArrayList::new));
  }

  private static Set<Service> closure(Collection<Service> start, List<Link> links) {
    Set<Service> reached = new LinkedHashSet<>(start);
    boolean hasGrown = true;
    while (hasGrown) {
      hasGrown = false;
      for (Link link : links) {
        hasGrown |= reached.contains(link.from()) && reached.add(link.to());
      }
    }
    return reached;
  }
}
