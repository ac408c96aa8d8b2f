package dev.drover.model.fact;

import dev.drover.model.Score;
import dev.drover.model.contract.InternalFact;
import dev.drover.model.contract.Stage;

/**
 * The health score of a node on which one check is red.
 *
 * @param score the sum of the score of red and any base
 * @param ban whether the score of red is -INFINITY
 */
@InternalFact(from = Stage.VERIFY)
public record RedNodeScore(int score, boolean ban) {
  /** Returns the score for a negative score of red, and a base. */
  public static RedNodeScore of(Score red, int base) {
    return new RedNodeScore(red.value() + base, red.isMinusInfinity());
  }
}
