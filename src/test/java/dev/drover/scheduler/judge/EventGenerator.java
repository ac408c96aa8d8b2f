package dev.drover.scheduler.judge;

import static dev.drover.scheduler.judge.Cluster.INFINITY;

import dev.drover.scheduler.judge.Cluster.Location;
import dev.drover.scheduler.judge.Cluster.Role;
import dev.drover.scheduler.judge.Resource.Kind;
import dev.drover.scheduler.judge.Resource.Service;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Draws the events of a scenario.
 *
 * <p>Every scheduler gets the same events, but failures and bans hit a service on the node where
 * that scheduler has placed it.
 */
final class EventGenerator {
  private final Dice dice;
  private final Situation situation;

  /** A scenario file may use the name of a constraint only once, even after its removal. */
  private final Set<Location> usedLocations;

  private int remainingEvents;
  private @Nullable Service failingService;
  private int remainingFailures;

  EventGenerator(Dice dice, Situation situation) {
    this.dice = dice;
    this.situation = situation;
    usedLocations = new HashSet<>(situation.locations());
    remainingEvents = dice.between(2, 4);
  }

  /** Returns the next event for a cluster that has settled; empty at the end of the scenario. */
  Optional<Event> next(Placement placement) {
    while (remainingFailures > 0 || remainingEvents > 0) {
      Dice eventDice = dice.split();
      Optional<Event> event;
      if (remainingFailures > 0) {
        remainingFailures--;
        event = fail(failingService, placement);
      } else {
        remainingEvents--;
        event = draw(eventDice, placement);
      }
      if (event.isPresent()) {
        return event;
      }
    }
    return Optional.empty();
  }

  private Optional<Event> draw(Dice eventDice, Placement placement) {
    List<Event> repairs = repairs();
    if (eventDice.percent(35) && !repairs.isEmpty()) {
      return Optional.of(eventDice.oneOf(repairs));
    }
    Service service = eventDice.oneOf(situation.cluster.services());
    List<String> nodes = situation.availableNodes();
    String node = eventDice.oneOf(nodes);
    int kind = eventDice.between(1, 100);
    if (kind <= 22 && nodes.size() > 1) {
      return Optional.of(new Event.NodeLost(node));
    } else if (kind <= 38 && nodes.size() > 1) {
      return Optional.of(new Event.StandbyBegins(node));
    } else if (kind <= 65 && service.resource.kind != Kind.UNIQUE_CLONE) {
      failingService = service;
      remainingFailures = eventDice.percent(75) ? situation.cluster.failureThreshold - 1 : 0;
      return fail(service, placement);
    } else if (kind <= 90 || situation.disabled.contains(service.resource)) {
      return ban(eventDice, service, nodeOf(service, placement).orElse(node));
    }
    return Optional.of(new Event.Disabled(service.resource));
  }

  private List<Event> repairs() {
    List<Event> repairs = new ArrayList<>();
    situation.lostNodes.forEach(node -> repairs.add(new Event.NodeReturns(node)));
    situation.standbyNodes.forEach(node -> repairs.add(new Event.StandbyEnds(node)));
    situation.disabled.forEach(resource -> repairs.add(new Event.Enabled(resource)));
    situation.bans.forEach(ban -> repairs.add(new Event.BanLifted(ban)));
    return repairs;
  }

  private static Optional<Event> fail(Service service, Placement placement) {
    return nodeOf(service, placement).map(node -> new Event.Failure(service, node));
  }

  private Optional<Event> ban(Dice eventDice, Service service, String node) {
    Resource resource = service.resource;
    boolean bansMember = resource.kind == Kind.GROUP && eventDice.percent(60);
    Role role = resource.isPromotable() && eventDice.percent(65) ? Role.PROMOTED : Role.ANY;
    Location ban = new Location(bansMember ? service.id : resource.id, role, node, -INFINITY);
    return usedLocations.add(ban) ? Optional.of(new Event.Ban(ban)) : Optional.empty();
  }

  /** Returns the node of the promoted instance, or else of the first one. */
  private static Optional<String> nodeOf(Service service, Placement placement) {
    Instances instances = placement.of(service);
    return Stream.concat(instances.promoted().stream(), instances.nodes().stream()).findFirst();
  }
}
