package dev.drover.model.fact;

import dev.drover.model.contract.InternalFact;
import dev.drover.model.contract.Stage;

/**
 * The handover of a signer to a node is overdue, while another node could resume at once.
 *
 * @param resource the signer's base name
 * @param node the id of the node that waits
 * @param lastSigner the id of the node that signed last
 */
@InternalFact(from = Stage.ACT)
public record OverdueHandover(String resource, String node, String lastSigner) {}
