package dev.drover.fencing.agent;

import dev.drover.devices.FenceAgentAction;
import dev.drover.format.xml.AgentMetadata;
import dev.drover.format.xml.AgentMetadata.Flag;
import dev.drover.model.fact.FenceAgentKind;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Says what the metadata of a fence agent mean for fencing. */
public record FenceAgentMetadata(AgentMetadata declared) {

  /** The parameters that the cluster sets unless the configuration does. */
  public static final Set<String> CLUSTER_PARAMETERS = Set.of("action", "nodename", "plug", "port");

  /** The parameters that identify the node, in the order in which Pacemaker prefers them. */
  public static final List<String> TARGET_PARAMETERS = List.of("plug", "port");

  /** Checks whether the agent declares a parameter. */
  private boolean hasParameter(String parameter) {
    return declared.parameters().stream().anyMatch(each -> each.name().equals(parameter));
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
            && declared.parameters().stream()
                .anyMatch(
                    each -> TARGET_PARAMETERS.contains(each.name()) && each.is(Flag.DEPRECATED));
    return isOneOption && TARGET_PARAMETERS.contains(parameter)
        ? TARGET_PARAMETERS.stream().filter(name -> !name.equals(parameter)).findFirst()
        : Optional.empty();
  }

  /** Checks whether the agent declares an action. */
  public boolean supports(FenceAgentAction action) {
    return declared.hasAction(action.apiName());
  }

  /**
   * Checks whether the agent switches a node's power. According to the FenceAgentAPI, an agent that
   * only isolates nodes from their storage has no reboot action. Some that switch nothing have one.
   */
  public boolean cutsPower(FenceAgentKind kind) {
    return supports(FenceAgentAction.REBOOT) && !kind.leavesPower();
  }

  /**
   * Checks whether a node must be unfenced with {@code on} each time that it joins, because the
   * device isolates it until then.
   */
  public boolean requiresUnfencing() {
    return hasFlagForOn("automatic");
  }

  /** Checks whether {@code on} gives access to the machine on which the agent runs. */
  public boolean unfencesOwnMachine() {
    return hasFlagForOn("on_target");
  }

  private boolean hasFlagForOn(String flag) {
    return declared.actions().stream()
        .anyMatch(each -> each.name().equals(FenceAgentAction.ON.apiName()) && each.isTrue(flag));
  }
}
