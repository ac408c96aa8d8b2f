package dev.drover.fencing;

import dev.drover.executor.process.TaskTimer;
import dev.drover.fencing.DeviceAttemptRunner.DeviceCapabilities;
import dev.drover.fencing.FencingResult.DeviceAttempt;
import dev.drover.fencing.agent.FenceAgent.FenceAgentResult;
import dev.drover.fencing.agent.FenceAgentAction;
import dev.drover.fencing.agent.FenceAgentMetadata;
import dev.drover.fencing.device.DeviceRunner;
import dev.drover.fencing.device.FencingDevice;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** Asks devices to carry out one fencing request, and records every attempt. */
final class DeviceAttemptRunner {
  /**
   * States whether a device cuts power, requires unfencing and can turn nodes on.
   *
   * @param cutsPower whether turning the device off and on reboots the node
   * @param requiresUnfencing whether {@code on} must be requested when the node joins, and not
   *     before
   * @param canTurnOn whether the device supports {@code on}
   */
  record DeviceCapabilities(boolean cutsPower, boolean requiresUnfencing, boolean canTurnOn) {
    /** Returns the capabilities of a device whose agent gives no metadata. */
    public static DeviceCapabilities unknown(FencingDevice device) {
      return new DeviceCapabilities(false, device.options().requiresUnfencing(), false);
    }

    /** Derives the capabilities from the agent's metadata. */
    public static DeviceCapabilities of(FencingDevice device, FenceAgentMetadata metadata) {
      boolean rebootTurnsOff =
          device
              .options()
              .actionName(FenceAgentAction.REBOOT)
              .equals(FenceAgentAction.OFF.apiName());
      return new DeviceCapabilities(
          metadata.cutsPower() && !rebootTurnsOff,
          metadata.requiresUnfencing() || device.options().requiresUnfencing(),
          metadata.supports(FenceAgentAction.ON) && !rebootTurnsOff);
    }
  }

  /**
   * Only detects that the node's kernel has crashed and that another kernel writes the memory dump.
   */
  private static final String KDUMP_AGENT = "fence_kdump";

  private final FencingRequest request;
  private final CallPermit permit;
  private final DeviceRunner runner;
  private final TaskTimer timer;
  private final RandomGenerator random;
  private final List<DeviceAttempt> attempts = new ArrayList<>();
  private boolean isDelayDone;
  private boolean isCancelled;
  private boolean hasStarted;
  private volatile boolean hasLevelStarted;
  private boolean wasOutdated;
  private volatile boolean isUnwanted;
  private volatile boolean isDelayShortened;
  private volatile List<FencingDevice> level = List.of();

  DeviceAttemptRunner(
      FencingRequest request,
      CallPermit permit,
      DeviceRunner runner,
      TaskTimer timer,
      RandomGenerator random) {
    this.request = request;
    this.permit = permit;
    this.runner = runner;
    this.timer = timer;
    this.random = random;
  }

  FencingRequest request() {
    return request;
  }

  /**
   * Sets the devices that are used together from now on.
   *
   * @return false if they must not be used, because the fencing is no longer wanted
   */
  boolean beginLevel(List<FencingDevice> devices) {
    level = devices;
    hasLevelStarted = false;
    if (isUnwanted && request.action().isFencing()) {
      devices.forEach(
          device -> recordSkipped(device.id(), request.action(), "the request was cancelled"));
      return false;
    }
    return true;
  }

  /** Skips all further devices, because the request has ended in another way. */
  synchronized void cancel() {
    isCancelled = true;
  }

  /**
   * Cancels the request if no device was asked yet. Otherwise the present level ends without
   * repeating a failed call, and no other one begins.
   *
   * @return false if a device was asked, because its effect is unknown
   */
  synchronized boolean cancelBeforeStart() {
    isUnwanted = true;
    isCancelled |= !hasStarted;
    return !hasStarted;
  }

  synchronized List<DeviceAttempt> attempts() {
    return List.copyOf(attempts);
  }

  /** Returns the metadata of a device's agent, or null after recording why there are none. */
  CompletableFuture<@Nullable FenceAgentMetadata> metadata(
      FencingDevice device, FenceAgentAction action) {
    return runner
        .metadata(device)
        .<@Nullable FenceAgentMetadata>thenApply(metadata -> metadata)
        .exceptionally(
            failure -> {
              recordSkipped(device.id(), action, DeviceRunner.describeFailure(failure));
              return null;
            });
  }

  /** Returns the capabilities that the device's agent declares. The future never fails. */
  CompletableFuture<DeviceCapabilities> capabilities(FencingDevice device) {
    return runner
        .metadata(device)
        .thenApply(metadata -> DeviceCapabilities.of(device, metadata))
        .exceptionally(failure -> DeviceCapabilities.unknown(device));
  }

  /**
   * Checks whether nothing continues to run on a node that this device has fenced. Returns false if
   * this is unknown.
   */
  CompletableFuture<Boolean> cutsPower(FencingDevice device) {
    return cutsPower(device, runner);
  }

  static CompletableFuture<Boolean> cutsPower(FencingDevice device, DeviceRunner runner) {
    if (device.agent().equals(KDUMP_AGENT)) {
      return CompletableFuture.completedFuture(true);
    }
    return runner
        .metadata(device)
        .thenApply(FenceAgentMetadata::cutsPower)
        .exceptionally(failure -> false);
  }

  /** Asks a device for an action. Returns true if it succeeds. */
  CompletableFuture<Boolean> runDevice(FencingDevice device, FenceAgentAction action) {
    Duration startTime = timer.now();
    return delayDevice(device, action)
        .thenCompose(
            mayContinue -> {
              if (!mayContinue) {
                recordSkipped(device.id(), action, "the request was cancelled");
                return CompletableFuture.completedFuture(false);
              }
              return runner
                  .run(
                      device,
                      action,
                      request.node(),
                      request.timeout(),
                      () -> permitCall(action),
                      () -> !(isUnwanted && action.isFencing()) && permitCall(action))
                  .thenApply(result -> recordResult(device, action, result, startTime));
            });
  }

  private boolean recordResult(
      FencingDevice device, FenceAgentAction action, FenceAgentResult result, Duration startTime) {
    DeviceAttempt.Status status =
        result.hasSucceeded() ? DeviceAttempt.Status.SUCCEEDED : DeviceAttempt.Status.FAILED;
    Duration duration = timer.now().minus(startTime);
    add(new DeviceAttempt(device.id(), action, status, result.reason(), duration));
    return result.hasSucceeded();
  }

  /** Records why a device is not asked. */
  void recordSkipped(String device, FenceAgentAction action, String reason) {
    add(new DeviceAttempt(device, action, DeviceAttempt.Status.SKIPPED, reason, Duration.ZERO));
  }

  private synchronized void add(DeviceAttempt attempt) {
    attempts.add(attempt);
  }

  /**
   * Waits before the first device, so that only one of two nodes fences the other, and before a
   * further one after a pause of the daemon. Returns false if the request was cancelled meanwhile.
   */
  private CompletableFuture<Boolean> delayDevice(FencingDevice device, FenceAgentAction action) {
    if (!action.isFencing()) {
      return CompletableFuture.completedFuture(isWanted());
    }
    boolean isFirst = beginDelay();
    Duration deviceDelay =
        isFirst ? device.options().delay().delayFor(request.node(), random) : Duration.ZERO;
    Duration delay = isFirst ? request.delay().plus(deviceDelay) : permit.timeToCatchUp();
    if (delay.isZero()) {
      return CompletableFuture.completedFuture(isWanted());
    }
    CompletableFuture<Boolean> delayEnded = new CompletableFuture<>();
    Runnable endDelay = () -> delayEnded.complete(isWanted());
    timer.schedule(delay, endDelay);
    if (isFirst && !request.skippableDelay().isZero()) {
      watchPower(() -> timer.schedule(deviceDelay, endDelay));
    }
    return delayEnded;
  }

  /** Runs a task if the node is reported off during the skippable part of the delay. */
  private void watchPower(Runnable skipRest) {
    Duration end = timer.now().plus(request.delay());
    new PowerOffWatch(
            timer,
            () -> runner.isPoweredOff(level, request.node()),
            () -> isWaiting() && timer.now().compareTo(end) < 0,
            () -> {
              isDelayShortened = true;
              skipRest.run();
            })
        .askAfter(request.delay().minus(request.skippableDelay()));
  }

  /** Returns whether a part of the delay was skipped, because the node was reported off. */
  boolean isDelayShortened() {
    return isDelayShortened;
  }

  private synchronized boolean isWaiting() {
    return !isCancelled && !hasStarted;
  }

  private synchronized boolean isWanted() {
    return !isCancelled;
  }

  /** Returns whether a call of a device was refused, because the request was outdated. */
  synchronized boolean wasOutdated() {
    return wasOutdated;
  }

  /**
   * Decides just before each call of a device whether it is made. A node that this request has
   * turned off is turned on again even if the request is outdated.
   */
  private synchronized boolean permitCall(FenceAgentAction action) {
    if (isUnwanted && action.isFencing() && !hasLevelStarted) {
      return false;
    }
    if (!isCancelled && (action.isFencing() || !hasStarted) && permit.isOutdated()) {
      wasOutdated = true;
      isCancelled = true;
    }
    hasStarted |= !isCancelled;
    hasLevelStarted = true;
    return !isCancelled;
  }

  /** Returns true only the first time, because a request is delayed once. */
  private synchronized boolean beginDelay() {
    boolean isFirst = !isDelayDone;
    isDelayDone = true;
    return isFirst;
  }
}
