package dev.drover.daemon.command.agents;

import dev.drover.model.status.ClusterState;
import dev.drover.protocol.ClusterMessage.CommandResponse;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * The context of an agent's request that changes nothing, which a member can answer without
 * leading.
 *
 * @param latestValues returns the latest requested transient attributes of a node, including
 *     private and dampened ones
 */
record AgentQuery(
    ClusterState state,
    Function<String, Map<String, String>> latestValues,
    Consumer<CommandResponse> respond) {
  void respond(CommandResponse response) {
    respond.accept(response);
  }

  void respondOk(String text) {
    respond.accept(CommandResponse.ok(text));
  }
}
