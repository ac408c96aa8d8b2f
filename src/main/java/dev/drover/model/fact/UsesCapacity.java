package dev.drover.model.fact;

import dev.drover.model.FormerName;
import dev.drover.model.contract.InputFact;
import dev.drover.model.contract.Stage;

/**
 * A primitive uses some of its node's capacity, and capacity counts.
 *
 * @param resource the resource's id
 */
@FormerName("TakesRoom")
@InputFact(from = Stage.ACT)
public record UsesCapacity(String resource) {}
