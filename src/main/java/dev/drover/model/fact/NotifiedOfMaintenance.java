package dev.drover.model.fact;

import dev.drover.model.contract.InputFact;
import dev.drover.model.contract.Stage;

/**
 * A remote or guest node was notified that it is in maintenance.
 *
 * @param node the node's id
 */
@InputFact(from = Stage.ASSESS)
public record NotifiedOfMaintenance(String node) {}
