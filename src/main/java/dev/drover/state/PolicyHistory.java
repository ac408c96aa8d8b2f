package dev.drover.state;

import dev.drover.state.ClusterStateSnapshot.ClusterEvent;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The latest revisions of a cluster's rules. No decision depends on them, so members of 0.7.0,
 * which keep none, still decide from the same state.
 *
 * @param revisions oldest first; the last one is in use
 */
public record PolicyHistory(List<PolicyRevision> revisions) {
  public static final int MAX_REVISIONS = 10;

  /** Twice the largest log entry, so that the previous revision always fits. */
  static final int MAX_BYTES = 2 << 20;

  private static final Comparator<PolicyRevision> BY_TIME =
      Comparator.comparingLong(revision -> revision.time() == null ? 0 : revision.time());

  public PolicyHistory {
    if (revisions.isEmpty()) {
      throw new IllegalArgumentException("found no revision, expected at least the current one");
    }
    revisions = List.copyOf(revisions);
  }

  /** Returns the history of a state. If that has stored none, its rules are the only revision. */
  public static PolicyHistory of(ClusterStateSnapshot state) {
    PolicyHistory stored = state.policyHistory();
    if (stored != null) {
      return stored;
    }
    Optional<ClusterEvent> applied =
        state.events().stream().filter(event -> event.index() == state.rulesIndex()).findFirst();
    return new PolicyHistory(
        List.of(
            new PolicyRevision(
                state.rules(),
                applied.map(ClusterEvent::author).orElse(null),
                applied.map(ClusterEvent::time).orElse(null),
                null)));
  }

  /** Returns the revision in use. */
  public PolicyRevision current() {
    return revisions.get(revisions.size() - 1);
  }

  public List<PolicyRevision> newestFirst() {
    List<PolicyRevision> reversed = new ArrayList<>(revisions);
    Collections.reverse(reversed);
    return reversed;
  }

  /** Finds the latest revision with other rules than the current one. */
  public Optional<PolicyRevision> findPrevious() {
    String current = current().fingerprint();
    return newestFirst().stream().filter(each -> !each.fingerprint().equals(current)).findFirst();
  }

  /** Finds the latest revision with a fingerprint. */
  public Optional<PolicyRevision> find(String fingerprint) {
    return newestFirst().stream()
        .filter(each -> each.fingerprint().equals(fingerprint))
        .findFirst();
  }

  /**
   * Returns the history after a change of the rules. If the rules stay the same, the change
   * replaces the current revision, so that a job which applies them every day displaces no other.
   */
  PolicyHistory withCurrent(PolicyRevision applied) {
    List<PolicyRevision> all = new ArrayList<>(revisions);
    if (applied.fingerprint().equals(current().fingerprint())) {
      all.set(all.size() - 1, applied.completedBy(current()));
    } else {
      all.add(applied);
    }
    return withinLimits(all);
  }

  /** Returns the history with a revision from a backup or another member. The current one stays. */
  public PolicyHistory withEarlier(PolicyRevision earlier) {
    List<PolicyRevision> all = new ArrayList<>(revisions);
    if (all.stream().anyMatch(earlier::isSameChange)) {
      all.replaceAll(each -> each.isSameChange(earlier) ? each.completedBy(earlier) : each);
      return new PolicyHistory(all);
    }
    int position = 0;
    while (position < all.size() - 1 && BY_TIME.compare(all.get(position), earlier) <= 0) {
      position++;
    }
    all.add(position, earlier);
    return withinLimits(all);
  }

  /** Returns the revisions of another history that would add something to this one. */
  public List<PolicyRevision> findMissing(PolicyHistory other) {
    PolicyHistory merged = this;
    for (PolicyRevision revision : other.revisions) {
      merged = merged.withEarlier(revision);
    }
    return merged.revisions.stream().filter(each -> !revisions.contains(each)).toList();
  }

  /** Returns a short text by which two members find out whether their histories are the same. */
  public String digest() {
    return revisions.stream()
        .map(each ->
            "%s %s %s %s".formatted(each.fingerprint(), each.time(), each.author(), each.message()))
        .collect(Collectors.joining("\n"));
  }

  private static PolicyHistory withinLimits(List<PolicyRevision> all) {
    int first = all.size() - 1;
    long bytes = all.get(first).countBytes();
    while (first > 0 && all.size() - first < MAX_REVISIONS) {
      bytes += all.get(first - 1).countBytes();
      if (bytes > MAX_BYTES) {
        break;
      }
      first--;
    }
    return new PolicyHistory(all.subList(first, all.size()));
  }
}
