package dev.drover.model.fact;

import dev.drover.model.FormerName;
import dev.drover.model.contract.ConcludedFact;
import dev.drover.model.contract.Stage;

/**
 * The history of an anonymous clone on a node uses up none of its instance numbers.
 *
 * @param resource the primitive's base name
 * @param node the node's id
 */
@FormerName("SurplusOn")
@ConcludedFact(from = Stage.ASSESS, until = Stage.ASSESS)
public record InstanceNumberReleased(String resource, String node) {}
