package dev.drover.daemon.leader;

import dev.drover.controller.dispatch.EventLine;
import dev.drover.model.status.ClusterState;
import dev.drover.model.status.ReportedClusterStatus;
import dev.drover.protocol.MessageCodec;
import dev.drover.protocol.OperationReport;
import dev.drover.state.ClusterStateSnapshot.FencingRecord;
import dev.drover.state.LogEntry;
import dev.drover.state.StatusPatch;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Appends state changes to the log, and sends messages only after those changes are committed. On
 * the event loop only.
 */
public final class StateReplicator {
  /** The size from which an entry is split if possible: half of the log's maximum. */
  static final int MAX_ENTRY_BYTES = 1 << 19;

  /** Port: receives the outcome of appends, on the event loop. */
  public interface CommitListener {
    /**
     * Handles that a status was committed, with all statuses before it.
     *
     * @param results the serial number of the latest result that was committed of each node
     */
    void statusCommitted(
        ReportedClusterStatus status, List<EventLine> eventLines, Map<String, Long> results);

    /** Handles that a change could not be appended. No later change will be appended either. */
    void appendFailed(Throwable problem);
  }

  private final Executor loop;
  private final InstantSource clock;
  private final Function<byte[], ? extends CompletableFuture<?>> log;
  private final CommitListener listener;
  private final Map<String, Long> latestResults = new LinkedHashMap<>();

  /** The actions that belong to the next state, and run once it is committed. */
  private final List<Runnable> actionsAfterCommit = new ArrayList<>();

  private final List<FencingRecord> fencingRecords = new ArrayList<>();
  private ReportedClusterStatus latestStatus;
  private @Nullable Throwable appendError;
  private boolean isClosed;

  /** Whether a member may lack a part of the memory, because its data is of an older release. */
  private boolean mustRepeatMemory = true;

  /** Completes on the event loop with whether all appended states were committed. */
  private CompletableFuture<Boolean> allCommitted = CompletableFuture.completedFuture(true);

  /**
   * Creates a replicator that has appended nothing.
   *
   * @param log appends an entry; may throw an exception if it rejects the entry
   * @param status the status that is committed already
   */
  public StateReplicator(
      Executor loop,
      InstantSource clock,
      Function<byte[], ? extends CompletableFuture<?>> log,
      ReportedClusterStatus status,
      CommitListener listener) {
    this.loop = loop;
    this.clock = clock;
    this.log = log;
    this.latestStatus = status;
    this.listener = listener;
  }

  /** Runs an action once the next appended state is committed. */
  public void sendAfterCommit(Runnable action) {
    actionsAfterCommit.add(action);
  }

  /**
   * Reports whether all states that were appended so far are committed, as soon as that is known.
   */
  void whenCommitted(Consumer<Boolean> callback) {
    if (allCommitted.isDone()) {
      callback.accept(allCommitted.join());
    } else {
      var unused =
          allCommitted.thenAccept(isCommitted -> loop.execute(() -> callback.accept(isCommitted)));
    }
  }

  /** Whether no message waits for a commit. */
  boolean isIdle() {
    return allCommitted.isDone() && actionsAfterCommit.isEmpty();
  }

  /** Notes that the next appended state contains the result of a node. */
  void includeResult(String node, OperationReport operationReport) {
    latestResults.merge(node, operationReport.serial(), Math::max);
  }

  /** Adds a finished fencing to the next appended state. */
  void addFencingRecord(FencingRecord fencing) {
    fencingRecords.add(fencing);
  }

  /** Includes the whole memory in the next appended state. */
  void repeatMemory() {
    mustRepeatMemory = true;
  }

  /** Appends a state, in several entries if it is large. */
  public void append(ClusterState state, List<EventLine> eventLines) {
    StatusPatch patch = StatusPatch.between(latestStatus, state.status());
    if (mustRepeatMemory) {
      mustRepeatMemory = false;
      patch = patch.withWholeMemory(state.status().memory());
    }
    long at = clock.instant().toEpochMilli();
    List<CompletableFuture<?>> appends = new ArrayList<>();
    List<String> eventTexts = eventLines.stream().map(EventLine::text).toList();
    List<Integer> problems =
        IntStream.range(0, eventLines.size())
            .filter(position -> eventLines.get(position).isProblem())
            .boxed()
            .toList();
    Map<String, String> authors = new TreeMap<>();
    eventLines.forEach(line -> authors.compute(line.text(), (text, former) -> line.author()));
    var change =
        new LogEntry.StatusChange(
                patch,
                eventTexts,
                List.copyOf(fencingRecords),
                at,
                problems,
                authors.isEmpty() ? null : authors)
            .withFacts(eventLines.stream().map(EventLine::fact).toList());
    for (byte[] part : split(change)) {
      appends.add(append(part));
    }
    fencingRecords.clear();
    latestStatus = state.status();
    Map<String, Long> results = new LinkedHashMap<>(latestResults);
    latestResults.clear();
    List<Runnable> actions = List.copyOf(actionsAfterCommit);
    actionsAfterCommit.clear();
    CompletableFuture<Boolean> committed = new CompletableFuture<>();
    CompletableFuture<Boolean> earlier = allCommitted;
    allCommitted = committed;
    // The log may report commits on several threads, but messages must keep their order.
    var unused =
        CompletableFuture.allOf(appends.toArray(new CompletableFuture<?>[0]))
            .whenComplete((done, problem) ->
                earlier.thenAccept(areEarlierCommitted ->
                    loop.execute(() -> {
                      try {
                        appendsEnded(state.status(), results, actions, eventLines, problem);
                      } finally {
                        committed.complete(areEarlierCommitted && problem == null);
                      }
                    })));
  }

  /**
   * Appends an entry that changes nothing. Later entries do not build on it, so its failure has no
   * consequence.
   *
   * @return whether it was committed; empty if a state is not committed yet
   */
  Optional<CompletableFuture<Boolean>> appendEmptyEntry() {
    if (isClosed || !isIdle() || !allCommitted.join()) {
      return Optional.empty();
    }
    StatusPatch noChange = StatusPatch.between(latestStatus, latestStatus);
    LogEntry entry = new LogEntry.StatusChange(noChange, List.of(), clock.millis());
    byte[] bytes = MessageCodec.encode(entry);
    if (bytes.length > MAX_ENTRY_BYTES) {
      return Optional.empty(); // each entry repeats all tickets
    }
    return Optional.of(log.apply(bytes).handle((result, problem) -> problem == null));
  }

  private static List<byte[]> split(LogEntry.StatusChange whole) {
    byte[] bytes = MessageCodec.encode(whole);
    List<LogEntry.StatusChange> halves = bytes.length > MAX_ENTRY_BYTES ? whole.split() : List.of();
    if (halves.isEmpty()) {
      return List.of(bytes);
    }
    List<byte[]> parts = new ArrayList<>();
    halves.forEach(half -> parts.addAll(split(half)));
    return parts;
  }

  private CompletableFuture<?> append(byte[] entry) {
    Throwable before = appendError;
    if (before != null) {
      // Each entry builds on the previous one.
      return CompletableFuture.failedFuture(before);
    }
    try {
      CompletableFuture<?> appended = log.apply(entry);
      if (appended.isCompletedExceptionally()) {
        appendError = appended.handle((result, problem) -> problem).join();
      }
      return appended;
    } catch (RuntimeException e) {
      appendError = e;
      return CompletableFuture.failedFuture(e);
    }
  }

  private void appendsEnded(
      ReportedClusterStatus status,
      Map<String, Long> results,
      List<Runnable> actions,
      List<EventLine> eventLines,
      @Nullable Throwable problem) {
    if (problem == null) {
      listener.statusCommitted(status, eventLines, results);
      if (!isClosed) {
        actions.forEach(Runnable::run);
      }
    } else if (!isClosed) {
      listener.appendFailed(problem);
    }
  }

  /** Runs no further actions. */
  void close() {
    isClosed = true;
  }
}
