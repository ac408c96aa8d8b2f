package dev.drover.model.fact;

import dev.drover.model.Role;
import dev.drover.model.Score;
import dev.drover.model.contract.InputFact;
import dev.drover.model.contract.Stage;
import org.jspecify.annotations.Nullable;

/**
 * Describes a configured colocation of two resources. Built-in rules turn it into the {@link
 * Colocation} that the placement uses. If the constraint names a resource inside a clone, the fact
 * names the clone.
 *
 * @param id the id of the constraint or resource set
 * @param dependent the resource that is placed relative to the primary
 * @param dependentRole the role of the dependent to which the colocation applies; null for any
 * @param primary the resource relative to which the dependent is placed
 * @param primaryRole the role of the primary to which the colocation applies; null for any
 * @param nodeAttribute the attribute whose value both nodes must share; {@code #uname} for the node
 *     itself
 * @param score the score; never 0
 * @param influence as in {@link Colocation}; null if the dependent's option {@code critical}
 *     decides
 */
@InputFact(from = Stage.ASSESS)
public record ColocationPair(
    String id,
    String dependent,
    @Nullable Role dependentRole,
    String primary,
    @Nullable Role primaryRole,
    String nodeAttribute,
    Score score,
    @Nullable Boolean influence) {
  /**
   * Returns a {@link Colocation} with the given influence, whose {@code pull} equals its score and
   * whose {@code primaryMakesWay} is true.
   */
  public Colocation withInfluence(boolean influence) {
    return new Colocation(
        id, dependent, dependentRole, primary, primaryRole, nodeAttribute, score, influence);
  }
}
