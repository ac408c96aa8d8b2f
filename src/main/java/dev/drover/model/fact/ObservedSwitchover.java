package dev.drover.model.fact;

import dev.drover.model.contract.InputFact;
import dev.drover.model.contract.Stage;

/**
 * A switchover is in progress. The rules judge one at a time, without the facts about problems.
 *
 * @param service the outermost resource
 * @param source the name of the node that had the service at first
 * @param target the name of the node to which it is switched
 * @param arrived whether the move is over, and no return has begun
 * @param watched whether the service has arrived, and the scores keep it on the target
 * @param overdue whether the time for the switchover, or for its return, is over
 * @param intervention how an operator has stopped a part or made it unmanaged; otherwise empty
 */
@InputFact(from = Stage.DIAGNOSE)
public record ObservedSwitchover(
    String service,
    String source,
    String target,
    boolean arrived,
    boolean watched,
    boolean overdue,
    String intervention) {}
