package dev.drover.simulator.page;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.drover.cli.common.SchedulerLoader;
import dev.drover.format.InputException;
import dev.drover.model.plan.Decision;
import dev.drover.model.plan.SubjectExplanation;
import dev.drover.simulator.ScenarioSimulator;
import dev.drover.simulator.StepReport;
import dev.drover.simulator.TestPlanners;
import dev.drover.simulator.page.ExplanationList.ListedExplanation;
import dev.drover.simulator.reader.TestScenarioFiles;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ExplanationListTest {
  @Test
  void explanationsBeyondTheLimitAreBrief() throws InputException {
    List<StepReport> steps =
        ScenarioSimulator.run(
            TestPlanners.withScores(SchedulerLoader.create(Path.of("rules"))),
            TestScenarioFiles.read(
                Path.of("scenarios/validator-pair/active-node-loses-power.yaml")));
    Decision decision = steps.get(1).views().get(0).decision();
    ExplanationList list = new ExplanationList(1);
    assertEquals(Optional.of(0), list.add(decision, "peerservice"));
    assertEquals(Optional.of(1), list.add(decision, "VIP2"));
    assertEquals(Optional.of(2), list.add(decision, "pcmk1"));
    assertEquals(Optional.of(1), list.add(decision, "VIP2"));
    assertEquals(Optional.empty(), list.add(decision, "unknown"));
    SubjectExplanation whole = decision.explanation().explain("VIP2").orElseThrow();
    assertFalse(whole.causes().isEmpty());
    assertEquals(
        List.of(
            new ListedExplanation(
                decision.explanation().explain("peerservice").orElseThrow(), false),
            new ListedExplanation(
                new SubjectExplanation(
                    "VIP2",
                    whole.sentence(),
                    whole.detail(),
                    whole.goal(),
                    List.of(),
                    List.of(),
                    whole.advice(),
                    whole.nodes(),
                    List.of(),
                    whole.parts(),
                    List.of(),
                    whole.history()),
                true),
            new ListedExplanation(
                decision.explanation().explainBriefly("pcmk1").orElseThrow(), true)),
        list.explanations());
  }
}
