package dev.drover.model.fact;

import dev.drover.model.contract.InternalFact;
import dev.drover.model.contract.Stage;

/**
 * A service is colocated with a clone whose instance has failed on one node and runs on another.
 * There is such a fact only if all services are safe to run twice.
 *
 * @param service the id of the colocated resource
 * @param primitive the name of the cloned primitive
 * @param failedOn the id of the node on which the instance has failed, and does not run again yet
 * @param node the id of the node on which an instance runs
 */
@InternalFact(from = Stage.SCORE)
public record RunningAlternative(String service, String primitive, String failedOn, String node) {}
