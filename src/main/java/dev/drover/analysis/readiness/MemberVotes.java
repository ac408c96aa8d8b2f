package dev.drover.analysis.readiness;

import dev.drover.controller.PairSituation;
import dev.drover.controller.PairSituation.Circumstance;
import dev.drover.controller.PairVerdict;
import dev.drover.model.fact.ClusterProblem;
import dev.drover.model.problem.ProblemId;
import dev.drover.model.problem.RemedyKind;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.stream.Collectors;

/**
 * Decides from the live membership whether the cluster continues without some nodes.
 *
 * @param voters the members and witnesses that have a vote in the log
 * @param problems why a member or witness has no working vote, by its name
 * @param isPair whether the two voters take over from each other by fencing
 * @param powerFenceable the members of a pair whose power the other one has a device to cut
 * @param marks what the marks of services that are safe to run twice mean for a pair
 */
public record MemberVotes(
    List<String> voters,
    SortedMap<String, String> problems,
    boolean isPair,
    Set<String> powerFenceable,
    Marks marks) {
  /** The effect of the marks {@link SafeToRunTwice}. */
  public enum Marks {
    /** Fencing is enabled, or no service has the mark. */
    UNUSED,
    INSUFFICIENT,
    REPLACE_FENCING
  }

  /** Returns why no leader would remain after the sudden loss of a node. */
  Optional<ClusterProblem> findObstacleToLoss(String node) {
    return findMissingVotes(List.of(node)).or(() -> findMissingFencing(node));
  }

  /** Returns why the other members would be too few without some nodes. */
  Optional<ClusterProblem> findMissingVotes(Collection<String> nodes) {
    long remaining =
        voters.stream()
            .filter(voter -> !nodes.contains(voter) && !problems.containsKey(voter))
            .count();
    if (isPair ? remaining > 0 : 2 * remaining > voters.size()) {
      return Optional.empty();
    }
    String missing =
        problems.entrySet().stream()
            .filter(problem -> !nodes.contains(problem.getKey()))
            .map(Map.Entry::getValue)
            .collect(Collectors.joining(", and "));
    return Optional.of(
        missing.isEmpty()
            ? ClusterProblem.warning(
                ProblemId.NO_QUORUM,
                ClusterProblem.CLUSTER,
                "the other members would have no majority",
                RemedyKind.ADD_VOTER.of())
            : ClusterProblem.warning(
                ProblemId.VOTE_MISSING,
                ClusterProblem.CLUSTER,
                missing + ", so no majority would remain",
                RemedyKind.RESTORE_VOTES.of()));
  }

  /** Whether the other member continues only after it has fenced this node. */
  boolean needsFencing(String node) {
    return isPair && voters.contains(node) && verdictAfterLossOf(node) != PairVerdict.TAKE_OVER;
  }

  private PairVerdict verdictAfterLossOf(String node) {
    return PairSituation.PARTNER_LOST
        .with(Circumstance.SAFE_TO_RUN_TWICE, marks == Marks.REPLACE_FENCING)
        .with(Circumstance.NO_FENCING, !powerFenceable.contains(node))
        .verdict();
  }

  private Optional<ClusterProblem> findMissingFencing(String node) {
    if (!needsFencing(node) || verdictAfterLossOf(node) == PairVerdict.FENCE_FIRST) {
      return Optional.empty();
    }
    if (marks == Marks.INSUFFICIENT) {
      return Optional.of(
          ClusterProblem.warning(
              ProblemId.PAIR_WITHOUT_FENCING,
              node,
              "the pair has no fencing, and does not meet the conditions for a takeover without it",
              RemedyKind.PERMIT_UNFENCED_TAKEOVER.of()));
    }
    return Optional.of(
        ClusterProblem.warning(
            ProblemId.PAIR_WITHOUT_FENCING,
            node,
            "one of two members continues only after it has cut the power of the other, and it cannot do that to "
                + node,
            RemedyKind.ADD_POWER_FENCING.of(node)));
  }
}
