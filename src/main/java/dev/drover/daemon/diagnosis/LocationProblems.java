package dev.drover.daemon.diagnosis;

import dev.drover.format.ShellCommand;
import dev.drover.format.cib.PacemakerMoves;
import dev.drover.model.Role;
import dev.drover.model.Score;
import dev.drover.model.config.LocationConstraint;
import dev.drover.model.status.ClusterProblem;
import dev.drover.state.ConfigurationOverride;
import dev.drover.state.ConfigurationOverride.Kind;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Finds resources that were moved or banned, which lasts until an operator ends it. */
final class LocationProblems extends ProblemSearch {

  LocationProblems(ClusterObservation observation) {
    super(observation);
  }

  List<ClusterProblem> find() {
    for (LocationConstraint move : observation.state().configuration().locations()) {
      String resource = move.resource();
      String node = move.node();
      // A move of Pacemaker that expires has a rule instead of a node.
      if (resource != null && node != null && LocationConstraint.isMadeByCommand(move.id())) {
        Optional<ConfigurationOverride> override =
            observation
                .findOverride(Kind.LOCATION, resource, node)
                .filter(any -> !PacemakerMoves.contains(move));
        if (override.map(ConfigurationOverride::endsAt).isEmpty()) {
          String detail = override.map(ClusterObservation::since).orElse(" by `" + move.id() + "`");
          add(
              resource,
              move.role(),
              node,
              Objects.requireNonNullElse(move.score(), Score.ZERO),
              detail);
        }
      }
    }
    return problems;
  }

  private void add(String resource, @Nullable Role role, String node, Score score, String detail) {
    boolean isPromotion = role == Role.PROMOTED;
    String subject = isPromotion ? "%s (%s)".formatted(resource, role) : resource;
    String activity = isPromotion ? "be promoted" : "run";
    warning(
        resource,
        score.isNegative()
            ? "%s is banned from %s%s: it cannot %s there if other nodes fail."
                .formatted(subject, node, detail, activity)
            : "%s is pinned to %s%s: it moves back there whenever it can."
                .formatted(subject, node, detail),
        "drover resource clear " + ShellCommand.quote(resource));
  }
}
