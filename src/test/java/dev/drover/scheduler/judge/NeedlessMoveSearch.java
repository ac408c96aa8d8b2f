package dev.drover.scheduler.judge;

import dev.drover.scheduler.judge.Dependencies.Dependency;
import dev.drover.scheduler.judge.Dependencies.Type;
import dev.drover.scheduler.judge.Resource.Service;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Goal 4: searches for a placement in which a healthy service that has moved stays instead.
 *
 * <p>Scores may move a service, too. So the placement must be as good for every single service,
 * move nothing else, and run all that may cause a move.
 */
final class NeedlessMoveSearch {
  private final Outcome outcome;
  private final Dependencies dependencies;
  private final Preferences preferences;
  private final Service moved;

  private NeedlessMoveSearch(Outcome outcome, Service moved) {
    this.outcome = outcome;
    this.moved = moved;
    dependencies = outcome.dependencies();
    preferences = new Preferences(outcome);
  }

  static Optional<Placement> find(Outcome outcome, Service moved) {
    NeedlessMoveSearch search = new NeedlessMoveSearch(outcome, moved);
    return ExhaustiveSearch.find(
        outcome.constraints(),
        outcome.choicesAround(moved, search::isChoice),
        placement -> search.preferences.meetsColocationsOf(outcome.after(), placement));
  }

  private boolean isChoice(Service service, Instances choice) {
    Instances present = outcome.after().of(service);
    if (choice.equals(present)) {
      return service != moved;
    }
    if (!choice.runs()) {
      return !outcome.healthy().of(service).runs() && mayNotCauseMove(service);
    }
    return choice.areAsManyAs(present)
        && present.areAsManyAs(choice)
        && choice.includes(outcome.survivors(service))
        && preferences.areAsGood(service, choice, present)
        && (service != moved || hasReasonToStay(choice, present));
  }

  /**
   * A tie may move an instance without stickiness, but not the promoted role. The scores of a
   * dependent without influence do not count for its primary.
   */
  private boolean hasReasonToStay(Instances choice, Instances present) {
    boolean counts =
        dependencies.of(moved).stream()
            .noneMatch(each -> each.type() == Type.WITH && !each.hasInfluence() && hasMoved(each));
    return choice.nodes().equals(present.nodes())
        || (counts && preferences.score(moved, choice) > preferences.score(moved, present));
  }

  /** Returns whether a primary has moved by a tie, since no score of its own held it. */
  private boolean hasMoved(Dependency dependency) {
    Service primary = dependency.primary();
    Instances before = outcome.before().of(primary);
    Instances after = outcome.after().of(primary);
    return !after.nodes().equals(before.nodes())
        && preferences.score(primary, after) >= preferences.score(primary, before);
  }

  /** Returns whether a service has to stay down if it can run only thanks to the move. */
  private boolean mayNotCauseMove(Service service) {
    boolean isPrimary =
        dependencies.all().stream()
            .anyMatch(each ->
                each.primary().resource == service.resource
                    && each.dependent().resource != service.resource);
    // A higher priority may stop a resource, which then starts elsewhere.
    boolean mayStopIt =
        service.priority() > moved.priority() && outcome.constraints().cluster.usesCapacity();
    Set<Service> unit = dependencies.connectedWith(moved, each -> each.type() == Type.WITH);
    boolean mustMakeWay =
        dependencies.all().stream()
            .anyMatch(each -> each.isConflict() && unit.contains(each.dependent()));
    // The moved service may have left because of its own finite colocation with this one.
    boolean isAvoided =
        outcome.constraints().cluster.colocations.stream()
            .anyMatch(
                each -> each.primary() == service.resource && each.dependent() == moved.resource);
    if (isPrimary || isAvoided || mayStopIt || mustMakeWay) {
      return false;
    }
    List<Dependency> relations =
        dependencies.withPrimaries(List.of(service), each -> each.type() == Type.WITH).stream()
            .flatMap(each -> dependencies.of(each).stream())
            .toList();
    boolean lacksInfluence =
        !service.isCritical
            || relations.stream()
                .anyMatch(each ->
                    each.dependent().resource == service.resource
                        && !each.hasInfluence()
                        && !outcome.healthy().of(each.dependent()).runs());
    boolean isUnrelated = !dependencies.connectedWith(moved, any -> true).contains(service);
    return lacksInfluence
        || (outcome.isHeld(moved) && !unit.contains(service))
        || (isUnrelated && service.priority() < moved.priority());
  }
}
