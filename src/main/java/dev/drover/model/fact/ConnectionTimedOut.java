package dev.drover.model.fact;

import dev.drover.model.contract.InputFact;
import dev.drover.model.contract.Stage;

/**
 * The daemon of a remote or guest node did not connect in time, and has not connected since. Only a
 * running cluster records this.
 *
 * @param node the node's id
 */
@InputFact(from = Stage.ASSESS)
public record ConnectionTimedOut(String node) {}
