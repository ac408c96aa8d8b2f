package dev.drover.model.fact;

import dev.drover.model.FormerName;
import dev.drover.model.Role;
import dev.drover.model.Score;
import dev.drover.model.contract.InputFact;
import dev.drover.model.contract.Stage;
import org.jspecify.annotations.Nullable;

/**
 * A configured colocation of two resources. Their influence on each other may still be undecided.
 *
 * @param id the constraint or resource set
 * @param dependent the resource that follows
 * @param dependentRole the role in which it follows; null for any
 * @param primary the resource that is followed
 * @param primaryRole the role in which it is followed; null for any
 * @param nodeAttribute the attribute whose value both nodes must share; {@code #uname} for the node
 *     itself
 * @param score the score; never 0
 * @param influence whether the dependent's scores affect the primary; null if the dependent's
 *     option {@code critical} decides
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
   * Returns this colocation with the given influence. It pulls as strongly as its score, and the
   * primary makes way.
   */
  @FormerName("settled")
  public Colocation withInfluence(boolean influence) {
    return new Colocation(
        id, dependent, dependentRole, primary, primaryRole, nodeAttribute, score, influence);
  }
}
