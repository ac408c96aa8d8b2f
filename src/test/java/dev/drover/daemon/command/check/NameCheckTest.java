package dev.drover.daemon.command.check;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.drover.cli.common.SchedulerLoader;
import dev.drover.format.yaml.ClusterFileReader;
import dev.drover.model.plan.ClusterAssessment;
import dev.drover.protocol.NameCheck;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Shows under which names nodes record the operations of a resource. */
class NameCheckTest {
  private static final String CLUSTER =
      """
      cluster: c
      nodes: [a, b]
      resources:
        - {clone: all, options: {globally-unique: true, clone-max: 2, clone-node-max: 2},
           of: {primitive: web, agent: "ocf:heartbeat:Dummy"}}
        - bundle: box
          container: {engine: podman, image: i, replicas: 1}
          network: {ip-range-start: 192.0.2.10}
        - {primitive: db, agent: "ocf:heartbeat:Dummy"}
      """;

  private static Set<String> historyNames(String name) throws Exception {
    ClusterAssessment before =
        SchedulerLoader.create(Path.of("rules"))
            .decideWithAgentCalls(ClusterFileReader.read(CLUSTER, "c.yaml"), Instant.EPOCH)
            .decision()
            .assessment();
    return NameCheck.historyNames(before, name);
  }

  @Test
  void uniqueCloneInstancesAreNumbered() throws Exception {
    assertEquals(Set.of("web", "web:0", "web:1"), historyNames("web"));
    assertEquals(Set.of("all", "web", "web:0", "web:1"), historyNames("all"));
  }

  @Test
  void bundleConsistsOfImplicitResources() throws Exception {
    assertEquals(Set.of("box", "box-podman-0", "box-ip-192.0.2.10"), historyNames("box"));
  }

  @Test
  void primitiveHasOneName() throws Exception {
    assertEquals(Set.of("db"), historyNames("db"));
  }
}
