package dev.drover.simulator.fencing;

import dev.drover.devices.FenceAgentAction;
import dev.drover.devices.FencingDevice;
import dev.drover.devices.FencingDeviceReader.ParsedDevice;
import dev.drover.executor.process.ProgramRunner.ProgramResult.EndKind;
import dev.drover.executor.process.TaskTimer;
import dev.drover.fencing.CallPermit;
import dev.drover.fencing.FencingExecutor;
import dev.drover.fencing.FencingExecutor.FencingConfiguration;
import dev.drover.fencing.FencingHistory;
import dev.drover.fencing.FencingRequest;
import dev.drover.fencing.FencingResult;
import dev.drover.fencing.agent.FenceAgent;
import dev.drover.fencing.agent.FenceAgent.FenceAgentCall;
import dev.drover.fencing.agent.FenceAgent.FenceAgentResult;
import dev.drover.fencing.agent.FenceAgentMetadataCache;
import dev.drover.fencing.device.DeviceRunner;
import dev.drover.fencing.device.TargetCheck;
import dev.drover.fencing.slots.SlotTerms;
import dev.drover.format.xml.AgentMetadata;
import dev.drover.format.xml.AgentMetadata.Action;
import dev.drover.model.config.FencingTargetOptions;
import dev.drover.model.status.ClusterState;
import dev.drover.scheduler.facts.FencingTopologyBuilder;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Carries out one fencing request in advance, in a time of its own. A scenario needs its duration
 * when it starts, to place events halfway through it.
 */
public final class SimulatedDevices implements FenceAgent, TaskTimer {
  /** How long a device takes to switch. */
  public static final Duration SWITCH_DURATION = Duration.ofSeconds(2);

  private static final Duration FAILURE_DURATION = Duration.ofMillis(500);
  private static final int STATUS_OFF = 2;

  /** Lists how a device responds. */
  public enum Health {
    WORKS,
    FAILS,
    HANGS
  }

  private final NavigableMap<Duration, List<Runnable>> tasks = new TreeMap<>();
  private final Map<String, FencingDevice> devices = new HashMap<>();
  private final FencingRequest request;
  private final Function<String, Health> health;
  private final boolean hasPower;
  private @Nullable SimulatedSlots slots;
  private Duration now = Duration.ZERO;
  private @Nullable Duration waited;
  private @Nullable Duration switchedAfter;

  /**
   * Creates the devices for a request.
   *
   * @param health how each device responds, by its name
   * @param hasPower whether the target is on
   */
  public SimulatedDevices(
      FencingRequest request, Function<String, Health> health, boolean hasPower) {
    this.request = request;
    this.health = health;
    this.hasPower = hasPower;
  }

  /**
   * Lets the request wait for a slot, in place of its delays.
   *
   * @param timeMs the time of the request, as the timetable counts
   */
  public void useSlots(SlotTerms terms, long timeMs) {
    slots = new SimulatedSlots(terms, timeMs, this);
  }

  /**
   * Carries out the request with the shortest of all random delays.
   *
   * @return empty if no device is configured for the target
   */
  public Optional<FencingResult> fence(ClusterState state, Instant time) {
    List<FencingDevice> renamed = new ArrayList<>();
    for (ParsedDevice parsed :
        FencingTopologyBuilder.devices(state.configuration(), time).toList()) {
      FencingDevice device = parsed.device();
      devices.put(device.id(), device);
      // A call names only its agent, so each device gets one of its own name.
      renamed.add(
          new FencingDevice(device.id(), device.id(), Map.of(), device.options(), device.kind()));
    }
    var metadata = new FenceAgentMetadataCache(this, (device, text) -> metadata(device, state));
    var runner = new DeviceRunner(this, metadata, this);
    var history = new FencingHistory(1, () -> time);
    var check = new TargetCheck(runner, this);
    var executor =
        new FencingExecutor(request.requestedBy(), runner, check, history, this, () -> 0);
    executor.configure(
        new FencingConfiguration(renamed, FencingTopologyBuilder.build(state, time)));
    boolean hasDevice =
        request.levels() != null
            ? !request.levels().isEmpty()
            : await(
                executor.hasDeviceFor(
                    request.node(), request.excludedDevices(), request.timeout()));
    CallPermit permit =
        slots == null ? () -> false : slots.permit(request.node(), runner.queries());
    return hasDevice ? Optional.of(await(executor.fence(request, permit))) : Optional.empty();
  }

  private <T> T await(CompletableFuture<T> result) {
    while (!result.isDone()) {
      now = tasks.firstKey();
      tasks.pollFirstEntry().getValue().forEach(Runnable::run);
    }
    return result.join();
  }

  private static AgentMetadata metadata(String device, ClusterState state) {
    boolean isolates =
        FencingTargetOptions.providingUnfencing(state.configuration()).stream()
            .anyMatch(each -> each.id().equals(device));
    Map<String, String> flags = Map.of("automatic", Boolean.toString(isolates));
    List<Action> actions =
        Stream.of("on", "off", "reboot", "status", FenceAgentAction.MONITOR.apiName())
            .map(name -> new Action(name, flags))
            .toList();
    return new AgentMetadata("", "", "", List.of(), actions);
  }

  @Override
  public CompletableFuture<FenceAgentResult> run(FenceAgentCall call) {
    FencingDevice device = Objects.requireNonNull(devices.get(call.agent()));
    Predicate<FenceAgentAction> is =
        each -> call.actionName().equals(device.options().actionName(each));
    if (is.test(FenceAgentAction.METADATA)) {
      // A node runs no program with a slash in its name, such as a plugin of cluster-glue.
      return exit(Duration.ZERO, device.agent().contains("/") ? 1 : 0, "");
    }
    Health state = health.apply(device.id());
    if (Stream.of(FenceAgentAction.LIST, FenceAgentAction.STATUS, FenceAgentAction.MONITOR)
        .noneMatch(is)) {
      noteSwitch(device, state);
    }
    if (state != Health.WORKS) {
      return exit(state == Health.HANGS ? call.timeout() : FAILURE_DURATION, 1, "");
    } else if (is.test(FenceAgentAction.LIST)) {
      return exit(Duration.ZERO, 0, device.options().hosts().portFor(request.node()));
    } else if (is.test(FenceAgentAction.STATUS)) {
      return exit(Duration.ZERO, hasPower ? 0 : STATUS_OFF, "");
    }
    return exit(is.test(FenceAgentAction.MONITOR) ? Duration.ZERO : SWITCH_DURATION, 0, "");
  }

  private void noteSwitch(FencingDevice device, Health state) {
    if (waited == null) {
      // Questions that a device does not answer take time too, but are no delay.
      Duration delays = request.delay().plus(device.options().delay().shortestFor(request.node()));
      waited = slots == null ? Collections.min(List.of(now, delays)) : now;
    }
    if (switchedAfter == null && state == Health.WORKS) {
      switchedAfter = now;
    }
  }

  /** Returns how long the member has waited before it asked the first device to switch. */
  public Duration waited() {
    return Objects.requireNonNullElse(waited, Duration.ZERO);
  }

  /** Returns when the first working device began to switch; if none did, the end of the wait. */
  public Duration switchedAfter() {
    return Objects.requireNonNullElse(switchedAfter, waited());
  }

  private CompletableFuture<FenceAgentResult> exit(Duration after, int code, String output) {
    CompletableFuture<FenceAgentResult> end = new CompletableFuture<>();
    schedule(
        after, () -> end.complete(new FenceAgentResult(EndKind.EXITED, code, "", output, after)));
    return end;
  }

  @Override
  public Duration now() {
    return now;
  }

  @Override
  public void schedule(Duration delay, Runnable task) {
    tasks.computeIfAbsent(now.plus(delay), time -> new ArrayList<>()).add(task);
  }
}
