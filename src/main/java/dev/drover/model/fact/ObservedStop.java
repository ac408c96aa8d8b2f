package dev.drover.model.fact;

import dev.drover.model.contract.InputFact;
import dev.drover.model.contract.Stage;

/**
 * The answer of {@code why} for a primitive that does not run, or a clone that is not promoted.
 *
 * @param resource the name, without an instance number
 * @param reason the reason, as a clause
 * @param starting whether that ends without any change
 * @param lacksPromotion whether it is about a promotion
 * @param mayStillRun whether it may have that role on a node that is lost, and is not fenced
 */
@InputFact(from = Stage.DIAGNOSE)
public record ObservedStop(
    String resource,
    String reason,
    boolean starting,
    boolean lacksPromotion,
    boolean mayStillRun) {}
