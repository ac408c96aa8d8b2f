package dev.drover.cli.starter;

import dev.drover.model.AgentId;
import dev.drover.model.fact.FenceAgentKind;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * A fencing device of a starter.
 *
 * @param agent the name of the program, such as {@code fence_ipmilan}
 * @param secretFiles the files that the parameters refer to, and that the operator has yet to fill
 */
record StarterDevice(
    String name,
    String node,
    int level,
    String agent,
    Map<String, String> parameters,
    List<Path> secretFiles) {
  /** The level of a heuristic that guards all devices of its node. */
  static final int EVERY_LEVEL = 0;

  FenceAgentKind kind() {
    return FenceAgentKind.of(agent);
  }

  AgentId agentId() {
    return new AgentId("stonith", null, agent);
  }

  /**
   * Describes the missing parameters that {@code cluster verify} accepts, because a cluster passes
   * the node's name as the outlet.
   */
  List<String> findMissingParameters() {
    if (kind() != FenceAgentKind.POWER_SWITCH
        || Stream.of("plug", "port").anyMatch(parameters::containsKey)) {
      return List.of();
    }
    return List.of(
        "%s: found no `plug`, expected the outlet of `%s`%nhint: append it to `--fence`, as in `,plug=1`"
            .formatted(name, node));
  }
}
