package dev.drover.model.fact;

import dev.drover.model.contract.InternalFact;
import dev.drover.model.contract.Stage;

/**
 * An enabled primitive adds an address that only one resource may have.
 *
 * @param resource the primitive's base name
 * @param address the address
 */
@InternalFact(from = Stage.VERIFY)
public record AddedAddress(String resource, String address) {}
