package dev.drover.model.fact;

import dev.drover.model.contract.InternalFact;
import dev.drover.model.contract.Stage;

/**
 * A part of a service runs, or is promoted, on a member that has lost the clients' network.
 *
 * @param service the id of the outermost resource
 * @param resource the base name of the part
 * @param node the member's id
 */
@InternalFact(from = Stage.SCORE)
public record StrandedService(String service, String resource, String node) {}
