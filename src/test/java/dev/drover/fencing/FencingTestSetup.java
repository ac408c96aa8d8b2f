package dev.drover.fencing;

import dev.drover.devices.FenceAgentAction;
import dev.drover.devices.FencingDevice;
import dev.drover.devices.FencingDeviceReader;
import dev.drover.devices.FencingTopology;
import dev.drover.fencing.FencingExecutor.FencingConfiguration;
import dev.drover.fencing.agent.FenceAgentMetadataCache;
import dev.drover.fencing.device.DeviceRunner;
import dev.drover.fencing.device.TargetCheck;
import dev.drover.model.config.Configuration.FencingLevel;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

/**
 * An executor with fake agents and a manual timer. The agent of the device {@code a} is {@code
 * fence_a}.
 */
public final class FencingTestSetup {
  public static final Duration TIMEOUT = Duration.ofSeconds(60);
  static final String[] POWER_SWITCH_ACTIONS = {"on", "off", "reboot", "status", "monitor", "list"};

  public final ManualTimer timer = new ManualTimer();
  public final FakeFenceAgents fenceAgents = new FakeFenceAgents(timer);
  public final DeviceRunner deviceRunner =
      new DeviceRunner(fenceAgents, new FenceAgentMetadataCache(fenceAgents, fenceAgents), timer);
  public final TargetCheck targetCheck = new TargetCheck(deviceRunner, timer);
  final FencingHistory history = new FencingHistory(3, () -> Instant.EPOCH.plus(timer.now()));

  /** The node that runs the agents. */
  String localNode = "n2";

  private final List<FencingDevice> devices = new ArrayList<>();
  private final List<FencingLevel> levels = new ArrayList<>();

  /**
   * Adds a device that can fence n1.
   *
   * @param parameters names and values in turn
   */
  FencingTestSetup addDevice(String id, String... parameters) {
    devices.add(createDevice(id, parameters));
    return this;
  }

  public static FencingDevice createDevice(String id, String... parameters) {
    Map<String, String> all = new TreeMap<>(Map.of("pcmk_host_list", "n1"));
    for (int i = 0; i < parameters.length; i += 2) {
      all.put(parameters[i], parameters[i + 1]);
    }
    all.values().removeIf(String::isEmpty);
    return FencingDeviceReader.read(id, "fence_" + id, all).device();
  }

  /** Adds a device whose agent supports all actions of a power switch. */
  public FencingTestSetup addPowerSwitch(String id, String... parameters) {
    fenceAgents.addAgent("fence_" + id, "port", POWER_SWITCH_ACTIONS);
    return addDevice(id, parameters);
  }

  FencingTestSetup addLevel(int index, String... ids) {
    levels.add(new FencingLevel("l" + index, "n1", null, null, null, index, List.of(ids)));
    return this;
  }

  FencingExecutor createExecutor() {
    FencingConfiguration setup =
        new FencingConfiguration(List.copyOf(devices), new FencingTopology(levels, Map.of()));
    FencingExecutor fencingExecutor =
        new FencingExecutor(localNode, deviceRunner, targetCheck, history, timer, new Random(1));
    fencingExecutor.configure(setup);
    return fencingExecutor;
  }

  static FencingRequest createRequest(FenceAgentAction action) {
    return createRequest(action, null);
  }

  private static FencingRequest createRequest(FenceAgentAction action, List<List<String>> levels) {
    return new FencingRequest(
        "n1", action, "scheduler", Duration.ZERO, Duration.ZERO, TIMEOUT, levels, Set.of());
  }

  /** Sends a request for n1 and advances the time until it has ended. */
  FencingResult runRequest(FenceAgentAction action) {
    return runRequest(action, null);
  }

  /** Sends a request with levels that rules chose. */
  FencingResult runRequest(FenceAgentAction action, List<List<String>> levels) {
    CompletableFuture<FencingResult> result = createExecutor().fence(createRequest(action, levels));
    timer.advanceOneHour();
    return result.join();
  }
}
