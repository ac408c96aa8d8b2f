package dev.drover.model.fact;

import dev.drover.model.contract.InputFact;
import dev.drover.model.contract.Stage;

/**
 * A primitive has several operations with the same name and interval. Only the first of them is
 * used.
 *
 * @param resource the resource's id
 * @param name the operation's name
 * @param intervalMs the interval in milliseconds; 0 if it does not recur
 */
@InputFact(from = Stage.ASSESS)
public record DuplicateOperation(String resource, String name, long intervalMs) {}
