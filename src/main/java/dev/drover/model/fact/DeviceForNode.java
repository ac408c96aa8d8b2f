package dev.drover.model.fact;

import dev.drover.model.contract.InputFact;
import dev.drover.model.contract.Stage;

/**
 * The configuration provides a fencing device for a node.
 *
 * @param node the node's id
 * @param device the device's name
 * @param level the position of its level, from 1; without configured levels, each device is a level
 * @param knowsNode false if a level names the device, but its host list or map lacks the node
 * @param shortestDelayMs the least time before the device acts, in milliseconds
 * @param longestDelayMs the longest time before the device acts, in milliseconds; it exceeds {@code
 *     shortestDelayMs} if the delay is random
 */
@InputFact(from = Stage.VERIFY)
public record DeviceForNode(
    String node,
    String device,
    int level,
    boolean knowsNode,
    long shortestDelayMs,
    long longestDelayMs) {}
