package dev.drover.model.fact;

import dev.drover.model.contract.ConcludedFact;
import dev.drover.model.contract.InputFact;
import dev.drover.model.contract.Stage;
import java.util.List;

/**
 * Holds the settings of a clone: how many instances it has, which are placed and promoted first,
 * and whether they start in order and receive notifications.
 *
 * @param resource the clone's id
 * @param max the option {@code clone-max}; 0 or more
 * @param nodeMax the option {@code clone-node-max}
 * @param promotedMax the option {@code promoted-max}; 0 if the clone is not promotable
 * @param promotedNodeMax the option {@code promoted-node-max}; 0 if the clone is not promotable
 * @param cloneMin the option {@code clone-min}: how many instances must be able to run before
 *     dependent resources may start; with 0, one is enough
 * @param globallyUnique whether its instances differ from each other
 * @param promotable whether its instances can be promoted
 * @param interleave the option {@code interleave}
 * @param ordered the option {@code ordered}
 * @param sendsNotifications the option {@code notify}
 * @param placementCriteria what decides which instance is placed first, the most important first
 * @param promotionCriteria what decides which instance is promoted, the most important first
 * @param defaultPromotionScore the promotion score of an instance for which none is set; below 0,
 *     only a constraint can lead to its promotion
 */
@InputFact(from = Stage.ASSESS)
@ConcludedFact(from = Stage.ASSESS, until = Stage.ASSESS)
public record CloneOptions(
    String resource,
    int max,
    int nodeMax,
    int promotedMax,
    int promotedNodeMax,
    int cloneMin,
    boolean globallyUnique,
    boolean promotable,
    boolean interleave,
    boolean ordered,
    boolean sendsNotifications,
    List<InstanceCriterion> placementCriteria,
    List<PromotionCriterion> promotionCriteria,
    int defaultPromotionScore) {
  /** The default promotion score that keeps an instance from being promoted. */
  public static final int NOT_PROMOTED = -1;

  /** Creates options with the usual promotion, as bundles have it. */
  public CloneOptions(
      String resource,
      int max,
      int nodeMax,
      int promotedMax,
      int promotedNodeMax,
      int cloneMin,
      boolean globallyUnique,
      boolean promotable,
      boolean interleave,
      boolean ordered,
      boolean sendsNotifications) {
    this(
        resource,
        max,
        nodeMax,
        promotedMax,
        promotedNodeMax,
        cloneMin,
        globallyUnique,
        promotable,
        interleave,
        ordered,
        sendsNotifications,
        List.of(InstanceCriterion.values()),
        List.of(PromotionCriterion.values()),
        NOT_PROMOTED);
  }
}
