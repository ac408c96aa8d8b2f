package dev.drover.simulator;

import dev.drover.model.Role;
import dev.drover.model.Score;
import dev.drover.model.config.Configuration;
import dev.drover.model.config.LocationConstraint;
import dev.drover.model.config.ResourceConfig;
import dev.drover.simulator.cluster.ServiceNames;
import dev.drover.simulator.cluster.SimulatedMachines;
import dev.drover.simulator.cluster.SimulatedWorld;
import dev.drover.simulator.scenario.ScenarioEvent;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Carries out the switchovers of a scenario as moves that end when the cluster is idle. */
final class SimulatedSwitchovers {
  private final SimulatedWorld world;
  private final List<LocationConstraint> moves = new ArrayList<>();

  SimulatedSwitchovers(SimulatedWorld world) {
    this.world = world;
  }

  /** Returns the configuration with the move of a service, or of its promoted role. */
  Configuration begin(ScenarioEvent.Switchover request, Configuration configuration) {
    String service =
        configuration.resources().stream()
            .filter(top ->
                top.selfAndDescendants().anyMatch(each -> each.id().equals(request.resource())))
            .map(ResourceConfig::id)
            .findFirst()
            .orElse(request.resource());
    List<Map.Entry<String, Role>> places =
        ServiceNames.primitivesOf(configuration, service)
            .flatMap(part ->
                SimulatedMachines.rolesByMachine(world.machines().runningServices(), part)
                    .entrySet()
                    .stream())
            .filter(place -> place.getValue() != Role.UNPROMOTED)
            .distinct()
            .toList();
    if (places.size() != 1) {
      world
          .log()
          .addError(
              "%s serves on %d nodes, but a switchover needs exactly one"
                  .formatted(service, places.size()));
      return configuration;
    }
    Role role = places.get(0).getValue() == Role.PROMOTED ? Role.PROMOTED : null;
    String id = "%s-%s-on-%s".formatted(LocationConstraint.COMMAND_ID, service, request.node());
    LocationConstraint move =
        new LocationConstraint(
            id, service, null, List.of(), role, request.node(), Score.INFINITY, List.of(), null);
    moves.add(move);
    return configuration.withLocations(
        Stream.concat(configuration.locations().stream(), Stream.of(move)).toList());
  }

  boolean areInProgress() {
    return !moves.isEmpty();
  }

  /** Returns the configuration without the moves. */
  Configuration end(Configuration configuration) {
    List<LocationConstraint> locations = new ArrayList<>(configuration.locations());
    moves.forEach(locations::remove);
    moves.clear();
    return configuration.withLocations(locations);
  }
}
