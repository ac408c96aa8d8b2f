package dev.drover.model.fact;

import dev.drover.model.contract.InputFact;
import dev.drover.model.contract.Stage;

/**
 * Another systemd unit can make systemd start the unit of a primitive, and the cluster does not
 * keep the two on the same node.
 *
 * @param resource the primitive's base name
 * @param nodeName the node's name
 * @param starter the other unit with its setting, such as {@code exporter.service (Wants=)}
 * @param runsOnce whether the primitive may run on only one node at a time
 */
@InputFact(from = Stage.VERIFY)
public record StartedByOtherUnit(
    String resource, String nodeName, String starter, boolean runsOnce) {}
