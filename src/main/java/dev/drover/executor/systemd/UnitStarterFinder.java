package dev.drover.executor.systemd;

import dev.drover.executor.process.ProgramRunner;
import dev.drover.model.status.UnitStarter;
import dev.drover.model.status.UnitStarter.Relation;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Finds the units because of which systemd may start some other units. It leaves out those that
 * nothing starts, and those that run only together with the unit.
 */
public final class UnitStarterFinder {
  /** Keeps each answer shorter than the output that is kept of a program. */
  private static final int MAX_UNITS = 100;

  private static final String[] STARTED_BY =
      Stream.of(Relation.values()).map(relation -> relation.property()).toArray(String[]::new);

  /** A unit stops when a unit in these lists is stopped. */
  private static final String[] STOPPED_WITH = {"Requires", "BindsTo", "PartOf"};

  private static final String UNIT_PROPERTIES = "Names,DropInPaths," + String.join(",", STARTED_BY);

  private static final String STARTER_PROPERTIES =
      String.join(
          ",",
          "Names,LoadState,ActiveState",
          String.join(",", STARTED_BY),
          String.join(",", STOPPED_WITH));

  private final ProgramRunner programRunner;

  public UnitStarterFinder(ProgramRunner programRunner) {
    this.programRunner = programRunner;
  }

  /**
   * Finds the starters of some units, without blocking. A unit with a guard has none.
   *
   * @param units full names; invalid ones are ignored
   * @param enabled those that are enabled, whose targets are left out
   * @param whenFound receives them, on any thread; empty if systemd does not answer
   */
  public void find(
      Collection<String> units,
      Set<String> enabled,
      Consumer<Optional<List<UnitStarter>>> whenFound) {
    show(
        units,
        UNIT_PROPERTIES,
        answer -> {
          if (answer.isEmpty()) {
            whenFound.accept(Optional.empty());
            return;
          }
          Map<String, UnitProperties> started = answer.get();
          List<UnitStarter> candidates = listCandidates(units, started, enabled);
          show(
              candidates.stream().map(UnitStarter::starter).distinct().toList(),
              STARTER_PROPERTIES,
              others ->
                  whenFound.accept(
                      others.map(starters -> withoutHarmless(candidates, started, starters))));
        });
  }

  /** Passes on the properties of units by each of their names. */
  private void show(
      Collection<String> units,
      String properties,
      Consumer<Optional<Map<String, UnitProperties>>> whenAnswered) {
    UnitDefinitions.show(
        programRunner,
        UnitDefinitions.select(units, MAX_UNITS),
        properties,
        answer -> whenAnswered.accept(answer.map(UnitStarterFinder::readByName)));
  }

  private static Map<String, UnitProperties> readByName(String answer) {
    Map<String, UnitProperties> units = new HashMap<>();
    for (UnitProperties unit : UnitProperties.readAll(answer)) {
      unit.words("Names").forEach(name -> units.put(name, unit));
    }
    return units;
  }

  private static List<UnitStarter> listCandidates(
      Collection<String> units, Map<String, UnitProperties> started, Set<String> enabled) {
    List<UnitStarter> candidates = new ArrayList<>();
    for (String unit : units) {
      UnitProperties properties = started.get(unit);
      if (properties == null || UnitGuards.isGuarded(properties)) {
        continue;
      }
      for (Relation relation : Relation.values()) {
        properties.words(relation.property()).stream()
            .filter(starter -> !(enabled.contains(unit) && starter.endsWith(".target")))
            .sorted()
            .forEach(starter -> candidates.add(new UnitStarter(unit, relation, starter)));
      }
    }
    return candidates;
  }

  private static List<UnitStarter> withoutHarmless(
      List<UnitStarter> candidates,
      Map<String, UnitProperties> started,
      Map<String, UnitProperties> starters) {
    List<UnitStarter> found = new ArrayList<>();
    for (UnitStarter candidate : candidates) {
      UnitProperties unit = started.get(candidate.unit());
      UnitProperties starter = starters.get(candidate.starter());
      if (unit == null || starter == null || mayRunWithout(starter, unit.words("Names"))) {
        found.add(candidate);
      }
    }
    return found;
  }

  /** Whether a starter may run while the cluster keeps the unit with these names stopped. */
  private static boolean mayRunWithout(UnitProperties starter, List<String> unitNames) {
    boolean isActive = !Set.of("inactive", "failed").contains(starter.value("ActiveState"));
    List<String> ownStarters = starter.words(STARTED_BY);
    if (ownStarters.isEmpty() || !starter.value("LoadState").equals("loaded")) {
      return isActive;
    }
    boolean isOnlyStartedByUnit = unitNames.containsAll(ownStarters);
    return !isOnlyStartedByUnit || Collections.disjoint(starter.words(STOPPED_WITH), unitNames);
  }
}
