package dev.drover.scheduler.explanation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.cli.common.SchedulerLoader;
import dev.drover.format.InputException;
import dev.drover.model.Score;
import dev.drover.model.plan.DecisionExplanation;
import dev.drover.model.plan.SubjectExplanation.ScorePart;
import dev.drover.scheduler.Scheduler;
import dev.drover.simulator.ScenarioSimulator;
import dev.drover.simulator.StepReport;
import dev.drover.simulator.TestPlanners;
import dev.drover.simulator.reader.ScenarioReader;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests that {@code drover why} names what moved a resource, also when that is gone. */
class PastMovesTest {
  private static final Scheduler SCHEDULER =
      SchedulerLoader.create(Path.of("src/test/resources/explanations/attributes"));
  private static final String PAIR = "scenarios/validator-pair/cluster.yaml";
  private static final String HOT = "reports: {node: pcmk1, name: temperature, value: 95}";
  private static final String COOL = "reports: {node: pcmk1, name: temperature, value: 40}";
  private static final String SITE =
      """
      {nodes: {n1: {attributes: {master-pg: 10}}, n2: {attributes: {master-pg: 10}}}, \
      options: {fencing-enabled: false}, defaults: {resource: {resource-stickiness: 100}}, resources: [\
      {clone: db, options: {promotable: true}, of: {primitive: pg, agent: "ocf:pacemaker:Stateful"}}, \
      {primitive: web, agent: "ocf:pacemaker:Dummy", operations: {monitor: 10s}}]}""";

  private static DecisionExplanation after(String cluster, String... events) throws InputException {
    String text =
        "scenario: moves\ncluster: %s\nsteps:\n  - when: []\n".formatted(cluster)
            + Stream.of(events).map("  - when: [%s]\n"::formatted).collect(Collectors.joining());
    List<StepReport> steps =
        ScenarioSimulator.run(
            TestPlanners.withScores(SCHEDULER),
            ScenarioReader.read(text, "scenario.yaml", Path.of(".")));
    return steps.get(steps.size() - 1).views().get(0).decision().explanation();
  }

  private static String why(DecisionExplanation explanation, String subject) {
    return explanation
        .explainBriefly(subject)
        .orElseThrow()
        .sentence()
        .replaceAll("2026-\\S+ \\S+Z", "TIME");
  }

  @Test
  void memberOfPairIsExplainedByItsGroupAndTheOtherOne() throws InputException {
    DecisionExplanation explanation = after(PAIR);
    assertThat(why(explanation, "peerservice"))
        .isEqualTo(
            "peerservice runs on pcmk1: Peer as a whole scores highest there, because of its `resource-stickiness` and that of Ctz.");
    assertThat(explanation.explainBriefly("peerservice").orElseThrow().nodes().get(1).parts())
        .containsExactly(
            new ScorePart("apart from Ctz", "the `resource-stickiness` of Ctz", new Score(-200)));
  }

  @Test
  void ruleIsNamedWhileItFiresAndAfterwards() throws InputException {
    assertThat(why(after(PAIR, HOT), "Peer"))
        .isEqualTo(
            "VIP1 runs on pcmk2: the rule \"Services leave a node above 80 °C\" keeps it away from pcmk1 (its temperature).");
    DecisionExplanation cool = after(PAIR, HOT, COOL);
    assertThat(why(cool, "peerservice"))
        .isEqualTo(
            "peerservice runs on pcmk2: it moved there at TIME, because of the rule \"Services leave a node above 80 °C\" (its temperature).");
    assertThat(cool.explainBriefly("Ctz").orElseThrow().history())
        .singleElement()
        .asString()
        .contains(
            "moved from pcmk2 to pcmk1", "because of the colocation `Ctz-with-Peer` with Peer");
  }

  @Test
  void laterFailoverDoesNotInheritTheReason() throws InputException {
    DecisionExplanation explanation = after(PAIR, HOT, COOL, "standby: pcmk2", "unstandby: pcmk2");
    assertThat(why(explanation, "peerservice"))
        .contains("after pcmk2 was put into standby")
        .doesNotContain("rule");
  }

  @Test
  void backupThatMakesWayForAFailover() throws InputException {
    DecisionExplanation explanation =
        after(
            PAIR,
            "fails: {resource: peerservice, operation: start, on: pcmk1, times: always}, dies: peerservice, time-passes: 2min");
    assertThat(explanation.explainBriefly("Ctz").orElseThrow().history())
        .singleElement()
        .asString()
        .contains("moved from pcmk2 to pcmk1")
        .endsWith(", during the recovery from a failure.");
  }

  @Test
  void resourceThatWasStoppedForItsProviderHasNotFailed() throws InputException {
    DecisionExplanation explanation =
        after(
            SITE,
            "add-constraint: {order: [db, web]}",
            "resource-options: {resource: db, values: {target-role: Stopped}}",
            "add-constraint: {locate: web, on: n2, score: 1000, id: new-home}",
            "resource-options: {resource: db, values: {target-role: Started}}");
    assertThat(why(explanation, "web"))
        .startsWith("web runs on n2: it moved there at TIME")
        .doesNotContain("failed");
  }

  @Test
  void ruleThatChoseThePromotedInstance() throws InputException {
    DecisionExplanation explanation =
        after(
            SITE,
            "reports: {node: n2, name: primary-site, value: true}",
            "reports: {node: n2, name: primary-site, value: false}");
    assertThat(why(explanation, "db"))
        .isEqualTo(
            "db is promoted on n2: it moved there at TIME, because of the rule \"The database is promoted at the primary site\".");
  }

  @Test
  void restartByRuleAndAfterFailure() throws InputException {
    String renewal = "time-passes: 1min, reports: {node: n1, name: certificate, value: 2}";
    assertThat(why(after(SITE, renewal), "web"))
        .startsWith(
            "web runs on n1: it was restarted at TIME, because of the rule \"A new certificate restarts web\"");
    assertThat(why(after(SITE, renewal, "dies: web, time-passes: 1min"), "web"))
        .startsWith(
            "web runs on n1: it was restarted at TIME, after its monitor on n1 failed (not running)");
  }
}
