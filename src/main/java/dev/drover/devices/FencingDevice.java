package dev.drover.devices;

import dev.drover.devices.FencingDevice.DeviceDelay;
import dev.drover.devices.FencingDevice.DeviceHosts;
import dev.drover.devices.FencingDevice.HostCheck;
import dev.drover.model.fact.FenceAgentKind;
import java.time.Duration;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * A configured fencing device.
 *
 * @param id the name of the resource
 * @param agent the name of the program, such as {@code fence_ipmilan}
 * @param parameters the parameters for the agent, which may contain passwords
 * @param kind what the agent does to a node
 */
public record FencingDevice(
    String id,
    String agent,
    Map<String, String> parameters,
    DeviceOptions options,
    FenceAgentKind kind) {
  /** The parameter with the time that a standard agent waits before it fences. */
  public static final String AGENT_DELAY = "delay";

  /** Returns the devices whose success can count as fencing. */
  public static List<FencingDevice> withoutObservers(List<FencingDevice> devices) {
    return devices.stream().filter(device -> !device.kind().onlyObserves()).toList();
  }

  /** Returns the device without the parameter that makes its agent wait before it fences. */
  public FencingDevice withoutDelayOfAgent() {
    Map<String, String> others = new LinkedHashMap<>(parameters);
    others.remove(AGENT_DELAY);
    return new FencingDevice(id, agent, others, options, kind);
  }

  /** Omits the parameters, which may contain passwords. */
  @Override
  public String toString() {
    return id + " (" + agent + ")";
  }

  /** The values of {@code pcmk_host_check}: how to find out which nodes a device can fence. */
  public enum HostCheck {
    /** The device can fence every node. */
    NONE("none"),
    /** The device can fence the nodes of its host list and host map. */
    STATIC_LIST("static-list"),
    /** The device can fence the nodes that its agent lists. */
    DYNAMIC_LIST("dynamic-list"),
    /** The device can fence the nodes whose power status its agent knows. */
    STATUS("status");

    private final String configuredValue;

    HostCheck(String configuredValue) {
      this.configuredValue = configuredValue;
    }

    /** Finds a check by its value in the configuration. */
    public static Optional<HostCheck> of(String configuredValue) {
      return Arrays.stream(values())
          .filter(check -> check.configuredValue.equals(configuredValue))
          .findFirst();
    }
  }

  /**
   * The nodes that a device's {@code pcmk_host_list} and {@code pcmk_host_map} name, in any case.
   *
   * @param names {@code pcmk_host_list}, the nodes that the device can fence
   * @param portsByNode {@code pcmk_host_map}, the device's port for each node, such as {@code 2,3}
   *     for two outlets
   */
  public record DeviceHosts(List<String> names, Map<String, String> portsByNode) {

    /** Whether a list or a map is configured. */
    public boolean isSpecified() {
      return !names.isEmpty() || !portsByNode.isEmpty();
    }

    /** Checks whether the list or the map contains a node. */
    public boolean contains(String node) {
      return names.stream().anyMatch(node::equalsIgnoreCase) || findPort(node).isPresent();
    }

    /** Returns the port of a node, which is its name if the map does not contain it. */
    public String portFor(String node) {
      return findPort(node).orElse(node);
    }

    private Optional<String> findPort(String node) {
      return portsByNode.entrySet().stream()
          .filter(entry -> entry.getKey().equalsIgnoreCase(node))
          .map(Map.Entry::getValue)
          .findFirst();
    }
  }

  /**
   * The delay before a device fences a node, which prevents two nodes from fencing each other.
   *
   * @param base {@code pcmk_delay_base} for nodes that are not in {@code baseByNode}; zero or more
   * @param baseByNode {@code pcmk_delay_base} of single nodes, by their names in lower case
   * @param maximum {@code pcmk_delay_max}, the limit for base and random part together; if it is
   *     zero, there is no random part and no limit
   */
  public record DeviceDelay(Duration base, Map<String, Duration> baseByNode, Duration maximum) {
    /** No delay. */
    public static final DeviceDelay NONE = new DeviceDelay(Duration.ZERO, Map.of(), Duration.ZERO);

    /** Returns the longest delay of any node. */
    public Duration longest() {
      if (!maximum.isZero()) {
        return maximum;
      }
      return baseByNode.values().stream().reduce(base, (a, b) -> a.compareTo(b) > 0 ? a : b);
    }

    /** Returns the delay of a node without its random part. */
    public Duration shortestFor(String node) {
      Duration nodeBase =
          baseByNode.entrySet().stream()
              .filter(entry -> entry.getKey().equalsIgnoreCase(node))
              .map(Map.Entry::getValue)
              .findFirst()
              .orElse(base);
      return maximum.isZero() || nodeBase.compareTo(maximum) < 0 ? nodeBase : maximum;
    }

    /** Returns the delay of a node: its base plus a random number of milliseconds. */
    public Duration delayFor(String node, RandomGenerator random) {
      Duration shortest = shortestFor(node);
      return shortest.compareTo(maximum) >= 0
          ? shortest
          : shortest.plusMillis(random.nextLong(maximum.minus(shortest).toMillis() + 1));
    }
  }

  /**
   * The {@code pcmk_*} options of a fencing device.
   *
   * @param hostCheck how to find out which nodes the device can fence; null to choose by the other
   *     options and the agent's metadata
   * @param targetParameter the agent's parameter that identifies the node, or {@code none}; null to
   *     use the one that the metadata declare
   * @param maxConcurrent {@code pcmk_action_limit}, the number of actions at a time; 1 or more
   * @param actionOptions the options of single actions
   * @param requiresUnfencing whether a node must be unfenced by the device before it runs resources
   */
  public record DeviceOptions(
      DeviceHosts hosts,
      @Nullable HostCheck hostCheck,
      @Nullable String targetParameter,
      DeviceDelay delay,
      int maxConcurrent,
      Map<FenceAgentAction, ActionOptions> actionOptions,
      boolean requiresUnfencing) {
    /**
     * The options of one action of a device.
     *
     * @param actionName the name that is passed to the agent; null for the usual one
     * @param timeout the limit for all attempts together; null for the cluster's timeout
     * @param maxAttempts 1 or more
     */
    public record ActionOptions(
        @Nullable String actionName, @Nullable Duration timeout, int maxAttempts) {
      /** The default for the number of attempts. */
      public static final int DEFAULT_ATTEMPTS = 2;

      /** The options of an action without configuration. */
      public static final ActionOptions DEFAULT = new ActionOptions(null, null, DEFAULT_ATTEMPTS);
    }

    /** Returns the name of an action that is passed to the agent. */
    public String actionName(FenceAgentAction action) {
      String configuredName = optionsFor(action).actionName();
      return configuredName == null ? action.apiName() : configuredName;
    }

    /** Checks whether an action has a configured name. */
    public boolean hasCustomName(FenceAgentAction action) {
      return !actionName(action).equals(action.apiName());
    }

    /** Returns the limit for all attempts of an action together. */
    public Duration timeout(FenceAgentAction action, Duration defaultTimeout) {
      return Optional.ofNullable(optionsFor(action).timeout()).orElse(defaultTimeout);
    }

    /** Returns how often an action is attempted at most. */
    public int maxAttempts(FenceAgentAction action) {
      return optionsFor(action).maxAttempts();
    }

    private ActionOptions optionsFor(FenceAgentAction action) {
      return actionOptions.getOrDefault(action, ActionOptions.DEFAULT);
    }
  }
}
