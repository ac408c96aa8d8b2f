package dev.drover.model.fact;

import dev.drover.model.contract.ConcludedFact;
import dev.drover.model.contract.Stage;

/**
 * An instance of an anonymous clone on this node does not count towards {@code clone-max}, so
 * another node can run a replacement. A built-in rule concludes this for a lost node if the
 * instance requires no fencing.
 *
 * @param resource the primitive's base name
 * @param node the node's id
 */
@ConcludedFact(from = Stage.ASSESS, until = Stage.ASSESS)
public record InstanceNumberReleased(String resource, String node) {}
