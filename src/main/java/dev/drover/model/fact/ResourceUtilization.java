package dev.drover.model.fact;

import dev.drover.model.contract.InputFact;
import dev.drover.model.contract.Stage;

/**
 * One value of a primitive's {@code utilization}, whatever the placement strategy.
 *
 * @param resource the primitive's id
 * @param name what is measured, such as {@code memory}
 * @param amount what the primitive uses
 */
@InputFact(from = Stage.SCORE)
public record ResourceUtilization(String resource, String name, int amount) {}
