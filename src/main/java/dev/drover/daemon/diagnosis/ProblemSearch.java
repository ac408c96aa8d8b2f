package dev.drover.daemon.diagnosis;

import dev.drover.model.status.ClusterProblem;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Collects the problems of one kind that an observation shows. Each search runs once. */
abstract class ProblemSearch {
  final ClusterObservation observation;
  final List<ClusterProblem> problems = new ArrayList<>();

  ProblemSearch(ClusterObservation observation) {
    this.observation = observation;
  }

  void error(String subject, String sentence, @Nullable String command) {
    problems.add(ClusterProblem.error(subject, sentence, command));
  }

  void warning(String subject, String sentence, @Nullable String command) {
    problems.add(ClusterProblem.warning(subject, sentence, command));
  }
}
