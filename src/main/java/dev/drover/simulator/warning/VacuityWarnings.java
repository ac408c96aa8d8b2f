package dev.drover.simulator.warning;

import dev.drover.format.Prose;
import dev.drover.format.SpellingSuggestion;
import dev.drover.model.Role;
import dev.drover.model.plan.ConfigurationChecks;
import dev.drover.model.plan.ResourceAssessment;
import dev.drover.model.status.FailCount;
import dev.drover.simulator.StepReport;
import dev.drover.simulator.StepReport.AppliedEvent;
import dev.drover.simulator.StepReport.PartitionView;
import dev.drover.simulator.cluster.ServiceNames;
import dev.drover.simulator.cluster.SimulatedMachines;
import dev.drover.simulator.scenario.ChainEvent;
import dev.drover.simulator.scenario.Expectation;
import dev.drover.simulator.scenario.Expectation.ActionPattern;
import dev.drover.simulator.scenario.Expectation.ActionPattern.ActionType;
import dev.drover.simulator.scenario.ScenarioEvent;
import dev.drover.simulator.scenario.ScenarioWarning;
import dev.drover.simulator.scenario.ScenarioWarning.Kind;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds negative expectations that nothing in their scenario could have failed. */
final class VacuityWarnings {
  private VacuityWarnings() {}

  static Optional<ScenarioWarning> find(Expectation expectation, PassedExpectation passed) {
    if (expectation instanceof Expectation.NeverActiveTwice twice) {
      return findNeverActive(twice.resource(), passed)
          .or(() ->
              isSingle(twice.resource(), passed)
                  ? findUndisturbed(twice.resource(), passed)
                  : Optional.empty());
    } else if (expectation instanceof Expectation.NeverSignedTwice twice) {
      return findNeverActive(twice.resource(), passed)
          .or(() -> findNeverPromoted(twice.resource(), passed))
          .or(() -> findUndisturbed(twice.resource(), passed));
    } else if (expectation instanceof Expectation.NeverPromotedTwice twice) {
      return findUnpromotable(twice.resource(), "was never active twice", passed)
          .or(() -> findNeverPromoted(twice.resource(), passed));
    } else if (expectation instanceof Expectation.NeverTogether apart) {
      return findUnknownAttribute(apart, passed)
          .or(() -> findNeverActive(apart.resource(), passed))
          .or(() -> findNeverActive(apart.other(), passed));
    } else if (expectation instanceof Expectation.FailureCount count) {
      return findUncountedFailures(count, passed);
    } else if (expectation instanceof Expectation.AtMostOnNode limit) {
      return findUnreachableLimit(limit, passed);
    } else if (expectation instanceof Expectation.ActionNotDone never) {
      return findImpossible(never.action(), passed)
          .or(() -> AbsentActionWarnings.find(never.action(), passed));
    } else if (expectation instanceof Expectation.ActionNotDoneWithin never) {
      return findImpossible(never.action(), passed);
    } else if (expectation instanceof Expectation.DoesNotRun absent
        && (absent.role() == Role.PROMOTED || absent.role() == Role.UNPROMOTED)) {
      return findUnpromotable(
          absent.resource(),
          "does not run on " + SuggestedSteps.quote(absent.nodes().get(0)),
          passed);
    } else if (expectation instanceof Expectation.FindingReported finding
        && !finding.isReported()) {
      return findUnchecked(finding, passed);
    }
    return Optional.empty();
  }

  private static boolean isSingle(String resource, PassedExpectation passed) {
    return passed.services(resource).stream()
        .allMatch(service -> ServiceNames.isSingleInstance(passed.step().configuration(), service));
  }

  /** Finds a resource that had no occasion to begin on a second node. */
  private static Optional<ScenarioWarning> findUndisturbed(
      String resource, PassedExpectation passed) {
    List<StepReport> steps = passed.isPermanent() ? passed.steps() : passed.stepsSoFar();
    // A background guards all scenarios of a feature, including those that test something else.
    boolean isGuard =
        passed.isPermanent()
            && steps.stream().anyMatch(step -> !step.step().expectations().isEmpty());
    if (isGuard
        || passed.scenario().beginsWithHistory()
        || !steps.stream().allMatch(VacuityWarnings::isQuiet)) {
      return Optional.empty();
    }
    return Optional.of(
        passed.warn(
            Kind.CANNOT_FAIL,
            "no fault or move has given %s an occasion to begin on a second node"
                .formatted(resource),
            "before this expectation, let its node lose power or go into standby"));
  }

  private static boolean isQuiet(StepReport step) {
    return step.performedActions().stream().noneMatch(each -> each.action().task().isStopOrDemote())
        && step.appliedEvents().stream()
            .map(AppliedEvent::event)
            .allMatch(event ->
                event instanceof ScenarioEvent.TimePasses
                    || event instanceof ScenarioEvent.ClusterRechecks
                    || event instanceof ChainEvent.IntervalChanges);
  }

  private static Optional<ScenarioWarning> findNeverActive(
      String resource, PassedExpectation passed) {
    return passed.services(resource).stream()
        .filter(service ->
            !hasHadRole(service, Role::isActive, passed) && !isExpectedInactive(service, passed))
        .findFirst()
        .map(service ->
            passed
                .warn(
                    Kind.CANNOT_FAIL,
                    service + " never ran in this scenario",
                    "let it run; if it must not, add")
                .withStep(SuggestedSteps.quote(service) + " runs nowhere"));
  }

  private static Optional<ScenarioWarning> findNeverPromoted(
      String resource, PassedExpectation passed) {
    return passed.services(resource).stream()
        .filter(service ->
            isPromotable(service, passed)
                && !hasHadRole(service, Role.PROMOTED::equals, passed)
                && !isExpectedInactive(service, passed))
        .findFirst()
        .map(service ->
            passed
                .warn(
                    Kind.CANNOT_FAIL,
                    service + " was never promoted in this scenario",
                    "give it a promotion score; if it must not be promoted, add")
                .withStep(SuggestedSteps.quote(service) + " was not promoted"));
  }

  private static boolean hasHadRole(
      String service, Predicate<Role> role, PassedExpectation passed) {
    return passed.lastStep().chainHistory().states().stream()
        .flatMap(state ->
            SimulatedMachines.rolesByMachine(state.runningServices(), service).values().stream())
        .anyMatch(role);
  }

  /** Returns whether the scenario says that a service does not run, or is not promoted. */
  private static boolean isExpectedInactive(String service, PassedExpectation passed) {
    return passed
        .scenario()
        .allExpectations()
        .flatMap(each -> inactiveResource(each).stream())
        .anyMatch(resource -> passed.services(resource).contains(service));
  }

  private static Optional<String> inactiveResource(Expectation expectation) {
    if (expectation instanceof Expectation.ActionNotDone never
        && never.action().node() == null
        && Set.of(ActionType.START, ActionType.PROMOTE).contains(never.action().type())) {
      return Optional.of(never.action().target());
    }
    return expectation instanceof Expectation.Stopped stopped
        ? Optional.of(stopped.resource())
        : Optional.empty();
  }

  private static Optional<ScenarioWarning> findImpossible(
      ActionPattern action, PassedExpectation passed) {
    return switch (action.type()) {
      case PROMOTE -> findUnpromotable(action.target(), "was not started", passed);
      case DEMOTE -> findUnpromotable(action.target(), "was not stopped", passed);
      default -> Optional.empty();
    };
  }

  private static Optional<ScenarioWarning> findUnpromotable(
      String resource, String betterClaim, PassedExpectation passed) {
    if (isPromotable(resource, passed)) {
      return Optional.empty();
    }
    return Optional.of(
        passed
            .warn(Kind.CANNOT_FAIL, resource + " is not promotable", "write")
            .withStep(SuggestedSteps.quote(resource) + " " + betterClaim));
  }

  private static boolean isPromotable(String resource, PassedExpectation passed) {
    return views(passed)
        .map(PartitionView::assessment)
        .anyMatch(assessment ->
            assessment
                .allResources()
                .filter(ResourceAssessment::promotable)
                .flatMap(ResourceAssessment::primitives)
                .anyMatch(assessment.primitivesNamed(resource)::contains));
  }

  private static Optional<ScenarioWarning> findUnreachableLimit(
      Expectation.AtMostOnNode limit, PassedExpectation passed) {
    int named = limit.resources().size();
    if (named > 0 && limit.count() >= named) {
      return Optional.of(
          passed.warn(
              Kind.CANNOT_FAIL,
              "the limit of %d cannot be exceeded, because each name counts once"
                  .formatted(limit.count()),
              "lower the limit, or name the members of a group"));
    }
    if (named == 0 && limit.count() >= countServices(passed)) {
      return Optional.of(
          passed.warn(
              Kind.CANNOT_FAIL,
              "the limit of %d cannot be exceeded, because the cluster has only %s besides fencing devices"
                  .formatted(limit.count(), Prose.count(countServices(passed), "resource")),
              "lower the limit, or add resources"));
    }
    return limit.resources().stream()
        .flatMap(resource -> findNeverActive(resource, passed).stream())
        .findFirst();
  }

  /** A node runs at most one instance of an anonymous clone. */
  private static int countServices(PassedExpectation passed) {
    return views(passed)
        .flatMap(view -> view.assessment().allResources())
        .flatMap(ResourceAssessment::primitives)
        .filter(each -> each.agent() == null || !each.agent().isFenceDevice())
        .map(each -> each.unique() ? each.id() : each.baseName())
        .collect(Collectors.toSet())
        .size();
  }

  /** A unique clone counts failures by instance, and an anonymous one by primitive. */
  private static Optional<ScenarioWarning> findUncountedFailures(
      Expectation.FailureCount expected, PassedExpectation passed) {
    List<String> counted = passed.services(expected.resource());
    return passed.step().views().stream()
        .flatMap(view -> view.state().status().findNode(expected.node()).stream())
        .flatMap(node -> node.attributes().keySet().stream())
        .filter(name -> name.startsWith(FailCount.PREFIX) && name.contains("#"))
        .map(name -> name.substring(FailCount.PREFIX.length(), name.indexOf('#')))
        .filter(failed -> !counted.contains(failed))
        .filter(failed ->
            counted.stream()
                .anyMatch(name ->
                    ServiceNames.isInstanceOf(failed, name)
                        || ServiceNames.isInstanceOf(name, failed)))
        .findFirst()
        .map(failed ->
            passed.warn(
                Kind.CANNOT_FAIL,
                "the failures of %s are counted under the name %s"
                    .formatted(expected.resource(), failed),
                "use that name"));
  }

  private static Optional<ScenarioWarning> findUnknownAttribute(
      Expectation.NeverTogether apart, PassedExpectation passed) {
    String attribute = apart.attribute();
    if (attribute == null) {
      return Optional.empty();
    }
    Set<String> known = new TreeSet<>();
    for (StepReport step : passed.steps()) {
      step.configuration().nodes().stream()
          .flatMap(node -> node.attributes().stream())
          .forEach(set -> known.addAll(set.values().keySet()));
    }
    views(passed)
        .flatMap(view -> view.state().status().nodes().stream())
        .forEach(node -> known.addAll(node.attributes().keySet()));
    if (known.contains(attribute)) {
      return Optional.empty();
    }
    return Optional.of(
        passed.warn(
            Kind.UNKNOWN_NAME,
            "no node has the attribute `%s`".formatted(attribute),
            Objects.requireNonNullElse(
                SpellingSuggestion.hint(attribute, known), "give the nodes that attribute")));
  }

  private static Optional<ScenarioWarning> findUnchecked(
      Expectation.FindingReported expected, PassedExpectation passed) {
    String check = expected.check();
    ConfigurationChecks.Result result =
        passed.step().views().get(0).decision().checks().run(List.of());
    if (result.checksOfReports().contains(check) && !expected.isLimitedToConfiguration()) {
      return Optional.of(
          passed
              .warn(
                  Kind.CANNOT_FAIL,
                  "the check `%s` needs what real agents, units or nodes report, which a scenario lacks"
                      .formatted(check),
                  "run `drover cluster verify --strict`; if the check also has a part without them, test that with")
              .withStep(
                  "verify does not report %s from the configuration alone"
                      .formatted(SuggestedSteps.quote(check))));
    }
    String subject = expected.subject();
    if (subject == null) {
      return Optional.empty();
    }
    // A finding about the cluster, a member or the group never has the expected subject.
    return result.findings().stream()
        .filter(finding -> finding.check().equals(check))
        .map(finding -> finding.subject())
        .filter(other -> !other.equals(subject))
        .filter(other ->
            other.isEmpty()
                || !Collections.disjoint(passed.services(other), passed.services(subject)))
        .findFirst()
        .map(other ->
            passed
                .warn(
                    Kind.CANNOT_FAIL,
                    "the check `%s` has a finding, but names %s instead of %s"
                        .formatted(check, other.isEmpty() ? "the cluster" : other, subject),
                    "write")
                .withStep("verify does not report " + SuggestedSteps.quote(check)));
  }

  private static Stream<PartitionView> views(PassedExpectation passed) {
    return passed.steps().stream().flatMap(step -> step.views().stream());
  }
}
