package dev.drover.scheduler.judge;

import dev.drover.scheduler.judge.Dependencies.Dependency;
import dev.drover.scheduler.judge.Resource.Service;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** Tries every combination of choices, and abandons one as soon as it breaks a hard constraint. */
final class ExhaustiveSearch {
  private final HardConstraints constraints;
  private final Map<Service, List<Instances>> choices;
  private final Predicate<Placement> isAcceptable;
  private final List<Service> order;
  private final Map<Service, Instances> chosen = new HashMap<>();
  private final Map<String, Integer> loads = new HashMap<>();

  private ExhaustiveSearch(
      HardConstraints constraints,
      Map<Service, List<Instances>> choices,
      Predicate<Placement> isAcceptable) {
    this.constraints = constraints;
    this.choices = choices;
    this.isAcceptable = isAcceptable;
    // The order only saves time: what must run comes first, so that a dead end shows early.
    List<Service> mustRun =
        constraints.services.stream()
            .filter(service -> !choices.get(service).contains(Instances.NONE))
            .sorted(Comparator.comparing(service -> choices.get(service).size()))
            .toList();
    Set<Service> services = new LinkedHashSet<>();
    for (Service service : mustRun) {
      services.addAll(constraints.dependencies.withPrimaries(List.of(service), Dependency::isNeed));
    }
    services.addAll(constraints.services);
    order = List.copyOf(services);
  }

  /**
   * Returns the first acceptable placement.
   *
   * @param choices what to try for each service, in this order
   */
  static Optional<Placement> find(
      HardConstraints constraints,
      Map<Service, List<Instances>> choices,
      Predicate<Placement> isAcceptable) {
    return new ExhaustiveSearch(constraints, choices, isAcceptable).extend();
  }

  private Optional<Placement> extend() {
    if (chosen.size() == order.size()) {
      Map<String, Instances> running = new HashMap<>();
      chosen.forEach((service, instances) -> running.put(service.id, instances));
      running.values().removeIf(instances -> !instances.runs());
      return Optional.of(new Placement(running)).filter(isAcceptable);
    }
    Service service = order.get(chosen.size());
    for (Instances instances : choices.get(service)) {
      chosen.put(service, instances);
      instances.nodes().forEach(node -> loads.merge(node, service.load, Integer::sum));
      Optional<Placement> found = fits(service) ? extend() : Optional.empty();
      instances.nodes().forEach(node -> loads.merge(node, -service.load, Integer::sum));
      chosen.remove(service);
      if (found.isPresent()) {
        return found;
      }
    }
    return Optional.empty();
  }

  private boolean fits(Service service) {
    for (String node : chosen.get(service).nodes()) {
      if (constraints.exceedsCapacity(node, loads.get(node))) {
        return false;
      }
    }
    for (Dependency each : constraints.dependencies.all()) {
      if (each.dependent() == service || each.primary() == service) {
        Instances dependent = chosen.get(each.dependent());
        Instances primary = chosen.get(each.primary());
        if (dependent != null && primary != null && !each.isMet(dependent, primary)) {
          return false;
        }
      }
    }
    return true;
  }
}
