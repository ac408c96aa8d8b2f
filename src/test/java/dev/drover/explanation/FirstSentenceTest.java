package dev.drover.explanation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.cli.common.SchedulerLoader;
import dev.drover.explanation.reason.NodeScore;
import dev.drover.explanation.reason.NodeScore.Factor;
import dev.drover.explanation.reason.NodeScore.Origin;
import dev.drover.explanation.reason.Reason;
import dev.drover.explanation.reason.Reason.Condition;
import dev.drover.explanation.reason.Reason.Contest;
import dev.drover.explanation.reason.Reason.Each;
import dev.drover.explanation.reason.Reason.NeedsFencing;
import dev.drover.explanation.reason.Reason.Outscored;
import dev.drover.explanation.reason.Sentences;
import dev.drover.format.InputException;
import dev.drover.format.report.StoppedResourceReport;
import dev.drover.format.report.SubjectExplanationReport;
import dev.drover.format.report.SubjectExplanationReport.ReportForm;
import dev.drover.model.Score;
import dev.drover.model.plan.DecisionExplanation;
import dev.drover.model.plan.StateReference;
import dev.drover.model.plan.StateReference.Kind;
import dev.drover.model.plan.StoppedResource;
import dev.drover.scheduler.Scheduler;
import dev.drover.simulator.ScenarioSimulator;
import dev.drover.simulator.StepReport;
import dev.drover.simulator.TestPlanners;
import dev.drover.simulator.reader.ScenarioReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/** Compares the first sentence of {@code drover why} with the comments in a file of scenarios. */
class FirstSentenceTest {
  private static final Path SCENARIOS =
      Path.of("src/test/resources/explanations/first-sentences.yaml");
  private static final Pattern EXPECTED = Pattern.compile("(?m)^# why (\\S+): (.*)$");
  private static final Pattern NAME = Pattern.compile("(?m)^scenario: (.*)$");

  private static final Map<String, String> TEXTS = new LinkedHashMap<>();
  private static final Map<String, DecisionExplanation> EXPLANATIONS = new HashMap<>();
  private static Scheduler scheduler;

  @BeforeAll
  static void load() throws IOException {
    scheduler = SchedulerLoader.create(Path.of("rules"));
    for (String text : Files.readString(SCENARIOS).split("(?m)^---\\n", -1)) {
      TEXTS.put(NAME.matcher(text).results().findFirst().orElseThrow().group(1), text);
    }
  }

  private static DecisionExplanation explanationOf(String scenario) {
    return EXPLANATIONS.computeIfAbsent(scenario, name -> run(scheduler, TEXTS.get(name)));
  }

  private static DecisionExplanation run(Scheduler rules, String text) {
    try {
      List<StepReport> steps =
          ScenarioSimulator.run(
              TestPlanners.withScores(rules),
              ScenarioReader.read(text, "scenario.yaml", Path.of(".")));
      return steps.get(steps.size() - 1).views().get(0).decision().explanation();
    } catch (InputException invalid) {
      throw new IllegalArgumentException(text, invalid);
    }
  }

  private static String report(DecisionExplanation explanation, String subject) {
    return SubjectExplanationReport.of(
        explanation.explain(subject).orElseThrow(), reference -> Optional.empty(), ReportForm.TEXT);
  }

  @TestFactory
  Stream<DynamicTest> namesTheCause() {
    return TEXTS.entrySet().stream()
        .flatMap(scenario ->
            EXPECTED
                .matcher(scenario.getValue())
                .results()
                .map(expected ->
                    DynamicTest.dynamicTest(
                        scenario.getKey() + ": " + expected.group(1),
                        () ->
                            assertThat(
                                    explanationOf(scenario.getKey())
                                        .explainBriefly(expected.group(1))
                                        .orElseThrow()
                                        .sentence())
                                .isEqualTo(expected.group(2)))));
  }

  @Test
  void adviceForDependentLetsAnInstanceBePromoted() {
    assertThat(explanationOf("no-promotion-score").explain("vip").orElseThrow().changes())
        .containsExactly(
            List.of(new StateReference(Kind.PROMOTION_SCORE, "n1", "master-pg")),
            List.of(new StateReference(Kind.PROMOTION_SCORE, "n2", "master-pg")));
    assertThat(explanationOf("replica-is-too-far-behind").explain("vip").orElseThrow().changes())
        .containsExactly(
            List.of(new StateReference(Kind.NODE, "n1", "")),
            List.of(new StateReference(Kind.CONSTRAINT, "db", "stale")));
  }

  @Test
  void removalOfPromotionBanComesWithWarning() {
    assertThat(report(explanationOf("drbd-has-banned-promotion"), "db"))
        .contains("do not remove `drbd-fence-by-handler-r0` unless you have checked that the data");
    assertThat(report(explanationOf("replica-is-too-far-behind"), "vip"))
        .contains("before you remove `stale`, check that the data");
  }

  @Test
  void severalNodesAreDescribedInThePlural() {
    Function<String, Reason> unfenced =
        node ->
            new NeedsFencing(
                node, false, Condition.NEVER_JOINED, "", 0, Condition.CONNECTION_RESTORED);
    assertThat(
            Sentences.clause(
                new Each(
                    new TreeMap<>(Map.of("a", unfenced.apply("a"), "b", unfenced.apply("b"))))))
        .isEqualTo(
            "a and b have to be fenced, because they have never joined the cluster, but are not fenced: their connections are restored instead");
  }

  @Test
  void ruleOfPolicyNamesTheFailureThatItHasRead() {
    DecisionExplanation explanation =
        run(
            SchedulerLoader.create(SCENARIOS.resolveSibling("policy")),
            """
            scenario: fails
            cluster:
              nodes: [n1, n2]
              resources:
                - {primitive: frail, agent: "ocf:pacemaker:Dummy", operations: {monitor: 10s}}
                - {primitive: pdu, agent: "stonith:fence_xvm"}
              constraints:
                - {locate: frail, on: n1, score: 50}
            steps:
              - when: []
              - when: [fails: {resource: frail, operation: monitor, on: n1, code: 7}]
            """);
    assertThat(explanation.explainBriefly("frail").orElseThrow().sentence())
        .contains("bans it from n1 (one failure), because its monitor on n1 failed");
  }

  @Test
  void namesTheRuleThatHasMovedAColocatedResource() {
    Scheduler policy = SchedulerLoader.create(SCENARIOS.resolveSibling("policy"));
    String overheats =
        """
        scenario: overheats
        cluster:
          nodes: [n1, n2]
          defaults: {resource: {resource-stickiness: 100}}
          resources:
            - {primitive: store, agent: "ocf:pacemaker:Dummy"}
            - {primitive: web, agent: "ocf:pacemaker:Dummy"}
            - {primitive: pdu, agent: "stonith:fence_xvm"}
          constraints:
            - {locate: store, on: n1, score: 20}
            - {id: related, colocate: web, with: store, score: %s}
        steps:
          - when: []
          - when: [reports: {node: n1, name: temperature, value: 90}]
        """;
    String coolsDown = overheats + "  - when: [reports: {node: n1, name: temperature, value: 50}]";
    for (String score : List.of("-INFINITY", "-500", "500")) {
      for (String scenario : List.of(overheats, coolsDown)) {
        assertThat(
                run(policy, scenario.formatted(score))
                    .explainBriefly("web")
                    .orElseThrow()
                    .sentence())
            .contains(
                "colocation `related`", "the rule \"The store leaves hot nodes\" placed store");
      }
    }
  }

  @Test
  void constraintIsNeverBothForAndAgainstANode() {
    Factor own = new Factor(Origin.CONSTRAINT, "near", "", List.of(), "db");
    Factor ofDependent = new Factor(Origin.CONSTRAINT, "near", "", List.of("web"), "web");
    NodeScore higher = new NodeScore("db", "n1", Score.of(20), List.of());
    NodeScore lower = new NodeScore("db", "n2", Score.of(10), List.of());
    assertThat(
            Sentences.clause(
                new Outscored(Contest.PLACEMENT, higher, lower, List.of(ofDependent), own)))
        .isEqualTo("its score there is the highest, because of the constraint `near` for web");
  }

  @Test
  void restartLoopComesWithARemedy() {
    assertThat(report(explanationOf("check-fails-on-all-nodes"), "app"))
        .contains("* repair app, or correct its check;");
  }

  @Test
  void cloneIsListedAsNotRunningIfItShouldBePromoted() {
    assertThat(StoppedResourceReport.of(explanationOf("no-promotion-score").stoppedResources()))
        .contains(
            "db is not promoted: no node has a promotion score", "vip does not run: it needs db");
    assertThat(List.of("promoted-by-agent-score", "promotion-is-disabled", "promoted-max-is-zero"))
        .allSatisfy(scenario -> assertThat(explanationOf(scenario).stoppedResources()).isEmpty());
  }

  @Test
  void nodesShowThePartsOfPromotionScores() {
    assertThat(report(explanationOf("promoted-by-constraint"), "db"))
        .contains(
            "  n2       60   +10  the agent's `master-pg`\n                +50  the constraint `main-site`\n");
    assertThat(report(explanationOf("replica-is-too-far-behind"), "db"))
        .contains(
            "It would be promoted in any of these cases:",
            "not possible, because the constraint `stale` bans its promotion on n2");
  }

  @Test
  void instancesThatNobodyConfiguredAreLeftOut() {
    DecisionExplanation explanation = explanationOf("third-node-has-history-of-clone");
    assertThat(explanation.explainBriefly("pg:2").orElseThrow().sentence())
        .contains("db has no such instance (clone-max=2)");
    assertThat(report(explanation, "db")).doesNotContain("pg:2");
  }

  @Test
  void failedFencingQuotesItsErrorAndAdvisesConfirmation() {
    assertThat(
            report(
                explanationOf("move-waits-for-fencing")
                    .withFencingErrors(Map.of("n1", "no route to host")),
                "web"))
        .contains(
            "2 attempts with pdu have failed (no route to host).\n",
            "$ drover stonith test pdu",
            "$ drover stonith confirm --it-is-off n1");
    assertThat(report(explanationOf("slow-stop-fences-node"), "n1"))
        .doesNotContain("stonith confirm");
  }

  @Test
  void namesTheRuleOfAPolicyAndTheEndOfItsWait() {
    DecisionExplanation explanation =
        run(
            SchedulerLoader.create(SCENARIOS.resolveSibling("policy")),
            """
            scenario: waits
            cluster:
              nodes: [n1, n2]
              resources:
                - {primitive: held, agent: "ocf:pacemaker:Dummy"}
                - {primitive: banned, agent: "ocf:pacemaker:Dummy"}
                - {primitive: pdu, agent: "stonith:fence_xvm"}
            steps:
              - when: []
              - when: [loses-power: n1]
            """);
    assertThat(explanation.stoppedResources())
        .map(StoppedResource::sentence)
        .satisfiesExactly(
            held ->
                assertThat(held)
                    .matches(
                        "held does not run yet: the rule \"After fencing, held waits\" holds it back until 2026-01-01 01:00:0.Z \\(a recent fencing\\)\\."),
            banned ->
                assertThat(banned)
                    .contains(
                        "n1 was fenced",
                        "the rule \"After fencing, banned avoids n2\" bans it from n2 until 2026-01-01 01:00:0"));
  }
}
