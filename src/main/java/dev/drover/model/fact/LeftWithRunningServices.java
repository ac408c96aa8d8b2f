package dev.drover.model.fact;

import dev.drover.model.contract.InputFact;
import dev.drover.model.contract.Stage;

/**
 * A node's daemon has shut down and left resources running, for example unmanaged ones, or a pair
 * that cannot take over without fencing has lost its member without a vote. The resources count as
 * running until the node returns, is fenced, or is confirmed to be off.
 *
 * @param node the node's id
 */
@InputFact(from = Stage.ASSESS)
public record LeftWithRunningServices(String node) {}
