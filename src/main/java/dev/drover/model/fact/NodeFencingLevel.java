package dev.drover.model.fact;

import dev.drover.model.contract.ConcludedFact;
import dev.drover.model.contract.Stage;
import java.util.List;
import java.util.Objects;

/**
 * States which devices together fence a node. If one of them fails, the next level is tried;
 * devices outside the node's levels are not used. For a node that is to be fenced, built-in rules
 * also turn the configured levels into such facts.
 *
 * @param node the node's id
 * @param index the number of the level; the lowest is tried first, and facts with the same number
 *     are merged into one level
 * @param devices the fencing devices that must all succeed, in the order in which they are used; a
 *     level without devices always fails
 */
@ConcludedFact(from = Stage.EXECUTE, until = Stage.EXECUTE)
public record NodeFencingLevel(String node, int index, List<String> devices) {
  /** Keeps a list without missing names. */
  public NodeFencingLevel {
    devices = devices == null ? List.of() : devices.stream().filter(Objects::nonNull).toList();
  }
}
