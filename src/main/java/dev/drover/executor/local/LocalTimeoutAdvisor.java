package dev.drover.executor.local;

import dev.drover.executor.AgentCall;
import dev.drover.executor.OcfAgent;
import dev.drover.executor.TimeoutAdvisor;
import dev.drover.executor.UnitName;
import dev.drover.executor.compose.ComposeAgent;
import dev.drover.executor.systemd.SystemdAgent;
import dev.drover.model.AgentId;
import dev.drover.model.plan.TimerVariables;
import dev.drover.model.task.Task;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Asks a unit, a Compose project or an OCF agent how long an operation may take. */
final class LocalTimeoutAdvisor implements TimeoutAdvisor {
  /** Lets systemd or the engine kill a service, and report that, before the operation fails. */
  private static final Duration MARGIN = Duration.ofSeconds(10);

  private static final Duration MAX_UNLIMITED = Duration.ofMinutes(10);

  private final SystemdAgent units;
  private final ComposeAgent projects;
  private final OcfAgent ocfAgents;
  private final Duration unlimited;

  LocalTimeoutAdvisor(
      SystemdAgent units, ComposeAgent projects, OcfAgent ocfAgents, Duration stopWithin) {
    this.units = units;
    this.projects = projects;
    this.ocfAgents = ocfAgents;
    this.unlimited = limitFor(stopWithin);
  }

  /** Returns what replaces {@code infinity}. It leaves a shutdown the time for the next start. */
  static Duration limitFor(Duration stopWithin) {
    return stopWithin.isZero()
        ? MAX_UNLIMITED
        : Collections.min(List.of(MAX_UNLIMITED, stopWithin.dividedBy(2)));
  }

  @Override
  public CompletableFuture<Duration> advise(AgentCall call) {
    return ask(call)
        .exceptionally(unanswered -> Optional.empty())
        .thenApply(found -> found.orElse(TimeoutAdvisor.assume(call.agent(), call.task())));
  }

  private CompletableFuture<Optional<Duration>> ask(AgentCall call) {
    AgentId agent = call.agent();
    if (agent.standard().equals("ocf")) {
      return ocfAgents.findAdvisedTimeout(call);
    }
    if (agent.isComposeProject() && call.task() == Task.STOP) {
      return withMargin(projects.findStopTime(call));
    }
    String unit = UnitName.complete(agent.type());
    if (agent.mayBeUnit() && UnitName.findProblem(unit) == null && SystemdAgent.isAvailable()) {
      return withMargin(
          agent.isTimer() && call.task() == Task.STOP
              ? findTimeToEndJob(call)
              : units.findTimeout(unit, call.task(), unlimited));
    }
    return CompletableFuture.completedFuture(Optional.empty());
  }

  /** A shutdown with little time shortens the wait. */
  private CompletableFuture<Optional<Duration>> findTimeToEndJob(AgentCall stop) {
    Duration wait =
        stop.isSet(TimerVariables.INTERRUPTS_JOB)
            ? Duration.ZERO
            : Collections.min(List.of(TimerVariables.DEFAULT_WAIT, unlimited.dividedBy(2)));
    return units.findJobStopTime(stop, unlimited).thenApply(found -> found.map(wait::plus));
  }

  private static CompletableFuture<Optional<Duration>> withMargin(
      CompletableFuture<Optional<Duration>> own) {
    return own.thenApply(found -> found.map(MARGIN::plus));
  }
}
