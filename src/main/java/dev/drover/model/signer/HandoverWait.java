package dev.drover.model.signer;

import dev.drover.model.Role;
import dev.drover.model.fact.HandoverState;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A signer that waits on a node for a block that is newer than all it may have signed.
 *
 * @param resource the name of the primitive, without instance number
 * @param node the name of the node on which it is to sign
 * @param role the role in which it signs
 * @param endedAt when it ended on the other nodes, or this node rebooted; null while it may still
 *     sign on another one
 * @param blockTime the time of the node's newest block; null without a report that counts
 * @param lastSigner the name of the node on which it would not have to wait; null if there is none
 * @param rebootedSigner the name of the node that had the signer last, if it counts as rebooted
 */
public record HandoverWait(
    String resource,
    String node,
    Role role,
    Duration margin,
    @Nullable Instant endedAt,
    @Nullable Instant blockTime,
    @Nullable String lastSigner,
    @Nullable String rebootedSigner) {

  /** How long after the margin a wait is overdue. */
  public static final Duration LIMIT = Duration.ofSeconds(HandoverState.OVERDUE_SECONDS);

  /** Returns this wait with its node's block among the times, in milliseconds since 1970. */
  public HandoverWait withBlockOf(Map<String, Long> blockTimes) {
    Long time = blockTimes.get(node);
    Instant newest = time == null ? null : Instant.ofEpochMilli(time);
    return new HandoverWait(
        resource, node, role, margin, endedAt, newest, lastSigner, rebootedSigner);
  }

  /** Returns the time after which the block must have been made; null if it is not known yet. */
  public @Nullable Instant awaitedTime() {
    return endedAt == null ? null : endedAt.plus(margin);
  }

  /**
   * Whether the block should have arrived by now, so that the chain has halted or the node lags.
   */
  public boolean isOverdue(Instant now) {
    Instant awaited = awaitedTime();
    return awaited != null && !now.isBefore(awaited.plus(LIMIT));
  }

  /** Whether the signer waits on the node that had it last, because of a reboot. */
  public boolean followsReboot() {
    return node.equals(rebootedSigner);
  }

  /** Describes the wait as a sentence without its full stop. */
  public String describe() {
    Instant awaited = awaitedTime();
    if (awaited == null) {
      return "%s waits on %s until it has ended on all other nodes, and then for a newer block"
          .formatted(resource, node);
    }
    String present =
        blockTime == null
            ? node + " reports no block time that counts"
            : "the newest block there is of " + blockTime;
    return "%s waits on %s for a block made after %s; %s"
        .formatted(resource, node, awaited, present);
  }
}
