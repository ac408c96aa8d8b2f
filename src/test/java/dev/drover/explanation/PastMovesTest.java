package dev.drover.explanation;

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
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests that {@code drover why} names what moved a resource, also when that is gone. */
class PastMovesTest {
  private static final Scheduler SCHEDULER =
      SchedulerLoader.create(Path.of("src/test/resources/explanations/attributes"));
  private static final String PAIR =
      "src/test/simulation/validators/unprotected/validator-pair.yaml";
  private static final String HOT = "reports: {node: pcmk1, name: temperature, value: 95}";
  private static final String COOL = "reports: {node: pcmk1, name: temperature, value: 40}";
  private static final String SITE =
      """
      {nodes: {n1: {attributes: {master-pg: 10}}, n2: {attributes: {master-pg: 10}}}, \
      options: {fencing-enabled: false}, defaults: {resource: {resource-stickiness: 100}}, resources: [\
      {clone: db, options: {promotable: true}, of: {primitive: pg, agent: "ocf:pacemaker:Stateful"}}, \
      {primitive: web, agent: "ocf:pacemaker:Dummy", operations: {monitor: 10s}}]}\
      """;

  private static final String A_FAILS = "fails: {resource: a, operation: monitor, code: 7}";

  /** Returns three nodes with the resources given, in which a, b and c stand for primitives. */
  private static String cluster(String resources) {
    return """
    {nodes: [n1, n2, n3], defaults: {resource: {resource-stickiness: 100}}, \
    resources: [%s, {primitive: fence, agent: "stonith:fence_dummy"}]}\
    """
        .formatted(
            resources.replaceAll(
                "\\{([abc])\\b",
                "{primitive: $1, agent: \"ocf:pacemaker:Dummy\", operations: {monitor: 10s}"));
  }

  /** Returns the validator pair, changed so that the scores of the citizen count for the peer. */
  private static String pairWithInfluence() throws IOException {
    return "\n" + Files.readString(Path.of(PAIR)).replace(", influence: false", "").indent(2);
  }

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
  void memberOfPairIsExplainedByItsGroupAndTheOtherOne() throws Exception {
    DecisionExplanation explanation = after(pairWithInfluence());
    assertThat(why(explanation, "peerservice"))
        .isEqualTo(
            "peerservice runs on pcmk1: Peer as a whole scores highest there, because of its separation from Ctz (colocation `Ctz-with-Peer`) and its `resource-stickiness`.");
    assertThat(explanation.explainBriefly("peerservice").orElseThrow().nodes().get(1).parts())
        .containsExactly(
            new ScorePart("apart from Ctz", "the `resource-stickiness` of Ctz", new Score(-200)));
  }

  @Test
  void ruleIsNamedWhileItFiresAndAfterwards() throws Exception {
    assertThat(why(after(pairWithInfluence(), HOT), "Peer"))
        .isEqualTo(
            "Peer runs on pcmk2: the rule \"Services leave a node above 80 °C\" keeps it away from pcmk1 (its temperature).");
    DecisionExplanation cool = after(pairWithInfluence(), HOT, COOL);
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
  void restartNamesTheFailedProviderAtTheStartOfTheChain() throws InputException {
    assertThat(why(after(cluster("{group: g, members: [{a}, {b}, {c}]}"), A_FAILS), "c"))
        .isEqualTo(
            "c runs on n1: it was restarted at TIME, because of the start of b on n1, after the monitor of a failed (not running).");
    assertThat(
            why(after(PAIR, "fails: {resource: VIP1, operation: monitor, code: 7}"), "peerservice"))
        .isEqualTo(
            "peerservice runs on pcmk1: it was restarted at TIME, because of the start of VIP1 on pcmk1, after the monitor of VIP1 failed (not running).");
  }

  @Test
  void restartWithProviderNamesTheRuleAndTheEvent() throws InputException {
    String readers = cluster("{a}, {b, options: {x-reads: a}}");
    assertThat(why(after(readers, A_FAILS), "b"))
        .isEqualTo(
            "b runs on n2: it was restarted at TIME, because of the rule \"A reader restarts with its source\", after the monitor of a failed (not running).");
    assertThat(why(after(readers, A_FAILS, "loses-power: n1"), "b"))
        .isEqualTo(
            "b runs on n2: it was restarted at TIME, because of the rule \"A reader restarts with its source\", after n1 was lost; it stays because of its `resource-stickiness`.");
    assertThat(why(after(readers, "standby: n1"), "b"))
        .isEqualTo(
            "b runs on n2: it was restarted at TIME, because of the rule \"A reader restarts with its source\", after n1 was put into standby.");
  }

  @Test
  void laterMemberNamesTheCauseOfTheFailover() throws InputException {
    String group = cluster("{group: g, members: [{a, options: {migration-threshold: 1}}, {b}]}");
    assertThat(why(after(group, "loses-power: n1"), "b"))
        .isEqualTo("b runs on n2: n1 was fenced at TIME, because it did not answer.");
    assertThat(why(after(group, A_FAILS), "b"))
        .isEqualTo(
            "b runs on n2: it follows a: its monitor on n1 failed (not running; migration-threshold=1).");
  }

  @Test
  void unmanagedMemberIsNamedAsTheOneThatHoldsTheOthers() throws InputException {
    DecisionExplanation explanation =
        after(
            cluster("{group: g, members: [{a}, {b}]}"),
            "resource-options: {resource: b, values: {is-managed: false}}",
            "standby: n1");
    assertThat(why(explanation, "a"))
        .isEqualTo(
            "a has to stop on n1: n1 is in standby, but b must stop first: the cluster does not manage it (is-managed=false).");
  }

  @Test
  void cycleNamesItsActionsAndTheRule() throws InputException {
    DecisionExplanation explanation =
        after(cluster("{group: g, members: [{a, options: {x-reads: b}}, {b}, {c}]}"));
    assertThat(why(explanation, "a"))
        .isEqualTo(
            "a does not run: the rule \"A reader restarts with its source\" closes a cycle: the start of a and the start of b wait for each other.");
    assertThat(why(explanation, "c"))
        .isEqualTo(
            "c does not run: the rule \"A reader restarts with its source\" closes a cycle: the start of a and the start of b wait for each other.");
  }

  @Test
  void holdIsNotBlamedForAStop() throws InputException {
    DecisionExplanation explanation =
        after(
            cluster("{a}, {b}"),
            "add-constraint: {colocate: b, with: a, score: INFINITY}",
            "reports: {node: n1, name: backup, value: b}",
            "standby: n1");
    assertThat(why(explanation, "b"))
        .isEqualTo(
            "b does not run: it stopped, after n1 was put into standby, and stays stopped because of the rule \"A resource stays on its node during its backup\".");
  }

  @Test
  void ruleAboutTheOtherGroupOfAPairIsNamed() throws Exception {
    String report = "reports: {node: pcmk2, name: %s, value: ctzservice}";
    assertThat(
            why(
                after(pairWithInfluence(), report.formatted("backup"), "loses-power: pcmk1"),
                "Peer"))
        .isEqualTo(
            "VIP1, a member of Peer, does not run: pcmk1 was fenced at TIME, and the rule \"A resource stays on its node during its backup\" holds the anti-colocated Ctz on pcmk2.");
    assertThat(why(after(pairWithInfluence(), report.formatted("rejects")), "Peer"))
        .isEqualTo(
            "Peer runs on pcmk2: its score there is the highest, because of the rule \"A resource leaves a node that rejects it\" for Ctz and the colocation `Ctz-with-Peer` with Ctz.");
  }

  @Test
  void reasonOfTheNodeThatWasLeftIsNeverOmitted() throws InputException {
    DecisionExplanation explanation =
        after(
            cluster("{a}"),
            "loses-power: n1",
            "reports: {node: n2, name: rejects, value: a}",
            "standby: n3");
    assertThat(why(explanation, "a"))
        .isEqualTo("a does not run: n3 is in standby, n1 was fenced at TIME, and 1 more reason.");
  }

  @Test
  void fencingIsNamedRatherThanAConstraint() throws InputException {
    DecisionExplanation explanation =
        after(
            cluster("{a}").replace("n3]", "n3, n4]"),
            "add-constraint: {id: small, locate: a, on: n2, score: -INFINITY}",
            "add-constraint: {id: slow, locate: a, on: n3, score: -INFINITY}",
            "loses-power: n4",
            "standby: n1");
    assertThat(why(explanation, "a")).contains("n1 is in standby", "n4 was fenced");
  }

  @Test
  void shortageNamesWhatUsesTheCapacity() throws InputException {
    String small =
        cluster("{a, utilization: {cpu: 4}}, {b, utilization: {cpu: 1}, options: {priority: 1}}")
            .replace(
                "[n1, n2, n3]",
                "{n1: {utilization: {cpu: 4}}}, options: {placement-strategy: utilization}");
    assertThat(why(after(small), "a"))
        .isEqualTo("a does not run: n1 lacks capacity (1 cpu; in use by b).");
    assertThat(after(small).explainBriefly("a").orElseThrow().advice().get(0).advice())
        .contains("a higher `priority`");
    assertThat(why(after(small, "resource-options: {resource: a, values: {priority: 2}}"), "a"))
        .startsWith("a runs on n1");
    String two =
        small
            .replace("4}}},", "4}}, n2: {utilization: {cpu: 2}}},")
            .replace("priority: 1", "priority: -1");
    assertThat(why(after(two), "a")).isEqualTo("a runs on n1: n2 lacks capacity (2 cpu).");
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
