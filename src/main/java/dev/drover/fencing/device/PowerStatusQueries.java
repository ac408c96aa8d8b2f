package dev.drover.fencing.device;

import dev.drover.devices.FenceAgentAction;
import dev.drover.devices.FencingDevice;
import dev.drover.executor.process.TaskTimer;
import dev.drover.fencing.agent.FenceAgent;
import dev.drover.fencing.agent.FenceAgent.FenceAgentCall;
import dev.drover.fencing.agent.FenceAgent.FenceAgentResult;
import dev.drover.fencing.agent.FenceAgentMetadata;
import dev.drover.fencing.agent.FenceAgentMetadataCache;
import dev.drover.fencing.device.DeviceRunner.DeviceQueues;
import dev.drover.fencing.device.PowerAnswer.Kind;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Asks fencing devices whether a node's power is off, and whether they can be reached. No answer
 * fails.
 *
 * <p>A query counts towards {@code pcmk_action_limit}, because some devices accept only one
 * session. It is cancelled when another action needs its device, so it never delays fencing.
 */
public final class PowerStatusQueries {
  /** The limit for one call, unless the device has a {@code pcmk_status_timeout}. */
  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  /** Fewer than the fence agents that run at a time, so that fencing always gets a process. */
  static final int MAX_QUERIES = 8;

  private record Query(String device, CompletableFuture<PowerAnswer> answer) {}

  private final FenceAgent fenceAgent;
  private final FenceAgentMetadataCache metadataCache;
  private final DeviceQueues deviceQueues;
  private final TaskTimer timer;

  /** Cancels less urgent queries. */
  private final Runnable makeWay;

  /** The queries that wait or run, newest first. */
  private final Deque<Query> queries = new ArrayDeque<>();

  private volatile @Nullable Duration lastSilence;

  PowerStatusQueries(
      FenceAgent fenceAgent,
      FenceAgentMetadataCache metadataCache,
      DeviceQueues deviceQueues,
      TaskTimer timer,
      Runnable makeWay) {
    this.makeWay = makeWay;
    this.fenceAgent = fenceAgent;
    this.metadataCache = metadataCache;
    this.deviceQueues = deviceQueues;
    this.timer = timer;
  }

  /** Asks the power devices of a level about a node's outlets, until one is not off. */
  public CompletableFuture<PowerAnswer> askStatus(List<FencingDevice> level, String node) {
    return askStatus(level, node, TIMEOUT);
  }

  /** Does the same, with a timeout for the devices that have no {@code pcmk_status_timeout}. */
  public CompletableFuture<PowerAnswer> askStatus(
      List<FencingDevice> level, String node, Duration timeout) {
    return askWhile(
        Kind.OFF, level, (device, agent) -> askOutlets(device, node, agent, Kind.OFF, timeout));
  }

  /**
   * Waits for the metadata of a device like a query, and returns false if it is cancelled
   * meanwhile. Fails if the metadata does.
   */
  CompletableFuture<Boolean> awaitMetadata(FencingDevice device) {
    Query wait = new Query(device.id(), new CompletableFuture<>());
    if (!add(wait)) {
      return CompletableFuture.completedFuture(false);
    }
    var unused =
        metadataCache
            .metadata(device.agent())
            .whenComplete((metadata, failure) -> {
              if (failure == null) {
                wait.answer().complete(PowerAnswer.of(Kind.ON));
              } else {
                wait.answer().completeExceptionally(failure);
              }
            });
    return wait.answer().thenApply(answer -> answer.kind() != Kind.INTERRUPTED);
  }

  /** Asks a power device about a node's outlets, until one is not on. */
  CompletableFuture<PowerAnswer> askWhetherOn(FencingDevice device, String node, Duration timeout) {
    return askWhile(
        Kind.ON,
        List.of(device),
        (same, agent) -> askOutlets(device, node, agent, Kind.ON, timeout));
  }

  /**
   * Runs the monitor of each power device of a level. The answer is {@link Kind#ON} if all succeed.
   *
   * @param timeout for a device that has no {@code pcmk_monitor_timeout}
   */
  public CompletableFuture<PowerAnswer> askMonitor(List<FencingDevice> level, Duration timeout) {
    FenceAgentAction monitor = FenceAgentAction.MONITOR;
    return askWhile(
        Kind.ON,
        level,
        (device, agent) -> {
          Duration limit = device.options().timeout(monitor, timeout);
          return mayAsk(device, agent, monitor)
              ? ask(device, FenceAgentCallBuilder.build(device, monitor, null, agent, limit))
              : answerWith(Kind.UNSUPPORTED);
        });
  }

  /** Returns whether any device has left a query unanswered within a time. */
  public boolean hadSilenceWithin(Duration time) {
    Duration last = lastSilence;
    return last != null && timer.now().minus(last).compareTo(time) <= 0;
  }

  /** Asks one power device after the other, and returns the first answer of another kind. */
  private CompletableFuture<PowerAnswer> askWhile(
      Kind expected,
      List<FencingDevice> devices,
      BiFunction<FencingDevice, FenceAgentMetadata, CompletableFuture<PowerAnswer>> question) {
    CompletableFuture<Boolean> hasPowerDevice = CompletableFuture.completedFuture(false);
    CompletableFuture<PowerAnswer> answer = answerWith(expected);
    for (FencingDevice device : devices) {
      CompletableFuture<FenceAgentMetadata> metadata = metadataCache.metadata(device.agent());
      hasPowerDevice =
          hasPowerDevice.thenCombine(
              metadata, (found, agent) -> found || agent.cutsPower(device.kind()));
      answer =
          answer.thenCompose(before ->
              metadata.thenCompose(agent ->
                  before.kind() == expected && agent.cutsPower(device.kind())
                      ? question.apply(device, agent)
                      : CompletableFuture.completedFuture(before)));
    }
    return hasPowerDevice
        .thenCombine(answer, (found, last) -> found ? last : PowerAnswer.of(Kind.UNSUPPORTED))
        .exceptionally(failure -> PowerAnswer.of(Kind.UNSUPPORTED));
  }

  /** An action of another name may switch something, and its exit code 2 may mean anything. */
  private static boolean mayAsk(
      FencingDevice device, FenceAgentMetadata metadata, FenceAgentAction action) {
    return metadata.supports(action) && !device.options().hasCustomName(action);
  }

  private CompletableFuture<PowerAnswer> askOutlets(
      FencingDevice device,
      String node,
      FenceAgentMetadata metadata,
      Kind expected,
      Duration defaultTimeout) {
    if (!mayAsk(device, metadata, FenceAgentAction.STATUS)) {
      return answerWith(Kind.UNSUPPORTED);
    }
    Duration timeout = device.options().timeout(FenceAgentAction.STATUS, defaultTimeout);
    CompletableFuture<PowerAnswer> answer = answerWith(expected);
    for (FenceAgentCall call :
        FenceAgentCallBuilder.buildForEachOutlet(
            device, FenceAgentAction.STATUS, node, metadata, timeout)) {
      answer =
          answer.thenCompose(before ->
              before.kind() == expected
                  ? ask(device, call)
                  : CompletableFuture.completedFuture(before));
    }
    return answer;
  }

  private static CompletableFuture<PowerAnswer> answerWith(Kind kind) {
    return CompletableFuture.completedFuture(PowerAnswer.of(kind));
  }

  private CompletableFuture<PowerAnswer> ask(FencingDevice device, FenceAgentCall call) {
    makeWay.run();
    Query query = new Query(device.id(), new CompletableFuture<>());
    if (!add(query)) {
      return answerWith(Kind.UNSUPPORTED);
    }
    var unused =
        deviceQueues
            .acquire(device, call.timeout())
            .thenCompose(isAcquired ->
                isAcquired
                    ? run(call, query.answer())
                        .whenComplete((answer, failure) -> deviceQueues.release(device))
                    : CompletableFuture.completedFuture(silence("it is busy with other actions")))
            .whenComplete((answer, failure) ->
                query
                    .answer()
                    .complete(failure == null ? answer : PowerAnswer.of(Kind.UNSUPPORTED)));
    return query.answer();
  }

  /** Runs a call until it ends or the query is cancelled. */
  private CompletableFuture<PowerAnswer> run(
      FenceAgentCall call, CompletableFuture<PowerAnswer> answer) {
    if (answer.isDone()) {
      return answer;
    }
    CompletableFuture<FenceAgentResult> running = fenceAgent.run(call);
    var unused = running.thenAccept(result -> answer.complete(interpret(call, result)));
    return answer.whenComplete((given, failure) -> running.cancel(false));
  }

  private PowerAnswer interpret(FenceAgentCall call, FenceAgentResult result) {
    if (result.isStatusOff() && call.actionName().equals(FenceAgentAction.STATUS.apiName())) {
      return PowerAnswer.of(Kind.OFF);
    }
    return result.hasSucceeded() ? PowerAnswer.of(Kind.ON) : silence(result.reason());
  }

  private PowerAnswer silence(String reason) {
    lastSilence = timer.now();
    return PowerAnswer.silent(reason);
  }

  private synchronized boolean add(Query query) {
    queries.removeIf(earlier -> earlier.answer().isDone());
    return queries.size() < MAX_QUERIES && queries.offerFirst(query);
  }

  /** Cancels the queries of a device, the waiting ones first, so that none of them starts. */
  public void cancel(FencingDevice device) {
    cancelIf(query -> query.device().equals(device.id()));
  }

  /** Cancels the queries of all devices. */
  public void cancelAll() {
    cancelIf(query -> true);
  }

  private void cancelIf(Predicate<Query> isConcerned) {
    List<Query> cancelled;
    synchronized (this) {
      cancelled = queries.stream().filter(isConcerned).toList();
    }
    cancelled.forEach(query -> query.answer().complete(PowerAnswer.of(Kind.INTERRUPTED)));
  }
}
