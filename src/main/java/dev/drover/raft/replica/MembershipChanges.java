package dev.drover.raft.replica;

import dev.drover.raft.RaftMember;
import dev.drover.raft.engine.GroupView;
import dev.drover.raft.engine.RaftNode;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Changes the voters or the leader of an open group, in steps that wait for other members. */
final class MembershipChanges {

  private final RaftNode node;
  private final GroupView group;
  private final RaftMember self;

  MembershipChanges(RaftNode node, GroupView group, RaftMember self) {
    this.node = node;
    this.group = group;
    this.self = self;
  }

  /**
   * Adds a member with an empty log. If its name still has a vote, the old vote is removed first.
   * Otherwise the leader would wait for entries that the member no longer has.
   */
  CompletableFuture<Void> add(RaftMember member) {
    List<RaftMember> others = votersExcept(member.name());
    CompletableFuture<Void> removed =
        others.size() < group.voters().size()
            ? node.setVoters(others)
            : CompletableFuture.completedFuture(null);
    // Ratis sends the log before it grants the vote. The member must not become a listener first,
    // because the leader would continue to treat it as not ready, and it would never vote.
    return removed.thenCompose(
        done -> node.setVoters(Stream.concat(others.stream(), Stream.of(member)).toList()));
  }

  /** Removes the other one of two members, so that this one is the majority. */
  CompletableFuture<Void> removeOther(String other) {
    List<RaftMember> voters = group.voters();
    List<RaftMember> remaining = votersExcept(other);
    if (remaining.size() == voters.size() && voters.contains(self)) {
      return CompletableFuture.completedFuture(null);
    }
    if (voters.size() != 2 || !remaining.equals(List.of(self))) {
      return CompletableFuture.failedFuture(
          new IllegalStateException(
              "cannot remove `%s`: the members are %s, expected it and `%s`"
                  .formatted(
                      other,
                      voters.stream().map(RaftMember::name).sorted().toList(),
                      self.name())));
    }
    return node.setVoters(remaining);
  }

  /** Removes a member that never returns. */
  CompletableFuture<Void> remove(String member) {
    return member.equals(self.name())
        ? CompletableFuture.failedFuture(
            new IllegalStateException("`" + member + "` is the leader and cannot remove itself"))
        : node.setVoters(votersExcept(member));
  }

  /** Transfers leadership to one of the candidates, in the order of the voters. */
  CompletableFuture<Void> transferLeadership(Set<String> candidates) {
    CompletableFuture<Void> transfer =
        CompletableFuture.failedFuture(
            new IOException("none of " + candidates + " is a member that can lead"));
    for (RaftMember voter : votersExcept(self.name())) {
      if (!voter.isWitness() && candidates.contains(voter.name())) {
        transfer =
            transfer.exceptionallyCompose(
                failure -> whileLeading(() -> node.transferLeadership(voter)));
      }
    }
    return transfer.exceptionallyCompose(
        failure -> whileLeading(() -> CompletableFuture.failedFuture(failure)));
  }

  /** Gives up the leadership. A leader that has committed nothing yet can name no successor. */
  CompletableFuture<Void> resign(Set<String> candidates) {
    return group.ownTerm().isEmpty() && self.name().equals(group.leader())
        ? node.stepDown()
        : transferLeadership(candidates).exceptionallyCompose(failure -> node.stepDown());
  }

  private CompletableFuture<Void> whileLeading(Supplier<CompletableFuture<Void>> step) {
    return group.ownTerm().isPresent() ? step.get() : CompletableFuture.completedFuture(null);
  }

  private List<RaftMember> votersExcept(String name) {
    return group.voters().stream().filter(voter -> !voter.name().equals(name)).toList();
  }
}
