package dev.drover.model.fact;

import dev.drover.model.contract.ConcludedFact;
import dev.drover.model.contract.Stage;

/**
 * No node uses a fencing device.
 *
 * @param device the device's name without instance number
 */
@ConcludedFact(from = Stage.FENCE, until = Stage.FENCE)
public record DisabledFencingDevice(String device) {}
