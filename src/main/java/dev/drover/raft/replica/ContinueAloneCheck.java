package dev.drover.raft.replica;

import dev.drover.raft.RaftMember;
import dev.drover.raft.engine.GroupView;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Decides whether one of two members may continue without the other.
 *
 * <p>Every committed entry is on both disks, so the survivor has them all, unless the other member
 * has continued alone before. For that, this machine must have been powered off, or this member
 * removed from the cluster. Its log says if it was removed. And if it had contact with the other
 * member since its machine was booted, the other one has not continued alone. The exception is an
 * operator's confirmation, of which the other member's log tells; the daemon withdraws the contact
 * if that log is lost.
 */
final class ContinueAloneCheck {
  private ContinueAloneCheck() {}

  /** Checks whether the only voters are this member and another one, and neither is a witness. */
  static boolean isTwoMemberCluster(GroupView group, RaftMember self) {
    Set<RaftMember> involved = group.currentAndPreviousVoters();
    return involved.size() == 2
        && involved.contains(self)
        && involved.stream().noneMatch(RaftMember::isWitness);
  }

  /**
   * Returns why this member may not continue alone. The result is empty if it may do so after the
   * other machine has certainly been powered off. That is also true while the other one is being
   * added or removed, because this one has every committed entry.
   *
   * @param hadContact whether there was contact with the other member since this machine was booted
   */
  static Optional<String> problem(GroupView group, RaftMember self, boolean hadContact) {
    if (!isTwoMemberCluster(group, self)) {
      return Optional.of(wrongMembersMessage(group, self));
    }
    if (!group.voters().contains(self)) {
      return Optional.of("`%s` was removed from the members".formatted(self.name()));
    }
    if (!hadContact) {
      return Optional.of(
          "no contact with `%s` since this machine booted, so it may have continued alone before"
              .formatted(otherMember(group, self).name()));
    }
    return Optional.empty();
  }

  /**
   * Returns a problem if this member is still being added to a pair. A leader sends an entry before
   * its own disk has it, so it may lose the addition in a crash, and then commit alone.
   */
  static Optional<String> additionProblem(GroupView group, RaftMember self) {
    List<RaftMember> previous = group.previousVoters();
    return previous.isEmpty() || previous.contains(self)
        ? Optional.empty()
        : Optional.of(
            "`%s` was still being added, so `%s` may have continued alone"
                .formatted(self.name(), previous.get(0).name()));
  }

  /** Returns why this member may not continue alone, even if entries may be lost. */
  static Optional<String> problemDespiteLoss(GroupView group, RaftMember self) {
    return isTwoMemberCluster(group, self)
        ? Optional.empty()
        : Optional.of(wrongMembersMessage(group, self));
  }

  private static String wrongMembersMessage(GroupView group, RaftMember self) {
    List<String> names =
        group.currentAndPreviousVoters().stream().map(RaftMember::name).sorted().toList();
    return self.isWitness()
        ? "`%s` is a witness".formatted(self.name())
        : "the members are %s, expected `%s` and one other; a larger cluster needs a majority"
            .formatted(names, self.name());
  }

  /** Returns the other member of a cluster of two. */
  static RaftMember otherMember(GroupView group, RaftMember self) {
    return group.currentAndPreviousVoters().stream()
        .filter(voter -> !voter.equals(self))
        .findFirst()
        .orElseThrow(
            () -> new IllegalStateException("`" + self.name() + "` is already the only member"));
  }

  /**
   * Checks whether a pair was interrupted while it grew to three voters, or shrank from three. No
   * leader can be elected without both of the pair, but the third voter may have later entries.
   */
  static boolean isChangingPair(GroupView group, RaftMember self, String other) {
    return group.currentAndPreviousVoters().size() == 3
        && !group.previousVoters().isEmpty()
        && Stream.of(group.voters(), group.previousVoters())
            .anyMatch(voters ->
                voters.size() == 2
                    && voters.contains(self)
                    && voters.stream().noneMatch(RaftMember::isWitness)
                    && voters.stream().anyMatch(voter -> voter.name().equals(other)));
  }
}
