package dev.drover.model.fact;

import dev.drover.model.FormerName;
import dev.drover.model.contract.InputFact;
import dev.drover.model.contract.Stage;

/**
 * A result was recorded since the last start of its resource on the node.
 *
 * @param resource the resource's id
 * @param result the recorded result
 */
@FormerName("CurrentRecord")
@InputFact(from = Stage.ACT)
public record ResultSinceStart(String resource, @FormerName("happened") RecordedResult result) {}
