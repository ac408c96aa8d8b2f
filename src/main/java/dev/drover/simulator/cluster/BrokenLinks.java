package dev.drover.simulator.cluster;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the broken links between two voters, and which member leads.
 *
 * <p>As among daemons, only the leader's links count. It keeps leading while it reaches a majority,
 * because the other voters then elect nobody else. A member that it does not reach is lost, even if
 * a third voter reaches both.
 */
final class BrokenLinks {
  private final Set<List<String>> links = new LinkedHashSet<>();
  private @Nullable String leader;

  void add(String one, String other) {
    links.add(Stream.of(one, other).sorted().toList());
  }

  void repairAll() {
    links.clear();
  }

  boolean isEmpty() {
    return links.isEmpty();
  }

  /** Returns the member that has last had a majority; null if none has. */
  @Nullable String leader() {
    return leader;
  }

  /** Lets the next one of the members lead, if the leader is among them. */
  void changeLeader(List<String> members) {
    if (leader != null && members.contains(leader)) {
      leader = members.get((members.indexOf(leader) + 1) % members.size());
    }
  }

  /**
   * Divides the voters on one side of the network into those that work together, and notes which
   * member leads.
   *
   * @param votes the number of all voters of the cluster
   */
  List<List<String>> divide(List<String> members, List<String> witnesses, int votes) {
    List<String> remaining = new ArrayList<>(members);
    remaining.addAll(witnesses);
    List<List<String>> groups = new ArrayList<>();
    while (members.stream().anyMatch(remaining::contains)) {
      Comparator<String> byChance =
          Comparator.comparing((String member) ->
                  member.equals(leader) && 2 * reachedBy(member, remaining).size() > votes)
              .thenComparing(member -> reachedBy(member, remaining).size());
      String chosen = members.stream().filter(remaining::contains).max(byChance).orElseThrow();
      List<String> group = reachedBy(chosen, remaining);
      if (2 * group.size() > votes) {
        leader = chosen;
      }
      groups.add(group);
      remaining.removeAll(group);
    }
    return groups;
  }

  private List<String> reachedBy(String member, List<String> voters) {
    return voters.stream()
        .filter(voter -> !links.contains(List.of(member, voter)))
        .filter(voter -> !links.contains(List.of(voter, member)))
        .toList();
  }

  /** Describes the links, and the leader if it matters. */
  List<String> describe() {
    return links.stream().map(link -> link + " is broken under " + leader).sorted().toList();
  }
}
