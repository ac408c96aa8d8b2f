package dev.drover.daemon.command.check;

import dev.drover.controller.state.ConfigurationOverride;
import dev.drover.controller.state.ConfigurationOverride.Overrides;
import dev.drover.format.ShellCommand;
import dev.drover.format.cib.PacemakerMoves;
import dev.drover.model.Role;
import dev.drover.model.Score;
import dev.drover.model.config.Configuration;
import dev.drover.model.config.LocationConstraint;
import dev.drover.model.plan.Decision;
import dev.drover.model.plan.Decision.ResourcePlacement;
import dev.drover.model.plan.ResourceAssessment;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Explains why a resource does not run where an operator has moved it.
 *
 * @param configuration the configuration with the move or ban
 * @param decision a decision on that configuration
 */
public record UnmovedResourceExplainer(Configuration configuration, Decision decision) {
  /** Returns why a move or ban does not have the effect that its name promises; empty if it has. */
  public Optional<String> explain(ConfigurationOverride override) {
    Score score = Score.parse(String.valueOf(override.value()), Score.ZERO);
    String resource = override.target();
    String node = override.name();
    boolean isPromotion = override.role() == Role.PROMOTED;
    if (score.isInfinity()) {
      return explainMove(resource, node)
          .or(() -> isPromotion ? explainPromotion(resource, node) : Optional.empty());
    }
    return score.isMinusInfinity() && (!isPromotion || isPromotedNext(resource, node))
        ? explainBan(resource, node)
        : Optional.empty();
  }

  private Optional<String> explainPromotion(String resource, String node) {
    return isPromotedNext(resource, node)
        ? Optional.empty()
        : Optional.of(
            "`%s` is not promoted on `%s` now: %s"
                .formatted(
                    resource,
                    node,
                    constraintObstacle(resource, node)
                        .or(() -> resourceObstacle(partsOf(resource)))
                        .orElse("its promotion score or another constraint prevents it")));
  }

  private boolean isPromotedNext(String resource, String node) {
    return placementsOf(partsOf(resource)).stream()
        .anyMatch(
            placement -> node.equals(placement.node()) && placement.nextRole() == Role.PROMOTED);
  }

  /** Returns why a resource does not move to a node; empty if it runs there next. */
  public Optional<String> explainMove(String resource, String node) {
    List<ResourceAssessment> parts = partsOf(resource);
    List<ResourcePlacement> placements = placementsOf(parts);
    if (placements.stream().anyMatch(placement -> node.equals(placement.node()))) {
      return Optional.empty();
    }
    String obstacle =
        nodeObstacle(node)
            .or(() -> constraintObstacle(resource, node))
            .or(() -> resourceObstacle(parts))
            .or(
                () ->
                    placements.stream()
                        .map(ResourcePlacement::reason)
                        .filter(Objects::nonNull)
                        .findFirst())
            .orElse("other constraints, failures or a lack of capacity keep it away");
    return Optional.of("`%s` does not move to `%s` now: %s".formatted(resource, node, obstacle));
  }

  /** Returns why a resource does not leave a node from which it is banned; empty if it does. */
  public Optional<String> explainBan(String resource, String node) {
    List<ResourceAssessment> parts = partsOf(resource);
    boolean stays =
        placementsOf(parts).stream()
            .anyMatch(
                placement -> node.equals(placement.node()) && placement.nextRole() != Role.STOPPED);
    return stays
        ? Optional.of(
            "`%s` stays on `%s` for now: %s"
                .formatted(
                    resource,
                    node,
                    resourceObstacle(parts).orElse("the cluster does not stop it there")))
        : Optional.empty();
  }

  private Optional<String> nodeObstacle(String name) {
    return decision.assessment().nodes().stream()
        .filter(node -> node.name().equals(name))
        .findFirst()
        .flatMap(
            node ->
                Optional.ofNullable(
                    !node.online()
                        ? "that node is offline"
                        : node.standby()
                            ? "that node is in standby, which `drover node unstandby %s` ends"
                                .formatted(ShellCommand.quote(name))
                            : node.maintenance() ? "that node is in maintenance" : null));
  }

  /** Looks at all resources of the same group or clone, because they move together. */
  private Optional<String> constraintObstacle(String resource, String node) {
    Set<String> names =
        decision.assessment().resources().stream()
            .filter(root -> root.selfAndDescendants().anyMatch(part -> isNamed(part, resource)))
            .flatMap(ResourceAssessment::selfAndDescendants)
            .map(ResourceAssessment::baseName)
            .collect(Collectors.toUnmodifiableSet());
    return configuration.locations().stream()
        .filter(constraint -> names.contains(String.valueOf(constraint.resource())))
        .filter(constraint -> excludes(constraint, node))
        .findFirst()
        .map(constraint -> describe(constraint, node));
  }

  private static String describe(LocationConstraint constraint, String node) {
    String effect =
        "%s `%s` %s `%s`"
            .formatted(
                node.equals(constraint.node()) ? "bans" : "ties",
                constraint.resource(),
                node.equals(constraint.node()) ? "from" : "to",
                constraint.node());
    String end =
        "; `drover resource clear %s` ends that"
            .formatted(ShellCommand.quote(String.valueOf(constraint.resource())));
    return Overrides.isOverride(constraint)
        ? "another command " + effect + end
        : "the constraint `%s` %s%s"
            .formatted(constraint.id(), effect, PacemakerMoves.contains(constraint) ? end : "");
  }

  private static boolean excludes(LocationConstraint constraint, String node) {
    Score score = constraint.score();
    return constraint.node() != null
        && score != null
        && (constraint.node().equals(node) ? score.isMinusInfinity() : score.isInfinity());
  }

  private static Optional<String> resourceObstacle(List<ResourceAssessment> parts) {
    return parts.stream()
        .flatMap(
            part ->
                part.blocked()
                    ? Stream.of(
                        "it is blocked after a failure, which `drover resource cleanup %s` ends"
                            .formatted(ShellCommand.quote(part.baseName())))
                    : !part.managed()
                        ? Stream.of("the cluster does not manage it at present")
                        : part.targetRole() == Role.STOPPED
                            ? Stream.of("it is to be stopped")
                            : Stream.empty())
        .findFirst();
  }

  /** Returns a resource, its instances, and everything that they contain. */
  private List<ResourceAssessment> partsOf(String resource) {
    return decision.assessment().resources().stream()
        .flatMap(ResourceAssessment::selfAndDescendants)
        .filter(part -> isNamed(part, resource))
        .flatMap(ResourceAssessment::selfAndDescendants)
        .distinct()
        .toList();
  }

  private static boolean isNamed(ResourceAssessment part, String resource) {
    return part.id().equals(resource) || part.baseName().equals(resource);
  }

  private List<ResourcePlacement> placementsOf(List<ResourceAssessment> parts) {
    return parts.stream()
        .map(part -> decision.placements().get(part.id()))
        .filter(Objects::nonNull)
        .toList();
  }
}
