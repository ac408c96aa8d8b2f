package dev.drover.model.fact;

import dev.drover.model.contract.InputFact;
import dev.drover.model.contract.Stage;

/**
 * A node resets itself by its watchdog when its lease expires.
 *
 * @param node the node's id
 * @param withinMs the time in milliseconds from the expiry of the lease until the reset is certain
 */
@InputFact(from = Stage.ASSESS)
public record SelfFencingNode(String node, long withinMs) {}
