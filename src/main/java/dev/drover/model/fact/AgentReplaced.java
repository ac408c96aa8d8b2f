package dev.drover.model.fact;

import dev.drover.model.contract.InputFact;
import dev.drover.model.contract.InstanceId;
import dev.drover.model.contract.Stage;

/**
 * The history of a resource on a node names an agent other than the configured one. If the resource
 * runs there, it is stopped with the former agent.
 *
 * @param resource the resource's id
 * @param node the node's id
 * @param startedBy the name of that agent, such as {@code ocf:heartbeat:IPaddr2}; empty if none was
 *     recorded
 */
@InputFact(from = Stage.ASSESS)
public record AgentReplaced(@InstanceId String resource, String node, String startedBy) {
  /** Creates the fact without the agent that started the resource. */
  public AgentReplaced(String resource, String node) {
    this(resource, node, "");
  }
}
