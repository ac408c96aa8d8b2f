package dev.drover.model.fact;

import dev.drover.model.contract.InputFact;
import dev.drover.model.contract.Stage;

/**
 * The health checks of a service have failed, and have not passed since.
 *
 * @param resource the resource's name, without an instance number
 * @param nodeNames the nodes, as in a sentence
 * @param lastNodeName the node of the latest failure
 * @param lastTime its time, for people
 */
@InputFact(from = Stage.DIAGNOSE)
public record ObservedCheckFailure(
    String resource, String nodeNames, String lastNodeName, String lastTime) {}
