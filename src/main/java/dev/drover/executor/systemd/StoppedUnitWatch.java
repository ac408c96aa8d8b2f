package dev.drover.executor.systemd;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Notices when stopped units start. Their states are read whenever systemd signals a job of one of
 * them. They are also read regularly, because signals are lost while D-Bus restarts, and do not
 * name aliases.
 *
 * <p>Only the agent's thread uses this class.
 */
final class StoppedUnitWatch {
  private static final Duration INTERVAL = Duration.ofSeconds(1);

  /** After this time, a request counts as lost. */
  private static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(5);

  private final BusConnector bus;
  private final ScheduledExecutorService agentThread;
  private final Map<String, Runnable> listeners = new HashMap<>();
  private @Nullable Future<?> timer;
  private boolean isReading;
  private boolean mustReadAgain;

  StoppedUnitWatch(BusConnector bus, ScheduledExecutorService agentThread) {
    this.bus = bus;
    this.agentThread = agentThread;
  }

  /** Runs a listener once when a unit has started, and replaces the unit's previous listener. */
  void add(String unit, Runnable whenStarted) {
    listeners.put(unit, whenStarted);
    if (timer == null) {
      long millis = INTERVAL.toMillis();
      timer =
          agentThread.scheduleWithFixedDelay(this::readStates, 0, millis, TimeUnit.MILLISECONDS);
    }
  }

  boolean isWatched(String unit) {
    return listeners.containsKey(unit);
  }

  void remove(String unit, Runnable whenStarted) {
    listeners.remove(unit, whenStarted);
    if (listeners.isEmpty() && timer != null) {
      timer.cancel(false);
      timer = null;
    }
  }

  /** Runs the listener of a unit whose service has started without it. */
  void reportStart(String unit) {
    Runnable listener = listeners.get(unit);
    if (listener != null) {
      remove(unit, listener);
      listener.run();
    }
  }

  /** Handles the signal that a job of a unit was queued or has ended. */
  void jobChanged(String unit) {
    if (listeners.containsKey(unit)) {
      readStates();
    }
  }

  private void readStates() {
    mustReadAgain = isReading;
    if (isReading || listeners.isEmpty()) {
      return;
    }
    isReading = true;
    // A response says nothing about a listener that was added after the request.
    Map<String, Runnable> asked = Map.copyOf(listeners);
    List<String> units = List.copyOf(asked.keySet());
    CompletableFuture<List<UnitStatus>> response =
        bus.connection().thenCompose(connection -> connection.requestStatuses(units));
    var unused =
        response
            .orTimeout(RESPONSE_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
            .whenCompleteAsync(
                (states, failure) -> {
                  isReading = false;
                  if (failure == null && states.size() == units.size()) {
                    reportStarted(units, states, asked);
                  }
                  if (failure == null && mustReadAgain) {
                    readStates();
                  }
                },
                agentThread);
  }

  private void reportStarted(
      List<String> units, List<UnitStatus> states, Map<String, Runnable> asked) {
    for (int i = 0; i < units.size(); i++) {
      String unit = units.get(i);
      UnitStatus status = states.get(i);
      Runnable listener = asked.get(unit);
      boolean hasStarted = status.isRunning() || status.activeState.equals("activating");
      if (hasStarted && listener != null && listener.equals(listeners.get(unit))) {
        remove(unit, listener);
        listener.run();
      }
    }
  }
}
