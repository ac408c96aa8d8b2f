package dev.drover.simulator.exploration;

import dev.drover.model.plan.Action.ExecutorKind;
import dev.drover.model.signer.HandoverWait;
import dev.drover.simulator.OutagePeriod;
import dev.drover.simulator.StepReport;
import dev.drover.simulator.StepReport.DecisionRound;
import dev.drover.simulator.cluster.PerformedAction;
import dev.drover.simulator.cluster.SimulatedAgents;
import dev.drover.simulator.cluster.SimulatedPostgresqlAgent;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Finds what takes the most time in an outage that ends, and what would shorten it. */
final class DowntimeCause {
  /** A part of the downtime. */
  private record Share(Duration time, String cause, String remedy) {}

  private final List<OutagePeriod> periods;
  private final List<StepReport> steps;
  private final FaultSequence faults;

  /** The actions that fence or change a role, in the order of their starts. */
  private final List<PerformedAction> actions;

  private final List<Share> shares = new ArrayList<>();

  DowntimeCause(List<OutagePeriod> periods, FaultSequence faults, List<StepReport> steps) {
    this.periods = periods;
    this.faults = faults;
    this.steps = steps;
    actions =
        steps.stream()
            .flatMap(step -> step.performedActions().stream())
            .filter(performed -> isFencing(performed) || changesRole(performed))
            .sorted(Comparator.comparing(PerformedAction::startTime))
            .toList();
  }

  private static boolean isFencing(PerformedAction performed) {
    return performed.action().kind() == ExecutorKind.FENCE;
  }

  private static boolean changesRole(PerformedAction performed) {
    return performed.action().kind() == ExecutorKind.RESOURCE
        && (performed.action().task().isStartOrPromote()
            || performed.action().task().isStopOrDemote());
  }

  Outage find(String service) {
    addOperations();
    addFencing();
    addHandover();
    addDetection();
    addPausesAfterFailures();
    Share largest = shares.stream().max(Comparator.comparing(Share::time)).orElseThrow();
    return new Outage(
        service,
        OutagePeriod.total(periods),
        largest.cause + ", which takes " + Outage.format(largest.time),
        largest.remedy,
        true);
  }

  private Duration downtimeBetween(Instant from, Instant to) {
    return periods.stream()
        .map(period -> period.overlap(from, to))
        .reduce(Duration.ZERO, Duration::plus);
  }

  private void addOperations() {
    List<OutagePeriod> ordinary = new ArrayList<>();
    for (PerformedAction each : actions.stream().filter(DowntimeCause::changesRole).toList()) {
      if (each.executed().timedOut()) {
        String operation = SimulatedAgents.operationName(each.action());
        shares.add(
            new Share(
                downtimeBetween(each.startTime(), each.endTime()),
                "the %s of %s on %s hangs until its timeout"
                    .formatted(operation, each.service(), each.action().node()),
                "shorten that timeout, but only if a healthy %s never needs so long"
                    .formatted(operation)));
      } else if (isEndedByAgent(each)) {
        shares.add(
            new Share(
                downtimeBetween(each.startTime(), each.endTime()),
                "the %s of %s on %s hangs until the agent ends it"
                    .formatted(each.action().task().text(), each.service(), each.action().node()),
                "lower `%s`, but only if a healthy server never pauses for so long"
                    .formatted(SimulatedPostgresqlAgent.STALL_TIMEOUT)));
      } else {
        ordinary.add(new OutagePeriod(each.startTime(), each.endTime(), Duration.ZERO));
      }
    }
    shares.add(
        new Share(
            downtimeIn(ordinary),
            "services are stopped and started",
            "none is needed; add the time that your own services take"));
  }

  private boolean isEndedByAgent(PerformedAction operation) {
    Duration time = Duration.between(operation.startTime(), operation.endTime());
    return !operation.succeeded()
        && time.compareTo(SimulatedAgents.DEFAULT_DURATION) > 0
        && Optional.ofNullable(operation.service())
            .flatMap(steps.get(0).configuration()::findResource)
            .filter(
                it -> SimulatedPostgresqlAgent.endsStalled(it.agent(), operation.action().task()))
            .isPresent();
  }

  private Duration downtimeIn(List<OutagePeriod> spans) {
    return OutagePeriod.union(spans).stream()
        .map(span -> downtimeBetween(span.start(), span.end()))
        .reduce(Duration.ZERO, Duration::plus);
  }

  private void addFencing() {
    List<PerformedAction> fencings = actions.stream().filter(DowntimeCause::isFencing).toList();
    for (PerformedAction done : fencings.stream().filter(PerformedAction::succeeded).toList()) {
      shares.add(
          new Share(
              downtimeBetween(fencings.get(0).startTime(), done.endTime()),
              done.action().node() + " has to be fenced first",
              "keep the first fencing device working; shorten a fencing delay only if one node still wins each race"));
    }
  }

  private void addHandover() {
    List<DecisionRound> rounds = steps.stream().flatMap(step -> step.rounds().stream()).toList();
    List<OutagePeriod> waiting = new ArrayList<>();
    for (int i = 0; i + 1 < rounds.size(); i++) {
      List<HandoverWait> waits =
          rounds.get(i).decision().executionPolicy().timedWaits().handovers();
      if (waits.stream().anyMatch(wait -> wait.endedAt() != null)) {
        waiting.add(
            new OutagePeriod(rounds.get(i).time(), rounds.get(i + 1).time(), Duration.ZERO));
      }
    }
    shares.add(
        new Share(
            downtimeIn(waiting),
            "the signer waits for its handover",
            "none is safe, because this wait prevents a double signature"));
  }

  private void addDetection() {
    Instant start = steps.get(0).startTime();
    shares.add(
        new Share(
            periods.stream()
                .map(OutagePeriod::detectionDelay)
                .reduce(Duration.ZERO, Duration::plus),
            "the cluster waits for the lost node to return",
            "shorten `node-timeout`, if your network never pauses for so long"));
    if (faults.kinds().stream().limit(1).anyMatch(Fault.Kind::concernsChecks)) {
      Instant lastStop =
          actions.stream()
              .filter(performed -> performed.action().task().isStopOrDemote())
              .map(PerformedAction::startTime)
              .filter(time -> !downtimeBetween(time, Instant.MAX).isZero())
              .filter(time -> !isAfterHandoverBegan(time))
              .reduce(start, (earlier, later) -> later);
      shares.add(
          new Share(
              downtimeBetween(start, lastStop),
              "its check has to fail often enough, and again after each restart in place",
              "lower `migration-threshold`, or the `failures` or `startup` of the check"));
    } else if (!actions.isEmpty()) {
      shares.add(
          new Share(
              downtimeBetween(start, actions.get(0).startTime()),
              "the cluster has to notice the fault",
              "shorten the interval of the monitor"));
    }
  }

  /** The follower stops only when the wait is over, which has nothing to do with the check. */
  private boolean isAfterHandoverBegan(Instant time) {
    return steps.stream()
        .flatMap(step -> step.rounds().stream())
        .filter(round -> round.time().isBefore(time))
        .flatMap(round -> round.decision().executionPolicy().timedWaits().handovers().stream())
        .anyMatch(wait -> wait.endedAt() != null);
  }

  private void addPausesAfterFailures() {
    for (PerformedAction failed : actions) {
      if (!failed.succeeded() && changesRole(failed)) {
        actions.stream()
            .filter(next -> next.startTime().isAfter(failed.startTime()))
            .filter(next -> next.action().task() == failed.action().task() || isFencing(next))
            .findFirst()
            .ifPresent(next ->
                shares.add(
                    new Share(
                        downtimeBetween(failed.endTime(), next.startTime()),
                        "the cluster waits before it repeats the failed %s of %s"
                            .formatted(failed.action().task().text(), failed.service()),
                        "set a short `x-drover-retry-after`, or for a stop a short `failure-timeout`")));
      }
    }
  }
}
