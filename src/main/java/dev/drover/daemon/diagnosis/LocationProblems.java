package dev.drover.daemon.diagnosis;

import dev.drover.controller.state.ConfigurationOverride;
import dev.drover.format.ShellCommand;
import dev.drover.format.cib.PacemakerMoves;
import dev.drover.model.Role;
import dev.drover.model.Score;
import dev.drover.model.config.LocationConstraint;
import dev.drover.model.status.ClusterProblem;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Finds resources that were moved or banned, which lasts until an operator ends it. */
final class LocationProblems {
  private final ClusterObservation observation;

  LocationProblems(ClusterObservation observation) {
    this.observation = observation;
  }

  List<ClusterProblem> find() {
    List<ClusterProblem> problems = new ArrayList<>();
    for (ConfigurationOverride override : observation.overrides()) {
      Score score = Score.parse(String.valueOf(override.value()), Score.ZERO);
      if (override.kind() == ConfigurationOverride.Kind.LOCATION && override.endsAt() == null) {
        add(
            problems,
            override.target(),
            override.role(),
            override.name(),
            score,
            ClusterObservation.since(override));
      }
    }
    for (LocationConstraint constraint : observation.state().configuration().locations()) {
      String resource = constraint.resource();
      if (resource != null && PacemakerMoves.contains(constraint)) {
        add(
            problems,
            resource,
            constraint.role(),
            constraint.node() == null ? "a node" : constraint.node(),
            constraint.score() == null ? Score.ZERO : constraint.score(),
            " by `%s`".formatted(constraint.id()));
      }
    }
    return problems;
  }

  private static void add(
      List<ClusterProblem> problems,
      String resource,
      @Nullable Role role,
      String node,
      Score score,
      String detail) {
    boolean isPromotion = role == Role.PROMOTED;
    String subject = isPromotion ? "%s (%s)".formatted(resource, role) : resource;
    problems.add(
        ClusterProblem.warning(
            resource,
            score.isNegative()
                ? "%s is banned from %s%s: it cannot %s there if other nodes fail."
                    .formatted(subject, node, detail, isPromotion ? "be promoted" : "run")
                : "%s is pinned to %s%s: it moves back there whenever it can."
                    .formatted(subject, node, detail),
            "drover resource clear " + ShellCommand.quote(resource)));
  }
}
