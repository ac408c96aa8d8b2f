package dev.drover.scheduler.judge;

import dev.drover.scheduler.judge.Finding.Kind;
import dev.drover.scheduler.judge.GainSearch.Cost;
import dev.drover.scheduler.judge.Resource.Service;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Checks a settled placement against the goals of placement. It uses no code of the scheduler.
 * Where the goals can be read in two ways, it accepts both.
 */
final class Judge {
  private Judge() {}

  static List<Finding> judge(Outcome outcome) {
    HardConstraints constraints = outcome.constraints();
    List<String> violations = constraints.findViolations(outcome.before(), outcome.after());
    if (!violations.isEmpty()) {
      return violations.stream().map(text -> new Finding(Kind.CONSTRAINT_BROKEN, text)).toList();
    }
    List<Finding> findings = new ArrayList<>();
    for (Gain gain : Gain.missingIn(outcome.after(), constraints.services)) {
      judgeGain(outcome, gain).ifPresent(findings::add);
    }
    for (Service service : constraints.services) {
      if (outcome.after().of(service).haveMovedFrom(outcome.survivors(service))) {
        NeedlessMoveSearch.find(outcome, service)
            .map(better -> new Finding(Kind.NEEDLESS_MOVE, service + " could have stayed", better))
            .ifPresent(findings::add);
      }
    }
    return findings;
  }

  private static Optional<Finding> judgeGain(Outcome outcome, Gain gain) {
    Service service = gain.service();
    Optional<Placement> better = GainSearch.find(outcome, gain, Cost.LOWER_PRIORITIES);
    int healthy = gain.nodesIn(outcome.healthy().of(service)).size();
    if (healthy > gain.nodesIn(outcome.after().of(service)).size()) {
      String text = service + (gain.isPromotion() ? " was demoted" : " was stopped");
      return better
          .or(() -> GainSearch.find(outcome, gain, Cost.UNHEALTHY_EQUALS))
          .map(placement ->
              new Finding(Kind.EVICTED, text + ", although it was healthy", placement));
    }
    String text = service + (gain.isPromotion() ? " could be promoted" : " could start");
    return better
        .or(() -> GainSearch.find(outcome, gain, Cost.DEPENDENTS))
        .map(placement -> new Finding(kindOf(outcome, gain, placement), text, placement));
  }

  private static Kind kindOf(Outcome outcome, Gain gain, Placement better) {
    boolean stopsDependent =
        gain.dependentsInTheWay(outcome).stream()
            .anyMatch(each -> !better.of(each).areAsManyAs(outcome.after().of(each)));
    return stopsDependent ? Kind.PRIMARY_KEPT_DOWN : Kind.COULD_RUN;
  }

  /**
   * Returns whether two results of the same event differ only by ties. They do unless one meets
   * more of the goals, runs all that the other does and more, or has better scores throughout.
   */
  static boolean isTie(Outcome outcome, Placement other) {
    Outcome otherOutcome = outcome.endingIn(other);
    return judge(outcome).isEmpty() == judge(otherOutcome).isEmpty()
        && isAsGood(outcome, other) == isAsGood(otherOutcome, outcome.after());
  }

  private static boolean isAsGood(Outcome outcome, Placement other) {
    Placement placement = outcome.after();
    List<Service> services = outcome.constraints().services;
    if (!services.stream().allMatch(each -> placement.of(each).areAsManyAs(other.of(each)))) {
      return false;
    }
    Cluster cluster = outcome.constraints().cluster;
    // If equals compete for a node, the one that the file names first may choose first.
    boolean hasRivals =
        cluster.usesCapacity() || cluster.colocations.stream().anyMatch(each -> each.score() < 0);
    boolean runsMore =
        !services.stream().allMatch(each -> other.of(each).areAsManyAs(placement.of(each)));
    Preferences preferences = new Preferences(outcome);
    return runsMore
        || hasRivals
        || (preferences.meetsColocationsOf(other, placement)
            && services.stream()
                .allMatch(each -> preferences.areAsGood(each, placement.of(each), other.of(each))));
  }
}
