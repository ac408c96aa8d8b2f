package dev.drover.model.fact;

import dev.drover.model.contract.InputFact;
import dev.drover.model.contract.Stage;

/**
 * A node has fencing levels, and the last one is not its watchdog. So the watchdog never fences it.
 *
 * @param node the node's id
 */
@InputFact(from = Stage.FENCE)
public record LevelsWithoutWatchdog(String node) {}
