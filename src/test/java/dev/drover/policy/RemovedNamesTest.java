package dev.drover.policy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.drover.format.cib.CibReader;
import dev.drover.format.cib.TestCibFiles;
import dev.drover.format.report.DecisionJson;
import dev.drover.model.plan.Decision;
import dev.drover.model.plan.Decision.ExecutableDecision;
import dev.drover.model.status.ClusterState;
import dev.drover.model.task.Task;
import dev.drover.simulator.preview.SimulatedDecision;
import dev.drover.simulator.preview.StatusInjections;
import dev.drover.simulator.report.SimulatedDecisionReport;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/**
 * Tests the history of a removed primitive whose name now belongs to another resource. The history
 * belongs to a removed resource, which reports show under its old name.
 */
class RemovedNamesTest {
  private static final StatusInjections NOTHING =
      new StatusInjections(
          null, List.of(), List.of(), List.of(), List.of(), List.of(), List.of(), List.of(),
          List.of());

  private static ClusterState cluster(String scenario) throws Exception {
    Path file = Path.of("scenarios", "recorded", scenario + ".xml");
    return TestCibFiles.read(file);
  }

  private static String report(ClusterState cluster) throws Exception {
    SimulatedDecision simulatedDecision =
        SimulatedDecision.simulate(
            ShippedRules.scheduler(ShippedRules.rules())::decide,
            cluster,
            NOTHING,
            List.of(),
            Instant.ofEpochSecond(1_767_225_700),
            true);
    return SimulatedDecisionReport.of(simulatedDecision, "");
  }

  /** Returns the lines that contain a word, with single spaces. */
  private static List<String> lines(String report, String word) {
    return report
        .lines()
        .map(line -> line.strip().replaceAll("\\s+", " "))
        .filter(line -> line.contains(word))
        .toList();
  }

  @Test
  void removedPrimitiveWithNameOfCloneIsStoppedAndDeleted() throws Exception {
    String report = report(cluster("name-of-a-clone-now"));
    assertEquals(
        List.of("* web (ocf:pacemaker:Dummy): ORPHANED Started a"), lines(report, "ORPHANED"));
    assertEquals(
        List.of("* Stop web ( a ) due to node availability", "* Resource action: web stop on a"),
        lines(report.replace("Stopped", ""), "top"));
    assertEquals(
        List.of("* Resource action: web delete on b", "* Resource action: web delete on a"),
        lines(report, "delete"));
    assertTrue(
        report.endsWith("Clone Set: web [web-instance]:\n      * Started: [ a b ]\n"), report);
  }

  @Test
  void jsonContainsConfiguredNameAndOrphanFlag() throws Exception {
    Decision decision =
        ShippedRules.scheduler(ShippedRules.rules())
            .decide(cluster("name-of-a-clone-now"), Instant.ofEpochSecond(1_767_225_700));
    JsonNode report = new ObjectMapper().readTree(DecisionJson.of(decision, null, null, null));
    List<String> names = new ArrayList<>();
    for (JsonNode resource : report.at("/currentStatus/resources")) {
      names.add(
          resource.at("/id").asText()
              + " is "
              + resource.at("/name").asText()
              + " "
              + resource.at("/flags"));
    }
    assertEquals(
        List.of("web is web ", "web (removed) is web [\"orphan\",\"unique\"]"),
        names.stream().sorted(Comparator.comparing(String::length)).toList());
  }

  @Test
  void unnumberedInstanceOfUniqueCloneIsStopped() throws Exception {
    String report = report(cluster("instances-that-differ-now"));
    assertEquals(
        List.of(
            "* web (ocf:pacemaker:Dummy): ORPHANED Started a",
            "* web:3 (ocf:pacemaker:Dummy): ORPHANED Started a",
            "* web:4 (ocf:pacemaker:Dummy): ORPHANED Started a"),
        lines(report, "ORPHANED"));
    assertEquals(
        List.of(
            "* Resource action: web stop on a",
            "* Resource action: web:3 stop on a",
            "* Resource action: web:4 stop on a"),
        lines(report, " stop on "));
  }

  @Test
  void removedInstanceIsStoppedWithParametersOfClone() throws Exception {
    Path file = Path.of("scenarios", "recorded", "instances-that-differ-now.xml");
    String text =
        Files.readString(file)
            .replace(
                "type=\"Dummy\"/>",
                "type=\"Dummy\"><instance_attributes id=\"i\">"
                    + "<nvpair id=\"n\" name=\"state\" value=\"/run/it\"/>"
                    + "</instance_attributes></primitive>");
    ClusterState state =
        CibReader.read(
            new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8)), "x", warning -> {});
    ExecutableDecision executableDecision =
        ShippedRules.scheduler(ShippedRules.rules())
            .decideWithAgentCalls(state, Instant.ofEpochSecond(1_767_225_700));
    List<String> given =
        executableDecision.decision().transition().executedActions().stream()
            .filter(action -> action.task() == Task.STOP)
            .map(action -> executableDecision.agentCalls().get(action.id()))
            .filter(Objects::nonNull)
            .map(call -> call.parameters().get("state"))
            .toList();
    assertEquals(List.of("/run/it", "/run/it", "/run/it"), given);
  }
}
