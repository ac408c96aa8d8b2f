package dev.drover.model.fact;

import dev.drover.model.contract.ConcludedFact;
import dev.drover.model.contract.InputFact;
import dev.drover.model.contract.Stage;

/**
 * A resource may run although one that it is ordered after cannot. It still waits for it, and
 * restarts with it.
 *
 * @param dependent the next resource of an order constraint
 * @param provider the first resource of that constraint
 */
@InputFact(from = Stage.ORDER)
@ConcludedFact(from = Stage.ORDER, until = Stage.ORDER)
public record RunsWithout(String dependent, String provider) {}
