package dev.drover.model.fact;

import dev.drover.model.Role;
import dev.drover.model.Score;
import dev.drover.model.contract.ConcludedFact;
import dev.drover.model.contract.Stage;
import org.jspecify.annotations.Nullable;

/**
 * A resource runs with another one if the score is positive, or apart from it if the score is
 * negative. If rules conclude several of these facts for one configured constraint, with the same
 * value of {@code influence}, the one whose {@code pull} is closest to 0 counts.
 *
 * @param id the id of the configured constraint, or a name that the rule chooses. With a configured
 *     id, the fact is ignored unless its resources, roles, attribute and score equal those of the
 *     {@link ColocationPair}.
 * @param dependent the resource that is placed relative to the primary
 * @param dependentRole the role of the dependent to which the colocation applies; null for any
 * @param primary the resource relative to which the dependent is placed
 * @param primaryRole the role of the primary to which the colocation applies; null for any
 * @param nodeAttribute the attribute whose value both nodes must share; {@code #uname} for the node
 *     itself
 * @param score the score; ±1 000 000 is ±INFINITY
 * @param influence whether the dependent's scores can move a running primary that could stay on its
 *     node
 * @param pull how strongly the scores of the dependent count for the primary; ±{@code INFINITY}
 *     counts them fully, and ±1000 counts a thousandth of them
 * @param primaryMakesWay whether the primary gives up its node to a dependent that must be apart
 *     and has no other node, unless its stickiness is higher
 * @param dependentNeedsPrimary whether the dependent loses its role if the primary is placed with
 *     it, but cannot take its own role. It has an effect only for configured colocations, where the
 *     built-in rules set it if the score is {@code INFINITY}.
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

  /** Creates a colocation for all roles, whose field {@code influence} is true. */
  public static Colocation of(
      String id, String dependent, String primary, String nodeAttribute, Score score) {
    return new Colocation(id, dependent, null, primary, null, nodeAttribute, score, true);
  }

  /** Returns a copy with another value of {@code influence}. */
  public Colocation withInfluence(boolean influence) {
    return copy(influence, pull, primaryMakesWay, dependentNeedsPrimary);
  }

  /** Returns a copy with another value of {@code pull}. */
  public Colocation withPull(Score pull) {
    return copy(influence, pull, primaryMakesWay, dependentNeedsPrimary);
  }

  /** Returns a copy with another value of {@code primaryMakesWay}. */
  public Colocation withPrimaryMakingWay(boolean primaryMakesWay) {
    return copy(influence, pull, primaryMakesWay, dependentNeedsPrimary);
  }

  /** Returns a copy with another value of {@code dependentNeedsPrimary}. */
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
