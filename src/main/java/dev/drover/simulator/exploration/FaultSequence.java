package dev.drover.simulator.exploration;

import dev.drover.simulator.scenario.Scenario.Step;
import dev.drover.simulator.scenario.ScenarioEvent;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Faults in the order in which they happen. Each fault of an idle cluster begins a step. */
public record FaultSequence(List<Fault> faults) {
  static final FaultSequence EMPTY = new FaultSequence(List.of());

  FaultSequence plus(Fault fault) {
    return new FaultSequence(Stream.concat(faults.stream(), Stream.of(fault)).toList());
  }

  FaultSequence without(int index) {
    List<Fault> rest = new ArrayList<>(faults);
    rest.remove(index);
    return new FaultSequence(List.copyOf(rest));
  }

  FaultSequence with(int index, Fault replacement) {
    List<Fault> changed = new ArrayList<>(faults);
    changed.set(index, replacement);
    return new FaultSequence(List.copyOf(changed));
  }

  Optional<Fault> last() {
    return faults.isEmpty() ? Optional.empty() : Optional.of(faults.get(faults.size() - 1));
  }

  /** Describes the faults in their order, without the waits at the end. */
  public String title() {
    List<Fault> shown = new ArrayList<>(faults);
    while (!shown.isEmpty() && shown.get(shown.size() - 1).kind() == Fault.Kind.WAIT) {
      shown.remove(shown.size() - 1);
    }
    return shown.isEmpty()
        ? "without any fault"
        : new FaultSequence(shown)
            .steps().stream().map(Step::description).collect(Collectors.joining("; then "));
  }

  /** Returns the number of faults, without waits and outcomes of races. */
  public int count() {
    return kinds().size();
  }

  List<Fault.Kind> kinds() {
    return faults.stream().map(Fault::kind).filter(Fault.Kind::counts).toList();
  }

  /** Returns the faults of each step. */
  List<List<Fault>> faultsByStep() {
    List<List<Fault>> steps = new ArrayList<>();
    for (Fault fault : faults) {
      if (fault.timing() == null || steps.isEmpty()) {
        steps.add(new ArrayList<>());
      }
      steps.get(steps.size() - 1).add(fault);
    }
    return steps;
  }

  /**
   * Returns the steps of a scenario. The event that causes a transition is the last of its step.
   */
  public List<Step> steps() {
    List<Step> steps = new ArrayList<>();
    for (List<Fault> step : faultsByStep()) {
      List<ScenarioEvent> events = new ArrayList<>();
      step.subList(1, step.size()).forEach(fault -> events.addAll(fault.stepEvents()));
      events.addAll(step.get(0).stepEvents());
      String title = step.stream().map(Fault::description).collect(Collectors.joining(", and "));
      steps.add(new Step(title, events, List.of()));
    }
    return steps;
  }
}
