package dev.drover.fencing.agent;

import dev.drover.executor.AgentMetadata.Parameter;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The parameters and actions that a fence agent declares.
 *
 * @param agent the agent's own name
 * @param description one line; may be empty
 */
public record FenceAgentMetadata(
    String agent, String description, List<Parameter> parameters, List<Action> actions) {
  /**
   * An action of an agent.
   *
   * @param isAutomatic whether the action is required each time that a node joins, for unfencing
   * @param runsOnTarget whether only the target node can run the action
   */
  public record Action(String name, boolean isAutomatic, boolean runsOnTarget) {}

  /** The parameters that the cluster sets unless the configuration does. */
  public static final Set<String> CLUSTER_PARAMETERS = Set.of("action", "nodename", "plug", "port");

  /** The parameters that identify the node, in the order in which Pacemaker prefers them. */
  private static final List<String> TARGET_PARAMETERS = List.of("plug", "port");

  /** Checks whether the agent declares a parameter. */
  private boolean hasParameter(String parameter) {
    return parameters.stream().anyMatch(each -> each.name().equals(parameter));
  }

  /**
   * Returns the parameter that identifies the node, besides {@code nodename}, if the agent has one.
   */
  public Optional<String> targetParameter() {
    return TARGET_PARAMETERS.stream().filter(this::hasParameter).findFirst();
  }

  /**
   * Returns the other name of the parameter that identifies the node. Two names belong to one
   * parameter if the agent declares both and one of them is deprecated. Then the agent uses the
   * last value.
   */
  public Optional<String> findAlias(String parameter) {
    boolean isOneOption =
        TARGET_PARAMETERS.stream().allMatch(this::hasParameter)
            && parameters.stream()
                .anyMatch(each -> TARGET_PARAMETERS.contains(each.name()) && each.isDeprecated());
    return isOneOption && TARGET_PARAMETERS.contains(parameter)
        ? TARGET_PARAMETERS.stream().filter(name -> !name.equals(parameter)).findFirst()
        : Optional.empty();
  }

  /** Checks whether the agent declares an action. */
  public boolean supports(FenceAgentAction action) {
    return findAction(action).isPresent();
  }

  /**
   * Checks whether the agent switches a node's power. According to the FenceAgentAPI, an agent that
   * only isolates nodes from their storage has no reboot action.
   */
  public boolean cutsPower() {
    return supports(FenceAgentAction.REBOOT);
  }

  /**
   * Checks whether a node must be unfenced with {@code on} each time that it joins, because the
   * device isolates it until then.
   */
  public boolean requiresUnfencing() {
    return findAction(FenceAgentAction.ON).filter(Action::isAutomatic).isPresent();
  }

  private Optional<Action> findAction(FenceAgentAction action) {
    return actions.stream().filter(each -> each.name().equals(action.apiName())).findFirst();
  }
}
