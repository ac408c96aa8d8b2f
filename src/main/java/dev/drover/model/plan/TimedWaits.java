package dev.drover.model.plan;

import dev.drover.model.fact.ConditionHolds;
import dev.drover.model.signer.HandoverWait;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Holds what the rules wait for.
 *
 * @param waits the waits that have not ended, the earliest end first
 * @param nextDecision when the cluster must decide again; null if no rule waits for a time
 * @param readsFencings whether a rule reads past fencings, so that fencing needs a new decision
 * @param readsLocations whether a rule reads past locations or moves
 * @param conditions the conditions whose duration the cluster is to remember
 * @param handovers the signers that wait for a block
 */
public record TimedWaits(
    List<Wait> waits,
    @Nullable Instant nextDecision,
    boolean readsFencings,
    boolean readsLocations,
    Set<ConditionHolds> conditions,
    List<HandoverWait> handovers) {
  /** No rule waits or reads the cluster's memory. */
  public static final TimedWaits NONE =
      new TimedWaits(List.of(), null, false, false, Set.of(), List.of());

  public TimedWaits withHandovers(List<HandoverWait> others) {
    return new TimedWaits(waits, nextDecision, readsFencings, readsLocations, conditions, others);
  }

  /**
   * A time before which a resource may not start.
   *
   * @param resource the name that the rule used
   * @param node the name of the node that it is banned from; null if it may start nowhere
   */
  public record Wait(String resource, @Nullable String node, Instant until, String reason) {
    /** Returns whether another wait differs at most in its end. */
    public boolean isContinuedBy(Wait other) {
      return resource.equals(other.resource)
          && Objects.equals(node, other.node)
          && Objects.equals(reason, other.reason);
    }

    /**
     * Returns how long it lasts, and why.
     *
     * @param end the time at which it ends, in words
     * @param rule null if it is unknown
     */
    public String describe(String end, @Nullable String rule) {
      return rule == null
          ? "until %s (%s)".formatted(end, reason)
          : "until %s, because of the rule \"%s\" (%s)".formatted(end, rule, reason);
    }
  }
}
