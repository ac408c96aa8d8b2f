package dev.drover.model.fact;

import dev.drover.model.contract.ConcludedFact;
import dev.drover.model.contract.Stage;

/**
 * The given fencing device is disabled, so no node uses it.
 *
 * @param device the device's name without instance number
 */
@ConcludedFact(from = Stage.FENCE, until = Stage.FENCE)
public record DisabledFencingDevice(String device) {}
