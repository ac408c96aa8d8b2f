package dev.drover.simulator;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.drover.format.InputException;
import dev.drover.format.yaml.ClusterFileReader;
import dev.drover.model.Role;
import dev.drover.model.config.Configuration;
import dev.drover.model.status.NodeState;
import dev.drover.simulator.scenario.Expectation.AtMostOnNode;
import dev.drover.simulator.scenario.Expectation.NeverTogether;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class SharedNodeChecksTest {
  private static final Map<String, Map<String, Role>> RUNNING =
      Map.of(
          "a", Map.of("ip", Role.STARTED, "nginx", Role.STARTED, "fence", Role.STARTED),
          "b", Map.of("db:0", Role.PROMOTED, "db:1", Role.STARTED),
          "c", Map.of("web", Role.STARTED));

  private final SharedNodeChecks checks =
      new SharedNodeChecks(configuration(), Instant.EPOCH, List.of());

  private static Configuration configuration() {
    try {
      return ClusterFileReader.read(
              """
              nodes:
                a: {attributes: {rack: r1}}
                b: {attributes: {rack: r1}}
                c:
              resources:
                - group: site
                  members:
                    - {primitive: ip, agent: "ocf:heartbeat:IPaddr2"}
                    - {primitive: nginx, agent: "systemd:nginx"}
                - {clone: dbs, of: {primitive: db, agent: "systemd:postgresql"}}
                - {primitive: web, agent: "systemd:web"}
                - {primitive: fence, agent: "stonith:fence_ipmilan"}
              """,
              "test")
          .configuration();
    } catch (InputException invalid) {
      throw new IllegalStateException(invalid);
    }
  }

  private Optional<String> findTooMany(int count, List<String> resources, String node) {
    return checks.findTooMany(RUNNING, new AtMostOnNode(count, resources, node));
  }

  @Test
  void withoutNamesEachPrimitiveAndInstanceCounts() {
    assertEquals(Optional.empty(), findTooMany(2, List.of(), null));
    assertEquals(Optional.empty(), findTooMany(1, List.of(), "c"));
    assertEquals(Optional.of("c runs web"), findTooMany(0, List.of(), "c"));
  }

  @Test
  void namedResourceCountsOnce() {
    assertEquals(Optional.empty(), findTooMany(1, List.of("site", "dbs", "web"), null));
    assertEquals(Optional.of("b runs dbs"), findTooMany(0, List.of("dbs"), null));
    assertEquals(Optional.of("a runs site, nginx"), findTooMany(1, List.of("site", "nginx"), null));
  }

  @Test
  void resourcesAreTogetherOnNodesWithTheSameAttribute() {
    assertEquals(
        Optional.empty(), checks.findTogether(RUNNING, new NeverTogether("site", "dbs", null)));
    assertEquals(
        Optional.of("ip runs on a and db on b, both with rack=r1"),
        checks.findTogether(RUNNING, new NeverTogether("site", "dbs", "rack")));
    assertEquals(
        Optional.empty(), checks.findTogether(RUNNING, new NeverTogether("web", "dbs", "rack")));
  }

  @Test
  void reportedAttributesCountWhateverTheirLetterCase() {
    NodeState reported =
        new NodeState(
            "c",
            "c",
            false,
            "true",
            "online",
            "member",
            "member",
            Map.of(),
            Map.of("rack", "R1"),
            Map.of(),
            List.of(),
            Map.of());
    assertEquals(
        Optional.of("web runs on c and db on b, both with rack=r1"),
        new SharedNodeChecks(configuration(), Instant.EPOCH, List.of(reported))
            .findTogether(RUNNING, new NeverTogether("web", "dbs", "rack")));
  }
}
