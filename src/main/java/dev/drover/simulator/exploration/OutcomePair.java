package dev.drover.simulator.exploration;

import dev.drover.simulator.Violation;
import dev.drover.simulator.cluster.ServiceNames;
import dev.drover.simulator.exploration.Change.Kind;
import dev.drover.simulator.exploration.Change.State;
import dev.drover.simulator.exploration.Harm.Level;
import dev.drover.simulator.exploration.SequenceRunner.Trial;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The outcomes of the same faults in the baseline and after a change. */
record OutcomePair(Outcome before, Outcome after) {
  /**
   * Pairs the outcomes of one sequence. If only one side has a fencing race, each result of it is
   * paired with the other side's only outcome.
   */
  static List<OutcomePair> of(List<Trial> before, List<Trial> after) {
    List<Outcome> former = outcomesOf(before);
    List<Outcome> present = outcomesOf(after);
    return Stream.concat(present.stream(), former.stream())
        .map(Outcome::races)
        .distinct()
        .map(races -> new OutcomePair(select(former, races), select(present, races)))
        .toList();
  }

  private static List<Outcome> outcomesOf(List<Trial> trials) {
    return trials.stream().flatMap(trial -> Stream.ofNullable(trial.outcome())).toList();
  }

  private static Outcome select(List<Outcome> outcomes, List<String> races) {
    return outcomes.stream()
        .filter(outcome -> outcome.races().equals(races))
        .findFirst()
        .orElse(outcomes.get(0));
  }

  /** Returns the faults, with the result of a race that only one side has. */
  FaultSequence faults() {
    return (before.races().size() > after.races().size() ? before : after).sequence();
  }

  List<Change> findChanges() {
    List<Change> changes = new ArrayList<>(compareViolations());
    for (Effect effect : after.entry().effects()) {
      before
          .effectOn(effect.service())
          .ifPresent(former -> changes.addAll(compareService(former, effect)));
    }
    changes.addAll(compareFencings());
    changes.addAll(compareOrders());
    return changes;
  }

  private List<Change> compareViolations() {
    Map<Violation.Key, Violation> former = byKey(before.violations());
    Map<Violation.Key, Violation> present = byKey(after.violations());
    Set<Violation.Key> keys = new LinkedHashSet<>(present.keySet());
    keys.addAll(former.keySet());
    return keys.stream()
        .filter(key -> former.containsKey(key) != present.containsKey(key))
        .map(key ->
            Change.of(
                Kind.SAFETY,
                "the check `%s`%s"
                    .formatted(
                        key.kind().label(), key.subject().isEmpty() ? "" : " of " + key.subject()),
                stateOf(former.get(key)),
                stateOf(present.get(key)),
                null))
        .toList();
  }

  private static Map<Violation.Key, Violation> byKey(List<Violation> violations) {
    Map<Violation.Key, Violation> byKey = new LinkedHashMap<>();
    violations.forEach(violation -> byKey.putIfAbsent(violation.key(), violation));
    return byKey;
  }

  private static State stateOf(@Nullable Violation violation) {
    return violation == null
        ? State.harmless("passes")
        : new State("fails: " + violation.text(), Harm.of(Level.UNSAFE));
  }

  private List<Change> compareService(Effect former, Effect present) {
    String service = present.service();
    ServicePlacement formerPlaces = before.placementOf(service);
    ServicePlacement presentPlaces = after.placementOf(service);
    Side one = new Side(before, former, formerPlaces.sharedWith(presentPlaces));
    Side other = new Side(after, present, presentPlaces.sharedWith(formerPlaces));
    if (faults().count() > 0 && differedBeforeTheFault(one, other)) {
      return List.of();
    }
    if (one.places.equals(other.places) && one.hasEffectOf(other)) {
      return compareActions(one.places.roles().keySet());
    }
    String reason = after.lastingOutageOf(service).isPresent() ? present.reason() : null;
    return List.of(
        Change.of(Kind.SERVICE, service, one.stateUnlike(other), other.stateUnlike(one), reason));
  }

  /** Such a difference belongs to the start, or to an earlier fault. */
  private static boolean differedBeforeTheFault(Side one, Side other) {
    return (!one.places.equals(other.places) && one.isLeftAlone() && other.isLeftAlone())
        || one.wasDownUnlike(other)
        || other.wasDownUnlike(one);
  }

  /** What has become of a service on one side. */
  private record Side(Outcome outcome, Effect effect, ServicePlacement places) {
    boolean isLeftAlone() {
      return outcome.leavesAlone(effect);
    }

    boolean wasDownUnlike(Side other) {
      return effect.kind() == Effect.Kind.NOT_RUNNING
          && other.effect.kind() != Effect.Kind.NOT_RUNNING
          && other.effect.kind() != Effect.Kind.STARTS
          && other.effect.kind() != Effect.Kind.UNSAFE;
    }

    boolean hasEffectOf(Side other) {
      return effect.description().equals(other.effect.description());
    }

    State stateUnlike(Side other) {
      return new State(describeUnlike(other), harmUnlike(other));
    }

    private String describeUnlike(Side other) {
      boolean needsPlaces =
          !places.equals(other.places)
              && (hasEffectOf(other) || !(impliesPlaces() || other.impliesPlaces()));
      if (needsPlaces && (effect.kind() == Effect.Kind.STARTS || !effect.isChange())) {
        return places.description();
      }
      String description =
          switch (effect.kind()) {
            case UNAFFECTED, NOT_RUNNING, IMPAIRED, BLOCKED, UNSAFE -> "is " + effect.description();
            default -> effect.description();
          };
      return needsPlaces ? description + ", and then " + places.description() : description;
    }

    private boolean impliesPlaces() {
      return effect.kind() == Effect.Kind.MOVES || effect.kind() == Effect.Kind.STAYS_DOWN;
    }

    private Harm harmUnlike(Side other) {
      if (effect.kind() == Effect.Kind.UNSAFE) {
        return Harm.of(Level.UNSAFE);
      }
      long down = places.countDownUnlike(other.places);
      if (down > 0 || outcome.lastingOutageOf(effect.service()).isPresent()) {
        return new Harm(Level.LASTING_OUTAGE, down);
      }
      long reduced = places.countReducedUnlike(other.places);
      boolean isDegraded =
          switch (effect.kind()) {
            case BLOCKED, RUNS_TWICE -> true;
            case IMPAIRED -> effect.downtime().isZero();
            default -> reduced > 0 && other.effect.kind() != Effect.Kind.RUNS_TWICE;
          };
      if (isDegraded) {
        return new Harm(Level.DEGRADED, reduced);
      }
      return effect.downtime().isZero()
          ? Harm.NONE
          : new Harm(Level.DOWNTIME, effect.downtime().toMillis());
    }
  }

  private List<Change> compareActions(Set<String> primitives) {
    Set<PlannedActions.Name> former = before.actions().performed();
    Set<PlannedActions.Name> present = after.actions().performed();
    return Stream.concat(present.stream(), former.stream())
        .filter(action -> former.contains(action) != present.contains(action))
        .filter(action -> concerns(action, primitives))
        .map(action ->
            Change.of(
                Kind.ACTION,
                "`" + action + "`",
                stateOfAction(former.contains(action)),
                stateOfAction(present.contains(action)),
                null))
        .toList();
  }

  private static boolean concerns(PlannedActions.Name action, Set<String> primitives) {
    String primitive = action.primitive();
    return primitive != null && ServiceNames.includes(primitives, primitive);
  }

  private static State stateOfAction(boolean happens) {
    return State.harmless(happens ? "takes place" : "does not take place");
  }

  private List<Change> compareFencings() {
    Set<String> nodes = new TreeSet<>(before.fencings().keySet());
    nodes.addAll(after.fencings().keySet());
    return nodes.stream().flatMap(node -> compareFencing(node).stream()).toList();
  }

  private Optional<Change> compareFencing(String node) {
    Fencing former = before.fencings().get(node);
    Fencing present = after.fencings().get(node);
    if (former == null || present == null) {
      return Optional.of(
          Change.of(
              Kind.FENCING, node, stateOfNode(former != null), stateOfNode(present != null), null));
    }
    return present.differsFrom(former)
        ? Optional.of(Change.of(Kind.FENCING, node, stateOf(former), stateOf(present), null))
        : Optional.empty();
  }

  private static State stateOfNode(boolean isFenced) {
    return isFenced
        ? new State("is fenced", Harm.of(Level.FENCING))
        : State.harmless("is not fenced");
  }

  private static State stateOf(Fencing fencing) {
    return new State(
        fencing.description(), new Harm(Level.FENCING, fencing.unknownDevices().size()));
  }

  private List<Change> compareOrders() {
    List<Change> changes = new ArrayList<>();
    after
        .actions()
        .findOrdersMissingIn(before.actions())
        .forEach(order -> changes.add(changeOf(order, true)));
    before
        .actions()
        .findOrdersMissingIn(after.actions())
        .forEach(order -> changes.add(changeOf(order, false)));
    return changes;
  }

  private static Change changeOf(PlannedActions.Order order, boolean isNew) {
    State waits = State.harmless("waits for `" + order.first() + "`");
    State isFree = State.harmless("does not wait for `" + order.first() + "`");
    return Change.of(
        Kind.ORDER, "`" + order.next() + "`", isNew ? isFree : waits, isNew ? waits : isFree, null);
  }
}
