package dev.drover.model.fact;

import dev.drover.model.contract.InputFact;
import dev.drover.model.contract.Stage;

/**
 * A parameter of a primitive names a path on a disk, or the disk is mounted at {@code
 * /var/lib/NAME} or {@code /srv/NAME} of its agent's name.
 *
 * @param resource the primitive's base name
 * @param disk the base name of the file system or volume
 * @param path the directory or device that the disk provides
 */
@InputFact(from = Stage.VERIFY)
public record PathOnDisk(String resource, String disk, String path) {}
