package dev.drover.analysis.readiness;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.controller.TransitionPlanner;
import dev.drover.daemon.simulation.GivenFile;
import dev.drover.format.InputException;
import dev.drover.format.yaml.ClusterFileReader;
import dev.drover.model.status.ClusterState;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class IntendedPlacementTest {
  private static final GivenFile PAIR = GivenFile.at("scenarios/postgresql-pair/cluster.yaml");
  private static final String SCORES =
      "nodes: {node1: {attributes: {master-db: 1001}}, node2: {attributes: {master-db: -1000}}}";
  private static final String BAN =
      "  - {locate: db-clone, id: only-node1, on: node2, role: Promoted, score: -INFINITY}\n";

  @Test
  void permanentPromotionScoreIsAnObstacleAndNoIntention() throws InputException {
    assertThat(dependsOnNode1("")).isFalse();
  }

  @Test
  void configuredBanIsAnIntention() throws InputException {
    assertThat(dependsOnNode1(BAN)).isTrue();
  }

  private static boolean dependsOnNode1(String constraint) throws InputException {
    String text = PAIR.text().replace("nodes: [node1, node2]", SCORES) + constraint;
    ClusterState state = ClusterFileReader.read(text, "cluster.yaml");
    TransitionPlanner planner = PAIR.scheduler()::decideWithAgentCalls;
    MemberVotes votes =
        new MemberVotes(
            PAIR.nodeNames(), new TreeMap<>(), true, Set.of(), MemberVotes.Marks.UNUSED);
    return new IntendedPlacement(
            new LiveCluster(state, planner, planner, votes, List.of(), () -> {}), Instant.EPOCH)
        .dependsOn(state.configuration().findResource("address").orElseThrow(), "node1");
  }
}
