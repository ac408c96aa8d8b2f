package dev.drover.model.fact;

import dev.drover.model.contract.InputFact;
import dev.drover.model.contract.Stage;

/**
 * A node with a signer has been fenced by devices that leave its power on. It counts as {@link
 * LeftWithRunningServices}.
 *
 * @param node the node's id
 */
@InputFact(from = Stage.ASSESS)
public record OnlyIsolated(String node) {}
