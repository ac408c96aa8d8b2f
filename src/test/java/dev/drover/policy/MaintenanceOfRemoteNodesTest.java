package dev.drover.policy;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.drover.controller.transition.ClusterActionEffects;
import dev.drover.format.report.transition.TransitionGraphXml;
import dev.drover.format.yaml.ClusterFileReader;
import dev.drover.model.plan.Action;
import dev.drover.model.plan.Decision;
import dev.drover.model.status.ClusterState;
import dev.drover.model.status.NodeFlag;
import dev.drover.model.task.Task;
import dev.drover.state.StatusDraft;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests that a remote node is notified once when its maintenance begins, and once when it ends. */
class MaintenanceOfRemoteNodesTest {
  private static ClusterState cluster(boolean maintenance, String recordedMaintenance)
      throws Exception {
    ClusterState state =
        ClusterFileReader.read(
            """
            cluster: small
            options: {fencing-enabled: true, startup-fencing: false}
            nodes:
              quay:
              far: {kind: remote, attributes: {maintenance: %s}}
            resources:
              - {primitive: far, agent: "ocf:pacemaker:remote"}
              - {primitive: fencer, agent: "stonith:fence_xvm"}
            """
                .formatted(maintenance),
            "small.yaml");
    StatusDraft draft = new StatusDraft(state);
    draft.node("quay").markOnline();
    draft.node("far", true).flags().put(NodeFlag.IN_MAINTENANCE.name(), recordedMaintenance);
    return draft.toState();
  }

  private static Decision decide(ClusterState state) {
    return ShippedRules.scheduler(ShippedRules.rules()).decide(state, Instant.ofEpochSecond(1_000));
  }

  private static List<Action> notifications(Decision decision) {
    return decision.transition().executedActions().stream()
        .filter(action -> action.task() == Task.UPDATE_MAINTENANCE)
        .toList();
  }

  private static List<Map<String, String>> notificationParameters(
      boolean maintenance, String recordedMaintenance) throws Exception {
    return notifications(decide(cluster(maintenance, recordedMaintenance))).stream()
        .map(Action::parameters)
        .toList();
  }

  @Test
  void nodeIsNotifiedIfItsRecordDiffers() throws Exception {
    assertEquals(List.of(Map.of("far", "true")), notificationParameters(true, "0"));
    assertEquals(List.of(Map.of("far", "false")), notificationParameters(false, "1"));
    assertEquals(List.of(), notificationParameters(true, "1"));
    assertEquals(List.of(), notificationParameters(false, "0"));
  }

  @Test
  void nodeIsNotifiedOnce() throws Exception {
    ClusterState before = cluster(true, "0");
    StatusDraft draft = new StatusDraft(before);
    ClusterActionEffects.recordMaintenance(draft, notifications(decide(before)).get(0));
    assertEquals(List.of(), notifications(decide(draft.toState())));
  }

  @Test
  void graphContainsNotifiedNodes() throws Exception {
    String graph = TransitionGraphXml.of(decide(cluster(true, "0")));
    String maintenance =
        graph.substring(graph.indexOf("<maintenance>"), graph.indexOf("</maintenance>"));
    assertEquals(
        "<maintenance><node id=\"far\" node_in_maintenance=\"1\"/>",
        maintenance.replaceAll(">\\s+<", "><").strip());
  }
}
