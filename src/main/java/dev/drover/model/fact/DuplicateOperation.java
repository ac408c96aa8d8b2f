package dev.drover.model.fact;

import dev.drover.model.contract.InputFact;
import dev.drover.model.contract.Stage;

/**
 * A primitive has several operations with the same name and interval. If they have no interval, the
 * first one is used. If they have one, none of them is scheduled.
 *
 * @param resource the primitive's base name
 * @param name the operation's name
 * @param intervalMs the interval in milliseconds; 0 if it does not recur
 */
@InputFact(from = Stage.ASSESS)
public record DuplicateOperation(String resource, String name, long intervalMs) {}
