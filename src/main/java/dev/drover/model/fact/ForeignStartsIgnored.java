package dev.drover.model.fact;

import dev.drover.model.contract.ConcludedFact;
import dev.drover.model.contract.Stage;

/**
 * The cluster disregards it if something else starts a unit on a node.
 *
 * @param baseName the resource's name without instance number
 * @param node the node's id
 */
@ConcludedFact(from = Stage.ACT, until = Stage.EXECUTE)
public record ForeignStartsIgnored(String baseName, String node) {}
