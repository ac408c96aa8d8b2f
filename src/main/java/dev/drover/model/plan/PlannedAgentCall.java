package dev.drover.model.plan;

import dev.drover.model.AgentId;
import dev.drover.model.StoredName;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Holds the parameters, delay and timeout with which an action calls a resource agent.
 *
 * @param parameters the parameters of resource and operation, as they apply on the node
 * @param meta the meta options of the resource, and the variables of a notification
 * @param delayMs the delay before the call, in milliseconds; 0 or more
 * @param timeoutMs the timeout of the agent, in milliseconds; above 0
 * @param digest the digest of the parameters, with which later decisions detect changes
 * @param operationParameters the names of the parameters that belong to the operation; null if the
 *     leader did not send them
 */
public record PlannedAgentCall(
    AgentId agent,
    Map<String, String> parameters,
    Map<String, String> meta,
    long delayMs,
    long timeoutMs,
    String digest,
    @StoredName("ofOperation") @Nullable Set<String> operationParameters) {

  /** Returns a copy with another agent and other parameters. */
  public PlannedAgentCall withAgentAndParameters(
      AgentId newAgent, Map<String, String> newParameters) {
    return new PlannedAgentCall(
        newAgent, newParameters, meta, delayMs, timeoutMs, digest, operationParameters);
  }

  /** Returns a copy in which the given meta variables are added, or replace those of this call. */
  public PlannedAgentCall withMeta(Map<String, String> added) {
    Map<String, String> all = new LinkedHashMap<>(meta);
    all.putAll(added);
    return new PlannedAgentCall(
        agent, parameters, all, delayMs, timeoutMs, digest, operationParameters);
  }

  /** Returns a copy that calls the agent at once. */
  public PlannedAgentCall withoutDelay() {
    return new PlannedAgentCall(agent, parameters, meta, 0, timeoutMs, digest, operationParameters);
  }
}
