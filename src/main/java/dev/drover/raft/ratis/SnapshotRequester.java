package dev.drover.raft.ratis;

import dev.drover.format.DaemonThreads;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Asks Ratis for a snapshot until one contains an entry. A request waits for a lock of the server,
 * so it has its own thread. It is repeated, because Ratis drops it if another one is pending or the
 * disk fails.
 */
final class SnapshotRequester implements AutoCloseable {
  /** Limits the snapshots while a script makes many changes. */
  private static final Duration MIN_INTERVAL = Duration.ofSeconds(2);

  /** Port: requests one snapshot, and waits for the result. */
  @FunctionalInterface
  interface Request {
    void send() throws IOException;
  }

  private final Request request;
  private final LongSupplier snapshotIndex;
  private final ScheduledExecutorService thread =
      new ScheduledThreadPoolExecutor(
          1, DaemonThreads.named("raft-snapshots"), new ThreadPoolExecutor.DiscardPolicy());

  private long requiredIndex;
  private boolean isRequesting;

  /**
   * Creates a requester that has nothing to do yet.
   *
   * @param snapshotIndex returns the index of the latest snapshot
   */
  SnapshotRequester(Request request, LongSupplier snapshotIndex) {
    this.request = request;
    this.snapshotIndex = snapshotIndex;
  }

  /** Has a snapshot taken that contains an applied entry. Does not wait. */
  synchronized void require(long index) {
    requiredIndex = index;
    if (!isRequesting) {
      isRequesting = true;
      thread.execute(this::sendRequest);
    }
  }

  private void sendRequest() {
    try {
      request.send();
    } catch (IOException | RuntimeException failure) {
      // The log still has the entry, and the request is repeated.
    }
    var unused =
        thread.schedule(this::repeatIfNeeded, MIN_INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
  }

  private synchronized void repeatIfNeeded() {
    isRequesting = snapshotIndex.getAsLong() < requiredIndex;
    if (isRequesting) {
      thread.execute(this::sendRequest);
    }
  }

  @Override
  public void close() {
    thread.shutdownNow();
  }
}
