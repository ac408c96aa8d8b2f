package dev.drover.rules.migration.fact;

import dev.drover.model.Role;
import dev.drover.model.fact.Colocation;
import dev.drover.model.fact.DependsOn;
import dev.drover.model.fact.InstanceScope;
import dev.drover.model.fact.OrderEffect;
import dev.drover.model.fact.OrderEffectKind;
import dev.drover.model.fact.OrderPair;
import dev.drover.model.fact.Precedes;
import dev.drover.model.fact.RestartsWith;
import dev.drover.model.plan.Notification;
import dev.drover.model.task.Task;
import dev.drover.model.task.TaskName;
import dev.drover.rules.migration.fact.DependencyType.Effect;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * An order that a rule of a release up to 0.3.0 concludes, in the form that all of them share.
 *
 * <p>The translation differs from those releases. {@code THEN_INCLUDES_FIRST} and {@code
 * FIRST_INCLUDES_THEN} add no start of a running resource, and a stop that they add is a restart.
 * {@code REQUIRED_THEN_CANCELS_FIRST} postpones no stop or demotion. {@code UNLESS_FIRST_MIGRATES}
 * also holds during a live migration, which counts as a start on its target for {@code SAME_NODE}.
 *
 * <p>{@code NESTED_REMOTE_PROBE} and {@code REQUIRED_FIRST_MUST_RUN} also prevent the next task
 * after a failed stop. A blocked first task stops a running next resource only if that may not run
 * without the first.
 *
 * @param tasks the two tasks, and the attribute that their nodes must share
 * @param scope null if the order concerns its resources as a whole
 */
public record RetiredOrder(Precedes tasks, Set<Effect> effects, @Nullable InstanceScope scope) {
  private static final Set<Effect> PREVENTING =
      Set.of(
          Effect.MANDATORY,
          Effect.HELD_STOP_PREVENTS,
          Effect.BLOCKED_START_PREVENTS,
          Effect.NEED_TO_TAKE,
          Effect.NEED_TO_KEEP);

  /** The effects that remain if only tasks on the same node are ordered. */
  private static final Set<Effect> IN_SAME_PLACE =
      Set.of(Effect.HELD_STOP_PREVENTS, Effect.RESTARTS_NEXT);

  /** Creates an order between two resources as a whole. */
  public static RetiredOrder of(Precedes tasks, Set<DependencyType> types) {
    return new RetiredOrder(tasks, effectsOf(types), null);
  }

  /**
   * Creates the order of a constraint between two resources.
   *
   * @param dependencies all that rules have concluded for the pair
   * @param scopes all that rules have concluded for the pair; the widest one applies
   */
  public static RetiredOrder ofPair(
      OrderPair pair, List<OrderPairDependency> dependencies, List<InstanceScope> scopes) {
    Precedes tasks =
        Precedes.always(
            Objects.requireNonNull(pair.first()),
            Objects.requireNonNull(pair.firstAction()),
            Objects.requireNonNull(pair.next()),
            Objects.requireNonNull(pair.nextAction()));
    return new RetiredOrder(
        tasks,
        effectsOf(dependencies.stream().flatMap(each -> each.dependencyTypes().stream()).toList()),
        scopes.stream().reduce((one, other) -> one.sameNode() ? other : one).orElse(null));
  }

  private static Set<Effect> effectsOf(Collection<DependencyType> types) {
    Set<Effect> effects = EnumSet.noneOf(Effect.class);
    types.forEach(type -> effects.addAll(type.effects()));
    if (effects.contains(Effect.NO_NEED)) {
      effects.removeAll(PREVENTING);
    }
    return effects;
  }

  public String first() {
    return tasks.first();
  }

  public String next() {
    return tasks.next();
  }

  /** Returns today's facts for this order. */
  public List<Object> translate(boolean firstIsPrimitive, boolean nextIsPrimitive) {
    List<Object> facts = new ArrayList<>(List.of(toPrecedes()));
    boolean isInPlace = !tasks.nodeAttribute().isEmpty();
    if (first().equals(next()) || (isInPlace && !tasks.nodeAttribute().equals(Colocation.NODE))) {
      return facts;
    }
    Set<Effect> remaining = EnumSet.noneOf(Effect.class);
    remaining.addAll(effects);
    if (isInPlace) {
      remaining.retainAll(IN_SAME_PLACE);
      remaining.add(Effect.ON_SAME_NODE);
    }
    if (firstTask().isStartOrPromote() && nextTask().isStartOrPromote()) {
      addDependency(remaining, facts);
      // Between primitives, the steps show more exactly when a restart was due.
      if (!(firstIsPrimitive && nextIsPrimitive)
          && !remaining.contains(Effect.ON_SAME_NODE)
          && remaining.remove(Effect.RESTARTS_NEXT)) {
        addRestart(facts);
      }
    }
    if (scope == null) {
      boolean sameNode = remaining.contains(Effect.ON_SAME_NODE);
      for (OrderEffectKind kind : OrderEffectKind.values()) {
        if (applies(kind, remaining)) {
          facts.add(
              new OrderEffect(
                  first(), firstTask().text(), next(), nextTask().text(), kind, sameNode));
        }
      }
    }
    return facts;
  }

  private Precedes toPrecedes() {
    // A mandatory stop after a start waits for a first resource that is unavailable.
    boolean isMandatory =
        firstTask().isStartOrPromote() && nextTask().isStopOrDemote()
            ? needsFirst(effects)
            : effects.contains(Effect.MANDATORY);
    String attribute =
        tasks.nodeAttribute().isEmpty() && effects.contains(Effect.ON_SAME_NODE)
            ? Colocation.NODE
            : tasks.nodeAttribute();
    return new Precedes(
        first(), firstTask().text(), next(), nextTask().text(), isMandatory, attribute);
  }

  private void addDependency(Set<Effect> remaining, List<Object> facts) {
    if (remaining.contains(Effect.NEED_TO_KEEP)) {
      facts.add(DependsOn.toKeep(next(), roleOf(nextTask()), first(), roleOf(firstTask())));
    } else if (remaining.contains(Effect.NEED_TO_TAKE)) {
      facts.add(DependsOn.toTake(next(), roleOf(nextTask()), first(), roleOf(firstTask())));
    }
  }

  private void addRestart(List<Object> facts) {
    RestartsWith restart =
        RestartsWith.inRoles(next(), roleOf(nextTask()), first(), roleOf(firstTask()));
    if (scope == null) {
      facts.add(restart);
    } else if (scope.sameNode()) {
      facts.add(restart.forEachNode());
    }
  }

  private boolean applies(OrderEffectKind kind, Set<Effect> remaining) {
    boolean isLeaving = firstTask().isStopOrDemote();
    return switch (kind) {
      case IMPOSSIBLE_FIRST_PREVENTS_NEXT ->
          isLeaving && needsFirst(remaining) && remaining.contains(Effect.MANDATORY);
      case BLOCKED_FIRST_PREVENTS_NEXT ->
          remaining.contains(isLeaving ? Effect.HELD_STOP_PREVENTS : Effect.BLOCKED_START_PREVENTS);
      case NEXT_PREVENTS_FIRST -> !isLeaving && remaining.contains(Effect.DEFERS_FIRST);
      case FIRST_RESTARTS_NEXT ->
          nextTask().isStopOrDemote() && remaining.contains(Effect.ADDS_NEXT_STOP);
      case FIRST_RESTARTS_NEXT_UNLESS_LIVE -> remaining.contains(Effect.RESTARTS_NEXT);
      case NEXT_RESTARTS_FIRST ->
          remaining.contains(Effect.RESTARTS_FIRST)
              || (isLeaving && remaining.contains(Effect.ADDS_FIRST_STOP));
      case NEXT_INTERRUPTS_FIRST -> remaining.contains(Effect.FIRST_NOT_LIVE);
      case IMPOSSIBLE_FIRST_INTERRUPTS_NEXT -> remaining.contains(Effect.NEXT_NOT_LIVE);
    };
  }

  private static boolean needsFirst(Set<Effect> effects) {
    return effects.contains(Effect.NEED_TO_TAKE) || effects.contains(Effect.NEED_TO_KEEP);
  }

  /** A rule could name the end of a task, such as {@code running}, which an order now implies. */
  private TaskName firstTask() {
    return Notification.TASKS.stream()
        .filter(task -> task.end().text().equals(tasks.firstTask()))
        .findFirst()
        .orElse(TaskName.of(tasks.firstTask()));
  }

  private TaskName nextTask() {
    return TaskName.of(tasks.nextTask());
  }

  private static Role roleOf(TaskName task) {
    return task == Task.PROMOTE ? Role.PROMOTED : Role.STARTED;
  }
}
