package dev.drover.scheduler;

import dev.drover.devices.FencingDevice;
import dev.drover.devices.FencingDevice.DeviceDelay;
import dev.drover.devices.FencingDeviceReader;
import dev.drover.devices.FencingTopology;
import dev.drover.model.DurationParser;
import dev.drover.model.config.Configuration;
import dev.drover.model.config.FencingTargetOptions;
import dev.drover.model.config.FencingTargetOptions.FencingCoverage;
import dev.drover.model.config.Secrets;
import dev.drover.model.fact.DeviceForNode;
import dev.drover.model.fact.FencingLevelTarget;
import dev.drover.model.fact.FencingSequence;
import dev.drover.model.fact.FencingTarget;
import dev.drover.model.fact.OmittedFencingDevice;
import dev.drover.model.fact.ValueParser;
import dev.drover.model.fact.WatchdogLevel;
import dev.drover.model.status.ClusterState;
import dev.drover.scheduler.constraints.LocationFacts.LocationRuleContext;
import dev.drover.scheduler.facts.DecisionInput;
import dev.drover.scheduler.facts.FencingTopologyBuilder;
import dev.drover.scheduler.facts.NodeTable.NodeEntry;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** Creates the facts that tell checks how each node is fenced. */
final class FencingCheckFacts {
  /** The parameters that say how a device is used, and not which one it is. */
  private static final Pattern UNRELATED_TO_TARGET =
      Pattern.compile(
          "login|username|community|identity_file|delay|method|secure|retry_on|ip|ipaddr|plug|port"
              + "|(passw|snmp_|ssh|ssl|verbose|debug|power_|inet).*|.*_(timeout|path)");

  private static final String DEFAULT_IPMI_PORT = "623";

  private final Configuration configuration;
  private final LocationRuleContext context;
  private final FencingTopology topology;
  private final FencingCoverage coverage;
  private final Map<String, FencingTargetOptions> devices = new LinkedHashMap<>();
  private final Set<String> devicesInLevels = new HashSet<>();
  private final List<Object> facts = new ArrayList<>();

  private FencingCheckFacts(ClusterState state, LocationRuleContext context, Instant now) {
    this.configuration = state.configuration();
    this.context = context;
    this.topology = FencingTopologyBuilder.build(state, now);
    this.coverage = FencingCoverage.of(configuration);
    FencingTargetOptions.allOf(configuration).forEach(device -> devices.put(device.id(), device));
    topology.levels().forEach(level -> devicesInLevels.addAll(level.devices()));
  }

  static List<Object> of(ClusterState state, DecisionInput input, Instant now) {
    FencingCheckFacts all = new FencingCheckFacts(state, input.ruleContext(), now);
    input.nodes().entries().forEach(all::addNode);
    return all.facts;
  }

  private void addNode(NodeEntry node) {
    List<List<String>> configured = topology.levelsFor(node.name());
    List<String> capable =
        devices.values().stream()
            .filter(device -> device.mayFence(node.name()))
            .sorted(Comparator.comparing(device -> device.kind().onlyObserves()))
            .map(FencingTargetOptions::id)
            .toList();
    List<List<String>> levels =
        configured.isEmpty() ? capable.stream().map(List::of).toList() : configured;
    List<Integer> indexes =
        topology.matchingLevels(node.name(), FencingLevelTarget.NAME).stream()
            .map(Configuration.FencingLevel::index)
            .toList();
    boolean isShared = !configured.isEmpty() && indexes.isEmpty();
    // A suggested command must not give a device that only observes a level of its own.
    List<List<String>> tried =
        configured.isEmpty()
            ? levels.stream().filter(level -> !coverage.onlyObserves(level)).toList()
            : configured;
    facts.add(
        new FencingSequence(
            node.name(), tried, indexes, !isShared && !configuration.endsWithWatchdog(levels)));
    for (int i = 0; i < levels.size(); i++) {
      for (String name : levels.get(i)) {
        if (configuration.isWatchdog(name)) {
          facts.add(new WatchdogLevel(node.id(), configuration.endsWithWatchdog(levels)));
        } else {
          addDevice(node, read(name, node), i + 1, capable.contains(name));
        }
      }
    }
    for (String name : capable) {
      FencingDevice device = read(name, node);
      boolean listsNode = device.options().hosts().contains(node.name());
      if (levels.stream().anyMatch(level -> level.contains(name))) {
        addTargets(node, device, listsNode || !configured.isEmpty());
      } else if (listsNode || !devicesInLevels.contains(name)) {
        facts.add(new OmittedFencingDevice(node.id(), name));
      }
    }
  }

  private FencingDevice read(String name, NodeEntry node) {
    return FencingDeviceReader.read(name, "", context.resourceValues().parameters(name, node.id()))
        .device();
  }

  private void addDevice(NodeEntry node, FencingDevice device, int level, boolean knowsNode) {
    DeviceDelay delay = device.options().delay();
    // Most fence agents have a delay of their own.
    long ofAgent = DurationParser.parseMillisOrZero(device.parameters().getOrDefault("delay", "0"));
    long shortest = delay.shortestFor(node.name()).toMillis();
    long longest = Math.max(shortest, delay.maximum().toMillis());
    facts.add(
        new DeviceForNode(
            node.id(), device.id(), level, knowsNode, ofAgent + shortest, ofAgent + longest));
  }

  private void addTargets(NodeEntry node, FencingDevice device, boolean isNamed) {
    Map<String, String> parameters = new TreeMap<>();
    device
        .parameters()
        .forEach((name, value) -> parameters.put(name.replace('-', '_'), value.strip()));
    parameters.values().removeIf("dynamic"::equalsIgnoreCase);
    parameters.computeIfAbsent("plug", name -> parameters.get("port"));
    String targetParameter = findTargetParameter(device);
    if (!"none".equals(device.options().targetParameter())) {
      parameters.putIfAbsent(targetParameter, device.options().hosts().portFor(node.name()));
    }
    String outlets = parameters.getOrDefault(targetParameter, "");
    String address = findAddress(parameters).toLowerCase(Locale.ROOT);
    String controller =
        String.join(
            " ",
            address,
            parameters.getOrDefault("ipport", DEFAULT_IPMI_PORT),
            parameters.getOrDefault("target", ""),
            parameters.getOrDefault("systems_uri", ""));
    parameters.remove(targetParameter);
    parameters.keySet().removeIf(UNRELATED_TO_TARGET.asMatchPredicate().or(Secrets::isSecretName));
    for (String outlet : outlets.split(",", -1)) {
      facts.add(
          new FencingTarget(
              node.id(),
              device.id(),
              isNamed,
              address,
              outlet,
              controller,
              address + parameters + outlet));
    }
  }

  private static String findTargetParameter(FencingDevice device) {
    String configured = device.options().targetParameter();
    return configured == null || Set.of("none", "port").contains(configured) ? "plug" : configured;
  }

  private static String findAddress(Map<String, String> parameters) {
    return ValueParser.isTrue(parameters.getOrDefault("port_as_ip", ""))
        ? parameters.getOrDefault("plug", "")
        : parameters.getOrDefault("ip", parameters.getOrDefault("ipaddr", ""));
  }
}
