package dev.drover.scheduler;

import dev.drover.model.Role;
import dev.drover.model.config.ResourceConfig;
import dev.drover.model.fact.ColocationPair;
import dev.drover.model.fact.ConfiguredAgent;
import dev.drover.model.fact.DiskOrder;
import dev.drover.model.fact.GroupMember;
import dev.drover.model.fact.OrderPair;
import dev.drover.model.fact.PathOnDisk;
import dev.drover.model.fact.Resource;
import dev.drover.model.fact.ServicePart;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Creates the facts that tell checks how services are tied to their disks. */
final class DiskCheckFacts {

  /** The beginning or the end of the start of a resource or a resource set. */
  private record Moment(String name, boolean isEnd) {}

  private final Collection<Object> known;
  private final Map<String, Resource> resourcesById = new HashMap<>();
  private final Map<String, Resource> resourcesByName = new HashMap<>();
  private final Map<String, Set<String>> colocated = new HashMap<>();
  private final Map<Moment, Set<Moment>> later = new HashMap<>();
  private final Map<Moment, Set<Moment>> earlier = new HashMap<>();
  private final Map<String, ServicePart> parts = new LinkedHashMap<>();
  private final List<Object> facts = new ArrayList<>();

  private DiskCheckFacts(Collection<Object> known) {
    this.known = known;
    all(Resource.class)
        .filter(each -> each.instance() <= 0 && !each.removed())
        .forEach(each -> {
          resourcesById.put(each.id(), each);
          resourcesByName.put(each.baseName(), each);
        });
  }

  /** Derives the facts from those of a decision, and from the configured agents. */
  static List<Object> of(Collection<Object> known) {
    DiskCheckFacts disks = new DiskCheckFacts(known);
    disks.addParts();
    disks.addOrders();
    disks.addPaths();
    return disks.facts;
  }

  private void addParts() {
    all(ColocationPair.class).filter(pair -> pair.score().isInfinity()).forEach(this::tie);
    Map<String, String> ties = new HashMap<>();
    for (ConfiguredAgent agent : all(ConfiguredAgent.class).toList()) {
      Resource resource = resourcesByName.get(agent.resource());
      if (resource == null
          || resource.standard().equals("stonith")
          || resource.remoteConnection()) {
        continue;
      }
      String service = resource.outermost();
      if (!ties.containsKey(service)) {
        reachableFrom(service, colocated).forEach(each -> ties.put(each, service));
      }
      parts.put(
          agent.resource(),
          new ServicePart(
              agent.resource(),
              service,
              isClone(service),
              ties.getOrDefault(service, service),
              AgentPurposes.of(agent)));
    }
    facts.addAll(parts.values());
  }

  private void tie(ColocationPair pair) {
    Resource dependent = resourcesByName.get(pair.dependent());
    Resource primary = resourcesByName.get(pair.primary());
    // Two services that need any instance of a clone can still be on different nodes.
    if (dependent != null
        && primary != null
        && (!isClone(primary.outermost()) || pair.primaryRole() == Role.PROMOTED)) {
      link(colocated, dependent.outermost(), primary.outermost());
      link(colocated, primary.outermost(), dependent.outermost());
    }
  }

  private boolean isClone(String service) {
    Resource resource = resourcesById.get(service);
    return resource != null && resource.isClone();
  }

  private void addOrders() {
    for (Resource resource : resourcesById.values()) {
      if (!resource.parent().isEmpty()) {
        String parent = nameOf(resource.parent());
        order(new Moment(parent, false), new Moment(resource.baseName(), false));
        order(new Moment(resource.baseName(), true), new Moment(parent, true));
      }
      orderOwnStart(resource.baseName());
    }
    all(GroupMember.class)
        .filter(member -> isOrdered(member.group()) && !member.previous().isEmpty())
        .forEach(member -> orderStarts(nameOf(member.previous()), nameOf(member.member())));
    all(OrderPair.class)
        .filter(DiskCheckFacts::ordersStarts)
        .forEach(pair ->
            orderStarts(
                String.valueOf(pair.first() == null ? pair.firstAnyOf() : pair.first()),
                String.valueOf(pair.next() == null ? pair.nextAnyOf() : pair.next())));
    parts.values().stream()
        .filter(ServicePart::isDisk)
        .forEach(disk -> {
          addOrdersOf(disk.resource(), true);
          addOrdersOf(disk.resource(), false);
        });
  }

  private boolean isOrdered(String group) {
    Resource resource = resourcesById.get(group);
    return resource != null && ResourceConfig.isOrderedGroup(resource.options());
  }

  private static boolean ordersStarts(OrderPair pair) {
    return (pair.first() == null || pair.isFirstStartOrPromote())
        && (pair.next() == null || pair.isNextStartOrPromote());
  }

  private void addOrdersOf(String disk, boolean isDiskFirst) {
    reachableFrom(new Moment(disk, isDiskFirst), isDiskFirst ? later : earlier).stream()
        .filter(moment -> moment.isEnd != isDiskFirst && parts.containsKey(moment.name))
        .forEach(moment -> facts.add(new DiskOrder(disk, moment.name, isDiskFirst)));
  }

  private void orderStarts(String first, String next) {
    order(new Moment(first, true), new Moment(next, false));
    // It may be a resource set, which has no other fact.
    orderOwnStart(next);
  }

  private void orderOwnStart(String name) {
    order(new Moment(name, false), new Moment(name, true));
  }

  private void order(Moment first, Moment next) {
    link(later, first, next);
    link(earlier, next, first);
  }

  private String nameOf(String id) {
    Resource resource = resourcesById.get(id);
    return resource == null ? id : resource.baseName();
  }

  private void addPaths() {
    List<ConfiguredAgent> agents =
        all(ConfiguredAgent.class).filter(agent -> parts.containsKey(agent.resource())).toList();
    Map<String, Set<String>> disksByPath = new HashMap<>();
    agents.forEach(agent -> link(disksByPath, AgentPurposes.providedPath(agent), agent.resource()));
    for (ConfiguredAgent agent : agents) {
      String own = AgentPurposes.providedPath(agent);
      for (String path :
          AgentPurposes.usedPaths(agent).filter(each -> !each.equals(own)).toList()) {
        disksByPath
            .getOrDefault(path, Set.of())
            .forEach(disk -> facts.add(new PathOnDisk(agent.resource(), disk, path)));
      }
    }
  }

  private <T> Stream<T> all(Class<T> type) {
    return known.stream().filter(type::isInstance).map(type::cast);
  }

  private static <T> void link(Map<T, Set<T>> edges, T from, T to) {
    edges.computeIfAbsent(from, first -> new LinkedHashSet<>()).add(to);
  }

  private static <T> List<T> reachableFrom(T start, Map<T, Set<T>> edges) {
    List<T> reached = new ArrayList<>(List.of(start));
    Set<T> seen = new HashSet<>(reached);
    for (int i = 0; i < reached.size(); i++) {
      edges.getOrDefault(reached.get(i), Set.of()).stream().filter(seen::add).forEach(reached::add);
    }
    return reached;
  }
}
