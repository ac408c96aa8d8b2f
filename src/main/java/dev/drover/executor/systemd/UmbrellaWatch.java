package dev.drover.executor.systemd;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Notices when a stopped unit starts, or one of its members if it is one of the {@link Umbrellas},
 * or its {@link TimerJob}.
 *
 * <p>Only the agent's thread uses this class.
 */
final class UmbrellaWatch {
  /** How often the members are listed, because an operator may add some. */
  private static final Duration INTERVAL = Duration.ofSeconds(30);

  private final UnitOperation.SharedState shared;
  private final StoppedUnitWatch stoppedUnits;
  private final String unit;
  private final TimerJob job;
  private final Runnable whenStarted;
  private final Map<String, Runnable> listeners = new HashMap<>();
  private @Nullable Future<?> timer;
  private boolean hasEnded;

  UmbrellaWatch(
      UnitOperation.SharedState shared,
      StoppedUnitWatch stoppedUnits,
      String unit,
      Map<String, String> metaAttributes,
      Runnable whenStarted) {
    this.shared = shared;
    this.stoppedUnits = stoppedUnits;
    this.unit = unit;
    this.job = new TimerJob(shared, unit, metaAttributes);
    this.whenStarted = whenStarted;
  }

  void start() {
    Runnable listener = this::report;
    listeners.put(unit, listener);
    stoppedUnits.add(unit, listener);
    timer =
        shared
            .agentThread()
            .scheduleWithFixedDelay(
                this::listMembers, 0, INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
    // They may have been found since the last operation of the unit has looked.
    if (shared.strays().containsKey(unit)) {
      report();
    }
  }

  void cancel() {
    hasEnded = true;
    stopListing();
    listeners.forEach(stoppedUnits::remove);
  }

  /** If systemd does not answer, the next turn asks again. */
  private void listMembers() {
    var unused =
        shared
            .bus()
            .connection()
            .thenCompose(connection ->
                connection.requestStatus(unit).thenCompose(connection::requestServiceState))
            .thenAcceptAsync(this::watchMembers, shared.agentThread());
  }

  private void watchMembers(ServiceState state) {
    if (hasEnded) {
      return;
    }
    if (state.isTimer()) {
      job.name(state).ifPresent(name -> watch(name, () -> jobStarted(state)));
      return;
    }
    if (state.status().isLoaded() && !Umbrellas.mayHaveMembers(unit, state.text("Type"))) {
      stopListing();
    }
    for (String member : Umbrellas.membersOf(unit, state)) {
      watch(member, () -> memberStarted(member));
    }
  }

  private void watch(String member, Runnable listener) {
    if (!stoppedUnits.isWatched(member)) {
      listeners.put(member, listener);
      stoppedUnits.add(member, listener);
    }
  }

  /** After a run that is none of the timer's, the next turn watches the job again. */
  private void jobStarted(ServiceState timerState) {
    var unused =
        shared
            .bus()
            .connection()
            .thenCompose(connection -> job.find(connection, timerState))
            .thenAcceptAsync(
                found -> {
                  if (found.isPresent() && !hasEnded) {
                    report();
                  }
                },
                shared.agentThread());
  }

  /** A member with a guard is part of another resource, which the cluster may have started. */
  private void memberStarted(String member) {
    if (UnitGuards.find(shared.guardFolder(), member).isEmpty()) {
      report();
    }
  }

  private void report() {
    cancel();
    whenStarted.run();
  }

  private void stopListing() {
    if (timer != null) {
      timer.cancel(false);
    }
  }
}
