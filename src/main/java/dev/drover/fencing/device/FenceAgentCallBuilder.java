package dev.drover.fencing.device;

import dev.drover.devices.FenceAgentAction;
import dev.drover.devices.FencingDevice;
import dev.drover.fencing.agent.FenceAgent.FenceAgentCall;
import dev.drover.fencing.agent.FenceAgentMetadata;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Builds the call of a fence agent from a device's parameters and the target node. */
final class FenceAgentCallBuilder {
  private static final String NO_PARAMETER = "none";
  private static final String DYNAMIC_VALUE = "dynamic";

  private FenceAgentCallBuilder() {}

  /**
   * Builds a call.
   *
   * <p>The node's name is always passed as {@code nodename}. The node's port is passed in the
   * target parameter, unless the configuration sets a fixed value. If this parameter has two names,
   * only one of them is passed.
   *
   * @param node the target node; null for an action on the device itself
   */
  static FenceAgentCall build(
      FencingDevice device,
      FenceAgentAction action,
      @Nullable String node,
      FenceAgentMetadata metadata,
      Duration timeout) {
    Map<String, String> parameters = new TreeMap<>(device.parameters());
    if (node != null) {
      parameters.putIfAbsent("nodename", node);
      String targetParameter = findTargetParameter(device, metadata);
      if (!targetParameter.equals(NO_PARAMETER)) {
        String alias = metadata.findAlias(targetParameter).orElse(targetParameter);
        if (isFixed(parameters, targetParameter)) {
          parameters.keySet().removeIf(name -> name.equals(alias) && !name.equals(targetParameter));
        } else if (isFixed(parameters, alias)) {
          parameters.remove(targetParameter);
        } else {
          parameters.remove(alias);
          parameters.put(targetParameter, device.options().hosts().portFor(node));
        }
      }
    }
    return new FenceAgentCall(
        device.agent(), device.options().actionName(action), parameters, timeout);
  }

  /**
   * Builds one call for each outlet of a node, such as two for the port {@code 2,3}. Not every
   * agent combines the results of several outlets.
   */
  static List<FenceAgentCall> buildForEachOutlet(
      FencingDevice device,
      FenceAgentAction action,
      String node,
      FenceAgentMetadata metadata,
      Duration timeout) {
    FenceAgentCall call = build(device, action, node, metadata, timeout);
    String targetParameter = findTargetParameter(device, metadata);
    String name =
        call.parameters().containsKey(targetParameter)
            ? targetParameter
            : metadata.findAlias(targetParameter).orElse(targetParameter);
    String outlets = call.parameters().get(name);
    String separator = call.parameters().getOrDefault("plug_separator", ",");
    if (outlets == null || separator.isEmpty()) {
      return List.of(call);
    }
    return Stream.of(outlets.split(Pattern.quote(separator), -1))
        .map(outlet -> {
          Map<String, String> parameters = new TreeMap<>(call.parameters());
          parameters.put(name, outlet);
          return new FenceAgentCall(call.agent(), call.actionName(), parameters, timeout);
        })
        .toList();
  }

  private static boolean isFixed(Map<String, String> parameters, String name) {
    return !parameters.getOrDefault(name, DYNAMIC_VALUE).equalsIgnoreCase(DYNAMIC_VALUE);
  }

  private static String findTargetParameter(FencingDevice device, FenceAgentMetadata metadata) {
    String configured = device.options().targetParameter();
    return configured != null ? configured : metadata.targetParameter().orElse(NO_PARAMETER);
  }
}
