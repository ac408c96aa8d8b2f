package dev.drover.model.config;

import dev.drover.model.fact.ValueParser;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Describes the containers that a bundle launches.
 *
 * @param engine {@code docker} or {@code podman}
 * @param attributes the attributes of the container, as configured
 * @param network the attributes of the network
 * @param ports the attributes of each port mapping
 * @param storage the attributes of each storage mapping
 */
public record ContainerConfig(
    String engine,
    Map<String, String> attributes,
    Map<String, String> network,
    List<Map<String, String>> ports,
    List<Map<String, String>> storage) {
  /** The default port of the daemon in the container. */
  private static final String DEFAULT_CONTROL_PORT = "3121";

  /**
   * Maps a port, or a range of ports, from the host to the container.
   *
   * @param hostPort null if not configured
   * @param containerPort null if not configured
   */
  public record PortMapping(@Nullable String hostPort, @Nullable String containerPort) {}

  /**
   * Mounts a directory of the host in the container.
   *
   * @param source the directory that all replicas share; null if each has its own
   * @param root the directory with a subfolder for each replica; null if all replicas share one
   * @param target the path in the container; null if not configured
   * @param options the mount options; null if there are none
   */
  public record StorageMapping(
      @Nullable String source,
      @Nullable String root,
      @Nullable String target,
      @Nullable String options) {}

  public @Nullable String image() {
    return attributes.get("image");
  }

  /** Returns the number of replicas, at least 1. */
  public int replicas() {
    return numberAttribute("replicas", Math.max(1, promotedMax()), 1);
  }

  /** Returns how many replicas may run on one host, at least 1. */
  public int replicasPerHost() {
    return numberAttribute("replicas-per-host", 1, 1);
  }

  /** Returns how many replicas may be promoted; 0 if none. */
  public int promotedMax() {
    return numberAttribute("promoted-max", 0, 0);
  }

  /** Returns the name of the clone whose instances run in the containers. */
  public String cloneName(String bundle) {
    return bundle + (promotedMax() > 0 ? "-master" : "-clone");
  }

  /** Returns the command to run in the container; null for that of the image. */
  public @Nullable String command() {
    return attributes.get("run-command");
  }

  /** Returns the network of the engine; null for its default. */
  public @Nullable String engineNetwork() {
    return attributes.get("network");
  }

  /** Returns additional options of the engine; null if there are none. */
  public @Nullable String engineOptions() {
    return attributes.get("options");
  }

  /**
   * Returns the address of the first replica. The others have the following ones. Null if replicas
   * have no addresses.
   */
  public @Nullable String firstAddress() {
    return network.get("ip-range-start");
  }

  /** Returns whether a port for the daemon in the container is configured. */
  public boolean hasControlPort() {
    return network.containsKey("control-port");
  }

  /** Returns the port of the daemon in the container. */
  public String controlPort() {
    return network.getOrDefault("control-port", DEFAULT_CONTROL_PORT);
  }

  /** Returns the network interface for the addresses; null to choose it automatically. */
  public @Nullable String hostInterface() {
    return network.get("host-interface");
  }

  /** Returns the prefix length of the addresses. */
  public String hostNetmask() {
    return network.getOrDefault("host-netmask", "32");
  }

  /**
   * Returns whether the engine adds the names of all replicas to the hosts file of each container.
   */
  public boolean addsHostEntries() {
    return !ValueParser.isFalse(network.getOrDefault("add-host", "true"));
  }

  /** Returns the port mappings in the order of the configuration. */
  public List<PortMapping> mappedPorts() {
    return ports.stream()
        .map(map -> {
          String port = map.get("port");
          return port == null
              ? new PortMapping(map.get("range"), map.get("range"))
              : new PortMapping(port, map.getOrDefault("internal-port", port));
        })
        .toList();
  }

  /** Returns the storage mappings in the order of the configuration. */
  public List<StorageMapping> mounts() {
    return storage.stream()
        .map(map ->
            new StorageMapping(
                map.get("source-dir"),
                map.get("source-dir-root"),
                map.get("target-dir"),
                map.get("options")))
        .toList();
  }

  private int numberAttribute(String attribute, int defaultValue, int minimum) {
    String text = attributes.get(attribute);
    return text == null
        ? defaultValue
        : (int)
            Math.max(minimum, Math.min(Integer.MAX_VALUE, ValueParser.parseLong(text, minimum)));
  }

  /**
   * Holds the options that decide how a bundle's replicas are ordered and notified.
   *
   * @param interleave whether a replica waits only for replicas on the same node
   * @param sendsNotifications whether replicas are notified of changes of other replicas
   */
  public record BundleCloneOptions(boolean interleave, boolean sendsNotifications) {
    /** Reads the effective options of a bundle. */
    public static BundleCloneOptions of(Map<String, String> options) {
      return new BundleCloneOptions(
          ValueParser.isTrue(options.getOrDefault("interleave", "")),
          ValueParser.isTrue(options.getOrDefault("notify", "")));
    }
  }
}
