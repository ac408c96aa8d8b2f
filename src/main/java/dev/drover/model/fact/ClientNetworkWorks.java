package dev.drover.model.fact;

import dev.drover.model.contract.InputFact;
import dev.drover.model.contract.Stage;

/**
 * A member has checked its own network after it learned of a {@link ClientNetworkLost}, and the
 * network still works.
 *
 * @param node the member's id
 * @param lostNode the id of the member that has lost the network
 * @param throughout whether it has worked without interruption since before that loss
 */
@InputFact(from = Stage.ASSESS)
public record ClientNetworkWorks(String node, String lostNode, boolean throughout) {}
