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
 * @param impliedTimeout true if no timeout is stated, so that the node may allow more; else null
 */
public record PlannedAgentCall(
    AgentId agent,
    Map<String, String> parameters,
    Map<String, String> meta,
    long delayMs,
    long timeoutMs,
    String digest,
    @StoredName("ofOperation") @Nullable Set<String> operationParameters,
    @Nullable Boolean impliedTimeout) {

  /** Creates a call with a stated timeout. */
  public PlannedAgentCall(
      AgentId agent,
      Map<String, String> parameters,
      Map<String, String> meta,
      long delayMs,
      long timeoutMs,
      String digest,
      @Nullable Set<String> operationParameters) {
    this(agent, parameters, meta, delayMs, timeoutMs, digest, operationParameters, null);
  }

  /** Whether the node may allow more than {@link #timeoutMs}. */
  public boolean mayTakeLonger() {
    return Boolean.TRUE.equals(impliedTimeout);
  }

  /** Returns a copy with another timeout. */
  public PlannedAgentCall withTimeoutMs(long millis) {
    return new PlannedAgentCall(
        agent, parameters, meta, delayMs, millis, digest, operationParameters, impliedTimeout);
  }

  /** Returns a copy with another agent and other parameters. */
  public PlannedAgentCall withAgentAndParameters(
      AgentId newAgent, Map<String, String> newParameters) {
    return new PlannedAgentCall(
        newAgent,
        newParameters,
        meta,
        delayMs,
        timeoutMs,
        digest,
        operationParameters,
        impliedTimeout);
  }

  /** Returns a copy in which the given meta variables are added, or replace those of this call. */
  public PlannedAgentCall withMeta(Map<String, String> added) {
    Map<String, String> all = new LinkedHashMap<>(meta);
    all.putAll(added);
    return new PlannedAgentCall(
        agent, parameters, all, delayMs, timeoutMs, digest, operationParameters, impliedTimeout);
  }

  /** Returns a copy that calls the agent at once. */
  public PlannedAgentCall withoutDelay() {
    return new PlannedAgentCall(
        agent, parameters, meta, 0, timeoutMs, digest, operationParameters, impliedTimeout);
  }
}
