package dev.drover.model.fact;

import dev.drover.model.contract.InputFact;
import dev.drover.model.contract.Stage;

/**
 * A node has left the cluster, and services may still run there.
 *
 * @param nodeName the node's name
 * @param services their names, separated by commas
 * @param needsConfirmation whether fencing cannot end the wait
 */
@InputFact(from = Stage.DIAGNOSE)
public record ObservedDeparture(String nodeName, String services, boolean needsConfirmation) {}
