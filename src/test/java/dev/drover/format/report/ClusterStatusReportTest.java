package dev.drover.format.report;

import static dev.drover.model.plan.NodeAssessmentBuilder.node;
import static dev.drover.model.plan.ResourceAssessmentBuilder.primitive;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.networknt.schema.Schema;
import com.networknt.schema.SchemaLocation;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import dev.drover.cli.common.SchedulerLoader;
import dev.drover.format.InputException;
import dev.drover.format.report.ClusterStatusData.FailCountEntry;
import dev.drover.format.report.ClusterStatusData.FencingReportEntry;
import dev.drover.model.Role;
import dev.drover.model.Score;
import dev.drover.model.fact.ClusterProblem;
import dev.drover.model.plan.ClusterAssessment;
import dev.drover.model.plan.ClusterAssessment.ManagementMode;
import dev.drover.model.plan.Decision;
import dev.drover.model.plan.DecisionBuilder;
import dev.drover.model.plan.NodeAssessment.RecoveryWaitCondition;
import dev.drover.model.problem.ProblemId;
import dev.drover.model.problem.RemedyKind;
import dev.drover.model.status.ClusterReadiness;
import dev.drover.model.status.ClusterState;
import dev.drover.model.status.FaultPrediction;
import dev.drover.model.status.OperationResult;
import dev.drover.model.status.ServiceReadiness;
import dev.drover.model.task.Task;
import dev.drover.scheduler.DecisionDetail;
import dev.drover.scheduler.Scheduler;
import dev.drover.simulator.ScenarioSimulator;
import dev.drover.simulator.reader.TestScenarioFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

class ClusterStatusReportTest {
  private static final Instant NOW = Instant.parse("2026-03-01T12:00:00Z");
  private static final Set<ClusterStatusReport.Detail> ALL_DETAILS =
      EnumSet.allOf(ClusterStatusReport.Detail.class);
  private static final String BASE = "https://drover.dev/schema/";

  private static Scheduler scheduler;

  @BeforeAll
  static void loadRules() {
    scheduler = SchedulerLoader.create(Path.of("rules"));
  }

  /** A decision of a scenario with its time and input. */
  private record RecordedDecision(ClusterState state, Instant now, Decision decision) {
    ClusterStatusData statusData(FencingReportEntry... fencing) {
      return new ClusterStatusData(
          "validator-pair",
          decision.assessment(),
          "pcmk2",
          new ClusterStatusData.Votes(1, 2, List.of(), List.of()),
          now,
          NOW,
          "root on pcmk2",
          FailedOperation.of(state.status()),
          FailCountEntry.of(state.status()),
          List.of(),
          List.of(fencing),
          List.of("web is moved to a"),
          List.of(),
          List.of(),
          List.of(
              new ClusterStatusData.DaemonState(
                  "pcmk1",
                  "follower, 1 of 2 links",
                  null,
                  List.of(
                      new ClusterStatusData.LinkState("10.0.0.1:7800", true, now),
                      new ClusterStatusData.LinkState("10.1.0.1:7800", false, now))),
              new ClusterStatusData.DaemonState("pcmk2", "leader", "0.1.0", List.of())),
          List.of(),
          List.of(
              ClusterProblem.error(
                  ProblemId.RESOURCE_FAILED,
                  "VIP1",
                  "VIP1 failed on pcmk1: not running",
                  RemedyKind.RUN_COMMAND.of("drover resource cleanup VIP1"))),
          decision.explanation().stoppedResources(),
          null);
    }
  }

  /** Returns the first decision of a scenario that meets a condition. */
  private static RecordedDecision firstDecision(
      String scenario, Predicate<RecordedDecision> condition) throws InputException {
    List<RecordedDecision> recorded = new ArrayList<>();
    ScenarioSimulator.run(
        (state, now) -> {
          Decision.ExecutableDecision executable =
              scheduler.decideWithAgentCalls(state, now, DecisionDetail.SCORES);
          Decision decision = executable.decision();
          recorded.add(new RecordedDecision(state, now, decision));
          return executable;
        },
        TestScenarioFiles.read(Path.of("scenarios", scenario)));
    return recorded.stream().filter(condition).findFirst().orElseThrow();
  }

  @Test
  void writesLostNodeBeforeItIsFenced() throws InputException {
    RecordedDecision recorded =
        firstDecision(
            "validator-pair/active-node-loses-power.yaml",
            asked ->
                asked.decision().assessment().nodes().stream()
                    .anyMatch(node -> node.uncleanReason() != null));
    FencingReportEntry pending =
        new FencingReportEntry(
            "pcmk1", "reboot", FencingReportEntry.State.PENDING, "pcmk2", null, recorded.now(), "");
    String now = AssessmentReport.date(recorded.now());
    assertEquals(
        """
        One problem:
          * VIP1 failed on pcmk1: not running.
            $ drover resource cleanup VIP1

        Cluster name: validator-pair
        Cluster Summary:
          * Leader: pcmk2 - partition with quorum (1 of 2 votes)
          * Last updated: NOW
          * Last change:  2026-03-01 12:00:00Z by root on pcmk2
          * 2 nodes configured
          * 6 resource instances configured

        Node List:
          * Node pcmk1: UNCLEAN (offline)
          * Online: [ pcmk2 ]

        Full List of Resources:
          * Resource Group: Peer:
            * VIP1\t(ocf:heartbeat:IPaddr2):\t Started pcmk1 (UNCLEAN)
            * peerservice\t(systemd:peer):\t Started pcmk1 (UNCLEAN)
          * Resource Group: Ctz:
            * VIP2\t(ocf:heartbeat:IPaddr2):\t Started pcmk2
            * ctzservice\t(systemd:ctz):\t Started pcmk2
          * fence-pcmk1\t(stonith:fence_ipmilan):\t Started pcmk2
          * fence-pcmk2\t(stonith:fence_ipmilan):\t Started pcmk1 (UNCLEAN)

        Not Running:
          * VIP1 and peerservice may still run: pcmk1 has to be fenced first, because it does not answer.

        Pending Fencing Actions:
          * reboot of pcmk1 pending: asked by pcmk2, since NOW

        Daemon Status:
          * pcmk1: follower, 1 of 2 links; 10.1.0.1:7800 down since NOW
          * pcmk2: leader (0.1.0)
        """,
        ClusterStatusReport.of(recorded.statusData(pending), Set.of()).replace(now, "NOW"));
  }

  private static String leftRunningLine(String scenario, boolean unclean) throws InputException {
    RecordedDecision recorded =
        firstDecision(
            scenario,
            asked ->
                asked.decision().assessment().nodes().stream()
                    .anyMatch(node ->
                        node.leftRunningCondition() != RecoveryWaitCondition.NOTHING
                            && (node.uncleanReason() != null) == unclean));
    String text = ClusterStatusReport.of(recorded.statusData(), Set.of());
    assertTrue(text.contains("Left Running:\n"), text);
    return text.substring(text.indexOf("Left Running:")).lines().skip(1).findFirst().orElse("");
  }

  @Test
  void writesResourcesLeftRunning() throws InputException {
    String start = "  * till (Started) on a, which has left: not started elsewhere until ";
    String maintenance = "leaving/node-in-maintenance.yaml";
    assertEquals(
        start + "a is back; if it is not when the cluster manages them again, it is fenced",
        leftRunningLine(maintenance, false));
    assertEquals(start + "a is back or has been fenced", leftRunningLine(maintenance, true));
    assertEquals(
        start + "a is back, or `drover stonith confirm --it-is-off a` confirms that it is down",
        leftRunningLine("leaving/without-fencing.yaml", false));
  }

  @Test
  void writesFailedOperationsAndFailCounts() throws InputException {
    RecordedDecision failed =
        firstDecision(
            "validator-pair/vip1-fails.yaml",
            recorded -> !FailedOperation.of(recorded.state().status()).isEmpty());
    String text = ClusterStatusReport.of(failed.statusData(), ALL_DETAILS);
    Instant at = failed.statusData().failedOperations().get(0).at();
    assertTrue(
        text.contains(
            """

            Migration Summary:
              * Node: pcmk1:
                * VIP1: fail-count=1 last-failure='%s'

            Failed Resource Actions:
              * VIP1 10s-interval monitor on pcmk1 returned 'Not running' at %s

            Overrides:
              * web is moved to a

            Daemon Status:
            """
                .formatted(AssessmentReport.date(at), AssessmentReport.date(at))),
        text);
    assertTrue(text.contains("* VIP1\t(ocf:heartbeat:IPaddr2):\t FAILED pcmk1\n"), text);
    assertFalse(
        ClusterStatusReport.of(failed.statusData(), Set.of()).contains("Migration Summary"), text);
  }

  @Test
  void jsonMatchesItsSchema() throws InputException, IOException {
    RecordedDecision failed =
        firstDecision(
            "validator-pair/vip1-fails.yaml",
            recorded -> !FailedOperation.of(recorded.state().status()).isEmpty());
    FencingReportEntry fencing =
        new FencingReportEntry(
            "pcmk1",
            "off",
            FencingReportEntry.State.FAILED,
            "pcmk2",
            "fence-pcmk1",
            NOW,
            "no answer");
    JsonNode json = new ObjectMapper().readTree(ClusterStatusJson.of(failed.statusData(fencing)));
    assertEquals(List.of(), schema().validate(json));
    assertEquals("pcmk1", json.at("/status/nodes/0/name").asText());
    assertEquals(
        new ObjectMapper()
            .readTree(
                """
                {"node": "pcmk1", "resource": "VIP1", "operation": "monitor", "intervalMs": 10000, "status": 0,
                 "exitCode": 7, "at": "%s"}
                """
                    .formatted(failed.statusData().failedOperations().get(0).at())),
        json.at("/failedOperations/0"));
    assertEquals("1", json.at("/failures/0/count").asText());
    assertEquals("failed", json.at("/fencing/0/state").asText());
    assertEquals("2026-03-01T12:00:00Z", json.at("/changed").asText());
    assertEquals("drover resource cleanup VIP1", json.at("/problems/0/command").asText());
  }

  @Test
  void readinessFollowsTheSchemaAndSaysWhenItIsOutdated() throws IOException {
    var obstacle =
        ClusterProblem.warning(
            ProblemId.NODE_STANDBY, "b", "b is in standby", RemedyKind.END_STANDBY.of("b"));
    List<FaultPrediction> predictions =
        List.of(
            new FaultPrediction(
                FaultPrediction.Trigger.SERVICE_FAILURE,
                "a",
                List.of("a"),
                Duration.ofMillis(1500),
                null),
            new FaultPrediction(
                FaultPrediction.Trigger.POWER_LOSS, "a", List.of(), Duration.ZERO, obstacle));
    ClusterReadiness readiness =
        new ClusterReadiness(
                List.of(new ServiceReadiness("web", true, true, true, predictions)), NOW, null)
            .outdated();

    JsonNode json = new ObjectMapper().readTree(ClusterStatusJson.ofProblems(List.of(), readiness));
    assertEquals(
        List.of(),
        schema().validate(json).stream()
            .filter(error -> error.toString().contains("readiness"))
            .toList());
    assertEquals("not-ready", json.at("/readiness/state").asText());
    assertEquals("outdated", json.at("/readiness/limitation").asText());
    assertEquals(2, json.at("/readiness/services/0/faults/0/seconds").asInt());
    assertEquals(
        """
        web cannot fail over. This answer may be outdated or incomplete: the cluster has just changed.
          * web would stay down if a loses power: b is in standby.
            $ drover node unstandby b
        """,
        ReadinessReport.withProblems(List.of(), readiness));
  }

  private static Schema schema() {
    return SchemaRegistry.withDefaultDialect(
            SpecificationVersion.DRAFT_2020_12,
            builder -> builder.schemas(ClusterStatusReportTest::schemaText))
        .getSchema(SchemaLocation.of(BASE + "status-output.schema.json"));
  }

  private static String schemaText(String iri) {
    try {
      return iri.startsWith(BASE)
          ? Files.readString(Path.of("docs/schema", iri.substring(BASE.length())))
          : null;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Test
  void writesDisabledAndBlockedInstancesAndMissingLeader() {
    DecisionBuilder cluster = new DecisionBuilder().nodes(node("a").standby());
    cluster.resource(primitive("p").targetRole(Role.STOPPED));
    cluster.resource(primitive("q").activeOn("a").failed().blocked());
    ClusterAssessment assessment = cluster.assessment();
    ClusterAssessment inMaintenance =
        new ClusterAssessment(
            false,
            ManagementMode.MAINTENANCE,
            assessment.nodes(),
            assessment.resources(),
            List.of(),
            List.of());
    assertEquals(
        """
        Nothing is wrong.

        Cluster name: shop
        Cluster Summary:
          * Leader: none - partition WITHOUT quorum (0 of 1 vote)
          * Last updated: 2026-03-01 12:00:00Z
          * 1 node configured
          * 2 resource instances configured (1 DISABLED, 1 BLOCKED from further action due to failure)

                      *** Resource management is DISABLED ***
          The cluster will not attempt to start, stop or recover services

        Node List:
          * Node a: standby (with active resources)

        Full List of Resources:
          * p\t(ocf:acme:shop):\t Stopped (disabled)
          * q\t(ocf:acme:shop):\t FAILED a (blocked)

        Temporary Overrides:
          * web is moved to a until 2026-03-01T14:00:00Z
        """,
        ClusterStatusReport.of(statusData(inMaintenance, List.of()), Set.of()));
  }

  @Test
  void omitsFailedFencingAfterSuccessfulOne() {
    FencingReportEntry failed = fencingEntry("b", FencingReportEntry.State.FAILED, "no answer");
    FencingReportEntry other = fencingEntry("c", FencingReportEntry.State.FAILED, "");
    FencingReportEntry successful = fencingEntry("b", FencingReportEntry.State.SUCCESSFUL, "");
    ClusterAssessment assessment = new DecisionBuilder().nodes(node("a")).assessment();
    String before =
        ClusterStatusReport.of(statusData(assessment, List.of(failed, other)), Set.of());
    assertTrue(
        before.endsWith(
            """

            Failed Fencing Actions:
              * off of b failed: asked by a, device ipmi, at 2026-03-01 12:00:00Z (no answer)
              * off of c failed: asked by a, device ipmi, at 2026-03-01 12:00:00Z

            Temporary Overrides:
              * web is moved to a until 2026-03-01T14:00:00Z
            """),
        before);
    List<FencingReportEntry> history = List.of(failed, other, successful);
    String after = ClusterStatusReport.of(statusData(assessment, history), Set.of());
    assertFalse(after.contains("off of b"), after);
    String recorded = ClusterStatusReport.of(statusData(assessment, history), ALL_DETAILS);
    assertTrue(recorded.contains("Migration Summary:\n  * No failures\n"), recorded);
    assertTrue(
        recorded.endsWith(
            """
            Fencing History:
              * off of b failed: asked by a, device ipmi, at 2026-03-01 12:00:00Z (no answer)
              * off of c failed: asked by a, device ipmi, at 2026-03-01 12:00:00Z
              * off of b successful: asked by a, device ipmi, at 2026-03-01 12:00:00Z
            """),
        recorded);
  }

  @Test
  void writesResultsOfOperations() {
    assertEquals(
        "web start on a returned 'Not installed' (no binary) at 2026-03-01 12:00:00Z",
        new FailedOperation("a", "web", Task.START, 0, new OperationResult(4, 5, "no binary"), NOW)
            .line());
    assertEquals(
        "web 1500ms-interval monitor on a could not be executed (Timed out: slow)",
        new FailedOperation("a", "web", Task.MONITOR, 1500, new OperationResult(2, 1, "slow"), null)
            .line());
    assertEquals(
        "web: fail-count=INFINITY", new FailCountEntry("a", "web", Score.INFINITY, null).line());
  }

  private static FencingReportEntry fencingEntry(
      String node, FencingReportEntry.State state, String detail) {
    return new FencingReportEntry(node, "off", state, "a", "ipmi", NOW, detail);
  }

  private static ClusterStatusData statusData(
      ClusterAssessment assessment, List<FencingReportEntry> fencing) {
    return new ClusterStatusData(
        "shop",
        assessment,
        null,
        new ClusterStatusData.Votes(0, 1, List.of(), List.of()),
        NOW,
        null,
        null,
        List.of(),
        List.of(),
        List.of(),
        fencing,
        List.of(),
        List.of("web is moved to a until 2026-03-01T14:00:00Z"),
        List.of(),
        List.of(),
        List.of(),
        List.of(),
        List.of(),
        null);
  }
}
