package dev.drover.format.report;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.drover.cli.common.SchedulerLoader;
import dev.drover.format.yaml.ClusterFileReader;
import dev.drover.model.AgentId;
import dev.drover.model.plan.ClusterAssessment;
import dev.drover.model.status.ClusterState;
import dev.drover.model.status.OperationResult;
import dev.drover.model.task.TaskName;
import dev.drover.state.NodeDraft;
import dev.drover.state.OperationHistoryWriter;
import dev.drover.state.StatusDraft;
import java.nio.file.Path;
import java.time.Instant;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Tests the output of {@code crm_mon} and others by the patterns with which agents search it. */
class PacemakerStatusXmlTest {
  private static final AgentId AGENT = new AgentId("ocf", "heartbeat", "pgsql");

  private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");

  private static ClusterAssessment assessment;
  private static ClusterState state;

  @BeforeAll
  static void assess() throws Exception {
    ClusterState configured =
        ClusterFileReader.read(
            """
            cluster: c
            options: {fencing-enabled: false}
            nodes: {n1: {}, n2: {}, n3: {state: offline}}
            resources:
              - clone: db-clone
                options: {promotable: true}
                of: {primitive: db, agent: "ocf:heartbeat:pgsql"}
              - {primitive: ip, agent: "ocf:heartbeat:IPaddr2"}
            """,
            "c.yaml");
    StatusDraft draft = new StatusDraft(configured);
    draft.node("n1").markOnline();
    draft.node("n2").markOnline();
    record(draft.node("n1"), "start");
    record(draft.node("n1"), "promote");
    record(draft.node("n2"), "start");
    state = draft.toState();
    assessment = SchedulerLoader.create(Path.of("rules")).decide(state, NOW).assessment();
  }

  private static void record(NodeDraft node, String task) {
    OperationHistoryWriter.recordResult(
        node,
        OperationHistoryWriter.HistoryEntry.simple("db", "db", AGENT, TaskName.of(task), 0, 0),
        OperationResult.exited(0),
        NOW);
  }

  private static boolean matches(String pattern, String text) {
    return Pattern.compile(pattern, Pattern.CASE_INSENSITIVE).matcher(text).find();
  }

  @Test
  void agentsFindNodesAndPromotedInstances() {
    String xml = PacemakerStatusXml.of(assessment, state.status(), "n2");
    // The agent pgsql.
    assertTrue(matches("<resource id=\"db\" .* role=\"(Promoted|Master)\"", xml), xml);
    assertTrue(matches("<node name=\"n1\" .* online=\"true\"", xml), xml);
    assertFalse(matches("<node name=\"n3\" .* online=\"true\"", xml), xml);
    assertTrue(matches("<node name=\"n3\" .* online", xml), xml);
    // The agents redis and galera.
    assertTrue(
        matches(
            "resource.*id=\"db\".*role=\"(Promoted|Master)\".*active=\"true\".*orphaned=\"false\".*failed=\"false\"",
            xml),
        xml);
    assertFalse(matches("<resource id=\"ip\" .* active=\"true\"", xml), xml);
  }

  @Test
  void listsOneNodeOrAll() {
    // The agent SAPHanaController.
    String online = "(?s)Online:.*n3";
    assertEquals(
        "Node List:\n  * OFFLINE: [ n3 ]\n", PacemakerStatusReport.monitorOutput(assessment, "n3"));
    assertTrue(matches(online, PacemakerStatusReport.monitorOutput(assessment, null)));
  }

  @Test
  void locatesResource() {
    assertEquals(
        "resource db is running on: n1 Promoted\nresource db is running on: n2",
        PacemakerStatusReport.locations(assessment, "db"));
    assertEquals("resource ip is NOT running", PacemakerStatusReport.locations(assessment, "ip"));
  }
}
