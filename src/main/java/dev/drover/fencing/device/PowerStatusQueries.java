package dev.drover.fencing.device;

import dev.drover.fencing.agent.FenceAgent;
import dev.drover.fencing.agent.FenceAgent.FenceAgentCall;
import dev.drover.fencing.agent.FenceAgent.FenceAgentResult;
import dev.drover.fencing.agent.FenceAgentAction;
import dev.drover.fencing.agent.FenceAgentMetadata;
import dev.drover.fencing.agent.FenceAgentMetadataCache;
import dev.drover.fencing.device.DeviceRunner.DeviceQueues;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * Asks fencing devices whether a node's power is off.
 *
 * <p>A query counts towards {@code pcmk_action_limit}, because some devices accept only one
 * session. It is cancelled when another action needs its device, so it never delays fencing.
 */
final class PowerStatusQueries {
  /** The limit for one call, unless the device has a {@code pcmk_status_timeout}. */
  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  /** Fewer than the fence agents that run at a time, so that fencing always gets a process. */
  static final int MAX_QUERIES = 8;

  private record Query(String device, CompletableFuture<Boolean> isOff) {}

  private final FenceAgent fenceAgent;
  private final FenceAgentMetadataCache metadataCache;
  private final DeviceQueues deviceQueues;

  /** The queries that wait or run, newest first. */
  private final Deque<Query> queries = new ArrayDeque<>();

  PowerStatusQueries(
      FenceAgent fenceAgent, FenceAgentMetadataCache metadataCache, DeviceQueues deviceQueues) {
    this.fenceAgent = fenceAgent;
    this.metadataCache = metadataCache;
    this.deviceQueues = deviceQueues;
  }

  /** See {@link DeviceRunner#isPoweredOff}. */
  CompletableFuture<Boolean> isPoweredOff(List<FencingDevice> level, String node) {
    CompletableFuture<Boolean> hasPowerDevice = CompletableFuture.completedFuture(false);
    CompletableFuture<Boolean> areAllOff = CompletableFuture.completedFuture(true);
    for (FencingDevice device : level) {
      CompletableFuture<FenceAgentMetadata> metadata = metadataCache.metadata(device.agent());
      hasPowerDevice =
          hasPowerDevice.thenCombine(metadata, (found, agent) -> found || agent.cutsPower());
      areAllOff =
          areAllOff.thenCompose(
              areOff ->
                  metadata.thenCompose(
                      agent ->
                          areOff && agent.cutsPower()
                              ? areOutletsOff(device, node, agent)
                              : CompletableFuture.completedFuture(areOff)));
    }
    return hasPowerDevice
        .thenCombine(areAllOff, Boolean::logicalAnd)
        .exceptionally(failure -> false);
  }

  private CompletableFuture<Boolean> areOutletsOff(
      FencingDevice device, String node, FenceAgentMetadata metadata) {
    // Another action may switch something, and its exit code 2 may have another meaning.
    boolean hasStatus =
        metadata.supports(FenceAgentAction.STATUS)
            && !device.options().hasCustomName(FenceAgentAction.STATUS);
    Duration timeout = device.options().timeout(FenceAgentAction.STATUS, TIMEOUT);
    CompletableFuture<Boolean> areAllOff = CompletableFuture.completedFuture(hasStatus);
    for (FenceAgentCall call :
        FenceAgentCallBuilder.buildForEachOutlet(
            device, FenceAgentAction.STATUS, node, metadata, timeout)) {
      areAllOff =
          areAllOff.thenCompose(
              areOff -> areOff ? ask(device, call) : CompletableFuture.completedFuture(false));
    }
    return areAllOff;
  }

  private CompletableFuture<Boolean> ask(FencingDevice device, FenceAgentCall call) {
    Query query = new Query(device.id(), new CompletableFuture<>());
    if (!add(query)) {
      return CompletableFuture.completedFuture(false);
    }
    var unused =
        deviceQueues
            .acquire(device, call.timeout())
            .thenCompose(
                isAcquired ->
                    isAcquired
                        ? run(call, query.isOff())
                            .whenComplete((isOff, failure) -> deviceQueues.release(device))
                        : CompletableFuture.completedFuture(false))
            .whenComplete((isOff, failure) -> query.isOff().complete(false));
    return query.isOff();
  }

  /** Runs a call until it ends or the query is cancelled. */
  private CompletableFuture<Boolean> run(FenceAgentCall call, CompletableFuture<Boolean> isOff) {
    if (isOff.isDone()) {
      return isOff;
    }
    CompletableFuture<FenceAgentResult> running = fenceAgent.run(call);
    var unused = running.thenAccept(result -> isOff.complete(result.isStatusOff()));
    return isOff.whenComplete((answer, failure) -> running.cancel(false));
  }

  private synchronized boolean add(Query query) {
    queries.removeIf(earlier -> earlier.isOff().isDone());
    return queries.size() < MAX_QUERIES && queries.offerFirst(query);
  }

  /** Cancels the queries of a device, the waiting ones first, so that none of them starts. */
  void cancel(FencingDevice device) {
    List<Query> cancelled;
    synchronized (this) {
      cancelled = queries.stream().filter(query -> query.device().equals(device.id())).toList();
    }
    cancelled.forEach(query -> query.isOff().complete(false));
  }
}
