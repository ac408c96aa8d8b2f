package dev.drover.model.fact;

import dev.drover.model.contract.InternalFact;
import dev.drover.model.contract.Stage;

/**
 * A fencing device gets its power from the machine that it fences.
 *
 * @param device the device's name
 */
@InternalFact(from = Stage.VERIFY)
public record ManagementController(String device) {}
