package dev.drover.model.fact;

import dev.drover.model.contract.ConcludedFact;
import dev.drover.model.contract.Stage;

/**
 * A resource and its members must not run on a node before a time, at which the cluster decides
 * again. A time in the past has no effect.
 *
 * @param resource the resource's id or base name
 * @param node the node's id
 * @param time the end of the ban, in seconds since 1970
 * @param reason the reason as reports and explanations show it
 */
@ConcludedFact(from = Stage.SCORE, until = Stage.PLACE)
public record BanUntil(String resource, String node, long time, String reason) {}
