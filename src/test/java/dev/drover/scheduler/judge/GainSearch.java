package dev.drover.scheduler.judge;

import dev.drover.scheduler.judge.Dependencies.Dependency;
import dev.drover.scheduler.judge.Resource.Service;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Goals 2, 3 and 5: searches for a placement that achieves a gain at a permitted cost. */
final class GainSearch {
  /** What a gain may cost. Each level includes those before it. */
  enum Cost {
    /** Goal 2: its dependents. */
    DEPENDENTS,
    /** Goal 5: lower priorities, and further instances of equals that have just started. */
    LOWER_PRIORITIES,
    /** Goal 3: all equals that were not healthy. The gain must stay where it was healthy. */
    UNHEALTHY_EQUALS
  }

  private final Outcome outcome;
  private final HardConstraints constraints;
  private final Gain gain;
  private final Cost cost;
  private final PermittedMoves moves;
  private final Set<Service> inTheWay;
  private final Set<Service> primaries;
  private final Set<Service> needed;

  private GainSearch(Outcome outcome, Gain gain, Cost cost) {
    this.outcome = outcome;
    this.gain = gain;
    this.cost = cost;
    constraints = outcome.constraints();
    moves = new PermittedMoves(outcome, gain);
    inTheWay = gain.dependentsInTheWay(outcome);
    primaries = outcome.dependencies().withAllPrimaries(gain.service());
    needed = outcome.dependencies().withPrimaries(List.of(gain.service()), Dependency::isNeed);
  }

  static Optional<Placement> find(Outcome outcome, Gain gain, Cost cost) {
    GainSearch search = new GainSearch(outcome, gain, cost);
    return ExhaustiveSearch.find(
        outcome.constraints(),
        outcome.choicesAround(gain.service(), search::isChoice),
        search::isAcceptable);
  }

  private boolean isChoice(Service service, Instances choice) {
    Instances present = outcome.after().of(service);
    if (service == gain.service() && !achievesGain(choice)) {
      return false;
    }
    return (needed.contains(service) || present.areAsManyAs(choice))
        && keepsEnough(service, choice)
        && (!moves.isMove(service, choice) || moves.mightMove(service));
  }

  private boolean achievesGain(Instances choice) {
    List<String> present = gain.nodesIn(outcome.after().of(gain.service()));
    List<String> healthy = gain.nodesIn(outcome.healthy().of(gain.service()));
    List<String> nodes = gain.nodesIn(choice);
    return nodes.size() > present.size()
        && (cost != Cost.UNHEALTHY_EQUALS || Instances.without(nodes, healthy).isEmpty());
  }

  private boolean keepsEnough(Service service, Instances choice) {
    Instances present = outcome.after().of(service);
    if (choice.areAsManyAs(present) || inTheWay.contains(service)) {
      return true;
    }
    int priority = gain.service().priority();
    if (cost == Cost.DEPENDENTS || primaries.contains(service) || service.priority() > priority) {
      return false;
    }
    if (service.priority() < priority) {
      return true;
    }
    Instances healthy = outcome.healthy().of(service);
    boolean keepsHealthy =
        choice.count() >= Math.min(healthy.count(), present.count())
            && choice.promoted().size()
                >= Math.min(healthy.promoted().size(), present.promoted().size());
    boolean yieldsFurtherInstance =
        gain.isFirstIn(outcome.after())
            && !gain.isPromotion()
            && !service.resource.isPromotable()
            && choice.runs();
    return keepsHealthy && (cost == Cost.UNHEALTHY_EQUALS || yieldsFurtherInstance);
  }

  private boolean isAcceptable(Placement placement) {
    return !risksNegativeScore(placement)
        && moves.permit(placement)
        && !stopsInsteadOfMoving(placement)
        && (cost == Cost.DEPENDENTS || !keepsPrimaryDown(placement));
  }

  /** Returns whether a resource newly shares a node with one that it avoids by a finite score. */
  private boolean risksNegativeScore(Placement placement) {
    return constraints.cluster.colocations.stream()
        .filter(each -> each.score() < 0 && each.primary() != gain.service().resource)
        .anyMatch(each ->
            Preferences.sharesNode(each, placement)
                && !Preferences.sharesNode(each, outcome.after()));
  }

  /** A healthy service that is stopped would start on a free node, and so evade goal 4. */
  private boolean stopsInsteadOfMoving(Placement placement) {
    for (Service service : constraints.services) {
      Instances kept = placement.of(service);
      if (inTheWay.contains(service) || kept.areAsManyAs(outcome.survivors(service))) {
        continue;
      }
      Set<Service> primariesOfStopped =
          outcome.dependencies().withPrimaries(List.of(service), Dependency::isNeed);
      Map<Service, List<Instances>> choices = new HashMap<>();
      constraints.services.forEach(each -> choices.put(each, List.of(placement.of(each))));
      // The members of a group that are left would go along.
      for (Service each : primariesOfStopped) {
        if (each.resource == service.resource) {
          choices.put(each, constraints.choicesOf(each));
        }
      }
      choices.put(
          service,
          constraints.choicesOf(service).stream()
              .filter(choice -> choice.areAsManyAs(kept) && !kept.areAsManyAs(choice))
              .toList());
      if (ExhaustiveSearch.find(constraints, choices, any -> true).isPresent()) {
        return true;
      }
    }
    return false;
  }

  /** Returns whether a placement breaks goal 2, which comes before any gain. */
  private boolean keepsPrimaryDown(Placement placement) {
    Outcome other = outcome.endingIn(placement);
    return Gain.missingIn(placement, constraints.services).stream()
        .filter(each -> outcome.dependencies().partOf(gain.service()).contains(each.service()))
        .filter(each ->
            each.dependentsInTheWay(other).stream()
                .anyMatch(dependent -> placement.of(dependent).runs()))
        .anyMatch(each -> find(other, each, Cost.DEPENDENTS).isPresent());
  }
}
