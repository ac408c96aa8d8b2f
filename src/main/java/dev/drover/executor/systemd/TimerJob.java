package dev.drover.executor.systemd;

import dev.drover.executor.UnitName;
import dev.drover.model.plan.TimerVariables;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/**
 * Finds the <em>job</em> of a timer: the unit that it starts, which belongs to the timer's resource
 * unless it is a resource itself. It is no job in the sense of systemd's queue.
 *
 * <p>Only the agent's thread uses this class.
 */
final class TimerJob {
  private final UnitOperation.SharedState shared;
  private final String timer;
  private final Map<String, String> variables;
  private final JobNote note;

  /**
   * Creates an instance for a timer.
   *
   * @param variables the meta attributes of its latest call
   */
  TimerJob(UnitOperation.SharedState shared, String timer, Map<String, String> variables) {
    this.shared = shared;
    this.timer = timer;
    this.variables = variables;
    this.note = new JobNote(shared.dropIns(), timer);
  }

  static TimerJob of(UnitOperation operation) {
    return new TimerJob(operation.shared, operation.unit, operation.call.metaAttributes());
  }

  /** Returns the name of the job. systemd forgets it when the timer's file is removed. */
  Optional<String> name(ServiceState timerState) {
    return timerState.texts("Triggers").findFirst().or(note::job);
  }

  /** Returns the state of the job; empty if its latest run is not this timer's concern. */
  CompletableFuture<Optional<JobState>> find(
      SystemdConnection connection, ServiceState timerState) {
    return request(connection, timerState).thenApply(found -> found.filter(this::belongsToTimer));
  }

  /** As {@link #find}, and notes the job. The first call after an upgrade may spare a run. */
  CompletableFuture<Optional<JobState>> observe(
      SystemdConnection connection, ServiceState timerState) {
    return request(connection, timerState)
        .thenApply(found -> {
          found.ifPresent(job -> note.observe(timerState.status(), job));
          return found.filter(this::belongsToTimer);
        });
  }

  /** Makes each run of the job the timer's concern, because that is about to start. */
  void adopt(ServiceState timerState) {
    name(timerState).ifPresent(note::adopt);
  }

  private CompletableFuture<Optional<JobState>> request(
      SystemdConnection connection, ServiceState timerState) {
    return name(timerState)
        .map(job ->
            connection
                .requestStatus(job)
                .thenCompose(connection::requestServiceState)
                .thenApply(state ->
                    Optional.of(
                        new JobState(state, ObservedClients.update(shared.dropIns(), state)))))
        .orElseGet(() -> CompletableFuture.completedFuture(Optional.empty()));
  }

  private boolean belongsToTimer(JobState job) {
    return !isResource(job) && !isClaimedByOtherTimer(job) && !note.spares(job);
  }

  /** The variables of a monitor or a watch may be older than the resource, unlike its files. */
  private boolean isResource(JobState job) {
    String configured = variables.getOrDefault(TimerVariables.UNIT_RESOURCES, "");
    return Stream.of(configured.split(" ", -1)).map(UnitName::complete).anyMatch(job::hasName)
        || shared.dropIns().isRunByDrover(job.name())
        || UnitGuards.isResource(shared.guardFolder(), job.name());
  }

  /** Of several timers with the same job, the last one that stops ends it. */
  private boolean isClaimedByOtherTimer(JobState job) {
    return job.unit()
        .texts("TriggeredBy")
        .filter(other -> UnitName.isTimer(other) && !other.equals(timer))
        .anyMatch(shared.permits()::hasStanding);
  }
}
