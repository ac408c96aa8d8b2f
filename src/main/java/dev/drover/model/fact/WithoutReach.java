package dev.drover.model.fact;

import dev.drover.model.contract.InputFact;
import dev.drover.model.contract.Stage;

/**
 * Says that the site file of a member has no {@code reach} address. Only the file of the member
 * that runs the checks is known.
 *
 * @param member the name of that member
 */
@InputFact(from = Stage.VERIFY)
public record WithoutReach(String member) {}
