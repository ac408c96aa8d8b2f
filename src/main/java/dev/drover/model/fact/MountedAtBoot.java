package dev.drover.model.fact;

import dev.drover.model.contract.InputFact;
import dev.drover.model.contract.Stage;

/**
 * A node's {@code /etc/fstab} mounts the device or the directory of a resource.
 *
 * @param resource the resource's base name
 * @param nodeName the node's name
 * @param description names the entry, as a clause
 */
@InputFact(from = Stage.VERIFY)
public record MountedAtBoot(String resource, String nodeName, String description) {}
