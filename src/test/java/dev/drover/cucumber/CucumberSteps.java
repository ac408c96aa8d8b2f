package dev.drover.cucumber;

import dev.drover.cli.common.SchedulerLoader;
import dev.drover.cli.simulation.ScenarioDecisions;
import dev.drover.format.InputException;
import dev.drover.format.yaml.ProblemCollector;
import dev.drover.format.yaml.YamlNode.TextPosition;
import dev.drover.rules.source.BuiltInRules;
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
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The step definitions for Cucumber. They pass each step to the code of {@code drover test}, so
 * {@code sentences.yaml} is the only list of steps. The build publishes this class with the
 * classifier {@code cucumber}, so it may use nothing else of the tests.
 */
public final class CucumberSteps {
  /**
   * The system property that names the directory of a policy; the default is the built-in rules.
   */
  public static final String POLICY = "drover.policy";

  private static final Map<Path, Scheduler> SCHEDULERS = new ConcurrentHashMap<>();

  private Path file;
  private String name;
  private FeatureScenarioBuilder builder;
  private Step currentStep;
  private boolean hasUncheckedSteps = true;

  @Before
  public void beginScenario(io.cucumber.java.Scenario scenario) throws URISyntaxException {
    file = locate(scenario.getUri());
    name = scenario.getName();
    builder =
        new FeatureScenarioBuilder(
            file, new TextPosition(scenario.getLine(), 1), new ProblemCollector(file.toString()));
  }

  /** Finds the file of a feature, because it may name a cluster file beside it. */
  private static Path locate(URI feature) throws URISyntaxException {
    if (!feature.getScheme().equals("classpath")) {
      return Path.of(feature);
    }
    String name = feature.getSchemeSpecificPart();
    URL resource = Thread.currentThread().getContextClassLoader().getResource(name);
    return resource != null && resource.getProtocol().equals("file")
        ? Path.of(resource.toURI())
        : Path.of(name);
  }

  private static Scheduler scheduler() {
    Path builtIn = BuiltInRules.path();
    if (!Files.isDirectory(builtIn)) {
      throw new IllegalStateException(
          "found no built-in rules in `%s`%nhint: set the system property `drover.home` to Drover's directory"
              .formatted(builtIn));
    }
    Path rules = Path.of(System.getProperty(POLICY, builtIn.toString()));
    return SCHEDULERS.computeIfAbsent(rules, SchedulerLoader::create);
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
        ScenarioSimulator.run(
            ScenarioDecisions.forScenario(scheduler(), false, scenario), scenario);
    TestResult result = new TestResult(file.toString(), scenario, steps, Duration.ZERO);
    if (!result.holds()) {
      throw new AssertionError(TestReport.failure(result));
    }
  }
}
