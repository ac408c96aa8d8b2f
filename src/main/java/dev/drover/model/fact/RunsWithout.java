package dev.drover.model.fact;

import dev.drover.model.contract.ConcludedFact;
import dev.drover.model.contract.InputFact;
import dev.drover.model.contract.Stage;

/**
 * The second resource of a mandatory order constraint may run even if the first one cannot. If both
 * start, the order still applies. If the constraint is symmetrical, the second resource also still
 * restarts when the first one starts.
 *
 * @param dependent the next resource of an order constraint
 * @param provider the first resource of that constraint
 */
@InputFact(from = Stage.ORDER)
@ConcludedFact(from = Stage.ORDER, until = Stage.ORDER)
public record RunsWithout(String dependent, String provider) {}
