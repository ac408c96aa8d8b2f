package dev.drover.model.fact;

import dev.drover.model.contract.InputFact;
import dev.drover.model.contract.Stage;

/**
 * All health checks of a primitive have passed on a node since it last started there. The fact ends
 * when a stop begins, or the node is lost.
 *
 * @param resource the primitive's name; with an instance number only in a globally unique clone
 * @param node the node's id
 * @param since when they last began to pass, by the node's clock, in seconds since 1970. They begin
 *     anew after a failure, a change of role, and a restart of the daemon.
 * @param stillPasses whether neither a check nor an operation has failed since
 */
@InputFact(from = Stage.ASSESS)
public record PassedChecks(String resource, String node, long since, boolean stillPasses) {}
