package dev.drover.verification.settings;

import dev.drover.devices.FencingTopology;
import dev.drover.model.config.Configuration.FencingLevel;
import dev.drover.model.config.RemoteNodes;
import dev.drover.model.fact.Finding;
import dev.drover.model.status.ClusterState;
import dev.drover.scheduler.facts.FencingTopologyBuilder;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/** Finds fencing levels that apply to no node. */
final class FencingLevelCheck {
  private FencingLevelCheck() {}

  static Stream<Finding> check(ClusterState state, Instant now) {
    FencingTopology topology = FencingTopologyBuilder.build(state, now);
    Set<String> nodes = new HashSet<>(topology.nodeAttributes().keySet());
    nodes.addAll(RemoteNodes.of(state.configuration()).kinds().keySet());
    Set<FencingLevel> used = new HashSet<>();
    nodes.forEach(node -> used.addAll(topology.applicableLevels(node)));
    return topology.levels().stream()
        .filter(level -> !used.contains(level))
        .map(level -> toFinding(level, topology, nodes));
  }

  private static Finding toFinding(
      FencingLevel level, FencingTopology topology, Set<String> nodes) {
    FencingTopology alone = new FencingTopology(List.of(level), topology.nodeAttributes());
    boolean matchesNode = nodes.stream().anyMatch(node -> !alone.levelsFor(node).isEmpty());
    String cause =
        matchesNode ? "other levels take precedence on all its nodes" : "it matches no node";
    return Finding.ofCluster(
            IneffectiveSettings.WITHOUT_EFFECT,
            "the fencing level %d for `%s` has no effect, because %s"
                .formatted(level.index(), describeTarget(level), cause),
            "")
        .withRemedy(
            matchesNode
                ? "select a node in the same way in all of its levels"
                : "correct it; a node without levels counts as fenced after any one device has succeeded")
        .at(Finding.Part.FENCING_LEVEL, level.id());
  }

  private static String describeTarget(FencingLevel level) {
    if (level.target() != null) {
      return level.target();
    }
    return Objects.requireNonNullElse(
        level.targetPattern(), level.targetAttribute() + "=" + level.targetValue());
  }
}
