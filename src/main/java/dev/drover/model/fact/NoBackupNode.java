package dev.drover.model.fact;

import dev.drover.model.contract.InternalFact;
import dev.drover.model.contract.Stage;

/**
 * The configuration keeps a service off a node on which an examination has failed.
 *
 * @param service the name of the outermost resource
 * @param node the node's id
 */
@InternalFact(from = Stage.EXECUTE)
public record NoBackupNode(String service, String node) {}
