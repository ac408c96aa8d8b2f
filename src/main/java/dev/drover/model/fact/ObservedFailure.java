package dev.drover.model.fact;

import dev.drover.model.contract.InputFact;
import dev.drover.model.contract.Stage;
import java.util.List;

/**
 * An operation has failed in the same way on one or more nodes, and is not cleaned up.
 *
 * @param resource the resource's name, without an instance number
 * @param nodeNames the names of the nodes
 * @param ofStop whether the operation is a stop
 * @param recurring whether it is a recurring monitor
 * @param text what has failed, where, when and why, such as {@code did not start on a: not
 *     installed}
 * @param failCount the sum of the resource's fail counts on all nodes; 0 if one is infinite
 */
@InputFact(from = Stage.DIAGNOSE)
public record ObservedFailure(
    String resource,
    List<String> nodeNames,
    boolean ofStop,
    boolean recurring,
    String text,
    int failCount) {}
