package dev.drover.model.fact;

import dev.drover.model.FormerName;
import dev.drover.model.contract.InputFact;
import dev.drover.model.contract.Stage;

/**
 * A node left the cluster while resources were running there. Nothing newer is known about them.
 *
 * @param node the node's id
 */
@FormerName("LeftWithServices")
@InputFact(from = Stage.ASSESS)
public record LeftWithRunningServices(String node) {}
