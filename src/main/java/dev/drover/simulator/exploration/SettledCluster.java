package dev.drover.simulator.exploration;

import dev.drover.controller.TransitionPlanner;
import dev.drover.model.NodeKind;
import dev.drover.model.config.Configuration;
import dev.drover.model.fact.FindingText;
import dev.drover.model.plan.StoppedResource;
import dev.drover.rules.source.InvalidRulesException;
import dev.drover.rules.source.InvalidRulesException.RuleProblem;
import dev.drover.simulator.ScenarioSimulator;
import dev.drover.simulator.StepReport;
import dev.drover.simulator.Violation;
import dev.drover.simulator.cluster.MachineSnapshot;
import dev.drover.simulator.exploration.SequenceRunner.Trial;
import dev.drover.simulator.scenario.Expectation;
import dev.drover.simulator.scenario.Scenario;
import java.util.ArrayList;
import java.util.List;

/** A simulated cluster before its first fault, on which any thread can try sequences. */
final class SettledCluster {
  private final TransitionPlanner planner;
  private final StartingPoint start;
  private final ScenarioSimulator simulator;
  private final StepReport settled;
  private final List<Violation> violations;
  private final List<Expectation> invariants;
  private final FaultCatalogue catalogue;
  private final List<StoppedResource> stopped;

  @SuppressWarnings("ThreadLocalUsage") // only the threads of one search use it
  private final ThreadLocal<SequenceRunner> runners = ThreadLocal.withInitial(this::createRunner);

  /**
   * Simulates the steps before the first fault.
   *
   * @param planner must be thread-safe
   */
  SettledCluster(TransitionPlanner planner, StartingPoint start) {
    this.planner = planner;
    this.start = start;
    Scenario scenario = start.scenario();
    simulator = new ScenarioSimulator(planner, scenario);
    List<StepReport> setup = scenario.steps().stream().map(simulator::runUnchecked).toList();
    settled = setup.get(setup.size() - 1);
    violations =
        setup.stream()
            .flatMap(step -> Violation.findAll(step, scenario.permanentExpectations()).stream())
            .toList();
    // An invariant that fails without any fault would hide what the faults do.
    List<Violation.Key> broken = violations.stream().map(Violation::key).toList();
    invariants = new ArrayList<>(scenario.permanentExpectations());
    invariants.removeIf(
        each -> broken.contains(new Violation.Key(Violation.Kind.INVARIANT, each.description())));
    catalogue = new FaultCatalogue(settled.configuration(), start.attributes());
    stopped = StartWarnings.findStopped(settled);
  }

  Configuration configuration() {
    return settled.configuration();
  }

  FaultCatalogue catalogue() {
    return catalogue;
  }

  /** Returns the violations that occur without any fault. */
  List<Violation> violations() {
    return violations;
  }

  /** Returns the invariants that hold without a fault. */
  List<Expectation> invariants() {
    return invariants;
  }

  List<String> warnings() {
    return StartWarnings.of(stopped, configuration());
  }

  boolean isIdle() {
    return settled.errors().isEmpty();
  }

  String fingerprint() {
    return StateFingerprint.of(settled, simulator.machines(), simulator.activeFaults());
  }

  List<Fault> firstFaults() {
    return catalogue.whileIdle(simulator, FaultSequence.EMPTY);
  }

  /** Returns what no search from here covers, as sentences. */
  List<String> gaps() {
    List<String> gaps = new ArrayList<>();
    if (!stopped.isEmpty()) {
      List<String> names = stopped.stream().map(StoppedResource::name).distinct().toList();
      gaps.add(
          "The faults of %s, which did not serve before the first fault."
              .formatted(FindingText.names(names)));
    } else if (settled.views().isEmpty()) {
      gaps.add("The faults of all services, because no node ran before the first fault.");
    }
    gaps.addAll(start.gaps());
    if (!isIdle()) {
      gaps.add("No fault was tried, because the cluster does not settle without one.");
      return gaps;
    }
    MachineSnapshot machines = simulator.machines();
    if (catalogue.members(machines).size() > NetworkSplits.MAX_MEMBERS_FOR_ALL) {
      gaps.add("The network was split only into halves, around each node, and between all nodes.");
    }
    if (settled.views().stream()
        .flatMap(view -> view.assessment().nodes().stream())
        .anyMatch(node ->
            node.kind() != NodeKind.MEMBER && !machines.answering().contains(node.name()))) {
      gaps.add(
          "No fault was tried on remote nodes, guest nodes and containers that run no daemon.");
    }
    return gaps;
  }

  SequenceRunner createRunner() {
    return new SequenceRunner(planner, start.scenario(), catalogue, invariants);
  }

  /**
   * Runs a sequence. If rules fail, the error names the sequence.
   *
   * @param maxFaults the length up to which the faults that can be added are listed
   */
  List<Trial> run(FaultSequence sequence, int maxFaults, SequenceRunner.Detail detail) {
    // The table needs the faults that only a first one reveals.
    boolean continues =
        (sequence.count() < maxFaults || sequence.count() == 1)
            && sequence.faults().stream().noneMatch(fault -> fault.kind().isTriedAlone());
    try {
      return runners.get().run(sequence, continues, detail);
    } catch (InvalidRulesException failed) {
      String faults =
          String.join("; then ", sequence.faults().stream().map(Fault::description).toList());
      List<RuleProblem> problems = new ArrayList<>(failed.problems());
      problems.add(RuleProblem.of("explore", faults, "the rules to decide after this", null));
      throw new InvalidRulesException(problems);
    }
  }

  /** Returns what the cluster does without any fault. */
  Outcome runWithoutFault() {
    return runners.get().runWithoutFault(violations);
  }
}
