package dev.drover.model.fact;

import dev.drover.model.contract.InputFact;
import dev.drover.model.contract.Stage;

/**
 * All health checks of a primitive have passed on a node since it last started there. The fact ends
 * when a stop begins, or the node is lost.
 *
 * @param resource the primitive's name; with an instance number only in a globally unique clone
 * @param node the node's id
 * @param since when the checks last began to pass, by the node's clock, in seconds since 1970. The
 *     checks begin anew after a failure, a change of role, or a restart of the daemon.
 * @param stillPasses whether no check has failed since then, and the latest operation has not
 *     failed
 */
@InputFact(from = Stage.ASSESS)
public record PassedChecks(String resource, String node, long since, boolean stillPasses) {}
