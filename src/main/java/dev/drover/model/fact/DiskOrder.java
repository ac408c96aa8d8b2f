package dev.drover.model.fact;

import dev.drover.model.contract.InputFact;
import dev.drover.model.contract.Stage;

/**
 * Groups and orders put the starts of a disk and another primitive in sequence, directly or through
 * further resources.
 *
 * @param disk the base name of the file system or volume
 * @param resource the primitive's base name
 * @param diskFirst whether the disk starts first
 */
@InputFact(from = Stage.VERIFY)
public record DiskOrder(String disk, String resource, boolean diskFirst) {}
