package dev.drover.protocol;

import dev.drover.model.ResourceKind;
import dev.drover.model.Role;
import dev.drover.model.Score;
import dev.drover.model.config.Configuration;
import dev.drover.model.plan.ClusterAssessment;
import dev.drover.model.plan.ResourceAssessment;
import dev.drover.state.ConfigurationOverride;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An operator's request to move or ban a resource, or to clear its moves and bans.
 *
 * @param node null for the node on which the resource runs or is promoted; for all nodes if the
 *     request clears
 * @param score {@code INFINITY} to move, {@code -INFINITY} to ban, null to clear
 * @param role the only role to which the request applies; null for all roles
 * @param duration the time after which the move or ban expires; null if it does not expire
 */
public record LocationRequest(
    String resource,
    @Nullable String node,
    @Nullable Score score,
    @Nullable Role role,
    @Nullable Duration duration) {
  /** The longest time for which a move without a node bans its resource. It exceeds a handover. */
  public static final Duration DEPARTURE_LIMIT = Duration.ofHours(1);

  /** Returns the request that clears all moves and bans of a resource. */
  public static LocationRequest toClear(String resource) {
    return new LocationRequest(resource, null, null, null, null);
  }

  /**
   * Returns the override that carries out a move or ban. A move without a node bans the resource
   * from its current node until it has moved, or for the given time.
   *
   * @throws IllegalArgumentException if a name is unknown, or the current node is ambiguous
   */
  public ConfigurationOverride toOverride(
      Configuration configuration, Supplier<ClusterAssessment> assessment, Instant now) {
    checkNames(configuration, assessment);
    String target = node == null ? currentNode(assessment.get()) : node;
    ConfigurationOverride override =
        new ConfigurationOverride(
                ConfigurationOverride.Kind.LOCATION,
                resource,
                target,
                String.valueOf(node == null ? Score.MINUS_INFINITY : score))
            .withRole(role);
    if (isDeparture()) {
      return override.forDeparture(now.plus(DEPARTURE_LIMIT).truncatedTo(ChronoUnit.SECONDS));
    }
    return duration == null
        ? override
        : override.withEnd(now.plus(duration).truncatedTo(ChronoUnit.SECONDS));
  }

  /** Whether this is a move that has neither a node nor a duration. */
  public boolean isDeparture() {
    return node == null && duration == null && score != null && score.isPositive();
  }

  /** Whether the request depends on where the resource runs, or on the roles that it can have. */
  public boolean needsAssessment() {
    return role != null || (node == null && score != null);
  }

  /** Returns whether a request to clear covers a move or ban of the resource. */
  public boolean clears(@Nullable String otherNode, @Nullable Role otherRole) {
    return (node == null || node.equals(otherNode)) && (role == null || role == otherRole);
  }

  /**
   * Checks that the resource and the node exist, and that the resource can have the role.
   *
   * @param assessment is computed only if needed
   * @throws IllegalArgumentException if one of them does not
   */
  public void checkNames(Configuration configuration, Supplier<ClusterAssessment> assessment) {
    NameCheck.checkResource(configuration, resource);
    if (node != null) {
      NameCheck.checkNode(configuration, node);
    }
    if (role != null) {
      checkPromotable(assessment.get());
    }
  }

  private void checkPromotable(ClusterAssessment assessment) {
    if (named(assessment)
        .anyMatch(part ->
            part.promotable() && (part.kind() == ResourceKind.CLONE || part.bundle() != null))) {
      return;
    }
    String hint =
        assessment.resources().stream()
            .filter(root -> root.promotable() && root.selfAndDescendants().anyMatch(this::isNamed))
            .map(root -> "did you mean `%s`?".formatted(root.id()))
            .findFirst()
            .orElse("omit `--promoted`");
    throw new IllegalArgumentException(
        "`--promoted` requires a promotable clone, but `%s` is not one%nhint: %s"
            .formatted(resource, hint));
  }

  private String currentNode(ClusterAssessment assessment) {
    List<String> nodes =
        named(assessment)
            .flatMap(ResourceAssessment::primitives)
            .flatMap(primitive -> primitive.roles().entrySet().stream())
            .filter(entry -> role == null ? entry.getValue().isActive() : entry.getValue() == role)
            .map(Map.Entry::getKey)
            .distinct()
            .toList();
    if (nodes.size() != 1) {
      throw new IllegalArgumentException(
          "`%s` is %s on %s%nhint: name a node"
              .formatted(
                  resource,
                  role == null ? "active" : "promoted",
                  nodes.isEmpty() ? "no node" : "several nodes: " + String.join(", ", nodes)));
    }
    return nodes.get(0);
  }

  private Stream<ResourceAssessment> named(ClusterAssessment assessment) {
    return assessment.allResources().filter(this::isNamed);
  }

  private boolean isNamed(ResourceAssessment part) {
    return part.baseName().equals(resource);
  }
}
