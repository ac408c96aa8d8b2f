package dev.drover.cli.simulation;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.drover.cli.common.DefaultScheduler;
import dev.drover.format.InputException;
import dev.drover.format.yaml.ProblemCollector;
import dev.drover.format.yaml.YamlNode.TextPosition;
import dev.drover.scheduler.Scheduler;
import dev.drover.simulator.ScenarioSimulator;
import dev.drover.simulator.StepReport;
import dev.drover.simulator.reader.FeatureScenarioBuilder;
import dev.drover.simulator.reader.FeatureScenarioBuilder.AttachedText;
import dev.drover.simulator.reader.FeatureSentences.SentenceKind;
import dev.drover.simulator.report.TestReport;
import dev.drover.simulator.report.TestResult;
import dev.drover.simulator.scenario.Scenario;
import io.cucumber.java.After;
import io.cucumber.java.Before;
import io.cucumber.java.BeforeStep;
import io.cucumber.java.Step;
import io.cucumber.java.en.Given;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The step definitions for Cucumber. They pass each step to the code of {@code drover test}, so
 * {@code sentences.yaml} is the only list of steps.
 */
public final class CucumberSteps {
  private static final Scheduler SCHEDULER = DefaultScheduler.create();

  private Path file;
  private String name;
  private FeatureScenarioBuilder builder;
  private Step currentStep;
  private boolean hasUncheckedSteps = true;

  @Before
  public void beginScenario(io.cucumber.java.Scenario scenario) {
    file = Path.of(scenario.getUri());
    name = scenario.getName();
    builder =
        new FeatureScenarioBuilder(
            file, new TextPosition(scenario.getLine(), 1), new ProblemCollector(file.toString()));
  }

  @BeforeStep
  public void beginStep(io.cucumber.java.Scenario scenario, Step step) {
    currentStep = step;
  }

  /** Cucumber needs a definition of its own for a step with a doc string. */
  @Given("the cluster")
  public void stepWithText(String text) throws InputException {
    addStep(
        currentStep.getText(),
        new AttachedText(text, new TextPosition(currentStep.getLine() + 1, 1)));
  }

  /** Matches all other steps, whatever their keyword. */
  @Given("^(?!the cluster$)(.+)$")
  public void step(String text) throws InputException {
    addStep(text, null);
  }

  /** Events after the last expectation must be safe, too. */
  @After
  public void endScenario(io.cucumber.java.Scenario scenario) throws InputException {
    if (hasUncheckedSteps && !scenario.isFailed()) {
      simulate();
    }
  }

  private void addStep(String text, @Nullable AttachedText attachedText) throws InputException {
    Optional<SentenceKind> kind =
        builder.addStep(
            text,
            new TextPosition(currentStep.getLine(), 1),
            attachedText,
            currentStep.getKeyword().strip().equals(SentenceKind.EXPECTATION.keyword()));
    hasUncheckedSteps = kind.isPresent() && kind.get() != SentenceKind.EXPECTATION;
    if (!hasUncheckedSteps) {
      simulate();
    }
  }

  /** Simulates all steps so far. The current step fails if it is unknown or its result differs. */
  private void simulate() throws InputException {
    Scenario scenario = builder.build(name, warning -> {});
    List<StepReport> steps =
        ScenarioSimulator.run(ScenarioDecisions.forScenario(SCHEDULER, false, scenario), scenario);
    TestResult result = new TestResult(file.toString(), scenario, steps, Duration.ZERO);
    assertTrue(result.holds(), () -> TestReport.failure(result));
  }
}
