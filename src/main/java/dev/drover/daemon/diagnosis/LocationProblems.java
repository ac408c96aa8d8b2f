package dev.drover.daemon.diagnosis;

import dev.drover.controller.state.ConfigurationOverride;
import dev.drover.format.ShellCommand;
import dev.drover.format.cib.PacemakerMoves;
import dev.drover.model.Role;
import dev.drover.model.Score;
import dev.drover.model.config.LocationConstraint;
import dev.drover.model.status.ClusterProblem;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Finds resources that were moved or banned, which lasts until an operator ends it. */
final class LocationProblems extends ProblemSearch {

  LocationProblems(ClusterObservation observation) {
    super(observation);
  }

  List<ClusterProblem> find() {
    for (ConfigurationOverride move : observation.overrides()) {
      if (move.kind() == ConfigurationOverride.Kind.LOCATION && move.endsAt() == null) {
        Score score = Score.parse(String.valueOf(move.value()), Score.ZERO);
        add(move.target(), move.role(), move.name(), score, ClusterObservation.since(move));
      }
    }
    for (LocationConstraint move : observation.state().configuration().locations()) {
      if (move.resource() != null && PacemakerMoves.contains(move)) {
        String node = Objects.requireNonNullElse(move.node(), "a node");
        Score score = Objects.requireNonNullElse(move.score(), Score.ZERO);
        add(move.resource(), move.role(), node, score, " by `%s`".formatted(move.id()));
      }
    }
    return problems;
  }

  private void add(String resource, @Nullable Role role, String node, Score score, String detail) {
    boolean isPromotion = role == Role.PROMOTED;
    String subject = isPromotion ? "%s (%s)".formatted(resource, role) : resource;
    warning(
        resource,
        score.isNegative()
            ? "%s is banned from %s%s: it cannot %s there if other nodes fail."
                .formatted(subject, node, detail, isPromotion ? "be promoted" : "run")
            : "%s is pinned to %s%s: it moves back there whenever it can."
                .formatted(subject, node, detail),
        "drover resource clear " + ShellCommand.quote(resource));
  }
}
