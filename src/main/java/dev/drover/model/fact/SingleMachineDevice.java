package dev.drover.model.fact;

import dev.drover.model.contract.InternalFact;
import dev.drover.model.contract.Stage;

/**
 * A fencing device switches the machine at its address, whichever node it is asked to fence.
 *
 * @param device the device's name
 */
@InternalFact(from = Stage.VERIFY)
public record SingleMachineDevice(String device) {}
