package dev.drover.fencing;

import dev.drover.devices.FenceAgentAction;
import dev.drover.devices.FencingDevice;
import dev.drover.fencing.DeviceAttemptRunner.DeviceCapabilities;
import dev.drover.fencing.FencingExecutor.FencingConfiguration;
import dev.drover.fencing.FencingResult.Certainty;
import dev.drover.fencing.agent.FenceAgentMetadata;
import dev.drover.fencing.device.TargetCheck;
import dev.drover.fencing.device.TargetCheck.CheckResult;
import dev.drover.model.fact.FenceAgentKind;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Stream;

/** Tries fencing levels and devices in order until a request succeeds or none is left. */
final class FencingProcedure {
  private static final String ONLY_OBSERVES =
      "it only observes, and shares no level with a device that fences";

  private final String localNode;
  private final FencingConfiguration configuration;
  private final TargetCheck targetCheck;
  private final DeviceAttemptRunner attempts;
  private final FencingRequest request;

  /** Each device is checked once, because that may need a call of its agent. */
  private final Map<FencingDevice, CompletableFuture<CheckResult>> checks =
      new ConcurrentHashMap<>();

  /** The devices that are being asked, or those that succeeded. */
  private volatile List<FencingDevice> usedDevices = List.of();

  private record CheckedDevice(FencingDevice device, CompletableFuture<CheckResult> checkResult) {}

  FencingProcedure(
      String localNode,
      FencingConfiguration configuration,
      TargetCheck targetCheck,
      DeviceAttemptRunner attempts) {
    this.localNode = localNode;
    this.configuration = configuration;
    this.targetCheck = targetCheck;
    this.attempts = attempts;
    this.request = attempts.request();
  }

  /** Carries out the request. */
  CompletableFuture<Certainty> execute() {
    return runDevices()
        .thenCompose(succeeded ->
            succeeded ? findCertainty() : CompletableFuture.completedFuture(Certainty.FAILED));
  }

  private CompletableFuture<Certainty> findCertainty() {
    if (!request.action().isFencing()) {
      return CompletableFuture.completedFuture(Certainty.SUCCEEDED);
    }
    List<FencingDevice> used = FencingDevice.withoutObservers(usedDevices);
    // A device for the storage takes nothing away from those that have cut the power.
    List<FencingDevice> switches =
        used.stream().filter(device -> device.kind() != FenceAgentKind.ISOLATION).toList();
    return allSucceed(switches.isEmpty() ? used : switches, attempts::cutsPower)
        .thenApply(cutPower -> cutPower ? Certainty.SUCCEEDED : Certainty.ISOLATED);
  }

  private CompletableFuture<Boolean> runDevices() {
    return request.action() == FenceAgentAction.ON
        ? findUnfencingDevices().thenCompose(this::unfence)
        : tryLevelsOrDevices();
  }

  /** Other devices are used only if it is certain that none of these isolates the node. */
  private CompletableFuture<Boolean> unfence(List<CheckedDevice> candidates) {
    List<FencingDevice> devices =
        candidates.stream()
            .filter(each -> each.checkResult().join().canFence())
            .map(CheckedDevice::device)
            .toList();
    if (!devices.isEmpty()) {
      return allSucceed(devices, this::runDevice);
    }
    return candidates.stream().allMatch(each -> each.checkResult().join().isCertain())
        ? tryLevelsOrDevices()
        : anySucceeds(candidates, this::canFence);
  }

  private CompletableFuture<Boolean> tryLevelsOrDevices() {
    List<List<String>> levels =
        Objects.requireNonNullElseGet(
            request.levels(), () -> configuration.topology().levelsFor(request.node()));
    levels.forEach(this::expect);
    return levels.isEmpty() ? tryDevices() : anySucceeds(levels, this::tryLevel);
  }

  private void expect(List<String> level) {
    List<FencingDevice> devices =
        level.stream().flatMap(id -> configuration.findDevice(id).stream()).toList();
    if (attempts.hasGate() && devices.size() == level.size()) {
      expectIfAllCanFence(checkDevices(devices));
    }
  }

  private void expectIfAllCanFence(List<CheckedDevice> level) {
    var unused =
        allSucceed(level, each -> each.checkResult().thenApply(CheckResult::canFence))
            .thenAccept(canAllFence -> {
              if (canAllFence) {
                attempts.expectLevel(level.stream().map(CheckedDevice::device).toList());
              }
            });
  }

  private CompletableFuture<Boolean> tryLevel(List<String> level) {
    List<FencingDevice> devices = new ArrayList<>();
    for (String id : level) {
      configuration
          .findDevice(id)
          .ifPresentOrElse(
              devices::add,
              () ->
                  attempts.recordSkipped(
                      id, request.action(), "this node has no fencing device of that name"));
    }
    if (devices.isEmpty() || devices.size() < level.size()) {
      return CompletableFuture.completedFuture(false);
    }
    // No device of the level is used if one of them cannot fence the node.
    return allSucceed(checkDevices(devices), this::canFence)
        .thenCompose(canAllFence ->
            canAllFence ? runTogether(devices) : CompletableFuture.completedFuture(false));
  }

  private CompletableFuture<Boolean> runTogether(List<FencingDevice> devices) {
    // Every fencing passes here, whichever levels the configuration or the rules have chosen.
    if (request.action().isFencing() && FencingDevice.withoutObservers(devices).isEmpty()) {
      devices.forEach(
          device -> attempts.recordSkipped(device.id(), request.action(), ONLY_OBSERVES));
      return CompletableFuture.completedFuture(false);
    }
    usedDevices = devices;
    if (!attempts.beginLevel(devices)) {
      return CompletableFuture.completedFuture(false);
    }
    // The node has several power supplies or storage paths, so all must be off at the same time.
    CompletableFuture<Boolean> result =
        request.action() == FenceAgentAction.REBOOT && devices.size() > 1
            ? new PowerCycle(attempts).run(devices)
            : allSucceed(devices, this::runSingleDevice);
    return result.whenComplete(
        (hasSucceeded, failure) -> attempts.endLevel(failure == null && hasSucceeded));
  }

  private CompletableFuture<Boolean> tryDevices() {
    List<CheckedDevice> candidates = checkDevices(configuration.devices());
    FencingDevice.withoutObservers(configuration.devices())
        .forEach(device -> expect(List.of(device.id())));
    return anySucceeds(
        candidates,
        candidate ->
            canFence(candidate)
                .thenCompose(canFence ->
                    canFence
                        ? runTogether(List.of(candidate.device()))
                        : CompletableFuture.completedFuture(false)));
  }

  private CompletableFuture<Boolean> runSingleDevice(FencingDevice device) {
    if (request.action() != FenceAgentAction.REBOOT
        || device.options().hasCustomName(FenceAgentAction.REBOOT)) {
      return runDevice(device);
    }
    return attempts
        .metadata(device, request.action())
        .thenCompose(metadata -> {
          if (metadata == null) {
            return CompletableFuture.completedFuture(false);
          }
          return metadata.supports(FenceAgentAction.REBOOT) && !splitsReboot(device, metadata)
              ? runDevice(device)
              : new PowerCycle(attempts).run(List.of(device));
        });
  }

  /** A slot is too short for a whole reboot. */
  private boolean splitsReboot(FencingDevice device, FenceAgentMetadata metadata) {
    return attempts.hasGate()
        && metadata.cutsPower(device.kind())
        && !DeviceCapabilities.of(device, metadata).requiresUnfencing()
        && Stream.of(FenceAgentAction.OFF, FenceAgentAction.ON)
            .allMatch(part -> metadata.supports(part) && !device.options().hasCustomName(part));
  }

  private CompletableFuture<Boolean> runDevice(FencingDevice device) {
    if (request.action() != FenceAgentAction.ON || request.node().equalsIgnoreCase(localNode)) {
      return attempts.runDevice(device, request.action());
    }
    return attempts
        .metadata(device, request.action())
        .thenCompose(metadata -> {
          if (metadata != null && !metadata.unfencesOwnMachine()) {
            return attempts.runDevice(device, request.action());
          }
          if (metadata != null) {
            attempts.recordSkipped(
                device.id(),
                request.action(),
                "its agent unfences only the machine that runs it, so %s must be a reachable member"
                    .formatted(request.node()));
          }
          return CompletableFuture.completedFuture(false);
        });
  }

  /** Checks all devices at the same time, so that the delays of slow ones do not add up. */
  private List<CheckedDevice> checkDevices(List<FencingDevice> devices) {
    return devices.stream()
        .map(device -> new CheckedDevice(device, checks.computeIfAbsent(device, this::check)))
        .toList();
  }

  private CompletableFuture<CheckResult> check(FencingDevice device) {
    return request.excludedDevices().contains(device.id())
        ? CompletableFuture.completedFuture(CheckResult.EXCLUDED)
        : targetCheck.check(device, request.node(), request.timeout());
  }

  private CompletableFuture<Boolean> canFence(CheckedDevice candidate) {
    return candidate
        .checkResult()
        .thenApply(checkResult -> {
          if (!checkResult.canFence()) {
            attempts.recordSkipped(candidate.device().id(), request.action(), checkResult.reason());
          }
          return checkResult.canFence();
        });
  }

  /**
   * Returns the devices that isolate nodes until they are unfenced, with their completed checks.
   */
  private CompletableFuture<List<CheckedDevice>> findUnfencingDevices() {
    CompletableFuture<List<CheckedDevice>> found = CompletableFuture.completedFuture(List.of());
    for (CheckedDevice candidate : checkDevices(configuration.devices())) {
      found =
          found.thenCombine(
              requiresUnfencing(candidate),
              (before, isUnfencing) ->
                  isUnfencing
                      ? Stream.concat(before.stream(), Stream.of(candidate)).toList()
                      : before);
    }
    return found;
  }

  private CompletableFuture<Boolean> requiresUnfencing(CheckedDevice candidate) {
    return attempts
        .capabilities(candidate.device())
        .thenCombine(
            candidate.checkResult(),
            (capabilities, checkResult) -> capabilities.requiresUnfencing());
  }

  /**
   * Reboots a node by turning all its devices off and then on.
   *
   * <p>The node is fenced when all devices are off. A failure to turn them on again is recorded,
   * but has no effect on the result. They are turned on only if one of them cuts power. Otherwise,
   * the node would still run, and would regain access to its storage.
   */
  private static final class PowerCycle {
    private final DeviceAttemptRunner attempts;

    private record DeviceWithCapabilities(FencingDevice device, DeviceCapabilities capabilities) {}

    PowerCycle(DeviceAttemptRunner attempts) {
      this.attempts = attempts;
    }

    /** Fences the node. Returns true if all devices are off. */
    CompletableFuture<Boolean> run(List<FencingDevice> devices) {
      return allSucceed(devices, device -> attempts.runDevice(device, FenceAgentAction.OFF))
          .thenCompose(areAllOff ->
              areAllOff
                  ? loadCapabilities(devices).thenCompose(this::turnOn)
                  : CompletableFuture.completedFuture(false));
    }

    private CompletableFuture<Boolean> turnOn(List<DeviceWithCapabilities> devices) {
      if (devices.stream().noneMatch(each -> each.capabilities().cutsPower())) {
        return CompletableFuture.completedFuture(true);
      }
      List<FencingDevice> devicesToTurnOn =
          devices.stream()
              .filter(each ->
                  each.capabilities().canTurnOn() && !each.capabilities().requiresUnfencing())
              .map(DeviceWithCapabilities::device)
              .toList();
      if (attempts.hasGate()) {
        attempts.turnOnAfterwards(devicesToTurnOn);
        return CompletableFuture.completedFuture(true);
      }
      return allSucceed(
          devicesToTurnOn,
          device -> attempts.runDevice(device, FenceAgentAction.ON).thenApply(ignored -> true));
    }

    private CompletableFuture<List<DeviceWithCapabilities>> loadCapabilities(
        List<FencingDevice> devices) {
      CompletableFuture<List<DeviceWithCapabilities>> result =
          CompletableFuture.completedFuture(List.of());
      for (FencingDevice device : devices) {
        result =
            result.thenCombine(
                attempts.capabilities(device),
                (loaded, capabilities) -> {
                  List<DeviceWithCapabilities> extended = new ArrayList<>(loaded);
                  extended.add(new DeviceWithCapabilities(device, capabilities));
                  return extended;
                });
      }
      return result;
    }
  }

  /** Runs a step for each item until one succeeds. Returns false if none does. */
  private static <T> CompletableFuture<Boolean> anySucceeds(
      List<T> items, Function<T, CompletableFuture<Boolean>> step) {
    return runUntil(true, items.iterator(), step);
  }

  /** Runs a step for each item until one fails. Returns true if none does. */
  private static <T> CompletableFuture<Boolean> allSucceed(
      List<T> items, Function<T, CompletableFuture<Boolean>> step) {
    return runUntil(false, items.iterator(), step);
  }

  private static <T> CompletableFuture<Boolean> runUntil(
      boolean stopAt, Iterator<T> remaining, Function<T, CompletableFuture<Boolean>> step) {
    if (!remaining.hasNext()) {
      return CompletableFuture.completedFuture(!stopAt);
    }
    return step.apply(remaining.next())
        .thenCompose(succeeded ->
            succeeded == stopAt
                ? CompletableFuture.completedFuture(stopAt)
                : runUntil(stopAt, remaining, step));
  }
}
