package dev.drover.fencing;

import dev.drover.devices.FenceAgentAction;
import dev.drover.devices.FencingDevice;
import dev.drover.devices.FencingTopology;
import dev.drover.executor.process.TaskTimer;
import dev.drover.fencing.FencingHistory.FencingHistoryEntry;
import dev.drover.fencing.FencingResult.Certainty;
import dev.drover.fencing.device.DeviceRunner;
import dev.drover.fencing.device.TargetCheck;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Carries out fencing requests with the configured devices.
 *
 * <p>If a node has fencing levels, they are tried until all devices of a level succeed. Otherwise
 * the devices that can fence the node are tried until one succeeds. Simultaneous requests for the
 * same node and action share one result. Each request ends, because the number of devices and of
 * attempts is limited, and each attempt has a timeout.
 */
public final class FencingExecutor {
  /**
   * The fencing devices and the topology that are currently configured.
   *
   * @param devices the devices that this node may use, in the order in which they are tried
   */
  public record FencingConfiguration(List<FencingDevice> devices, FencingTopology topology) {
    /** Finds a device by its name. */
    Optional<FencingDevice> findDevice(String id) {
      return devices.stream().filter(device -> device.id().equals(id)).findFirst();
    }
  }

  /** The reason why an outdated request has failed. */
  public static final String OUTDATED = "the daemon was paused, so the request may be outdated";

  /** The maximum number of requests at a time. */
  static final int MAX_REQUESTS = 200;

  private final String localNode;
  private final DeviceRunner runner;
  private final TargetCheck targetCheck;
  private final FencingHistory history;
  private final TaskTimer timer;
  private final RandomGenerator random;
  private final Map<RequestKey, RunningRequest> runningRequests = new LinkedHashMap<>();

  /**
   * The requests that were cancelled too late. No other one joins them, because the node may have
   * started again since the device acted.
   */
  private final Set<RunningRequest> abandonedRequests = new LinkedHashSet<>();

  private FencingConfiguration configuration =
      new FencingConfiguration(List.of(), FencingTopology.NONE);

  private record RequestKey(String node, FenceAgentAction action) {
    static RequestKey of(FencingRequest request) {
      return new RequestKey(request.node().toLowerCase(Locale.ROOT), request.action());
    }
  }

  private record RunningRequest(
      DeviceAttemptRunner attempts,
      long id,
      Duration startTime,
      CompletableFuture<FencingResult> result) {}

  /** Creates an executor without devices, see {@link #configure}. */
  public FencingExecutor(
      String localNode,
      DeviceRunner runner,
      TargetCheck targetCheck,
      FencingHistory history,
      TaskTimer timer,
      RandomGenerator random) {
    this.localNode = localNode;
    this.runner = runner;
    this.targetCheck = targetCheck;
    this.history = history;
    this.timer = timer;
    this.random = random;
  }

  /**
   * Uses another configuration for all new requests. Requests the metadata of the agents now,
   * because there may be less time when a node must be fenced.
   */
  public void configure(FencingConfiguration newConfiguration) {
    synchronized (this) {
      configuration = newConfiguration;
    }
    newConfiguration.devices().forEach(runner::metadata);
  }

  /**
   * Carries out a request, or joins an identical one. Returns at once. The future never fails, and
   * the caller may cancel it without affecting others.
   */
  public CompletableFuture<FencingResult> fence(FencingRequest request) {
    return fence(request, () -> false);
  }

  /**
   * Carries out a request like {@link #fence(FencingRequest)}, unless it is outdated by then.
   *
   * @param permit may delay or refuse each call of a device
   */
  public CompletableFuture<FencingResult> fence(FencingRequest request, CallPermit permit) {
    FencingProcedure procedure;
    RunningRequest runningRequest;
    synchronized (this) {
      RunningRequest identicalRequest = runningRequests.get(RequestKey.of(request));
      if (identicalRequest != null) {
        return identicalRequest.result().copy();
      }
      if (runningRequests.size() + abandonedRequests.size() >= MAX_REQUESTS) {
        return CompletableFuture.completedFuture(
            new FencingResult(
                Certainty.FAILED,
                List.of(),
                Duration.ZERO,
                MAX_REQUESTS + " requests are already running"));
      }
      DeviceAttemptRunner attempts =
          new DeviceAttemptRunner(request, permit, runner, timer, random);
      runningRequest =
          new RunningRequest(
              attempts, history.requestStarted(request), timer.now(), new CompletableFuture<>());
      procedure = new FencingProcedure(localNode, configuration, targetCheck, attempts);
      runningRequests.put(RequestKey.of(request), runningRequest);
    }
    CompletableFuture<FencingResult> result = runningRequest.result().copy();
    CompletableFuture.completedFuture(procedure)
        .thenCompose(FencingProcedure::execute)
        .whenComplete((certainty, failure) ->
            complete(runningRequest, createResult(runningRequest, certainty, failure)));
    return result;
  }

  /**
   * Checks whether a device may be able to fence a node. Returns false only if every device rules
   * it out. The future never fails.
   *
   * @param excludedDevices the devices that must not be used
   * @param timeout for a device that has no timeout of its own
   */
  public CompletableFuture<Boolean> hasDeviceFor(
      String node, Set<String> excludedDevices, Duration timeout) {
    FencingConfiguration currentConfiguration;
    synchronized (this) {
      currentConfiguration = configuration;
    }
    CompletableFuture<Boolean> hasDevice =
        CompletableFuture.completedFuture(
            !currentConfiguration.topology().levelsFor(node).isEmpty());
    for (FencingDevice device : FencingDevice.withoutObservers(currentConfiguration.devices())) {
      if (excludedDevices.contains(device.id())) {
        continue;
      }
      hasDevice =
          hasDevice.thenCombine(
              targetCheck.check(device, node, timeout),
              (hasEarlierDevice, checkResult) ->
                  hasEarlierDevice || checkResult.canFence() || !checkResult.isCertain());
    }
    return hasDevice;
  }

  /**
   * Checks whether there are devices that fence, and all of them cut power. The future never fails.
   */
  public CompletableFuture<Boolean> hasOnlyPowerDevices() {
    List<FencingDevice> devices;
    synchronized (this) {
      devices = FencingDevice.withoutObservers(configuration.devices());
    }
    CompletableFuture<Boolean> allCutPower = CompletableFuture.completedFuture(!devices.isEmpty());
    for (FencingDevice device : devices) {
      allCutPower =
          allCutPower.thenCombine(
              DeviceAttemptRunner.cutsPower(device, runner), Boolean::logicalAnd);
    }
    return allCutPower;
  }

  /**
   * Checks whether a node has a fencing level whose devices all cut its power, apart from those
   * that only observe. Without levels, one such device is enough. The future never fails.
   *
   * @param chosenLevels the levels that rules have chosen; null to use the configured ones
   * @param excludedDevices the devices that must not be used
   * @param timeout for a device that has no timeout of its own
   */
  public CompletableFuture<Boolean> canCutPower(
      String node,
      @Nullable List<List<String>> chosenLevels,
      Set<String> excludedDevices,
      Duration timeout) {
    FencingConfiguration current;
    synchronized (this) {
      current = configuration;
    }
    List<List<String>> levels =
        chosenLevels != null ? chosenLevels : current.topology().levelsFor(node);
    Map<String, CompletableFuture<Boolean>> lookups = new LinkedHashMap<>();
    current.devices().stream()
        .filter(device -> !excludedDevices.contains(device.id()))
        .forEach(device -> lookups.put(device.id(), suitsPowerLevel(device, node, timeout)));
    Predicate<String> suits = id -> lookups.containsKey(id) && lookups.get(id).join();
    Predicate<String> fences =
        id -> current.findDevice(id).filter(device -> !device.kind().onlyObserves()).isPresent();
    return CompletableFuture.allOf(lookups.values().toArray(CompletableFuture<?>[]::new))
        .thenApply(ended ->
            levels.isEmpty()
                ? lookups.keySet().stream().anyMatch(suits.and(fences))
                : levels.stream()
                    .anyMatch(level ->
                        level.stream().anyMatch(fences) && level.stream().allMatch(suits)));
  }

  private CompletableFuture<Boolean> suitsPowerLevel(
      FencingDevice device, String node, Duration timeout) {
    return runner
        .metadata(device)
        .thenCombine(
            targetCheck.check(device, node, timeout),
            (metadata, target) ->
                (device.kind().onlyObserves() || metadata.cutsPower(device.kind()))
                    && (target.canFence() || !target.isCertain()))
        .exceptionally(failure -> false);
  }

  /**
   * Records that a person has confirmed that a node is down. Requests to fence the node end with
   * {@link Certainty#CONFIRMED}.
   *
   * @param confirmedBy the name of the person
   */
  public FencingHistoryEntry confirm(String node, String confirmedBy) {
    List<RunningRequest> confirmedRequests = fencingRequestsFor(node);
    FencingHistoryEntry entry = history.nodeConfirmed(node, confirmedBy);
    confirmedRequests.forEach(runningRequest ->
        complete(
            runningRequest,
            createResult(
                runningRequest, Certainty.CONFIRMED, "confirmed by `" + confirmedBy + "`")));
    return entry;
  }

  /**
   * Cancels requests to fence a node that are still delayed, or wait for a busy device. They end
   * with {@link Certainty#FAILED}. Requests continue if a device was asked already, unless the call
   * can be interrupted.
   *
   * @param reason the reason of the result
   */
  public void cancelBeforeStart(String node, String reason) {
    for (RunningRequest runningRequest : fencingRequestsFor(node)) {
      if (runningRequest.attempts().cancelBeforeStart()) {
        complete(runningRequest, createResult(runningRequest, Certainty.FAILED, reason));
      } else {
        abandon(runningRequest);
      }
    }
  }

  /** Whether any request has not ended yet. */
  public synchronized boolean isFencing() {
    return !runningRequests.isEmpty() || !abandonedRequests.isEmpty();
  }

  private synchronized void abandon(RunningRequest runningRequest) {
    if (runningRequests.remove(
        RequestKey.of(runningRequest.attempts().request()), runningRequest)) {
      abandonedRequests.add(runningRequest);
    }
  }

  private synchronized List<RunningRequest> fencingRequestsFor(String node) {
    return Stream.concat(abandonedRequests.stream(), runningRequests.values().stream())
        .filter(running -> running.attempts().request().node().equalsIgnoreCase(node))
        .filter(running -> running.attempts().request().action().isFencing())
        .toList();
  }

  private void complete(RunningRequest runningRequest, FencingResult result) {
    synchronized (this) {
      if (!abandonedRequests.remove(runningRequest)
          && !runningRequests.remove(
              RequestKey.of(runningRequest.attempts().request()), runningRequest)) {
        return;
      }
      history.requestEnded(runningRequest.id(), result);
    }
    runningRequest.attempts().cancel();
    runningRequest.result().complete(result);
  }

  private FencingResult createResult(
      RunningRequest runningRequest, @Nullable Certainty certainty, @Nullable Throwable failure) {
    if (certainty == Certainty.SUCCEEDED || certainty == Certainty.ISOLATED) {
      return createResult(
          runningRequest,
          certainty,
          runningRequest.attempts().isDelayShortened()
              ? "the delay ended early, because the power was off"
              : "");
    }
    if (failure != null) {
      return createResult(runningRequest, Certainty.FAILED, DeviceRunner.describeFailure(failure));
    }
    if (runningRequest.attempts().wasOutdated()) {
      return createResult(runningRequest, Certainty.FAILED, OUTDATED);
    }
    String reasons = FencingResult.describeFailures(runningRequest.attempts().attempts());
    return createResult(
        runningRequest,
        Certainty.FAILED,
        reasons.isEmpty() ? "no fencing device is configured" : reasons);
  }

  private FencingResult createResult(
      RunningRequest runningRequest, Certainty certainty, String reason) {
    return new FencingResult(
        certainty,
        runningRequest.attempts().attempts(),
        timer.now().minus(runningRequest.startTime()),
        reason);
  }
}
