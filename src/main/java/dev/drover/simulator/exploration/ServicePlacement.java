package dev.drover.simulator.exploration;

import dev.drover.model.Role;
import dev.drover.model.config.Configuration;
import dev.drover.model.config.ResourceConfig;
import dev.drover.simulator.cluster.ServiceNames;
import dev.drover.simulator.cluster.SimulatedMachines;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;

/**
 * Where the parts of a service run.
 *
 * @param roles the role on each node, by primitive
 */
record ServicePlacement(Map<String, Map<String, Role>> roles) {
  static ServicePlacement of(
      String service, Configuration configuration, Map<String, Map<String, Role>> running) {
    ResourceConfig resource = configuration.findResource(service).orElseThrow();
    List<ResourceConfig> parts =
        resource.members().isEmpty() ? List.of(resource) : resource.members();
    Map<String, Map<String, Role>> roles = new LinkedHashMap<>();
    parts.stream()
        .flatMap(part -> ServiceNames.primitivesOf(configuration, part.id()))
        .forEach(primitive ->
            roles.put(
                primitive, new TreeMap<>(SimulatedMachines.rolesByMachine(running, primitive))));
    return new ServicePlacement(roles);
  }

  /** Returns this placement without the primitives that another configuration lacks. */
  ServicePlacement sharedWith(ServicePlacement other) {
    Map<String, Map<String, Role>> shared = new LinkedHashMap<>(roles);
    shared.keySet().retainAll(other.roles.keySet());
    return new ServicePlacement(shared);
  }

  /** Counts the primitives that run, or are promoted, only in another placement. */
  long countDownUnlike(ServicePlacement other) {
    return count(
        other,
        (own, others) ->
            (own.isEmpty() && !others.isEmpty())
                || (!own.containsValue(Role.PROMOTED) && others.containsValue(Role.PROMOTED)));
  }

  /** Counts the primitives that run on more nodes in another placement. */
  long countReducedUnlike(ServicePlacement other) {
    return count(other, (own, others) -> own.size() < others.size());
  }

  private long count(
      ServicePlacement other, BiPredicate<Map<String, Role>, Map<String, Role>> isCounted) {
    return roles.entrySet().stream()
        .filter(each ->
            isCounted.test(each.getValue(), other.roles.getOrDefault(each.getKey(), Map.of())))
        .count();
  }

  /** Describes the placement, and names the primitives only if they differ. */
  String description() {
    if (roles.values().stream().distinct().count() == 1) {
      return describe(roles.values().iterator().next());
    }
    return roles.entrySet().stream()
        .map(each -> each.getKey() + " " + describe(each.getValue()))
        .collect(Collectors.joining("; "));
  }

  private static String describe(Map<String, Role> rolesByNode) {
    List<String> clauses = new ArrayList<>();
    for (Role role : List.of(Role.PROMOTED, Role.UNPROMOTED, Role.STARTED)) {
      List<String> nodes =
          rolesByNode.keySet().stream().filter(node -> rolesByNode.get(node) == role).toList();
      if (!nodes.isEmpty()) {
        String verb = role == Role.STARTED ? "runs" : "is " + role.label();
        clauses.add(verb + " on " + String.join(", ", nodes));
      }
    }
    return clauses.isEmpty() ? "does not run" : String.join(" and ", clauses);
  }
}
