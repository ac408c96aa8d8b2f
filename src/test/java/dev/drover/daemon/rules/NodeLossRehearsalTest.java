package dev.drover.daemon.rules;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.drover.format.yaml.ClusterFileReader;
import dev.drover.model.status.ClusterState;
import dev.drover.model.status.NodeState;
import dev.drover.state.StatusDraft;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class NodeLossRehearsalTest {
  private static final NodeLossRehearsal REHEARSAL =
      new NodeLossRehearsal(List.of("a"), List.of("w1", "w2", "off"));

  @Test
  void losesMembersAndWorkerNodesOneAfterTheOther() throws Exception {
    List<String> lost = new ArrayList<>();
    int omitted =
        REHEARSAL.forEachLoss(
            state(),
            Duration.ofHours(1),
            (node, state) ->
                lost.add(node + ": " + lostNodes(state) + " " + state.status().quorate()));
    assertEquals(
        List.of("a: {a=true} true", "w1: {w1=false} true", "w2: {w2=false} true"),
        lost,
        "each loss, and whether the cluster lacks the node's vote");
    assertEquals(0, omitted);
  }

  @Test
  void skipsOnlyWorkerNodesIfTimeIsShort() throws Exception {
    List<String> lost = new ArrayList<>();
    assertEquals(
        2, REHEARSAL.forEachLoss(state(), Duration.ZERO, (node, stateAfterLoss) -> lost.add(node)));
    assertEquals(List.of("a"), lost);
  }

  @Test
  void readsItsArguments() {
    assertEquals(REHEARSAL, NodeLossRehearsal.parse(REHEARSAL.toArguments()));
  }

  private static ClusterState state() throws Exception {
    StatusDraft status =
        new StatusDraft(ClusterFileReader.read("nodes: [a, b, w1, w2, off]", "cluster.yaml"));
    status.setQuorum(true);
    List.of("a", "b", "w1", "w2").forEach(node -> status.node(node).markOnline());
    status.node("off").markOffline();
    return status.toState();
  }

  /** Returns the lost nodes, and whether the vote of each is needed. */
  private static Map<String, Boolean> lostNodes(ClusterState state) {
    return state.status().nodes().stream()
        .filter(node -> "false".equals(node.membershipStatus()))
        .filter(node -> "member".equals(node.expected()))
        .collect(
            Collectors.toMap(
                NodeState::name, node -> node.attributes().containsKey("#vote-needed")));
  }
}
