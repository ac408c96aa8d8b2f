package dev.drover.model.fact;

import dev.drover.model.Role;
import dev.drover.model.Score;
import dev.drover.model.contract.ConcludedFact;
import dev.drover.model.contract.Stage;
import org.jspecify.annotations.Nullable;

/**
 * A resource is placed relative to the node of another. If rules conclude several for a constraint
 * with the same influence, the weakest pull counts.
 *
 * @param id the constraint, or the reason that implies it
 * @param dependent the resource that follows
 * @param dependentRole the role in which it follows; null for any
 * @param primary the resource that is followed
 * @param primaryRole the role in which it is followed; null for any
 * @param nodeAttribute the attribute whose value both nodes must share; {@code #uname} for the node
 *     itself
 * @param score the score; ±1 000 000 is ±INFINITY
 * @param influence whether the dependent's scores affect the primary
 * @param pull how strongly the scores of each resource count for the other one; ±{@code INFINITY}
 *     counts them fully, ±1000 only a thousandth
 * @param primaryMakesWay whether the primary gives up its node to a dependent that must be apart
 *     and has no other node, unless its stickiness is higher
 * @param dependentNeedsPrimary whether the dependent cannot start or be promoted if the primary
 *     cannot; only for configured colocations with a positive score
 */
@ConcludedFact(from = Stage.SCORE, until = Stage.PLACE)
public record Colocation(
    String id,
    String dependent,
    @Nullable Role dependentRole,
    String primary,
    @Nullable Role primaryRole,
    String nodeAttribute,
    Score score,
    boolean influence,
    Score pull,
    boolean primaryMakesWay,
    boolean dependentNeedsPrimary) {
  /** Stands for the node itself in place of a node attribute. */
  public static final String NODE = "#uname";

  /**
   * Creates a colocation that pulls as strongly as its score, and whose primary makes way. The
   * dependent needs the primary if the score is {@code INFINITY}.
   */
  public Colocation(
      String id,
      String dependent,
      @Nullable Role dependentRole,
      String primary,
      @Nullable Role primaryRole,
      String nodeAttribute,
      Score score,
      boolean influence) {
    this(
        id,
        dependent,
        dependentRole,
        primary,
        primaryRole,
        nodeAttribute,
        score,
        influence,
        score,
        true,
        score.isInfinity());
  }

  /** It applies to all roles, and has influence unless {@code withInfluence(false)} follows. */
  public static Colocation of(
      String id, String dependent, String primary, String nodeAttribute, Score score) {
    return new Colocation(id, dependent, null, primary, null, nodeAttribute, score, true);
  }

  /** Returns a changed copy. */
  public Colocation withInfluence(boolean influence) {
    return copy(influence, pull, primaryMakesWay, dependentNeedsPrimary);
  }

  /** Returns a changed copy. */
  public Colocation withPull(Score pull) {
    return copy(influence, pull, primaryMakesWay, dependentNeedsPrimary);
  }

  /** Returns a changed copy. */
  public Colocation withPrimaryMakingWay(boolean primaryMakesWay) {
    return copy(influence, pull, primaryMakesWay, dependentNeedsPrimary);
  }

  /** Returns a changed copy. */
  public Colocation withPrimaryNeeded(boolean dependentNeedsPrimary) {
    return copy(influence, pull, primaryMakesWay, dependentNeedsPrimary);
  }

  private Colocation copy(
      boolean influence, Score pull, boolean primaryMakesWay, boolean dependentNeedsPrimary) {
    return new Colocation(
        id,
        dependent,
        dependentRole,
        primary,
        primaryRole,
        nodeAttribute,
        score,
        influence,
        pull,
        primaryMakesWay,
        dependentNeedsPrimary);
  }
}
