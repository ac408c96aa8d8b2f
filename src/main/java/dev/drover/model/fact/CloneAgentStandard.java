package dev.drover.model.fact;

import dev.drover.model.contract.InputFact;
import dev.drover.model.contract.Stage;

/**
 * States which agent standard a clone's instances use.
 *
 * @param resource the clone's id
 * @param standard the agent standard, such as {@code ocf} or {@code stonith}
 */
@InputFact(from = Stage.ASSESS)
public record CloneAgentStandard(String resource, String standard) {}
