package dev.drover.simulator.exploration;

import dev.drover.model.plan.Action;
import dev.drover.model.plan.Action.ExecutorKind;
import dev.drover.model.task.Task;
import dev.drover.simulator.ActionObserver;
import dev.drover.simulator.cluster.MachineSnapshot;
import dev.drover.simulator.cluster.SimulatedAgents;
import dev.drover.simulator.cluster.StartedAction;
import dev.drover.simulator.scenario.Expectation.ActionPattern;
import dev.drover.simulator.scenario.Expectation.ActionPattern.ActionType;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Records the actions of a step, and the machines at each point where a fault can interrupt it. */
final class StepObserver implements ActionObserver {
  /** Further attempts of an action, such as those of failing fencing, repeat the second one. */
  static final int MAX_OCCURRENCES = 2;

  /**
   * An action that has started.
   *
   * @param point null if scenarios have no name for the action
   */
  record Observed(StartedAction started, Duration duration, Fault.@Nullable Point point) {
    Instant endTime() {
      return started.startTime().plus(duration);
    }

    Instant halfway() {
      return started.startTime().plus(duration.dividedBy(2));
    }
  }

  /** A time at which at least one action is running. */
  record Moment(Fault.Timing timing, MachineSnapshot machines) {}

  private final FaultCatalogue catalogue;
  private final @Nullable Supplier<MachineSnapshot> machines;
  private final List<Observed> actions = new ArrayList<>();
  private final Map<ActionPattern, Integer> occurrences = new HashMap<>();
  private final Map<Instant, Moment> moments = new LinkedHashMap<>();

  /**
   * Creates an observer for one step.
   *
   * @param machines null if no moments are needed
   */
  StepObserver(FaultCatalogue catalogue, @Nullable Supplier<MachineSnapshot> machines) {
    this.catalogue = catalogue;
    this.machines = machines;
  }

  List<Observed> actions() {
    return actions;
  }

  List<Moment> moments() {
    return List.copyOf(moments.values());
  }

  @Override
  public Optional<Runnable> actionStarted(StartedAction started, Duration duration) {
    Fault.Point point =
        pattern(started)
            .map(pattern -> new Fault.Point(pattern, occurrences.merge(pattern, 1, Integer::sum)))
            .orElse(null);
    Observed observed = new Observed(started, duration, point);
    actions.add(observed);
    Supplier<MachineSnapshot> snapshot = machines;
    if (snapshot == null || point == null || point.occurrence() > MAX_OCCURRENCES) {
      return Optional.empty();
    }
    return Optional.of(() ->
        moments.computeIfAbsent(
            observed.halfway(), time -> new Moment(new Fault.Timing(time, point), snapshot.get())));
  }

  private Optional<ActionPattern> pattern(StartedAction started) {
    Action action = started.action();
    String service = started.service();
    if (action.kind() == ExecutorKind.FENCE) {
      return Optional.of(
          new ActionPattern(ActionType.FENCE, Objects.requireNonNull(action.node()), null));
    }
    if (service == null || !catalogue.isConfigured(service)) {
      return Optional.empty();
    }
    Optional<ActionType> type =
        action.task() == Task.MIGRATE_FROM
            ? Optional.of(ActionType.MIGRATE)
            : ActionType.parse(SimulatedAgents.operationName(action));
    return type.map(known -> new ActionPattern(known, service, action.node()));
  }
}
