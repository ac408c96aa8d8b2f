package dev.drover.model.fact;

import dev.drover.model.contract.InputFact;
import dev.drover.model.contract.Stage;

/**
 * The job of a timer has failed on a node, and that is not cleaned up.
 *
 * @param resource the timer's name, without an instance number
 * @param nodeName the node's name
 * @param text where, when and why, such as {@code on a at noon: `report.service` exited with status
 *     1}
 */
@InputFact(from = Stage.DIAGNOSE)
public record ObservedJobFailure(String resource, String nodeName, String text) {}
