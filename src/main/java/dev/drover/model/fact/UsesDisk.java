package dev.drover.model.fact;

import dev.drover.model.contract.InternalFact;
import dev.drover.model.contract.Stage;

/**
 * The configuration shows that a primitive needs a disk on its own node.
 *
 * @param resource the primitive's base name
 * @param disk the base name of the file system or volume
 */
@InternalFact(from = Stage.VERIFY)
public record UsesDisk(String resource, String disk) {}
