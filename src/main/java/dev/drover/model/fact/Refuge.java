package dev.drover.model.fact;

import dev.drover.model.contract.InternalFact;
import dev.drover.model.contract.Stage;

/**
 * A service leaves a member that has lost the clients' network, and may go to another one.
 *
 * @param service the id of the outermost resource
 * @param lostNode the id of the member that it leaves
 * @param node the id of the member to which it may go
 */
@InternalFact(from = Stage.SCORE)
public record Refuge(String service, String lostNode, String node) {}
