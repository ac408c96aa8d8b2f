package dev.drover.simulator.exploration;

import dev.drover.simulator.scenario.Expectation.ActionPattern;
import dev.drover.simulator.scenario.ScenarioEvent;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One thing that happens to a cluster, as the events of a scenario.
 *
 * @param titles describe the fault without its time: first together with similar faults of its
 *     service, then more and more exactly
 * @param timing null if it happens while the cluster is idle
 */
public record Fault(
    Kind kind, List<String> titles, List<ScenarioEvent> events, @Nullable Timing timing) {
  /** The kinds of faults, in the order of the table. */
  public enum Kind {
    POWER_LOSS,
    DAEMON_LOSS,
    SPLIT,
    RETURN,
    SERVICE_FAILURE,
    PLANNED_MOVE,
    ATTRIBUTE_CHANGE,
    /** A health check fails, or its value stops on one node. */
    CHECK_FAILURE,
    /** The value of a health check stops on all nodes. */
    HALT,
    /** A node receives the blocks of a chain late. */
    LAG,
    /** The value of a health check advances on one node, but falls far behind. */
    SLOW_PROGRESS,
    /** A member of a pair loses the other one, its {@code reach} addresses and the devices. */
    NETWORK_LOSS,
    /** The promoted role is moved to a node on which each promotion fails. */
    FAILING_SWITCHOVER,
    LEADER_CHANGE,
    OPERATION_FAILURE,
    FENCING_FAILURE,
    /** Another outcome of two partitions that fence each other. It does not count as a fault. */
    FENCING_RACE,
    /** Time passes until a monitor or a rule reacts. It does not count as a fault. */
    WAIT;

    boolean counts() {
      return this != FENCING_RACE && this != WAIT;
    }

    boolean concernsChecks() {
      return this == CHECK_FAILURE || this == HALT || this == SLOW_PROGRESS;
    }

    /** Whether the fault is never part of a longer sequence. */
    boolean isTriedAlone() {
      return this == SLOW_PROGRESS || this == NETWORK_LOSS || this == FAILING_SWITCHOVER;
    }

    /** Whether the fault has no effect until the cluster tries an action. */
    boolean needsTrigger() {
      return this == OPERATION_FAILURE || this == FENCING_FAILURE;
    }
  }

  /** The first, second or a later action of a step that matches a pattern, counted from 1. */
  public record Point(ActionPattern action, int occurrence) {}

  /**
   * Places a fault into the transition that earlier faults have caused.
   *
   * @param time when the fault takes effect
   * @param point the action during which the events happen; null for the beginning of the step
   */
  public record Timing(Instant time, @Nullable Point point) {}

  static Fault of(Kind kind, ScenarioEvent event) {
    return of(kind, event.description(), List.of(event));
  }

  static Fault of(Kind kind, String name, List<ScenarioEvent> events) {
    return new Fault(kind, List.of(name), events, null);
  }

  Fault at(@Nullable Timing newTiming) {
    return new Fault(kind, titles, events, newTiming);
  }

  /** Returns a fault of the same name that does nothing, for a cluster that it cannot affect. */
  Fault withoutEffect() {
    return new Fault(
        kind, titles, List.of(), timing == null ? null : new Timing(timing.time(), null));
  }

  /** Describes the fault without its time. */
  public String name() {
    return title(titles.size() - 1);
  }

  /** Returns a title; a higher level is more exact. */
  String title(int level) {
    return titles.get(Math.min(level, titles.size() - 1));
  }

  /** Describes the fault with the action that it interrupts. */
  public String description() {
    String name = name();
    Point point = timing == null ? null : timing.point();
    if (point == null || kind == Kind.FENCING_RACE) {
      return name;
    }
    if (kind.needsTrigger()) {
      return "%s (attempt %d)".formatted(name, point.occurrence() + 1);
    }
    return "%s during `%s`%s"
        .formatted(
            name,
            point.action().description(),
            point.occurrence() == 1 ? "" : " (attempt " + point.occurrence() + ")");
  }

  /** Returns the events for the step. They are skipped if the interrupted action does not occur. */
  List<ScenarioEvent> stepEvents() {
    Point point = timing == null ? null : timing.point();
    return point == null
        ? events
        : List.of(new ScenarioEvent.During(point.action(), events, point.occurrence(), true));
  }
}
