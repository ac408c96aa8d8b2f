package dev.drover.model.fact;

import dev.drover.model.contract.InputFact;
import dev.drover.model.contract.Stage;

/**
 * A node's history records that a primitive was locked to the node by {@code shutdown-lock} when
 * the node shut down. The lock may have expired since.
 *
 * @param resource the resource's id
 * @param node the node's id
 * @param since the time of the shutdown in seconds since 1970
 */
@InputFact(from = Stage.ASSESS)
public record RecordedShutdownLock(String resource, String node, long since) {}
