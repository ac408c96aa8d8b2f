package dev.drover.simulator.warning;

import dev.drover.model.Role;
import dev.drover.model.plan.ClusterAssessment;
import dev.drover.model.status.InstanceName;
import dev.drover.simulator.scenario.Expectation;
import dev.drover.simulator.scenario.ScenarioWarning;
import dev.drover.simulator.scenario.ScenarioWarning.Kind;
import java.util.Optional;

/** Finds expectations about the absence of an instance whose name no machine knows. */
final class InstanceWarnings {
  private InstanceWarnings() {}

  static Optional<ScenarioWarning> find(Expectation expectation, PassedExpectation passed) {
    if (expectation instanceof Expectation.Stopped stopped) {
      return find(stopped.resource(), "runs nowhere", passed);
    } else if (expectation instanceof Expectation.DoesNotRun absent) {
      String claim = absent.role() == Role.PROMOTED ? "is not promoted on " : "does not run on ";
      return find(absent.resource(), claim + SuggestedSteps.quote(absent.nodes().get(0)), passed);
    }
    return Optional.empty();
  }

  private static Optional<ScenarioWarning> find(
      String name, String claim, PassedExpectation passed) {
    String clone = InstanceName.primitiveOf(name);
    if (clone.equals(name)
        || passed.step().views().stream()
            .anyMatch(view -> isKnownToMachines(name, view.assessment()))) {
      return Optional.empty();
    }
    return Optional.of(
        passed
            .warn(
                Kind.CANNOT_FAIL,
                "no machine knows a service by the name %s, so this is true even while that instance runs"
                    .formatted(name),
                "leave out the number, as in")
            .withStep(SuggestedSteps.quote(clone) + " " + claim));
  }

  private static boolean isKnownToMachines(String name, ClusterAssessment assessment) {
    String base = InstanceName.primitiveOf(name);
    return assessment
        .primitives()
        .anyMatch(primitive -> primitive.unique() && primitive.baseName().equals(base));
  }
}
