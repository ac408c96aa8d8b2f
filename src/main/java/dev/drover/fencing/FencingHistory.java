package dev.drover.fencing;

import dev.drover.devices.FenceAgentAction;
import dev.drover.fencing.FencingHistory.FencingHistoryEntry.State;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Keeps pending fencing requests and the latest results. */
public final class FencingHistory {
  /**
   * An entry of the fencing history.
   *
   * @param id increases with each entry
   * @param requestedBy who requested the fencing, or confirmed it
   * @param devices the devices that succeeded
   * @param reason see {@link FencingResult#reason}
   */
  public record FencingHistoryEntry(
      long id,
      String node,
      FenceAgentAction action,
      String requestedBy,
      State state,
      List<String> devices,
      Instant startedAt,
      String reason) {
    /** The state of a request. */
    public enum State {
      PENDING,
      SUCCEEDED,
      FAILED,
      /** A person has confirmed that the node is down. */
      CONFIRMED
    }
  }

  private final int maxResults;
  private final InstantSource clock;
  private final NavigableMap<Long, FencingHistoryEntry> pending = new TreeMap<>();

  /** The newest result is first. */
  private final Deque<FencingHistoryEntry> results = new ArrayDeque<>();

  private long lastId;

  /**
   * Creates an empty history.
   *
   * @param maxResults how many results are kept, besides pending requests; 1 or more
   * @param clock the system clock
   */
  public FencingHistory(int maxResults, InstantSource clock) {
    if (maxResults < 1) {
      throw new IllegalArgumentException(
          "found a history of " + maxResults + " results, expected 1 or more");
    }
    this.maxResults = maxResults;
    this.clock = clock;
  }

  /** Records a pending request and returns its ID. */
  synchronized long requestStarted(FencingRequest request) {
    long id = ++lastId;
    pending.put(
        id,
        new FencingHistoryEntry(
            id,
            request.node(),
            request.action(),
            request.requestedBy(),
            State.PENDING,
            List.of(),
            clock.instant(),
            ""));
    return id;
  }

  /** Records the result of a request. */
  synchronized void requestEnded(long id, FencingResult result) {
    FencingHistoryEntry entry = pending.remove(id);
    if (entry != null) {
      addResult(
          new FencingHistoryEntry(
              id,
              entry.node(),
              entry.action(),
              entry.requestedBy(),
              switch (result.certainty()) {
                case SUCCEEDED, ISOLATED -> State.SUCCEEDED;
                case FAILED -> State.FAILED;
                case CONFIRMED -> State.CONFIRMED;
              },
              result.devices(),
              entry.startedAt(),
              result.reason()));
    }
  }

  /** Records that a person has confirmed that a node is down. */
  synchronized FencingHistoryEntry nodeConfirmed(String node, String confirmedBy) {
    FencingHistoryEntry entry =
        new FencingHistoryEntry(
            ++lastId,
            node,
            FenceAgentAction.OFF,
            confirmedBy,
            State.CONFIRMED,
            List.of(),
            clock.instant(),
            "");
    addResult(entry);
    return entry;
  }

  private void addResult(FencingHistoryEntry entry) {
    results.addFirst(entry);
    if (results.size() > maxResults) {
      results.removeLast();
    }
  }

  /** Returns all pending requests and then all results, each with the newest first. */
  public synchronized List<FencingHistoryEntry> entries() {
    return Stream.concat(pending.descendingMap().values().stream(), results.stream()).toList();
  }
}
