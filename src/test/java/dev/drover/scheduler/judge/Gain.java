package dev.drover.scheduler.judge;

import dev.drover.scheduler.judge.Dependencies.Dependency;
import dev.drover.scheduler.judge.Dependencies.Type;
import dev.drover.scheduler.judge.Resource.Service;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** One more instance or promotion of a service than a placement has. */
record Gain(Service service, boolean isPromotion) {
  /** Lists what a placement lacks. */
  static List<Gain> missingIn(Placement placement, List<Service> services) {
    List<Gain> gains = new ArrayList<>();
    for (Service service : services) {
      Instances instances = placement.of(service);
      if (instances.count() < service.resource.maxInstances) {
        gains.add(new Gain(service, false));
      }
      if (service.resource.isPromotable() && instances.promoted().isEmpty()) {
        gains.add(new Gain(service, true));
      }
    }
    return gains;
  }

  /** Returns the nodes of the instances or promotions, whichever this is about. */
  List<String> nodesIn(Instances instances) {
    return isPromotion ? instances.promoted() : instances.nodes();
  }

  /** Returns whether this would be the first instance or promotion. */
  boolean isFirstIn(Placement placement) {
    return nodesIn(placement.of(service)).isEmpty();
  }

  /** Returns the dependents that must make way for this gain by goal 2, with their own. */
  Set<Service> dependentsInTheWay(Outcome outcome) {
    List<Service> direct =
        outcome.dependencies().all().stream()
            .filter(each -> each.primary() == service && isFirstIn(outcome.after()))
            .filter(each -> isPromotion ? each.isConflict() : each.type() == Type.APART)
            .map(Dependency::dependent)
            .toList();
    return outcome.dependencies().withDependents(direct, Dependency::isNeed);
  }
}
