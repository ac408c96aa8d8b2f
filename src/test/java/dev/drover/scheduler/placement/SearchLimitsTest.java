package dev.drover.scheduler.placement;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.cli.common.SchedulerLoader;
import dev.drover.format.cib.CibReader;
import dev.drover.format.yaml.ClusterFiles;
import dev.drover.model.plan.Decision;
import dev.drover.model.plan.Decision.ResourcePlacement;
import dev.drover.model.plan.StoppedResource;
import dev.drover.model.status.ClusterState;
import dev.drover.scheduler.Scheduler;
import dev.drover.simulator.scenario.InitialStatus;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the search for a placement on inputs that are hard, large or odd. */
class SearchLimitsTest {
  private static final Scheduler SCHEDULER = SchedulerLoader.create(Path.of("rules"));

  private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");

  @TempDir private Path folder;

  /**
   * No node holds three large machines, so one of the 17 large ones is left over, although the sums
   * would fit.
   */
  @Test
  void saysThatItsTriesHaveRunOut() throws Exception {
    StringBuilder cluster = clusterOf(8, 100).append("resources:\n");
    for (int i = 0; i < 17; i++) {
      cluster.append("  - ").append(machine("vm" + i, i == 0 ? 5 : 34 + i % 4)).append('\n');
    }
    cluster.append("  - ").append(machine("last", 40)).append('\n');

    Decision decision = decide(cluster);

    assertThat(findPlaced(decision)).hasSize(17);
    assertThat(decision.explanation().stoppedResources())
        .filteredOn(stopped -> !stopped.isStarting())
        .singleElement()
        .extracting(StoppedResource::reason)
        .asString()
        .contains("the search for a place reached its limit");
  }

  @Test
  void provesByTheSumsThatNothingMoreFits() throws Exception {
    StringBuilder cluster = clusterOf(16, 16).append("resources:\n");
    for (int i = 0; i < 70; i++) {
      cluster.append("  - ").append(machine("vm" + i, 4)).append('\n');
    }

    Decision decision = decide(cluster);

    assertThat(findPlaced(decision)).hasSize(64);
    assertThat(decision.explanation().stoppedResources())
        .filteredOn(stopped -> !stopped.isStarting())
        .hasSize(6)
        .noneMatch(stopped -> stopped.reason().contains("limit"));
  }

  /** Each node takes one machine of each size, but the small ones come first in the file. */
  @Test
  void fillsSixteenNodesCompletely() throws Exception {
    StringBuilder cluster = clusterOf(16, 16).append("resources:\n");
    for (int size : List.of(1, 2, 5, 8)) {
      for (int i = 0; i < 16; i++) {
        String name = "vm" + size + "-" + i;
        cluster.append("  - ").append(machine(name, size)).append('\n');
      }
    }
    cluster.append("constraints:\n");
    for (int i = 0; i < 16; i++) {
      cluster.append("  - {locate: vm2-%d, on: n%d, score: 10}\n".formatted(i, i / 8));
    }

    assertThat(findPlaced(decide(cluster))).hasSize(64);
  }

  @Test
  void runsTheFirstHalfOfALongGroup() throws Exception {
    StringBuilder cluster = clusterOf(2, 150).append("resources:\n  - group: all\n    members:\n");
    for (int i = 0; i < 300; i++) {
      cluster.append("      - ").append(machine("m" + i, 1)).append('\n');
    }

    assertThat(findPlaced(decide(cluster))).hasSize(150).contains("m149").doesNotContain("m150");
  }

  @Test
  void evictsNothingForADependentOfAnEmptyGroup() throws Exception {
    String cib =
        """
        <cib validate-with="pacemaker-3.0" have-quorum="1">
          <configuration>
            <crm_config><cluster_property_set id="o">
              <nvpair id="o1" name="stonith-enabled" value="false"/>
              <nvpair id="o2" name="placement-strategy" value="utilization"/>
            </cluster_property_set></crm_config>
            <nodes><node id="1" uname="n1">
              <utilization id="u"><nvpair id="u1" name="cpu" value="1"/></utilization>
            </node></nodes>
            <resources>
              <group id="empty"/>
              <clone id="hollow">
                <meta_attributes id="h"><nvpair id="h1" name="promotable" value="true"/></meta_attributes>
                <group id="inner"/>
              </clone>
              <primitive id="major" class="ocf" provider="pacemaker" type="Dummy">
                <meta_attributes id="m"><nvpair id="m1" name="priority" value="10"/></meta_attributes>
                <utilization id="mu"><nvpair id="mu1" name="cpu" value="1"/></utilization>
              </primitive>
              <primitive id="minor" class="ocf" provider="pacemaker" type="Dummy">
                <utilization id="nu"><nvpair id="nu1" name="cpu" value="1"/></utilization>
              </primitive>
            </resources>
            <constraints>
              <rsc_colocation id="c" rsc="major" with-rsc="empty" score="INFINITY"/>
            </constraints>
          </configuration>
          <status>
            <node_state id="1" uname="n1" in_ccm="true" crmd="online" join="member" expected="member"/>
          </status>
        </cib>
        """;
    ClusterState state =
        CibReader.read(
            new ByteArrayInputStream(cib.getBytes(StandardCharsets.UTF_8)), "cib", warning -> {});

    assertThat(findPlaced(SCHEDULER.decide(InitialStatus.allOnline(state), NOW)))
        .containsExactly("minor");
  }

  private static StringBuilder clusterOf(int nodeCount, int capacity) {
    StringBuilder cluster =
        new StringBuilder("options: {fencing-enabled: false, placement-strategy: utilization}\n");
    cluster.append("nodes:\n");
    for (int i = 0; i < nodeCount; i++) {
      cluster.append("  n%d: {utilization: {cpu: %d}}\n".formatted(i, capacity));
    }
    return cluster;
  }

  private static String machine(String name, int size) {
    return "{primitive: %s, agent: \"ocf:pacemaker:Dummy\", utilization: {cpu: %d}}"
        .formatted(name, size);
  }

  private Decision decide(CharSequence cluster) throws Exception {
    Path file = Files.writeString(folder.resolve("cluster.yaml"), cluster);
    return SCHEDULER.decide(InitialStatus.allOnline(ClusterFiles.read(file)), NOW);
  }

  private static List<String> findPlaced(Decision decision) {
    return decision.placements().values().stream()
        .filter(placement -> placement.node() != null)
        .map(ResourcePlacement::resource)
        .toList();
  }
}
