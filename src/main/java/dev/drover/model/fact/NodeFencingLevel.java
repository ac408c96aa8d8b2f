package dev.drover.model.fact;

import dev.drover.model.contract.ConcludedFact;
import dev.drover.model.contract.Stage;
import java.util.List;
import java.util.Objects;

/**
 * States which devices fence a node together. If one fails, those of the next level are tried, but
 * no others. Configured levels are such facts, too.
 *
 * @param node the node's id
 * @param index the number of the level; the lowest is tried first, and the devices of equal ones
 *     count together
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
