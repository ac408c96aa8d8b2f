package dev.drover.model.fact;

import dev.drover.model.contract.InputFact;
import dev.drover.model.contract.Stage;

/**
 * An operation has no result after its timeout.
 *
 * @param resource the resource's name, without an instance number
 * @param nodeName the node's name
 * @param text the operation, such as {@code web on a: probe}
 * @param timeoutSeconds its timeout
 */
@InputFact(from = Stage.DIAGNOSE)
public record ObservedOverdueOperation(
    String resource, String nodeName, String text, long timeoutSeconds) {}
