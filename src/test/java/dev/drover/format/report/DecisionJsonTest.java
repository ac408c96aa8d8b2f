package dev.drover.format.report;

import static dev.drover.model.plan.NodeAssessmentBuilder.node;
import static dev.drover.model.plan.ResourceAssessmentBuilder.bundle;
import static dev.drover.model.plan.ResourceAssessmentBuilder.cloneOf;
import static dev.drover.model.plan.ResourceAssessmentBuilder.primitive;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.networknt.schema.Schema;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import dev.drover.model.Role;
import dev.drover.model.Score;
import dev.drover.model.plan.Action.ExecutedAction;
import dev.drover.model.plan.Action.ExecutorKind;
import dev.drover.model.plan.ConfigurationChecks;
import dev.drover.model.plan.Decision;
import dev.drover.model.plan.Decision.AllocationScore;
import dev.drover.model.plan.Decision.Derivation;
import dev.drover.model.plan.DecisionBuilder;
import dev.drover.model.plan.DecisionExplanation;
import dev.drover.model.plan.ResourceAssessment.BundleAssessment;
import dev.drover.model.task.Task;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

class DecisionJsonTest {
  private final ObjectMapper mapper = new ObjectMapper();
  private final DecisionBuilder decisionBuilder =
      new DecisionBuilder().nodes(node("a"), node("b").offline().unclean());

  @Test
  void writesChangeWithReason() throws IOException {
    decisionBuilder.resource(primitive("till").activeOn("a")).placement("till", Role.STARTED, "b");
    decisionBuilder
        .neededAction("till", "stop", "a", "node availability")
        .neededAction("till", "start", "b", null)
        .dependency(1, 2, true);
    JsonNode report = mapper.readTree(DecisionJson.of(decisionBuilder.build(), null, null, null));

    assertEquals(
        mapper.readTree(
            """
            {"resource": "till", "change": "move", "role": "started", "nextRole": "started", "from": "a", "to": "b",
             "blocked": false, "reason": "node availability"}
            """),
        report.at("/changes/0"));
    assertEquals("UNCLEAN (offline)", report.at("/currentStatus/nodes/1/state").asText());
    assertEquals("started", report.at("/currentStatus/resources/0/activeOn/a").asText());
    assertEquals(1, report.at("/actions/1/after/0").asInt());
    assertFalse(report.has("executed"), "a plan that was not carried out has no execution");
    assertFalse(report.has("revisedStatus"));
  }

  @Test
  void writesExecutedActionsInOrder() throws IOException {
    decisionBuilder
        .resource(primitive("till"))
        .neededAction("till", "start", "a", null)
        .neededAction("till", "monitor", "a", null);
    Decision decision = decisionBuilder.build();
    List<ExecutedAction> executed =
        List.of(
            new ExecutedAction(decision.transition().actions().get(1), true, 7),
            ExecutedAction.done(decision.transition().actions().get(0), 0));
    JsonNode report = mapper.readTree(DecisionJson.of(decision, executed, decision, 60L));
    assertEquals(
        mapper.readTree(
            "{\"action\": 2, \"key\": \"till_monitor_0\", \"node\": \"a\", \"failed\": true,"
                + " \"exitCode\": 7}"),
        report.at("/executed/0"));
    assertEquals(1, report.at("/executed/1/action").asInt());
    assertEquals(60, report.at("/executionDate").asInt());
  }

  @Test
  void jsonMatchesItsSchema() throws IOException {
    Schema schema =
        SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_2020_12)
            .getSchema(
                mapper.readTree(Path.of("docs/schema/simulate-output.schema.json").toFile()));
    BundleAssessment parts =
        new BundleAssessment(
            "img", List.of(new BundleAssessment.Replica(0, null, null, "box", null, null)));
    decisionBuilder.resource(
        bundle(
            "v",
            parts,
            primitive("box").activeOn("a").failed().lockedTo("a").pending(Task.STOP, "a")));
    decisionBuilder.resource(
        cloneOf("c", primitive("c:0").activeOn("b", Role.PROMOTED).targetRole(Role.STOPPED))
            .promotable());
    decisionBuilder.nodes(node("guest").guestOf("box").standby());
    decisionBuilder.placement("box", Role.STOPPED, null).neededAction("box", "stop", "a", "x");
    decisionBuilder.fencing(ExecutorKind.FENCE, "b", "reboot", "peer is lost");
    decisionBuilder
        .action(ExecutorKind.RESOURCE, "c:0", "monitor", 5000, "b", true, true, null)
        .dependency(1, 2, true);
    Decision withoutScores = decisionBuilder.build();
    Decision decision =
        new Decision(
            withoutScores.assessment(),
            withoutScores.placements(),
            withoutScores.transition(),
            withoutScores.executionPolicy(),
            List.of(
                new AllocationScore(AllocationScore.PROMOTION, "c:0", "", Score.MINUS_INFINITY)),
            List.of(new Derivation("fact", "rule", List.of("cause"))),
            DecisionExplanation.NONE,
            ConfigurationChecks.NONE);
    List<ExecutedAction> executed =
        decision.transition().executedActions().stream()
            .map(action -> ExecutedAction.done(action, 0))
            .toList();
    JsonNode report = mapper.readTree(DecisionJson.of(decision, executed, decision, 1L));
    assertEquals(List.of(), schema.validate(report));
    assertTrue(report.has("scores") && report.has("explanations"));
  }

  @Test
  void equalDecisionsGiveEqualText() {
    decisionBuilder.resource(primitive("till")).neededAction("till", "start", "a", null);
    assertEquals(
        DecisionJson.of(decisionBuilder.build(), null, null, null),
        DecisionJson.of(decisionBuilder.build(), null, null, null));
  }
}
