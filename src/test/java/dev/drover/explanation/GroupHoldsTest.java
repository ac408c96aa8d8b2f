package dev.drover.explanation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.cli.common.SchedulerLoader;
import dev.drover.format.InputException;
import dev.drover.model.plan.DecisionExplanation;
import dev.drover.model.plan.StoppedResource;
import dev.drover.scheduler.Scheduler;
import dev.drover.simulator.ScenarioSimulator;
import dev.drover.simulator.StepReport;
import dev.drover.simulator.TestPlanners;
import dev.drover.simulator.reader.ScenarioReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests that a rule that acts on a whole group or clone is named in the answer about each member.
 */
class GroupHoldsTest {
  private static final Path FOLDER = Path.of("src/test/resources/group-conclusions");
  private static final Scheduler SCHEDULER = SchedulerLoader.create(FOLDER.resolve("policy"));
  private static final String SITE =
      """
      scenario: last-member
      cluster:
        options: {fencing-enabled: false}
        defaults: {resource: {resource-stickiness: 100}}
        nodes: [a, b]
        resources:
          - group: site
            members:
              - {primitive: ip, agent: "systemd:ip"}
              - {primitive: fs, agent: "systemd:fs"}
              - {primitive: web, agent: "systemd:web"}
          - {primitive: mail, agent: "systemd:mail", operations: {monitor: 10s}}
      steps:
        - when: []
        - when: [%s]
      """;

  private static String why(DecisionExplanation explanation, String subject) {
    return explanation.explainBriefly(subject).orElseThrow().sentence();
  }

  private static DecisionExplanation after(String event) throws InputException {
    List<StepReport> steps =
        ScenarioSimulator.run(
            TestPlanners.withScores(SCHEDULER),
            ScenarioReader.read(SITE.formatted(event), "site.yaml", FOLDER));
    return steps.get(1).views().get(0).decision().explanation();
  }

  @ParameterizedTest
  @CsvSource({"avoids, a", "ban, a", "ban-until, a", "prefers, b", "stays, a"})
  void ruleAboutTheLastMemberIsNamedForAll(String attribute, String node) throws InputException {
    DecisionExplanation explanation =
        after("reports: {node: %s, name: %s, value: web}".formatted(node, attribute));
    assertThat(List.of("site", "ip", "fs", "web"))
        .allSatisfy(subject ->
            assertThat(why(explanation, subject))
                .contains("the rule \"The attribute " + attribute + " concludes"));
  }

  @Test
  void ruleBehindAColocationIsNamed() throws InputException {
    assertThat(why(after("{reports: {node: a, name: apart, value: mail}}, {standby: b}"), "mail"))
        .contains("the rule \"The attribute apart concludes");
  }

  @Test
  void ruleThatRestartsTheFirstMemberIsNamedForTheLast() throws InputException {
    assertThat(
            why(
                after(
                    "{reports: {node: a, name: restarts, value: mail}}, {dies: mail}, {time-passes: 1min}"),
                "web"))
        .contains("the rule \"The attribute restarts concludes");
  }

  @Test
  void memberInTheMiddleIsExplainedByTheBannedOne() throws InputException {
    assertThat(why(after("add-constraint: {locate: web, on: a, score: -INFINITY, id: away}"), "fs"))
        .isEqualTo(
            "fs runs on b: web, which must be on the same node, cannot run on a: the constraint `away` bans it from a.");
  }

  @ParameterizedTest
  @ValueSource(strings = {"group.yaml", "promotion.yaml"})
  void ruleIsNamedForWhateverDoesNotRun(String file) throws IOException, InputException {
    assertThat(
            ScenarioSimulator.run(
                    TestPlanners.withScores(SCHEDULER),
                    ScenarioReader.read(Files.readString(FOLDER.resolve(file)), file, FOLDER))
                .stream()
                .flatMap(step ->
                    step.views().get(0).decision().explanation().stoppedResources().stream())
                .map(StoppedResource::sentence))
        .isNotEmpty()
        .allSatisfy(sentence -> assertThat(sentence).contains("the rule \"The attribute "));
  }
}
