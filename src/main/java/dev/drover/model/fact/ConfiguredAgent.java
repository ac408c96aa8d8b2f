package dev.drover.model.fact;

import dev.drover.model.AgentTable;
import dev.drover.model.Ipv4Subnet;
import dev.drover.model.contract.InputFact;
import dev.drover.model.contract.Stage;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * Names the agent of a configured primitive, for checks. Parameters that differ between nodes give
 * several facts.
 *
 * @param resource the primitive's base name
 * @param name the full name, such as {@code ocf:heartbeat:IPaddr2}
 * @param type the last part of the name
 * @param parameters the parameters in force by name
 */
@InputFact(from = Stage.VERIFY)
public record ConfiguredAgent(
    String resource, String name, String type, Map<String, String> parameters) {
  /** Whether the agent is known to have a trait, such as {@code AgentTrait.FILE_SYSTEM}. */
  public boolean has(AgentTrait trait) {
    return AgentTable.lists(trait, name, type);
  }

  /**
   * Whether the agent is one of those known to manage only an IP address or a route, such as {@code
   * IPaddr2}.
   */
  public boolean isAddress() {
    return has(AgentTrait.ADDRESS);
  }

  /**
   * Whether the agent or unit is named after a common proxy, such as {@code haproxy} or {@code
   * nginx}.
   */
  public boolean isKnownProxy() {
    return has(AgentTrait.PROXY);
  }

  /**
   * Whether the agent is {@code check:node}, or its name begins with {@code ocf:pacemaker:Health}.
   * These set health attributes of their node.
   */
  public boolean reportsHealth() {
    return has(AgentTrait.HEALTH_REPORTER);
  }

  /**
   * What a fence agent does to a node: {@code MANAGEMENT_CONTROLLER}, {@code POWER_SWITCH}, {@code
   * HYPERVISOR}, {@code CLOUD}, {@code OTHER_POWER}, {@code ISOLATION}, {@code CRASH_DUMP}, {@code
   * HEURISTIC}, {@code OBSERVER}, {@code DUMMY} or {@code UNKNOWN}.
   */
  public FenceAgentKind fencingKind() {
    return FenceAgentKind.of(type);
  }

  /** Whether the agent mounts a file system whose type only one node may mount at a time. */
  public boolean mountsExclusively() {
    return has(AgentTrait.FILE_SYSTEM)
        && parameter("fstype").matches("ext[234]|xfs|btrfs|jfs|reiserfs|f2fs|vfat|ntfs")
        && !parameter("options").matches("(.*,)?r?bind(,.*)?");
  }

  /** The name of the parameter with the address that the agent adds; empty if it adds none. */
  public String addressParameter() {
    return AgentTable.findAddressParameter(type).orElse("");
  }

  /** The address that the agent adds to an interface, in lower case; empty if it adds none. */
  public String address() {
    return parameter(addressParameter()).toLowerCase(Locale.ROOT);
  }

  /** Whether the agent adds the network or broadcast address of an IPv4 subnet. */
  public boolean addsReservedAddress() {
    return Ipv4Subnet.isReserved(address(), parameter("cidr_netmask"));
  }

  /** The value of a parameter; empty if it is not set. */
  public String parameter(String parameter) {
    return parameters.getOrDefault(parameter, "");
  }

  /** The value of a parameter; the fallback if it is not set. */
  public String parameter(String parameter, String fallback) {
    return parameters.getOrDefault(parameter, fallback);
  }

  /**
   * The value of a parameter as a number with its fraction. If it is not set or is not a number, no
   * comparison with it is true.
   */
  public double decimal(String parameter) {
    return ValueParser.parseDecimal(parameter(parameter));
  }

  /** The whole part of a parameter's value; the fallback if it is not set or is not a number. */
  public long number(String parameter, int fallback) {
    return ValueParser.parseWholePart(parameter(parameter), fallback);
  }

  /** The names of the parameters that have the given value. */
  public List<String> parametersWith(String value) {
    return parameters.keySet().stream().filter(key -> parameter(key).equals(value)).toList();
  }

  /** The number of words in the value of a parameter; 1 if the value is empty or not set. */
  public int countWords(String parameter) {
    return parameter(parameter).strip().split("\\s+", -1).length;
  }

  /** Leaves out the parameters, which may be secret. */
  @Override
  public String toString() {
    return "agent " + name + " of " + resource;
  }
}
