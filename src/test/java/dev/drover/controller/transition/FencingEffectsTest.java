package dev.drover.controller.transition;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.drover.format.yaml.ClusterFileReader;
import dev.drover.model.plan.Action;
import dev.drover.model.plan.Action.ExecutorKind;
import dev.drover.model.status.ClusterState;
import dev.drover.model.status.NodeFlag;
import dev.drover.model.status.NodeState;
import dev.drover.model.task.Task;
import dev.drover.state.StatusDraft;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.Test;

class FencingEffectsTest {
  private static final Instant NOW = Instant.ofEpochSecond(1_000);

  private static Action fence(Map<String, String> parameters) {
    return new Action(
        1,
        ExecutorKind.FENCE,
        "stonith-quay",
        null,
        Task.FENCE,
        0,
        "quay",
        true,
        true,
        true,
        parameters,
        null);
  }

  private static NodeState stateAfter(Action action, boolean remote) throws Exception {
    ClusterState before =
        ClusterFileReader.read(
            "cluster: small\nnodes: [quay]\nresources: [{primitive: web, agent: lsb:web}]\n",
            "small.yaml");
    StatusDraft draft = new StatusDraft(before);
    draft.node("quay").attributes().put("shutdown", "900");
    FencingEffects.record(draft, action, remote, NOW);
    return draft.toState().status().nodes().get(0);
  }

  @Test
  void fencedNodeIsOfflineWithoutHistory() throws Exception {
    NodeState node = stateAfter(fence(Map.of("stonith_action", "off")), false);
    assertEquals("false", node.membershipStatus());
    assertEquals("down", node.expected());
    assertEquals(Map.of(), node.attributes());
    assertEquals(Map.of(), node.flags());
  }

  @Test
  void fencedRemoteNodeIsMarked() throws Exception {
    assertEquals("1", stateAfter(fence(Map.of()), true).flags().get(NodeFlag.FENCED.name()));
  }

  @Test
  void unfencedNodeRecordsDeviceDigests() throws Exception {
    NodeState node =
        stateAfter(fence(Map.of("stonith_action", "on", "digests-all", "dev:x:1,")), false);
    assertEquals("true", node.membershipStatus());
    assertEquals("1000", node.attributes().get("#node-unfenced"));
    assertEquals("dev:x:1,", node.attributes().get("#digests-all"));
    assertEquals("900", node.attributes().get("shutdown"));
  }

  @Test
  void readsFencingActionAndDelayFromParameters() {
    FencingActionDetails order =
        FencingActionDetails.of(
            fence(Map.of("stonith_action", "reboot", Action.FENCING_DELAY, "15")));
    assertEquals(
        new FencingActionDetails("quay", "reboot", Duration.ofSeconds(15), Duration.ZERO), order);
    assertEquals(
        new FencingActionDetails("quay", "off", Duration.ZERO, Duration.ZERO),
        FencingActionDetails.of(fence(Map.of(Action.FENCING_DELAY, "soon"))));
  }
}
