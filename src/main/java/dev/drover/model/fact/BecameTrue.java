package dev.drover.model.fact;

import dev.drover.model.contract.InputFact;
import dev.drover.model.contract.Stage;

/**
 * States one of the last 10 times at which a {@link ConditionHolds} began, even if it has ended.
 *
 * @param name the condition's name
 * @param subject what it was true of
 * @param time when it became true, in seconds since 1970
 * @param number 1 for the latest time, 2 for the one before, and so on
 */
@InputFact(from = Stage.ASSESS)
public record BecameTrue(String name, String subject, long time, int number) {}
