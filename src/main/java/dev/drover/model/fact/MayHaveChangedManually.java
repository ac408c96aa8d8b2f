package dev.drover.model.fact;

import dev.drover.model.contract.InputFact;
import dev.drover.model.contract.Stage;

/**
 * Somebody may have started or stopped a resource on a node by hand since its last probe, for
 * example during maintenance.
 *
 * @param resource the name under which the node knows the resource
 * @param node the node's id
 */
@InputFact(from = Stage.ASSESS)
public record MayHaveChangedManually(String resource, String node) {}
