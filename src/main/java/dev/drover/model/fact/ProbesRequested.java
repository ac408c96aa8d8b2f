package dev.drover.model.fact;

import dev.drover.model.contract.InputFact;
import dev.drover.model.contract.Stage;

/**
 * A node must be probed even if {@code enable-startup-probes} is off, because services may be
 * running there that no history shows.
 *
 * @param node the node's id
 */
@InputFact(from = Stage.ASSESS)
public record ProbesRequested(String node) {}
