package dev.drover.daemon.membership;

import dev.drover.protocol.ClusterMessage;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * Collects the log status of the other members since this process started, and decides whether a
 * member without a log may create the cluster.
 */
final class MemberLogStates {
  private final Map<String, ClusterMessage.LogStatus> latest = new LinkedHashMap<>();

  /** Members that had no log when they sent their status. */
  private final Set<String> withoutLog = new HashSet<>();

  /** Members that had no log entry when they sent their status, with or without a log. */
  private final Set<String> withoutEntry = new HashSet<>();

  /** Handles the status of a member. */
  void update(ClusterMessage.LogStatus other) {
    latest.put(other.node(), other);
    if (other.epoch() < 0) {
      withoutLog.add(other.node());
    }
    if (!Objects.requireNonNullElse(other.hasEntry(), other.epoch() > 0)) {
      withoutEntry.add(other.node());
    }
  }

  void forget(String member) {
    latest.remove(member);
    withoutLog.remove(member);
    withoutEntry.remove(member);
  }

  /** Returns whether a member has reported a log. */
  boolean hasLog(String member) {
    ClusterMessage.LogStatus status = latest.get(member);
    return status != null && status.epoch() > 0;
  }

  /** Returns whether a member has reported that it has no log, or only one that it is joining. */
  boolean lacksLog(String member) {
    ClusterMessage.LogStatus status = latest.get(member);
    return status != null && (status.epoch() < 0 || status.asksToJoin());
  }

  /** Returns whether a member {@link #lacksLog}, and has no entry of an earlier one either. */
  boolean hasNoCopy(String member) {
    ClusterMessage.LogStatus status = latest.get(member);
    return status != null && lacksLog(member) && Boolean.FALSE.equals(status.hasEntry());
  }

  /** Returns whether a member has reported a damaged log that it has not replaced. */
  boolean hasDamagedLog(String member) {
    ClusterMessage.LogStatus status = latest.get(member);
    return status != null && status.damagedEpoch() != null;
  }

  /** Returns whether no member has sent its status yet. */
  boolean isEmpty() {
    return latest.isEmpty();
  }

  /** Returns the members that have not sent their status yet. */
  List<String> silentAmong(Collection<String> others) {
    return others.stream().filter(other -> !latest.containsKey(other)).toList();
  }

  /** Returns the status of the member with the latest log; empty if no member has a log. */
  Optional<ClusterMessage.LogStatus> withHighestEpoch() {
    return latest.values().stream()
        .filter(other -> other.epoch() > 0)
        .max(Comparator.comparingLong(ClusterMessage.LogStatus::epoch));
  }

  /**
   * Decides whether a member without a log may create the cluster.
   *
   * <p>The member may have lost its log, and then it must not vote again on what it voted for
   * before. But each committed entry is on the disks of a majority, so at least one other member
   * has it. If all other members reported that they have no entry and no damaged log, nothing was
   * ever committed.
   *
   * @param others all other members
   * @param initialGroup the Raft group of a new cluster
   */
  boolean mayCreateCluster(Collection<String> others, String initialGroup) {
    boolean isInitialGroup =
        latest.values().stream()
            .filter(other -> other.epoch() > 0)
            .allMatch(other -> other.groupId().equals(initialGroup));
    boolean hasDamagedCopy = latest.keySet().stream().anyMatch(this::hasDamagedLog);
    return isInitialGroup
        && !hasDamagedCopy
        && (withoutEntry.containsAll(others) || isClusterBeingCreated());
  }

  /**
   * Returns whether another member created the cluster after it had reported that it had no log.
   * That member knows that this one has no log either, and counts on its vote.
   */
  private boolean isClusterBeingCreated() {
    return withHighestEpoch().isPresent()
        && latest.values().stream()
            .filter(other -> other.epoch() > 0)
            .allMatch(other -> other.hasFoundedCluster() && withoutLog.contains(other.node()));
  }

  /** Returns whether no known member has an entry, so that there is nothing to join yet. */
  boolean noneHasEntry() {
    return latest.values().stream()
        .allMatch(other -> other.epoch() < 0 || Boolean.FALSE.equals(other.hasEntry()));
  }
}
