package dev.drover.controller;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.drover.format.yaml.ClusterFileReader;
import dev.drover.model.status.ClusterState;
import dev.drover.protocol.FencingAssignment;
import dev.drover.protocol.LeaderToken;
import dev.drover.scheduler.facts.FencingTopologyBuilder;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Tests that the shipped rules choose the fencing levels that members use without rules. */
class ConfiguredFencingLevelsTest {
  /** The name of each lost node says how its levels are configured. */
  private static final String CLUSTER =
      """
      nodes:
        m1:
        m2:
        m3:
        m4:
        m5:
        named: {attributes: {rack: 7}}
        by-pattern: {attributes: {rack: 7}}
        in-rack: {attributes: {rack: 7}}
        other:
      resources:
        - {primitive: a, agent: "stonith:fence_apc"}
        - {primitive: b, agent: "stonith:fence_apc"}
        - {primitive: c, agent: "stonith:fence_apc"}
      fencing:
        - {attribute: rack, value: 7, level: 2, devices: [b, a]}
        - {attribute: rack, value: 7, level: 1, devices: c}
        - {pattern: "^by", level: 3, devices: b}
        - {pattern: "pattern$", level: 1, devices: a}
        - {node: named, level: 5, devices: a}
        - {node: named, level: 4, devices: c}
        - {node: named, level: 4, devices: [b, a]}
        - {node: named, level: 4, devices: c}
      """;

  private static final Map<String, List<List<String>>> LEVELS =
      Map.of(
          "named", List.of(List.of("c"), List.of("b", "a"), List.of("c"), List.of("a")),
          "by-pattern", List.of(List.of("b")),
          "in-rack", List.of(List.of("c"), List.of("b", "a")),
          "other", List.of());

  @Test
  void leaderAssignsTheSameLevels() throws Exception {
    ClusterState state = ClusterFileReader.read(CLUSTER, "cluster.yaml");
    ControllerFixture fixture = new ControllerFixture(state, new LeaderToken(1, 1, 0));
    fixture.startNodes("m1", "m2", "m3", "m4", "m5", "named", "by-pattern", "in-rack", "other");
    fixture.finishOperations();
    LEVELS.keySet().forEach(node -> fixture.controller.nodeLost(node, ControllerFixture.NOW));

    Map<String, List<List<String>>> assigned = new TreeMap<>();
    Map<String, List<List<String>>> withoutRules = new TreeMap<>();
    for (FencingAssignment fencing : fixture.pendingFencings.values()) {
      String node = fencing.target();
      assigned.put(node, Objects.requireNonNullElse(fencing.levels(), List.of()));
      withoutRules.put(
          node,
          FencingTopologyBuilder.build(fixture.controller.state(), ControllerFixture.NOW)
              .levelsFor(node));
    }
    assertEquals(new TreeMap<>(LEVELS), assigned);
    assertEquals(assigned, withoutRules);
  }
}
