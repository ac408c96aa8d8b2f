package dev.drover.model.fact;

import dev.drover.model.contract.InputFact;
import dev.drover.model.contract.Stage;

/**
 * The Compose file of a signer has a restart policy on a node.
 *
 * @param resource the signer's base name
 * @param nodeName the node's name
 * @param description names the service and its setting, as a clause
 */
@InputFact(from = Stage.VERIFY)
public record SignerRestartPolicy(String resource, String nodeName, String description) {}
