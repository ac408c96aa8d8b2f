package dev.drover.model.fact;

import dev.drover.model.contract.InputFact;
import dev.drover.model.contract.Stage;

/**
 * A fencing device is tried when a node is fenced.
 *
 * @param node the node's id
 * @param device the device's name
 * @param level the position of its level, from 1; without configured levels, each device is a level
 * @param knowsNode false if a level names the device, but its host list or map lacks the node
 * @param shortestDelayMs the least time before the device acts, in milliseconds
 * @param longestDelayMs the most time; it is longer if the delay is random
 */
@InputFact(from = Stage.VERIFY)
public record DeviceForNode(
    String node,
    String device,
    int level,
    boolean knowsNode,
    long shortestDelayMs,
    long longestDelayMs) {}
