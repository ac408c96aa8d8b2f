package dev.drover.fencing;

import dev.drover.devices.FenceAgentAction;
import dev.drover.devices.FencingDevice;
import dev.drover.executor.process.TaskTimer;
import dev.drover.fencing.DeviceAttemptRunner.DeviceCapabilities;
import dev.drover.fencing.FencingResult.DeviceAttempt;
import dev.drover.fencing.agent.FenceAgent.FenceAgentResult;
import dev.drover.fencing.agent.FenceAgentMetadata;
import dev.drover.fencing.device.DeviceRunner;
import dev.drover.model.fact.FenceAgentKind;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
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
          metadata.cutsPower(device.kind()) && !rebootTurnsOff,
          metadata.requiresUnfencing() || device.options().requiresUnfencing(),
          metadata.supports(FenceAgentAction.ON) && !rebootTurnsOff);
    }
  }

  private static final String SLOT_ENDED = "it has not finished within this member's slot";

  private final FencingRequest request;
  private final CallPermit permit;
  private final DeviceRunner runner;
  private final TaskTimer timer;
  private final RandomGenerator random;
  private final List<DeviceAttempt> attempts = new ArrayList<>();
  private final CompletableFuture<Void> cancellation = new CompletableFuture<>();
  private boolean isDelayDone;
  private boolean isCancelled;
  private boolean hasStarted;
  private volatile boolean hasLevelStarted;
  private boolean wasOutdated;
  private boolean isAfterUngatedLevel;
  private volatile boolean isUnwanted;
  private volatile boolean isDelayShortened;
  private volatile List<FencingDevice> level = List.of();

  /** Null unless the present level has passed the gate. */
  private volatile LevelGate.@Nullable Admission admission;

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
    admission = null;
    if (isUnwanted && request.action().isFencing()) {
      devices.forEach(
          device -> recordSkipped(device.id(), request.action(), "the request was cancelled"));
      return false;
    }
    return true;
  }

  /** Whether a gate admits the levels, so that a reboot is done once the power is off. */
  boolean hasGate() {
    return permit.gate().isPresent();
  }

  /**
   * Tells the gate of a level that may be needed later. While the partner waits for a crash dump,
   * it cannot use its slot, so the time before the following levels does not count.
   */
  synchronized void expectLevel(List<FencingDevice> devices) {
    isAfterUngatedLevel |= gateOf(devices).isEmpty();
    if (!isAfterUngatedLevel) {
      permit.gate().orElseThrow().expect(devices);
    }
  }

  /** Waiting for a crash dump harms nobody, and takes longer than a slot. */
  private Optional<LevelGate> gateOf(List<FencingDevice> devices) {
    boolean isHarmless =
        FencingDevice.withoutObservers(devices).stream()
            .allMatch(device -> device.kind() == FenceAgentKind.CRASH_DUMP);
    return isHarmless ? Optional.empty() : permit.gate();
  }

  /** Handles that the present level has fenced the node, or has failed. */
  void endLevel(boolean hasSucceeded) {
    if (admission != null) {
      permit.gate().orElseThrow().levelEnded(hasSucceeded);
    }
  }

  /** Turns devices on after the request has ended, one after the other. */
  void turnOnAfterwards(List<FencingDevice> devices) {
    CompletableFuture<Void> previous = CompletableFuture.completedFuture(null);
    for (FencingDevice device : devices) {
      previous = previous.thenCompose(ended -> turnOn(device));
    }
    var unused = previous;
  }

  private CompletableFuture<Void> turnOn(FencingDevice device) {
    return runner
        .run(device, FenceAgentAction.ON, request.node(), timeoutOf(device))
        .thenAccept(result -> {
          if (!result.hasSucceeded()) {
            String reason = "`%s`: %s".formatted(device.id(), result.reason());
            permit.gate().orElseThrow().turningOnFailed(reason);
          }
        });
  }

  /** The parts of a reboot that a gate has split keep its timeout, unless they have their own. */
  private Duration timeoutOf(FencingDevice device) {
    return hasGate()
        ? device.options().timeout(request.action(), request.timeout())
        : request.timeout();
  }

  /** Skips all further devices, because the request has ended in another way. */
  synchronized void cancel() {
    isCancelled = true;
  }

  /**
   * Cancels the request if no device was asked yet. Otherwise the present level ends without
   * repeating a failed call, and no other one begins. Some calls are {@linkplain #interruptionOf
   * interrupted}.
   *
   * @return false if a device was asked, because its effect is unknown
   */
  boolean cancelBeforeStart() {
    boolean isInTime;
    synchronized (this) {
      isUnwanted = true;
      isInTime = !hasStarted;
      isCancelled |= isInTime;
    }
    cancellation.complete(null);
    return isInTime;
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
        .exceptionally(failure -> {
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
    if (device.kind() == FenceAgentKind.CRASH_DUMP) {
      return CompletableFuture.completedFuture(true);
    }
    return runner
        .metadata(device)
        .thenApply(metadata -> metadata.cutsPower(device.kind()))
        .exceptionally(failure -> false);
  }

  /** Asks a device for an action. Returns true if it succeeds. */
  CompletableFuture<Boolean> runDevice(FencingDevice device, FenceAgentAction action) {
    Duration startTime = timer.now();
    boolean hasDelays = permit.gate().filter(LevelGate::replacesDelays).isEmpty();
    CompletableFuture<Optional<String>> delay =
        hasDelays
            ? delayDevice(device, action)
            : CompletableFuture.completedFuture(findObstacle(null));
    FencingDevice called = hasGate() ? device.withoutDelayOfAgent() : device;
    return delay
        .thenCompose(obstacle ->
            obstacle.isEmpty() ? passGate() : CompletableFuture.completedFuture(obstacle))
        .thenCompose(obstacle -> {
          if (obstacle.isPresent()) {
            recordSkipped(device.id(), action, obstacle.get());
            return CompletableFuture.completedFuture(false);
          }
          DeviceRunner.Control control =
              new DeviceRunner.Control(
                  () -> permitCall(action),
                  () -> !(isUnwanted && action.isFencing()) && permitCall(action),
                  interruptionOf(device, action).acceptEither(deadline(), either -> {}));
          return runner
              .run(called, action, request.node(), timeoutOf(device), control)
              .thenApply(result -> recordResult(device, action, result, startTime));
        });
  }

  /** Waits before the first device of a level. Returns why it must not be called, if so. */
  private CompletableFuture<Optional<String>> passGate() {
    LevelGate gate = gateOf(level).orElse(null);
    if (gate == null || admission != null) {
      return CompletableFuture.completedFuture(
          deadline().isDone() ? Optional.of(SLOT_ENDED) : Optional.empty());
    }
    return gate.admit(level)
        .applyToEither(
            lateCancellation(),
            answer -> {
              if (answer.refusal() != null) {
                return Optional.of(answer.refusal());
              }
              admission = answer;
              isDelayShortened = answer.isEarly();
              return findObstacle(null);
            });
  }

  /** A request that has called no device yet is ended by whoever cancels it. */
  private synchronized CompletableFuture<LevelGate.Admission> lateCancellation() {
    return hasStarted
        ? cancellation.thenApply(late -> LevelGate.Admission.refused("the request was cancelled"))
        : new CompletableFuture<>();
  }

  private CompletableFuture<Void> deadline() {
    LevelGate.Admission current = admission;
    return current == null ? new CompletableFuture<>() : current.deadline();
  }

  /**
   * Returns when a running call is to be killed. A member that reaches no other one cancels a
   * request when the node is back. The call then counts as failed, although it may have acted. That
   * is harmless only if the device alone cuts the node's power: the node is then lost again.
   */
  private CompletableFuture<Void> interruptionOf(FencingDevice device, FenceAgentAction action) {
    CompletableFuture<Void> never = new CompletableFuture<>();
    if (!action.isFencing() || level.size() != 1 || permit.reconnectTime().isZero()) {
      return never;
    }
    return cutsPower(device).thenCompose(cutsPower -> cutsPower ? cancellation : never);
  }

  private boolean recordResult(
      FencingDevice device, FenceAgentAction action, FenceAgentResult result, Duration startTime) {
    DeviceAttempt.Status status =
        result.hasSucceeded() ? DeviceAttempt.Status.SUCCEEDED : DeviceAttempt.Status.FAILED;
    Duration duration = timer.now().minus(startTime);
    boolean wasKilled = !result.hasSucceeded() && deadline().isDone();
    String reason = wasKilled ? SLOT_ENDED + "; the device may have acted" : result.reason();
    add(new DeviceAttempt(device.id(), action, status, reason, duration));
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
   * further one after a pause of the daemon. Returns why the device must not be called, if so.
   */
  private CompletableFuture<Optional<String>> delayDevice(
      FencingDevice device, FenceAgentAction action) {
    if (!action.isFencing()) {
      return CompletableFuture.completedFuture(findObstacle(null));
    }
    FencingDelay.Parts parts =
        beginDelay()
            ? new FencingDelay.Parts(
                request.delay().minus(request.skippableDelay()),
                request.skippableDelay(),
                device.options().delay().delayFor(request.node(), random))
            : new FencingDelay.Parts(permit.timeToCatchUp(), Duration.ZERO, Duration.ZERO);
    Duration reconnectTime = hasLevelStarted ? Duration.ZERO : permit.reconnectTime();
    return new FencingDelay(
            timer,
            runner.queries(),
            level,
            request,
            parts,
            reconnectTime,
            permit.hasHeadStart(),
            this::isWaiting)
        .start()
        .thenApply(outcome -> {
          if (outcome.isShortened()) {
            isDelayShortened = true;
          }
          return findObstacle(outcome.silence());
        });
  }

  private synchronized Optional<String> findObstacle(@Nullable String silence) {
    return isCancelled
        ? Optional.of("the request was cancelled")
        : Optional.ofNullable(silence).map(reason -> "the device failed a query: " + reason);
  }

  /** Returns whether a part of the delay was skipped, because the node was reported off. */
  boolean isDelayShortened() {
    return isDelayShortened;
  }

  private synchronized boolean isWaiting() {
    return !isCancelled && !isUnwanted;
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
