package dev.drover.model.signer;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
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
 * @param reboots when each node has rebooted on which it may have signed since the owner has taken
 *     it over, or when it has ended there with a full disk; null in data of release 0.6.0
 * @param times what the next end is worked out from; null in data of release 0.7.0, and in files
 * @param trials the nodes on which it has waited since its last end; null if there are none
 */
public record SignerRecord(
    long unknownUntil,
    @Nullable String owner,
    Map<String, Presence> presences,
    Map<String, Long> ends,
    Map<String, Long> blockTimes,
    @Nullable String skippedOn,
    @Nullable Map<String, Long> reboots,
    @Nullable ChainTimes times,
    @Nullable Map<String, FollowerTrial> trials) {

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
    reboots = reboots == null ? null : Collections.unmodifiableMap(new TreeMap<>(reboots));
    trials =
        trials == null || trials.isEmpty()
            ? null
            : Collections.unmodifiableMap(new TreeMap<>(trials));
  }

  /** Creates the record of a signer that may have signed anywhere until a time. */
  public static SignerRecord unknownBefore(long time) {
    return new SignerRecord(time, null, Map.of(), Map.of(), Map.of(), null, Map.of(), null, null);
  }

  public Map<String, FollowerTrial> followerTrials() {
    return trials == null ? Map.of() : trials;
  }

  /** Returns the {@link #times}, which are empty if there are none. */
  public ChainTimes chainTimes() {
    return times == null ? ChainTimes.NONE : times;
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

  /** Whether the signer may have signed on a node since the owner has taken it over. */
  public boolean mayHaveSigned(String node) {
    return node.equals(owner) || presences.containsKey(node) || ends.containsKey(node);
  }

  /** Whether a node has rebooted after the signer may have signed there. */
  public boolean hasRebooted(String node) {
    return reboots != null && reboots.containsKey(node);
  }

  /**
   * Returns until when signatures may have been made that the client on a node does not recall; 0
   * if there are none. A reboot can cost a client its newest blocks, and it then signs their
   * heights again. So the node's own end counts too after a reboot.
   */
  public long unrecalledUntil(String node) {
    Long reboot = reboots == null ? null : reboots.get(node);
    long own = reboot == null ? 0 : Math.max(reboot, ends.getOrDefault(node, 0L));
    return Math.max(own, endBesides(node));
  }

  /** Whether a node has taken the signer over, with no reboot and no other node's claim since. */
  public boolean hasSignedLast(String node) {
    return node.equals(owner) && holdersBesides(node).isEmpty() && unrecalledUntil(node) == 0;
  }

  /** Whether a node holds a block that was made over a margin after {@link #unrecalledUntil}. */
  public boolean hasNewBlock(String node, long marginMs) {
    return marginMs > 0
        && holdersBesides(node).isEmpty()
        && blockTimes.getOrDefault(node, 0L) > unrecalledUntil(node) + marginMs;
  }

  /** Whether the signer may begin to sign on a node. */
  public boolean permits(String node, long marginMs) {
    return hasSignedLast(node) || hasNewBlock(node, marginMs) || node.equals(skippedOn);
  }

  /** Returns the record after a node has passed the handover. */
  public SignerRecord takenOverBy(String node) {
    Map<String, Presence> remaining = new TreeMap<>(presences);
    remaining.put(node, Presence.CLAIMED);
    ChainTimes kept = times == null ? null : times.withoutEnd();
    return new SignerRecord(0, node, remaining, Map.of(), blockTimes, null, Map.of(), kept, null);
  }

  /** Returns a copy with another presence on a node; null removes it without an end. */
  public SignerRecord withPresence(String node, @Nullable Presence presence) {
    String skipped = presence == Presence.CLAIMED ? null : skippedOn;
    return new SignerRecord(
        unknownUntil,
        owner,
        with(presences, node, presence),
        ends,
        blockTimes,
        skipped,
        reboots,
        times,
        trials);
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
        null,
        reboots,
        times,
        null);
  }

  /** Returns the record after a node has rebooted, which matters only if it may have signed. */
  public SignerRecord withReboot(String node, long time) {
    if (!mayHaveSigned(node)) {
      return this;
    }
    Map<String, Long> all = new TreeMap<>(Objects.requireNonNullElse(reboots, Map.of()));
    all.merge(node, time, Math::max);
    return withReboots(all).withSkippedOn(node.equals(skippedOn) ? null : skippedOn);
  }

  /** Returns a copy with other reboots. */
  public SignerRecord withReboots(@Nullable Map<String, Long> all) {
    return new SignerRecord(
        unknownUntil, owner, presences, ends, blockTimes, skippedOn, all, times, trials);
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
        skippedOn,
        reboots == null ? null : with(reboots, node, null),
        times,
        trials);
  }

  /** Returns a copy with another block time of a node; null removes it. */
  public SignerRecord withBlockTime(String node, @Nullable Long time) {
    return new SignerRecord(
        unknownUntil,
        owner,
        presences,
        ends,
        with(blockTimes, node, time),
        skippedOn,
        reboots,
        times,
        trials);
  }

  /** Returns a copy with another node for which an operator has ended the wait. */
  public SignerRecord withSkippedOn(@Nullable String node) {
    return new SignerRecord(
        unknownUntil, owner, presences, ends, blockTimes, node, reboots, times, trials);
  }

  /** Returns a copy with other clocks and blocks. */
  public SignerRecord withTimes(@Nullable ChainTimes other) {
    return new SignerRecord(
        unknownUntil, owner, presences, ends, blockTimes, skippedOn, reboots, other, trials);
  }

  /** Returns a copy with other trials. */
  public SignerRecord withTrials(Map<String, FollowerTrial> all) {
    return new SignerRecord(
        unknownUntil, owner, presences, ends, blockTimes, skippedOn, reboots, times, all);
  }

  /** Returns a copy that has only the present trial. */
  public SignerRecord withoutEndedTrials() {
    Map<String, FollowerTrial> present = new TreeMap<>(followerTrials());
    present.values().removeIf(trial -> !trial.isCurrent());
    return withTrials(present);
  }

  /** Converts what counts on the leader's clock to a clock that is further ahead. */
  public SignerRecord shiftedBy(long millis) {
    if (millis == 0) {
      return this;
    }
    Map<String, FollowerTrial> shifted = new TreeMap<>(followerTrials());
    shifted.replaceAll((node, trial) -> trial.shiftedBy(millis));
    return withTimes(chainTimes().shiftedBy(millis)).withTrials(shifted);
  }

  /** Returns a copy in which no end or reboot is before a time. */
  public SignerRecord withEndsNotBefore(long time) {
    return new SignerRecord(
        unknownUntil == 0 ? 0 : Math.max(unknownUntil, time),
        owner,
        presences,
        notBefore(ends, time),
        blockTimes,
        skippedOn,
        reboots == null ? null : notBefore(reboots, time),
        times,
        trials);
  }

  private static Map<String, Long> notBefore(Map<String, Long> byNode, long time) {
    Map<String, Long> copy = new TreeMap<>(byNode);
    copy.replaceAll((node, old) -> Math.max(old, time));
    return copy;
  }

  private static <V> Map<String, V> with(Map<String, V> map, String node, @Nullable V value) {
    Map<String, V> copy = new TreeMap<>(map);
    copy.compute(node, (key, old) -> value);
    return copy;
  }
}
