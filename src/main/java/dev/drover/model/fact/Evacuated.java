package dev.drover.model.fact;

import dev.drover.model.contract.InternalFact;
import dev.drover.model.contract.Stage;

/**
 * A part of a service has left a member because of the clients' network, and has made no other move
 * since.
 *
 * @param service the id of the outermost resource
 * @param resource the base name of the part
 * @param node the id of the member that it has left
 */
@InternalFact(from = Stage.SCORE)
public record Evacuated(String service, String resource, String node) {}
