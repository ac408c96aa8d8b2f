package dev.drover.cli.console;

import dev.drover.model.DurationFormat;
import dev.drover.protocol.ClusterMessage.CommandResponse;
import dev.drover.protocol.OperatorRequest;
import dev.drover.protocol.OperatorRequest.ShowEvents;
import dev.drover.protocol.OperatorRequest.ShowStatus;
import dev.drover.protocol.ReportedEvent;
import dev.drover.protocol.TypedResults;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the cluster's status for all open pages, and asks the cluster only while one is open. A
 * status costs the leader a decision. If that is slow, new events tell when the next one is needed.
 */
final class StatusWatcher {
  static final Duration MIN_INTERVAL = Duration.ofMillis(300);

  /** A status that takes longer is repeated only after an event or a pause. */
  private static final Duration MAX_CHEAP_TIME = Duration.ofMillis(100);

  /** The pause is this many times as long as the status took. */
  private static final int PAUSE_FACTOR = 20;

  private static final Duration MAX_PAUSE = Duration.ofSeconds(30);
  private static final Duration EVENTS_TIMEOUT = Duration.ofSeconds(1);
  private static final Duration MIN_TIMEOUT = Duration.ofSeconds(2);
  private static final Duration MAX_TIMEOUT = Duration.ofSeconds(60);

  /** A page waits this long for a running update, and otherwise gets the former status. */
  private static final Duration MAX_WAIT = Duration.ofMillis(500);

  /** Port: sends queries to the cluster. */
  interface Cluster {
    /** Returns the response to a query, which has succeeded. */
    CommandResponse send(OperatorRequest request, Duration timeout)
        throws IOException, TimeoutException;

    /** Connects again, and thereby to a member that still answers. */
    void reconnect() throws IOException;
  }

  /**
   * The last known status.
   *
   * @param json the output of {@code drover status}; null before the first one
   * @param version increases with each status
   * @param confirmedAt when the request was sent that last showed it to be current
   * @param error why the last update failed; null if it succeeded
   */
  record Status(@Nullable String json, long version, Instant confirmedAt, @Nullable String error) {}

  private final Cluster cluster;
  private final InstantSource clock;
  private final Executor executor;
  private volatile Status status;
  private CompletableFuture<Status> update;
  private Instant nextUpdate = Instant.MIN;

  // Only the running update uses these.
  private Instant endOfPause = Instant.MIN;
  private Duration timeout = MIN_TIMEOUT;
  private long lastEventIndex;

  StatusWatcher(Cluster cluster, InstantSource monotonicClock, Executor executor) {
    this.cluster = cluster;
    this.clock = monotonicClock;
    this.executor = executor;
    status = new Status(null, 0, clock.instant(), null);
    update = CompletableFuture.completedFuture(status);
  }

  /** Returns the status, after an update if one is due and ends soon. */
  Status current() {
    return startUpdateIfDue()
        .copy()
        .completeOnTimeout(status, MAX_WAIT.toMillis(), TimeUnit.MILLISECONDS)
        .join();
  }

  private synchronized CompletableFuture<Status> startUpdateIfDue() {
    if (update.isDone() && !clock.instant().isBefore(nextUpdate)) {
      nextUpdate = clock.instant().plus(MIN_INTERVAL);
      update = CompletableFuture.supplyAsync(this::update, executor);
    }
    return update;
  }

  private Status update() {
    Status former = status;
    // A slow answer may describe any moment since the request.
    Instant requested = clock.instant();
    try {
      boolean isCurrent =
          former.error() == null && requested.isBefore(endOfPause) && hasNoNewEvents();
      status =
          isCurrent
              ? new Status(former.json(), former.version(), requested, null)
              : new Status(readStatus(), former.version() + 1, requested, null);
    } catch (IOException failed) {
      status =
          new Status(
              former.json(),
              former.version(),
              former.confirmedAt(),
              String.valueOf(failed.getMessage()));
    }
    return status;
  }

  private boolean hasNoNewEvents() {
    try {
      List<ReportedEvent> events =
          TypedResults.eventsIn(cluster.send(new ShowEvents(lastEventIndex, true), EVENTS_TIMEOUT));
      if (!events.isEmpty()) {
        lastEventIndex = events.get(events.size() - 1).index();
      }
      return events.isEmpty();
    } catch (IOException | TimeoutException unknown) {
      // Events need a leader, but every member can show a status.
      return false;
    }
  }

  private String readStatus() throws IOException {
    Instant start = clock.instant();
    try {
      String json = cluster.send(ShowStatus.full(true), timeout).text();
      Duration time = Duration.between(start, clock.instant());
      endOfPause =
          time.compareTo(MAX_CHEAP_TIME) <= 0
              ? start
              : clock
                  .instant()
                  .plus(Collections.min(List.of(time.multipliedBy(PAUSE_FACTOR), MAX_PAUSE)));
      setTimeout(time.multipliedBy(4));
      return json;
    } catch (TimeoutException silent) {
      // A machine without power leaves its connections open. A leader may also just be slow.
      String message = "no member has answered within " + DurationFormat.format(timeout);
      setTimeout(timeout.multipliedBy(2));
      cluster.reconnect();
      throw new IOException(message, silent);
    }
  }

  private void setTimeout(Duration wanted) {
    timeout =
        Duration.ofSeconds(
            Math.max(
                MIN_TIMEOUT.toSeconds(), Math.min(wanted.toSeconds(), MAX_TIMEOUT.toSeconds())));
  }
}
