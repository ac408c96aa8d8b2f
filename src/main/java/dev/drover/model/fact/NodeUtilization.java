package dev.drover.model.fact;

import dev.drover.model.contract.InputFact;
import dev.drover.model.contract.Stage;

/**
 * One value of a node's {@code utilization}, whatever the placement strategy.
 *
 * @param node the node's id
 * @param name what is measured, such as {@code memory}
 * @param amount what the node has
 */
@InputFact(from = Stage.SCORE)
public record NodeUtilization(String node, String name, int amount) {}
