package dev.drover.model.fact;

import dev.drover.model.contract.InputFact;
import dev.drover.model.contract.Stage;

/**
 * A unit that the cluster does not keep beside a primitive can make systemd start that primitive.
 *
 * @param resource the primitive's base name
 * @param nodeName the node's name
 * @param starter the other unit with its setting, such as {@code exporter.service (Wants=)}
 * @param runsOnce whether the primitive may run on only one node at a time
 */
@InputFact(from = Stage.VERIFY)
public record StartedByOtherUnit(
    String resource, String nodeName, String starter, boolean runsOnce) {}
