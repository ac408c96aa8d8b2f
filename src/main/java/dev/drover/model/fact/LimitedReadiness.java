package dev.drover.model.fact;

import dev.drover.model.contract.ConcludedFact;
import dev.drover.model.contract.Stage;

/**
 * An instance is promoted on a node only after the readier ones, whatever the constraints prefer.
 * It never gives way to one with a lower promotion score from its agent.
 *
 * @param resource the id of the instance's primitive
 * @param node the node's id
 * @param readiness how ready it is; of several facts, the least ready counts
 * @param reason the reason as reports and explanations show it
 */
@ConcludedFact(from = Stage.SCORE, until = Stage.PLACE)
public record LimitedReadiness(String resource, String node, Readiness readiness, String reason)
    implements HasReason {}
