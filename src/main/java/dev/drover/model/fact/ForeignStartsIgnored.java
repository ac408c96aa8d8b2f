package dev.drover.model.fact;

import dev.drover.model.contract.ConcludedFact;
import dev.drover.model.contract.Stage;

/**
 * The cluster does not react if something outside the cluster starts a resource's systemd unit on a
 * node.
 *
 * @param baseName the resource's name without instance number
 * @param node the node's id
 */
@ConcludedFact(from = Stage.ACT, until = Stage.EXECUTE)
public record ForeignStartsIgnored(String baseName, String node) {}
