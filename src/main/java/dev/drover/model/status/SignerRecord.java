package dev.drover.model.status;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * What the cluster remembers for the handover of one signer. Nodes are given by name, and times in
 * milliseconds since 1970.
 *
 * @param unknownUntil until when it may have signed on any node; 0 once a node has taken it over
 * @param owner the node that has last taken it over; null if none has
 * @param presences the nodes on which it may sign at present
 * @param ends when it last ended on each node, since the owner has taken it over
 * @param blockTimes the time of the newest block that each node is known to hold
 * @param skippedOn the node for which an operator has ended the wait; null if there is none
 */
public record SignerRecord(
    long unknownUntil,
    @Nullable String owner,
    Map<String, Presence> presences,
    Map<String, Long> ends,
    Map<String, Long> blockTimes,
    @Nullable String skippedOn) {

  /**
   * Lists why a signer may sign on a node. When that reason is gone, the signer has ended there.
   */
  public enum Presence {
    /** It was started, promoted or found there, and still has its claim. */
    CLAIMED,
    /** It has a claim without such evidence. A probe that finds nothing leaves no end. */
    SUSPECTED,
    /**
     * It has a claim because it could run there while the node is away. No probe disproves that.
     */
    UNOBSERVED,
    /** The node has neither reported nor been fenced since the record was created. */
    UNACCOUNTED
  }

  /** Sorts the nodes, so that equal records are stored alike. */
  public SignerRecord {
    presences = Collections.unmodifiableMap(new TreeMap<>(presences));
    ends = Collections.unmodifiableMap(new TreeMap<>(ends));
    blockTimes = Collections.unmodifiableMap(new TreeMap<>(blockTimes));
  }

  /** Creates the record of a signer that may have signed anywhere until a time. */
  public static SignerRecord unknownBefore(long time) {
    return new SignerRecord(time, null, Map.of(), Map.of(), Map.of(), null);
  }

  /** Returns the other nodes on which the signer has not ended. */
  public List<String> holdersBesides(String node) {
    return presences.keySet().stream()
        .filter(other -> !other.equals(node) && presences.get(other) == Presence.CLAIMED)
        .toList();
  }

  /** Returns the signer's latest end on any other node; 0 if there is none. */
  public long endBesides(String node) {
    return ends.entrySet().stream()
        .filter(end -> !end.getKey().equals(node))
        .mapToLong(Map.Entry::getValue)
        .reduce(unknownUntil, Math::max);
  }

  /** Whether a node has taken the signer over, and no other node has had a claim since. */
  public boolean hasSignedLast(String node) {
    return node.equals(owner) && holdersBesides(node).isEmpty() && endBesides(node) == 0;
  }

  /** Whether a node holds a block that was made over a margin after the end on all other nodes. */
  public boolean hasNewBlock(String node, long marginMs) {
    return marginMs > 0
        && holdersBesides(node).isEmpty()
        && blockTimes.getOrDefault(node, 0L) > endBesides(node) + marginMs;
  }

  /** Whether the signer may begin to sign on a node. */
  public boolean permits(String node, long marginMs) {
    return hasSignedLast(node) || hasNewBlock(node, marginMs) || node.equals(skippedOn);
  }

  /** Returns the record after a node has passed the handover. */
  public SignerRecord takenOverBy(String node) {
    Map<String, Presence> remaining = new TreeMap<>(presences);
    remaining.put(node, Presence.CLAIMED);
    return new SignerRecord(0, node, remaining, Map.of(), blockTimes, null);
  }

  /** Returns a copy with another presence on a node; null removes it without an end. */
  public SignerRecord withPresence(String node, @Nullable Presence presence) {
    String skipped = presence == Presence.CLAIMED ? null : skippedOn;
    return new SignerRecord(
        unknownUntil, owner, with(presences, node, presence), ends, blockTimes, skipped);
  }

  /** Returns the record after the signer has ended on a node. No operator has judged that end. */
  public SignerRecord withEnd(String node, long time) {
    long latest = Math.max(time, ends.getOrDefault(node, 0L));
    return new SignerRecord(
        unknownUntil,
        owner,
        with(presences, node, null),
        with(ends, node, latest),
        blockTimes,
        null);
  }

  /**
   * Returns the record after a node was removed. Another machine may get its name, but not its
   * disk.
   */
  public SignerRecord withoutNode(String node) {
    return new SignerRecord(
        Math.max(unknownUntil, ends.getOrDefault(node, 0L)),
        node.equals(owner) ? null : owner,
        presences,
        with(ends, node, null),
        with(blockTimes, node, null),
        skippedOn);
  }

  /** Returns a copy with another block time of a node; null removes it. */
  public SignerRecord withBlockTime(String node, @Nullable Long time) {
    return new SignerRecord(
        unknownUntil, owner, presences, ends, with(blockTimes, node, time), skippedOn);
  }

  /** Returns a copy with another node for which an operator has ended the wait. */
  public SignerRecord withSkippedOn(@Nullable String node) {
    return new SignerRecord(unknownUntil, owner, presences, ends, blockTimes, node);
  }

  private static <V> Map<String, V> with(Map<String, V> map, String node, @Nullable V value) {
    Map<String, V> copy = new TreeMap<>(map);
    copy.compute(node, (key, old) -> value);
    return copy;
  }
}
