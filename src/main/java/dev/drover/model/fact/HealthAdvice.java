package dev.drover.model.fact;

import dev.drover.model.Score;
import dev.drover.model.contract.InternalFact;
import dev.drover.model.contract.Stage;
import java.util.Collection;

/**
 * The health scores with which every service leaves a red node, but keeps running if all nodes are
 * red.
 *
 * @param red the value for {@code node-health-red}
 * @param base the value for {@code node-health-base}
 * @param symmetric whether the cluster is symmetric; if not, a base would allow every node
 */
@InternalFact(from = Stage.VERIFY)
public record HealthAdvice(long red, long base, boolean symmetric) {
  private static final long MIN_PENALTY = 10_000;

  /**
   * Returns the scores for the totals that hold services, and for a number of health attributes.
   */
  public static HealthAdvice outweighing(
      Collection<Integer> totals, long attributes, boolean symmetric) {
    long penalty = totals.stream().mapToLong(total -> 2L * total).reduce(MIN_PENALTY, Math::max);
    return new HealthAdvice(-penalty, penalty * Math.max(1, attributes), symmetric);
  }

  /** Whether the scores have that effect in this cluster. */
  public boolean applies() {
    return symmetric && base < Score.INFINITY.value() / 2;
  }
}
