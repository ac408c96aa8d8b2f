package dev.drover.model.fact;

import dev.drover.model.FormerName;
import dev.drover.model.contract.InputFact;
import dev.drover.model.contract.Stage;

/**
 * The history of a node keeps a primitive for that node after its shutdown.
 *
 * @param resource the resource's id
 * @param node the node's id
 * @param since the time of the shutdown in seconds since 1970
 */
@FormerName("LockRecord")
@InputFact(from = Stage.ASSESS)
public record RecordedShutdownLock(String resource, String node, long since) {}
