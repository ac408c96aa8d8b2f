package dev.drover.executor;

import dev.drover.model.AgentId;
import dev.drover.model.Role;
import dev.drover.model.config.CheckConfig;
import dev.drover.model.signer.OtherSignerCodes;
import dev.drover.model.task.TaskName;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * A call of a resource agent, with its task, parameters and timeout.
 *
 * @param resource the name of the resource on this node, such as {@code web:0}
 * @param task {@code start}, {@code stop}, {@code monitor}, {@code promote}, {@code meta-data}, …
 * @param interval the interval of a recurring monitor; zero for other operations
 * @param timeout how long the agent may run; more than zero
 * @param parameters the configured parameters of the resource
 * @param metaAttributes the meta attributes of the resource and the variables of a notification,
 *     without the prefix that they have in the environment
 * @param startDelay how long to wait before the first run; zero or more
 * @param isTimeoutImplied whether the configuration states no timeout
 */
public record AgentCall(
    AgentId agent,
    String resource,
    TaskName task,
    Duration interval,
    Duration timeout,
    Map<String, String> parameters,
    Map<String, String> metaAttributes,
    Duration startDelay,
    boolean isTimeoutImplied) {
  /** Creates a call with a stated timeout. */
  public AgentCall(
      AgentId agent,
      String resource,
      TaskName task,
      Duration interval,
      Duration timeout,
      Map<String, String> parameters,
      Map<String, String> metaAttributes,
      Duration startDelay) {
    this(agent, resource, task, interval, timeout, parameters, metaAttributes, startDelay, false);
  }

  /** Creates a call without a start delay. */
  public AgentCall(
      AgentId agent,
      String resource,
      TaskName task,
      Duration interval,
      Duration timeout,
      Map<String, String> parameters,
      Map<String, String> metaAttributes) {
    this(agent, resource, task, interval, timeout, parameters, metaAttributes, Duration.ZERO);
  }

  /** Returns this call with another task. */
  AgentCall withTask(TaskName newTask) {
    return new AgentCall(
        agent,
        resource,
        newTask,
        interval,
        timeout,
        parameters,
        metaAttributes,
        startDelay,
        isTimeoutImplied);
  }

  /** Returns this call with another timeout. */
  public AgentCall withTimeout(Duration other) {
    return new AgentCall(
        agent,
        resource,
        task,
        interval,
        other,
        parameters,
        metaAttributes,
        startDelay,
        isTimeoutImplied);
  }

  /** Returns this call for another agent. */
  public AgentCall withAgent(AgentId other) {
    return new AgentCall(other, resource, task, interval, timeout, parameters, metaAttributes);
  }

  /** Returns a single call of another task, which has the rest of this call's timeout. */
  public AgentCall followUp(TaskName newTask, Duration elapsed) {
    Duration rest = Duration.ofMillis(Math.max(1, timeout.minus(elapsed).toMillis()));
    return new AgentCall(agent, resource, newTask, Duration.ZERO, rest, parameters, metaAttributes);
  }

  /** Whether a meta attribute is {@code true}. */
  public boolean isSet(String metaAttribute) {
    return Boolean.parseBoolean(metaAttributes.get(metaAttribute));
  }

  /** Whether this is the recurring monitor of a promoted instance. */
  public boolean expectsPromoted() {
    return Role.parse(metaAttributes.getOrDefault("role", "")).equals(Optional.of(Role.PROMOTED));
  }

  /**
   * Returns this call without checks and role commands among its parameters, which are not for
   * agents.
   */
  public AgentCall withoutChecks() {
    Map<String, String> own = new LinkedHashMap<>(parameters);
    own.keySet().removeIf(CheckConfig::isCheckOrRoleOption);
    own.remove(OtherSignerCodes.OPTION);
    return withParameters(own);
  }

  AgentCall withParameters(Map<String, String> own) {
    return new AgentCall(
        agent,
        resource,
        task,
        interval,
        timeout,
        own,
        metaAttributes,
        startDelay,
        isTimeoutImplied);
  }

  /** Returns this call without its start delay. */
  AgentCall withoutStartDelay() {
    return new AgentCall(
        agent,
        resource,
        task,
        interval,
        timeout,
        parameters,
        metaAttributes,
        Duration.ZERO,
        isTimeoutImplied);
  }
}
