package dev.drover.simulator.exploration;

import dev.drover.simulator.Violation;
import dev.drover.simulator.scenario.Expectation;
import dev.drover.simulator.scenario.Scenario;
import dev.drover.simulator.scenario.Scenario.Step;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Keeps the distinct violations, each shrunk. A violation is not distinct if some of the same kinds
 * of faults already cause it.
 */
final class FindingCollector {
  static final int MAX_FINDINGS = 20;

  private final SequenceRunner runner;
  private final Scenario start;
  private final List<Expectation> invariants;
  private final List<Finding> findings = new ArrayList<>();
  private final Map<Violation.Key, List<Set<Fault.Kind>>> causes = new HashMap<>();
  private boolean hasOmitted;

  FindingCollector(SequenceRunner runner, Scenario start, List<Expectation> invariants) {
    this.runner = runner;
    this.start = start;
    this.invariants = invariants;
  }

  List<Finding> findings() {
    return List.copyOf(findings);
  }

  /** Whether there were more distinct violations than are kept. */
  boolean hasOmitted() {
    return hasOmitted;
  }

  void add(FaultSequence faults, List<Violation> violations) {
    for (Violation violation : violations) {
      if (isKnown(violation.key(), faults)) {
        continue;
      }
      if (findings.size() == MAX_FINDINGS) {
        hasOmitted = true;
        return;
      }
      List<Integer> setupSteps = IntStream.range(0, start.steps().size()).boxed().toList();
      Finding finding = new Finding(setupSteps, faults, firstOfEach(violations), null);
      var checked = faults.faults().isEmpty() ? start.permanentExpectations() : invariants;
      Finding shrunk = shrink(finding, violation.key(), checked);
      if (!isKnown(violation.key(), shrunk.faults())) {
        findings.add(shrunk);
        shrunk.violations().forEach(each -> addCause(each.key(), shrunk.faults()));
      }
      addCause(violation.key(), faults);
    }
  }

  private void addCause(Violation.Key key, FaultSequence faults) {
    causes.computeIfAbsent(key, unseen -> new ArrayList<>()).add(Set.copyOf(faults.kinds()));
  }

  private boolean isKnown(Violation.Key key, FaultSequence faults) {
    return causes.getOrDefault(key, List.of()).stream().anyMatch(faults.kinds()::containsAll);
  }

  /** Simplifies a finding for as long as it keeps its violation. */
  private Finding shrink(Finding finding, Violation.Key key, List<Expectation> checked) {
    for (Finding simpler : simplifications(finding)) {
      List<Step> steps =
          Stream.concat(
                  simpler.setupSteps().stream().map(start.steps()::get),
                  simpler.faults().steps().stream())
              .toList();
      List<Violation> violations;
      try {
        violations = runner.findViolations(steps, checked);
      } catch (CancellationException timeIsUp) {
        break;
      }
      if (violations.stream().anyMatch(violation -> violation.key().equals(key))) {
        return shrink(
            new Finding(simpler.setupSteps(), simpler.faults(), firstOfEach(violations), null),
            key,
            checked);
      }
    }
    return finding;
  }

  /** Leaves out one step or fault, or lets a fault wait until the cluster is idle. */
  private static List<Finding> simplifications(Finding finding) {
    List<Finding> simpler = new ArrayList<>();
    FaultSequence faults = finding.faults();
    // The first step starts the cluster.
    for (Integer omitted : finding.setupSteps().subList(1, finding.setupSteps().size())) {
      var others = finding.setupSteps().stream().filter(step -> !step.equals(omitted)).toList();
      simpler.add(new Finding(others, faults, List.of(), null));
    }
    for (int i = 0; i < faults.faults().size(); i++) {
      Fault fault = faults.faults().get(i);
      simpler.add(new Finding(finding.setupSteps(), faults.without(i), List.of(), null));
      if (fault.timing() != null && fault.kind().counts() && !fault.kind().needsTrigger()) {
        simpler.add(
            new Finding(finding.setupSteps(), faults.with(i, fault.at(null)), List.of(), null));
      }
    }
    return simpler;
  }

  private static List<Violation> firstOfEach(List<Violation> violations) {
    Map<Violation.Key, Violation> byKey = new LinkedHashMap<>();
    violations.forEach(violation -> byKey.putIfAbsent(violation.key(), violation));
    return List.copyOf(byKey.values());
  }
}
