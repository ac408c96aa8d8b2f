package dev.drover.model.fact;

import dev.drover.model.Role;
import dev.drover.model.contract.InputFact;
import dev.drover.model.contract.Stage;

/**
 * A node has started or promoted a primitive while it had no leader, so nothing on another node was
 * restarted with it. The fact remains while there is a {@link MissedStart}.
 *
 * @param resource the name under which the node knows the resource
 * @param node the node's id
 * @param role {@code STARTED} after a start, or {@code PROMOTED} after a promotion
 */
@InputFact(from = Stage.ASSESS)
public record StartedAlone(String resource, String node, Role role) {}
