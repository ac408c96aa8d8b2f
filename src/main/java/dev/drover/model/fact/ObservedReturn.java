package dev.drover.model.fact;

import dev.drover.model.contract.InputFact;
import dev.drover.model.contract.Stage;

/**
 * A switchover has failed, and its return has not begun yet.
 *
 * @param haltedChain why a signer that could stay on the target could not complete a handover;
 *     otherwise empty
 * @param olderMember always empty
 * @param thirdNode the node that has the service, unless that is the source or the target;
 *     otherwise empty
 */
@InputFact(from = Stage.DIAGNOSE)
public record ObservedReturn(String haltedChain, String olderMember, String thirdNode) {}
