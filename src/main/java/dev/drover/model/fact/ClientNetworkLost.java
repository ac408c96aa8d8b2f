package dev.drover.model.fact;

import dev.drover.model.contract.InputFact;
import dev.drover.model.contract.Stage;

/**
 * A member has had no carrier on an interface for clients, or no answer from its {@code reach}
 * addresses, for about 2 s. A configuration that was applied as a CIB has no such facts.
 *
 * @param node the member's id
 */
@InputFact(from = Stage.ASSESS)
public record ClientNetworkLost(String node) {}
