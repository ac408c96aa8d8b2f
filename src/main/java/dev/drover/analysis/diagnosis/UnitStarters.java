package dev.drover.analysis.diagnosis;

import dev.drover.executor.UnitName;
import dev.drover.model.AgentId;
import dev.drover.model.config.ColocationConstraint;
import dev.drover.model.config.Configuration;
import dev.drover.model.config.ResourceConfig;
import dev.drover.model.fact.StartedByOtherUnit;
import dev.drover.model.guard.GuardedUnits;
import dev.drover.model.status.Autostarts;
import dev.drover.model.status.UnitStarter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Relates what nodes report about the {@link UnitStarter}s of units to a configuration. */
public final class UnitStarters {
  /** A configured unit, with the group or clone that it belongs to. */
  private record Unit(String resource, ResourceConfig outermost) {
    boolean isIn(String id) {
      return resource.equals(id) || outermost.id().equals(id);
    }
  }

  private final Configuration configuration;
  private final Map<String, Unit> units = new HashMap<>();
  private final Set<String> singleServices;

  public UnitStarters(Configuration configuration) {
    this.configuration = configuration;
    singleServices = SingleNodeServices.find(configuration).keySet();
    for (ResourceConfig outermost : configuration.resources()) {
      for (ResourceConfig resource : outermost.selfAndDescendants().toList()) {
        AgentId agent = resource.agent();
        if (agent != null && agent.mayBeUnit()) {
          units.put(UnitName.complete(agent.type()), new Unit(resource.id(), outermost));
        }
      }
    }
  }

  /** Returns the services about which nodes are asked: all units, and all that run only once. */
  public Set<String> servicesToAskAbout() {
    Set<String> services = new TreeSet<>(singleServices);
    services.addAll(units.keySet());
    return services;
  }

  /**
   * Returns the starters that matter.
   *
   * @param answers the answer of each node
   */
  public List<StartedByOtherUnit> find(Map<String, Autostarts> answers) {
    List<StartedByOtherUnit> facts = new ArrayList<>();
    new TreeMap<>(answers)
        .forEach((node, found) ->
            found.starters().stream()
                .sorted(
                    Comparator.comparing(UnitStarter::unit)
                        .thenComparing(starter -> starter.relation().property())
                        .thenComparing(UnitStarter::starter))
                .forEach(starter -> add(node, starter, facts)));
    return facts;
  }

  /** Returns those that remain once the nodes have guarded the units of this configuration. */
  public List<StartedByOtherUnit> findUnguarded(Map<String, Autostarts> answers) {
    Set<String> guarded = GuardedUnits.of(configuration).keySet();
    return find(answers).stream().filter(fact -> !guarded.contains(fact.resource())).toList();
  }

  private void add(String node, UnitStarter starter, List<StartedByOtherUnit> facts) {
    Unit unit = units.get(starter.unit());
    Unit other = units.get(starter.starter());
    boolean runsOnce = singleServices.contains(starter.unit());
    // Other units may well depend on a clone. But a trigger undoes or fails each of its stops.
    if (unit != null
        && (runsOnce || starter.relation() == UnitStarter.Relation.TRIGGERS)
        && (other == null || !runTogether(unit, other))) {
      facts.add(new StartedByOtherUnit(unit.resource(), node, starter.describeStarter(), runsOnce));
    }
  }

  private boolean runTogether(Unit one, Unit other) {
    return one.outermost().id().equals(other.outermost().id())
        || configuration.colocations().stream()
            .filter(colocation -> colocation.score().isInfinity())
            .anyMatch(colocation -> joins(colocation, one, other) || joins(colocation, other, one));
  }

  private static boolean joins(ColocationConstraint colocation, Unit dependent, Unit primary) {
    return colocation.dependent() != null
        && colocation.primary() != null
        && dependent.isIn(colocation.dependent())
        && primary.isIn(colocation.primary());
  }
}
