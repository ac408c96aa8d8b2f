package dev.drover.executor.systemd;

import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.drover.executor.container.ClientFinder;
import dev.drover.executor.container.ContainerClient;
import dev.drover.executor.container.ContainerSearch.Leftover;
import dev.drover.executor.systemd.JobClientEnd.Intervention;
import dev.drover.model.config.StopWaiver;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The containers of a {@link TimerJob} whose processes have ended, if it is a oneshot unit or runs
 * a script. As a resource, such a unit only launches its service. As a job, it waits for its
 * containers, which outlive a client that is killed.
 *
 * <p>Only the agent's thread uses this class.
 */
final class JobContainers {
  private static final String[] COMMANDS = {"ExecStartPre", "ExecStart", "ExecStartPost"};

  /** An engine that hangs must not hold up an operation that can do without its answer. */
  private static final Duration MAX_OPTIONAL_QUERY = Duration.ofSeconds(10);

  /** Exists from an answer that shows an active container until one that shows none. */
  private static final String SURVIVOR_NOTE = "drover-survivor";

  /** Half of it is the grace period of a container, which is then the default of the engines. */
  private static final Duration MIN_STOP_TIME = Duration.ofSeconds(20);

  private final UnitOperation operation;
  private final JobState job;
  private final UnitDropIns files;
  private final UnitRuns runs;
  private final JobClientEnd clientEnd;
  private final UnitContainers containers;

  /**
   * What may be left of a run.
   *
   * @param active the containers that run; empty if the engine has not answered
   */
  record Remains(String reason, List<Leftover> active) {}

  /** Creates an instance for a job that does not work any more. */
  JobContainers(
      UnitOperation operation,
      SystemdConnection connection,
      JobState job,
      Intervention intervention) {
    this.operation = operation;
    this.job = job;
    files = operation.shared.dropIns();
    runs = UnitRuns.ofJobClients(files);
    // A job that has remained active has completed its commands.
    UnitRun run =
        job.unit().status().isRunning() ? UnitRun.NONE : runs.observe(job.name(), job.unit());
    clientEnd = JobClientEnd.of(job.unit(), run, intervention);
    containers =
        new UnitContainers(
            operation,
            connection,
            job.unit(),
            run,
            job.observedClients().isEmpty()
                ? JobContainers::findClients
                : (service, variables, areVariablesComplete) -> job.observedClients());
  }

  /** Checks whether a job waits for a container, as its commands or its processes have shown. */
  static boolean existIn(JobState job) {
    return areVisibleIn(job.unit()) || !job.observedClients().isEmpty();
  }

  /** Checks whether a job is a oneshot unit whose commands visibly wait for a container. */
  static boolean areVisibleIn(ServiceState unit) {
    return unit.text("Type").equals("oneshot")
        && !findClients(unit, unit.variables(), false).isEmpty();
  }

  /** Records a run before it is stopped, because systemd may forget how it has ended. */
  static void recordRun(UnitOperation operation, JobState job) {
    if (existIn(job)) {
      UnitRuns.ofJobClients(operation.shared.dropIns()).observe(job.name(), job.unit());
    }
  }

  /** Asks the engines. The result is empty if the containers count as gone, and never fails. */
  CompletableFuture<Optional<Remains>> find() {
    boolean needsAnswer = needsAnswer();
    CompletableFuture<List<Leftover>> active =
        containers
            .find(clientEnd::asksAbout)
            .thenApply(answer -> answer.leftovers().stream().filter(Leftover::isActive).toList());
    if (!needsAnswer) {
      active = active.orTimeout(MAX_OPTIONAL_QUERY.toMillis(), TimeUnit.MILLISECONDS);
    }
    return active.handleAsync(this::judge, operation.shared.agentThread());
  }

  /** Stops the containers that are certainly the job's. Only the next search shows the result. */
  CompletableFuture<Void> stop(Remains remains) {
    if (remains.active().isEmpty()) {
      return completedFuture(null);
    }
    Duration stopTime = new UnitTimeouts(job.unit(), operation.call.timeout()).ofStop();
    Duration wanted = Collections.max(List.of(stopTime, MIN_STOP_TIME));
    // Each run leaves its container unless the job removes it, so this one is not removed either.
    List<Leftover> kept =
        remains.active().stream()
            .map(each -> new Leftover(each.client(), each.container(), false))
            .toList();
    return containers.end(kept, Collections.min(List.of(wanted, operation.remainingTime())));
  }

  private boolean needsAnswer() {
    boolean isSuspected =
        job.observedClients().isEmpty() ? clientEnd.needsAnswer() : clientEnd.needsAnswerOfScript();
    return hasSurvivor(files, job.name())
        || (isSuspected && !operation.isWaived(StopWaiver.UNCONFIRMED_STOP));
  }

  /** Checks whether the last answer of an engine has shown an active container of a job. */
  static boolean hasSurvivor(UnitDropIns files, String job) {
    return files.readNote(job, SURVIVOR_NOTE).isPresent();
  }

  private Optional<Remains> judge(List<Leftover> active, @Nullable Throwable cause) {
    if (cause != null && needsAnswer()) {
      String silence = containers.describeSilence(SystemdConnection.unwrap(cause));
      return Optional.of(new Remains(silence, List.of()));
    }
    if (cause != null) {
      return Optional.empty();
    }
    if (active.isEmpty()) {
      files.removeNote(job.name(), SURVIVOR_NOTE);
      ObservedClients.forget(files, job.name());
      runs.confirmStop(job.name(), job.unit());
      return Optional.empty();
    }
    files.writeNote(job.name(), SURVIVOR_NOTE, active.get(0).container().name());
    String reason = job.unit().status().describe() + ", but " + active.get(0).describe();
    return Optional.of(new Remains(reason, active));
  }

  /** A detached container should outlast the run, so it is not part of it. */
  private static List<ContainerClient> findClients(
      ServiceState service, Map<String, String> variables, boolean areVariablesComplete) {
    List<ContainerClient> clients = new ArrayList<>();
    for (UnitCommand command : service.commands(COMMANDS).toList()) {
      List<String> words = command.expand(variables, areVariablesComplete);
      clients.addAll(ClientFinder.find(List.of(), words, variables));
    }
    return clients.stream().filter(client -> !client.isDetached()).distinct().toList();
  }
}
