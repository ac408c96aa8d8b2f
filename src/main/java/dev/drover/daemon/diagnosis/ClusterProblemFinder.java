package dev.drover.daemon.diagnosis;

import dev.drover.model.status.ClusterProblem;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** Finds what is wrong with a cluster. */
public final class ClusterProblemFinder {
  private ClusterProblemFinder() {}

  /** Returns the problems: first what does not work now, then what may have consequences later. */
  public static List<ClusterProblem> find(ClusterObservation observation) {
    return Stream.of(
            new LeadershipProblems(observation).find(),
            new MembershipProblems(observation).find(),
            new NodeProblems(observation).find(),
            new AutostartProblems(observation).find(),
            new ResourceProblems(observation).find(),
            new LocationProblems(observation).find(),
            observation.otherProblems())
        .flatMap(List::stream)
        .sorted(Comparator.comparing(ClusterProblem::severity))
        .toList();
  }
}
