package dev.drover.policy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.drover.controller.TransitionPlanner;
import dev.drover.format.InputException;
import dev.drover.format.cib.CibWriter;
import dev.drover.format.cib.TestCibFiles;
import dev.drover.format.yaml.ClusterFileReader;
import dev.drover.model.plan.Decision;
import dev.drover.model.plan.TimedWaits.Wait;
import dev.drover.model.status.ClusterMemory;
import dev.drover.model.status.ClusterState;
import dev.drover.model.status.RememberedAttributes.Value;
import dev.drover.model.status.TrackedCondition;
import dev.drover.scheduler.Scheduler;
import dev.drover.simulator.ScenarioSimulator;
import dev.drover.simulator.StepReport;
import dev.drover.simulator.StrictAssertions;
import dev.drover.simulator.reader.FeatureReader;
import dev.drover.simulator.scenario.Scenario;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/** Tests the policies in docs/policies, and files that give them a memory to start with. */
class RecipePoliciesTest {
  private static final Instant NOW = Instant.parse("2026-01-01T12:00:00Z");
  private static final String CLUSTER =
      """
      nodes: [ash, elm]
      resources:
        - primitive: signer
          agent: ocf:heartbeat:Dummy
          options: {x-wait-after-fencing: 2min, x-failover-interval: 1h}
        - {primitive: pdu, agent: "stonith:fence_apc", parameters: {pcmk_host_list: "ash,elm"}}
      memory:
        fencings: [{node: ash, at: "2026-01-01T11:59:00Z", reason: it was lost}]
        moves: [{resource: signer, from: ash, to: elm, at: "2026-01-01T11:30:00Z", cause: standby}]
        attributes:
          - {node: ash, name: height, value: 7, at: "2026-01-01T11:58:00Z", erased: "2026-01-01T11:59:00Z"}
      """;

  @TestFactory
  List<DynamicTest> everyFeaturePasses() throws Exception {
    List<DynamicTest> tests = new ArrayList<>();
    for (Path feature : RecipePolicies.find(RecipePolicies.FOLDER, ".feature")) {
      for (Scenario scenario : FeatureReader.read(feature, warning -> {})) {
        tests.add(
            DynamicTest.dynamicTest(
                scenario.name(),
                () -> {
                  TransitionPlanner planner = RecipePolicies.scheduler()::decideWithAgentCalls;
                  List<StepReport> reports = ScenarioSimulator.run(planner, scenario);
                  StrictAssertions.assertPasses(feature.toString(), scenario, reports, planner);
                }));
      }
    }
    return tests;
  }

  @Test
  void firstScenarioOfEveryFeatureFailsWithoutItsPolicy() throws Exception {
    Scheduler builtIn = ShippedRules.scheduler(ShippedRules.rules());
    for (Path feature : RecipePolicies.find(RecipePolicies.FOLDER, ".feature")) {
      Scenario first = FeatureReader.read(feature, warning -> {}).get(0);
      assertThat(ScenarioSimulator.run(builtIn::decideWithAgentCalls, first))
          .withFailMessage("%s passes with the built-in rules", feature)
          .anyMatch(report -> !report.holds());
    }
  }

  @Test
  void memoryOfAClusterFileLeadsToWaits() throws InputException {
    Decision decision =
        RecipePolicies.scheduler().decide(ClusterFileReader.read(CLUSTER, "c.yaml"), NOW);

    assertThat(decision.executionPolicy().timedWaits().waits())
        .containsExactly(
            new Wait("signer", null, NOW.plusSeconds(60), "the fencing of ash"),
            new Wait("signer", "ash", NOW.plusSeconds(1800), "its last failover"));
    assertThat(decision.executionPolicy().timedWaits().nextDecision())
        .isEqualTo(NOW.plusSeconds(60));
  }

  @Test
  void skippedWaitDoesNotCoverAnotherOne() throws InputException {
    ClusterState state = ClusterFileReader.read(CLUSTER, "c.yaml");
    ClusterState skipped =
        state.withMemory(
            state
                .status()
                .memory()
                .withSkippedWait("signer", NOW.plusSeconds(1800).toEpochMilli()));

    assertThat(
            RecipePolicies.scheduler().decide(skipped, NOW).executionPolicy().timedWaits().waits())
        .extracting(Wait::reason)
        .containsExactly("the fencing of ash");
  }

  private static ClusterState seenAt(ClusterState state, Instant now) {
    return state.withMemory(state.status().memory().at(now.toEpochMilli()));
  }

  private static List<Instant> waitEnds(ClusterState state, Instant now) {
    return RecipePolicies.scheduler()
        .decide(state, now)
        .executionPolicy()
        .timedWaits()
        .waits()
        .stream()
        .map(Wait::until)
        .toList();
  }

  @Test
  void wrongClockNeitherShortensWaitsNorMakesThemEndless() throws InputException {
    Instant wrong = NOW.minusSeconds(86_400);
    ClusterState state = seenAt(ClusterFileReader.read(CLUSTER, "c.yaml"), wrong);

    assertThat(waitEnds(state, wrong.plusSeconds(100)))
        .containsExactly(wrong.plusSeconds(120), wrong.plusSeconds(1860));
    assertThat(waitEnds(state, wrong.plusSeconds(1860))).isEmpty();
    assertThat(waitEnds(state, NOW)).containsExactly(NOW.plusSeconds(60), NOW.plusSeconds(1800));
    assertThat(waitEnds(state, NOW.minusSeconds(65))).contains(NOW.plusSeconds(60));
  }

  @Test
  void laterEventKeepsItsWaitIfTheClockIsSetBackAgain() {
    long year = 365 * 86_400_000L;
    ClusterMemory memory =
        ClusterMemory.EMPTY
            .withReboot("ash", 2 * year)
            .at(year)
            .withReboot("elm", year + 900_000)
            .at(year + 5);

    assertThat(memory.clockLag().toPresentClock(year + 900_000)).isEqualTo(year + 5);
  }

  @Test
  void wrongClockKeepsTheAgeOfAnErasedValue() throws InputException {
    Instant wrong = NOW.minusSeconds(3600);
    ClusterMemory memory =
        seenAt(ClusterFileReader.read(CLUSTER, "c.yaml"), wrong).status().memory();

    assertThat(
            memory.attributes().get("ash").values().get("height").toPresentClock(memory.clockLag()))
        .isEqualTo(Value.of("7", wrong.minusSeconds(60).toEpochMilli(), wrong.toEpochMilli()));
  }

  @Test
  void cibKeepsTheMemory(@TempDir Path folder) throws Exception {
    ClusterState read = ClusterFileReader.read(CLUSTER, "c.yaml");
    ClusterState state =
        read.withMemory(
            read.status()
                .memory()
                .withSkippedWait("signer", 1)
                .withSkippedWait("signer", 2)
                .withReboot("elm", 3)
                .withConditions(
                    List.of(new TrackedCondition("hot", "elm", true, List.of(9L, 4L)))));
    Path cib = folder.resolve("cib.xml");
    try (Writer out = Files.newBufferedWriter(cib)) {
      CibWriter.write(state, out);
    }

    assertThat(TestCibFiles.read(cib).status().memory()).isEqualTo(state.status().memory());
  }

  @Test
  void mistakesInAMemoryAreReported() {
    String wrong =
        CLUSTER
            .replace("resource: signer", "resource: siger")
            .replace("to: elm", "to: fir")
            .replace("2026-01-01T11:30:00Z", "yesterday")
            .replace("name: height", "name: password");

    assertThatThrownBy(() -> ClusterFileReader.read(wrong, "c.yaml"))
        .hasMessageContainingAll("did you mean `signer`", "`fir`", "`yesterday`", "`password`");
  }
}
