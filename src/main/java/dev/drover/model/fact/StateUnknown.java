package dev.drover.model.fact;

import dev.drover.model.contract.InputFact;
import dev.drover.model.contract.InstanceId;
import dev.drover.model.contract.Stage;
import java.util.Set;

/**
 * No history says whether a primitive is active on a node.
 *
 * <p>This fact exists only for remote nodes whose connection is placed nowhere and, from the stage
 * {@code 6-order} on, for nodes that are to be fenced.
 *
 * @param resource the resource's id
 * @param node the node's id
 * @param forAllInstances whether the state of its interchangeable instances is unknown there too
 * @param names the names of the resource and of all resources around it, with and without instance
 *     numbers
 */
@InputFact(from = Stage.ACT)
public record StateUnknown(
    @InstanceId String resource, String node, boolean forAllInstances, Set<String> names) {}
