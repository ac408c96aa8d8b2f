package dev.drover.simulator;

import dev.drover.model.Role;
import dev.drover.model.Score;
import dev.drover.model.config.Configuration;
import dev.drover.model.fact.Finding;
import dev.drover.model.plan.JudgedExaminations;
import dev.drover.model.plan.NodeAssessment;
import dev.drover.model.plan.ResourceAssessment;
import dev.drover.model.plan.SubjectExplanation;
import dev.drover.model.status.FailCount;
import dev.drover.simulator.StepReport.ExpectationResult;
import dev.drover.simulator.StepReport.PartitionView;
import dev.drover.simulator.cluster.FaultLog;
import dev.drover.simulator.cluster.PerformedAction;
import dev.drover.simulator.cluster.ServiceNames;
import dev.drover.simulator.cluster.SimulatedMachines;
import dev.drover.simulator.cluster.SimulatedMachines.StateChange;
import dev.drover.simulator.scenario.Expectation;
import dev.drover.simulator.signer.DoubleVoteCheck;
import dev.drover.verification.Observations;
import dev.drover.verification.Verification;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Checks the expectations of a step against its report. */
public final class ExpectationChecker {
  private final StepReport step;
  private final List<StepReport> earlierSteps;
  private final Configuration configuration;
  private final PerformedActionLog actionLog;
  private final SharedNodeChecks sharedNodeChecks;

  public ExpectationChecker(StepReport step) {
    this(step, List.of());
  }

  /** Creates a checker that can also measure the time since what happened in earlier steps. */
  ExpectationChecker(StepReport step, List<StepReport> earlierSteps) {
    this.step = step;
    this.earlierSteps = earlierSteps;
    configuration = step.configuration();
    actionLog = new PerformedActionLog(step);
    sharedNodeChecks =
        new SharedNodeChecks(
            configuration,
            step.endTime(),
            step.views().stream().flatMap(view -> view.state().status().nodes().stream()).toList());
  }

  public ExpectationResult check(Expectation expectation) {
    return new ExpectationResult(expectation, findMismatch(expectation).orElse(null));
  }

  /** Describes what is true instead; empty if the expectation passes. */
  private Optional<String> findMismatch(Expectation expectation) {
    if (expectation instanceof Expectation.Runs runs) {
      return checkRuns(runs.resource(), runs.role(), runs.nodes());
    } else if (expectation instanceof Expectation.DoesNotRun absent) {
      return checkDoesNotRun(absent);
    } else if (expectation instanceof Expectation.ActionDoneInTime timed) {
      return new TimingChecks(step, earlierSteps).check(timed);
    } else if (expectation instanceof Expectation.ActionNotDoneWithin timed) {
      return new TimingChecks(step, earlierSteps).check(timed);
    } else if (expectation instanceof Expectation.Stopped stopped) {
      return checkRuns(stopped.resource(), null, List.of());
    } else if (expectation instanceof Expectation.RunsSomewhere somewhere) {
      return checkRunsSomewhere(somewhere);
    } else if (expectation instanceof Expectation.LongestDowntime downtime) {
      return DowntimeCheck.findMismatch(
          downtime, Stream.concat(earlierSteps.stream(), Stream.of(step)).toList());
    } else if (expectation instanceof Expectation.NodeIs is) {
      return checkViews(is.seenBy(), view -> checkNodeCondition(view, is));
    } else if (expectation instanceof Expectation.ResourceIs is) {
      return checkViews(null, view -> checkResourceCondition(view, is));
    } else if (expectation instanceof Expectation.FailureCount count) {
      return checkViews(null, view -> checkFailureCount(view, count));
    } else if (expectation instanceof Expectation.ReadyFor ready) {
      return checkViews(null, view -> checkReadiness(view, ready));
    } else if (expectation instanceof Expectation.StrictSafety) {
      return Violation.findAll(step, List.of()).stream().map(Violation::text).findFirst();
    } else if (expectation instanceof Expectation.HasQuorum quorum) {
      return checkViews(
          quorum.seenBy(),
          view ->
              mismatchUnless(
                  view.assessment().quorate() == quorum.quorate(),
                  () ->
                      String.join(" and ", view.members())
                          + (quorum.quorate() ? " has no quorum" : " has quorum")));
    } else if (expectation instanceof Expectation.ActionDone happens) {
      boolean happened =
          actionLog.find(happens.action()).stream().anyMatch(PerformedAction::succeeded);
      return mismatchUnless(happened, actionLog::describe);
    } else if (expectation instanceof Expectation.ActionNotDone never) {
      return actionLog.find(never.action()).stream()
          .findFirst()
          .map(done -> "it did " + PerformedActionLog.describe(done));
    } else if (expectation instanceof Expectation.ActionsInOrder inOrder) {
      return new ExpectedOrder(inOrder, step).findMismatch();
    } else if (expectation instanceof Expectation.FindingReported finding) {
      return checkViews(null, view -> checkFinding(view, finding));
    } else if (expectation instanceof Expectation.NoAction) {
      return mismatchUnless(actionLog.actions().isEmpty(), actionLog::describe);
    } else if (expectation instanceof Expectation.NeverActiveTwice twice) {
      return checkEveryStateChange(running -> findActiveTwice(running, twice.resource()));
    } else if (expectation instanceof Expectation.NeverPromotedTwice twice) {
      return checkPromotions(twice.resource());
    } else if (expectation instanceof Expectation.InThisStep limited) {
      return findMismatch(limited.invariant());
    } else if (expectation instanceof Expectation.FaultUnnoticed unnoticed) {
      return checkUnnoticed(unnoticed.subject());
    } else if (expectation instanceof Expectation.NeverSignedTwice twice) {
      return DoubleVoteCheck.findConflict(step, twice.resource());
    } else if (expectation instanceof Expectation.NeverTogether together) {
      return checkEveryStateChange(running -> sharedNodeChecks.findTogether(running, together));
    } else if (expectation instanceof Expectation.AtMostOnNode limit) {
      return checkEveryStateChange(running -> sharedNodeChecks.findTooMany(running, limit));
    } else if (expectation instanceof Expectation.RulesMention mention) {
      return findMismatch(new Expectation.ReasonGiven(mention.subject(), mention.words()));
    } else if (expectation instanceof Expectation.ReasonGiven because) {
      DecisionReasons reasons = new DecisionReasons(step);
      String subject = because.subject();
      if (reasons.containReason(subject, because.reason())) {
        return Optional.empty();
      }
      Stream<String> given =
          Stream.concat(
              reasons.sentencesFor(subject).limit(1), reasons.reasonsFor(subject).stream());
      return Optional.of(ReasonSummary.of(given.distinct().toList(), because.reason()));
    }
    throw new IllegalArgumentException("unknown expectation: " + expectation);
  }

  private static Optional<String> mismatchUnless(boolean holds, Supplier<String> description) {
    return holds ? Optional.empty() : Optional.of(description.get());
  }

  private Optional<String> checkReadiness(PartitionView view, Expectation.ReadyFor expected) {
    List<String> primitives =
        ServiceNames.primitivesOf(configuration, expected.resource()).toList();
    boolean isOnline =
        view.assessment().findNode(expected.node()).filter(NodeAssessment::online).isPresent();
    Optional<String> obstacle =
        isOnline
            ? view.assessment()
                .examinations()
                .obstaclesOn(expected.node())
                .filter(each -> primitives.contains(each.subject().resource()))
                .map(JudgedExaminations.JudgedFault::describe)
                .findFirst()
            : Optional.of(expected.node() + " is offline");
    return mismatchUnless(
        obstacle.isEmpty() == expected.isReady(),
        () -> obstacle.orElse("no failed examination counts there"));
  }

  private Optional<String> checkFinding(PartitionView view, Expectation.FindingReported expected) {
    Verification verification =
        Verification.of(
            view.decision(), view.state(), step.endTime(), Observations.NONE, List.of());
    if (!verification.checks().contains(expected.check())) {
      return Optional.of("no check has the id " + expected.check());
    }
    List<Finding> ofCheck =
        verification.findings().stream()
            .filter(finding -> finding.check().equals(expected.check()))
            .toList();
    boolean isReported =
        ofCheck.stream()
            .anyMatch(finding ->
                expected.subject() == null || finding.subject().equals(expected.subject()));
    String found =
        ofCheck.stream()
            .map(each -> (each.subject().isEmpty() ? "" : each.subject() + ": ") + each.problem())
            .collect(Collectors.joining("; ", "it reports ", ""));
    return mismatchUnless(
        isReported == expected.isReported(),
        () -> ofCheck.isEmpty() ? "the check finds nothing" : found);
  }

  private List<String> services(String resource) {
    return ServiceNames.primitivesOf(configuration, resource).toList();
  }

  private Optional<String> checkRuns(
      String resource, @Nullable Role role, List<String> expectedNodes) {
    for (String service : services(resource)) {
      Map<String, Role> rolesByMachine =
          SimulatedMachines.rolesByMachine(step.servicesAfter(), service);
      // If a role is expected, instances in other roles do not matter.
      Set<String> nodes =
          rolesByMachine.entrySet().stream()
              .filter(place -> role == null || matchesRole(place.getValue(), role))
              .map(Map.Entry::getKey)
              .collect(Collectors.toSet());
      if (!nodes.equals(new HashSet<>(expectedNodes))) {
        return Optional.of(describePart(resource, service, rolesByMachine));
      }
    }
    return Optional.empty();
  }

  private Optional<String> checkDoesNotRun(Expectation.DoesNotRun absent) {
    Role role = absent.role();
    for (String service : services(absent.resource())) {
      Map<String, Role> rolesByMachine =
          SimulatedMachines.rolesByMachine(step.servicesAfter(), service);
      if (rolesByMachine.entrySet().stream()
          .filter(place -> absent.nodes().contains(place.getKey()))
          .anyMatch(place -> role == null || matchesRole(place.getValue(), role))) {
        return Optional.of(describePart(absent.resource(), service, rolesByMachine));
      }
    }
    return Optional.empty();
  }

  private Optional<String> checkRunsSomewhere(Expectation.RunsSomewhere expected) {
    Role wanted = Objects.requireNonNullElse(expected.role(), Role.STARTED);
    for (String service : services(expected.resource())) {
      Map<String, Role> rolesByMachine =
          SimulatedMachines.rolesByMachine(step.servicesAfter(), service);
      if (rolesByMachine.values().stream().noneMatch(role -> matchesRole(role, wanted))) {
        return Optional.of(describePart(expected.resource(), service, rolesByMachine));
      }
    }
    return Optional.empty();
  }

  /** Describes where a service runs, with the group that the expectation names. */
  private String describePart(String resource, String service, Map<String, Role> rolesByMachine) {
    boolean areTogether =
        services(resource).stream()
            .map(member -> SimulatedMachines.rolesByMachine(step.servicesAfter(), member))
            .allMatch(rolesByMachine::equals);
    return SimulatedMachines.describe(
        areTogether ? resource : SubjectExplanation.describeMember(service, resource),
        rolesByMachine);
  }

  private Optional<String> findActiveTwice(
      Map<String, Map<String, Role>> running, String resource) {
    for (String service : services(resource)) {
      Map<String, Role> roles = SimulatedMachines.rolesByMachine(running, service);
      if (roles.size() > 1) {
        String hint =
            roles.containsValue(Role.UNPROMOTED)
                ? "; to allow unpromoted instances, expect that it was never promoted twice"
                : "";
        return Optional.of(SimulatedMachines.describe(service, roles) + hint);
      }
    }
    return Optional.empty();
  }

  private Optional<String> checkPromotions(String resource) {
    for (String service : services(resource)) {
      for (StateChange state : step.chainHistory().states()) {
        Map<String, Role> roles =
            SimulatedMachines.rolesByMachine(state.runningServices(), service);
        if (Collections.frequency(roles.values(), Role.PROMOTED) > 1) {
          return Optional.of(
              "after " + state.cause() + " " + SimulatedMachines.describe(service, roles));
        }
      }
    }
    return Optional.empty();
  }

  private Optional<String> checkUnnoticed(String subject) {
    List<FaultLog.LoggedFault> faults =
        step.trace().faults().stream().filter(fault -> fault.subject().equals(subject)).toList();
    if (faults.isEmpty()) {
      return Optional.of("no event has caused a fault of " + subject);
    }
    return mismatchUnless(
        !faults.stream().allMatch(FaultLog.LoggedFault::isNoticed),
        () -> "the cluster has noticed every fault of " + subject);
  }

  private static boolean matchesRole(Role role, Role wanted) {
    return role == wanted || wanted == Role.STARTED && role.isActive();
  }

  private Optional<String> checkViews(
      @Nullable String seenBy, Function<PartitionView, Optional<String>> check) {
    List<PartitionView> views =
        step.views().stream()
            .filter(view -> seenBy == null || view.members().contains(seenBy))
            .toList();
    if (views.isEmpty()) {
      return Optional.of("no node is up to see it");
    }
    return views.stream().map(check).flatMap(Optional::stream).findFirst();
  }

  private static Optional<String> checkNodeCondition(PartitionView view, Expectation.NodeIs is) {
    NodeAssessment node = view.assessment().findNode(is.node()).orElse(null);
    return node == null
        ? Optional.of(is.node() + " is not known")
        : mismatchUnless(hasCondition(node, is.condition()), () -> describeNode(node));
  }

  private static boolean hasCondition(NodeAssessment node, Expectation.NodeCondition condition) {
    return switch (condition) {
      case ONLINE -> node.online() && node.uncleanReason() == null;
      case OFFLINE -> !node.online() && node.uncleanReason() == null;
      case UNCLEAN -> node.uncleanReason() != null;
      case PENDING -> node.pending();
      case STANDBY -> node.standby() || node.standbyOnFail();
      case MAINTENANCE -> node.maintenance();
    };
  }

  private static String describeNode(NodeAssessment node) {
    List<String> conditions = new ArrayList<>();
    for (Expectation.NodeCondition condition : Expectation.NodeCondition.values()) {
      if (hasCondition(node, condition)) {
        conditions.add(condition.label());
      }
    }
    return node.name() + " is " + String.join(", ", conditions);
  }

  private static Optional<String> checkResourceCondition(
      PartitionView view, Expectation.ResourceIs is) {
    List<ResourceAssessment> parts = view.assessment().primitivesNamed(is.resource());
    boolean holds =
        !parts.isEmpty()
            && switch (is.condition()) {
              case MANAGED -> parts.stream().allMatch(ResourceAssessment::managed);
              case UNMANAGED -> parts.stream().noneMatch(ResourceAssessment::managed);
              case BLOCKED -> parts.stream().anyMatch(ResourceAssessment::blocked);
              case FAILED -> parts.stream().anyMatch(ResourceAssessment::failed);
            };
    return mismatchUnless(holds, () -> is.resource() + " is not " + is.condition().label());
  }

  private Optional<String> checkFailureCount(
      PartitionView view, Expectation.FailureCount expected) {
    Set<String> prefixes =
        services(expected.resource()).stream()
            .map(service -> FailCount.PREFIX + service + "#")
            .collect(Collectors.toSet());
    int count =
        view.state().status().findNode(expected.node()).stream()
            .flatMap(node -> node.attributes().entrySet().stream())
            .filter(entry -> prefixes.stream().anyMatch(entry.getKey()::startsWith))
            .mapToInt(entry -> Score.parse(entry.getValue(), Score.ZERO).value())
            .sum();
    return mismatchUnless(
        count == expected.count(),
        () -> expected.resource() + " has failed " + count + " times on " + expected.node());
  }

  private Optional<String> checkEveryStateChange(
      Function<Map<String, Map<String, Role>>, Optional<String>> findMismatch) {
    Optional<String> initialMismatch = findMismatch.apply(step.servicesBefore());
    if (initialMismatch.isPresent()) {
      return initialMismatch;
    }
    for (StateChange stateChange : step.stateChanges()) {
      Optional<String> description = findMismatch.apply(stateChange.runningServices());
      if (description.isPresent()) {
        return Optional.of("after " + stateChange.cause() + " " + description.get());
      }
    }
    return Optional.empty();
  }
}
