package dev.drover.model.fact;

import dev.drover.model.contract.InputFact;
import dev.drover.model.contract.Stage;

/**
 * A primitive has kept running while another node took a role on its own: see {@link StartedAlone}.
 * The fact ends when the primitive is started or promoted again, or a decision leaves it running.
 *
 * @param resource the name under which the node knows the resource
 * @param node the node's id
 */
@InputFact(from = Stage.ASSESS)
public record MissedStart(String resource, String node) {}
