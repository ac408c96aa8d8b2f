package dev.drover.cucumber;

import dev.drover.cli.common.Diagnostics;
import dev.drover.cli.common.RuleWarnings;
import dev.drover.cli.common.SchedulerLoader;
import dev.drover.controller.TransitionPlanner;
import dev.drover.format.InputException;
import dev.drover.format.yaml.ProblemCollector;
import dev.drover.format.yaml.YamlNode.TextPosition;
import dev.drover.loading.ScenarioDecisions;
import dev.drover.rules.source.BuiltInRules;
import dev.drover.rules.source.Policy;
import dev.drover.scheduler.Scheduler;
import dev.drover.simulator.ScenarioSimulator;
import dev.drover.simulator.StepReport;
import dev.drover.simulator.reader.FeatureReader;
import dev.drover.simulator.reader.FeatureScenarioBuilder;
import dev.drover.simulator.reader.FeatureScenarioBuilder.AttachedText;
import dev.drover.simulator.reader.FeatureSentences.SentenceKind;
import dev.drover.simulator.report.TestReport;
import dev.drover.simulator.report.TestResult;
import dev.drover.simulator.scenario.Scenario;
import dev.drover.simulator.scenario.ScenarioWarning;
import dev.drover.simulator.warning.ScenarioWarnings;
import io.cucumber.gherkin.GherkinDialect;
import io.cucumber.gherkin.GherkinDialects;
import io.cucumber.java.After;
import io.cucumber.java.Before;
import io.cucumber.java.BeforeStep;
import io.cucumber.java.Step;
import io.cucumber.java.en.Given;
import java.io.PrintWriter;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URL;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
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

  /** The system property that lets a warning fail its scenario, if it is {@code true}. */
  public static final String STRICT = "drover.strict";

  private static final Map<Path, Scheduler> SCHEDULERS = new ConcurrentHashMap<>();

  private static final Map<Path, List<String>> POLICY_WARNINGS = new ConcurrentHashMap<>();

  /** The warnings about the text of the feature, its cluster and the policy. */
  private final Set<String> inputWarnings = new LinkedHashSet<>();

  private Path file;
  private String name;
  private FeatureScenarioBuilder builder;
  private Step currentStep;
  private boolean hasUncheckedSteps = true;
  private boolean isOutcome;

  /** The last simulation, which covers all steps up to the latest expectation. */
  private Scenario simulated;

  private List<StepReport> reports;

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
    if (!isKeyword(GherkinDialect::getAndKeywords) && !isKeyword(GherkinDialect::getButKeywords)) {
      isOutcome = isKeyword(GherkinDialect::getThenKeywords);
    }
  }

  /** Cucumber tells a hook neither the type of a keyword nor its language. */
  private boolean isKeyword(Function<GherkinDialect, List<String>> keywords) {
    return GherkinDialects.getDialects().stream()
        .anyMatch(dialect -> keywords.apply(dialect).contains(currentStep.getKeyword()));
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

  /** Events after the last expectation must be safe, too. Warnings need the whole scenario. */
  @After
  public void endScenario(io.cucumber.java.Scenario scenario) throws InputException {
    if (scenario.isFailed()) {
      return;
    }
    if (hasUncheckedSteps) {
      simulate();
    }
    List<String> warnings =
        new ArrayList<>(
            check(ScenarioWarnings.find(simulated, reports, planner())).describeWarnings());
    checkInput();
    warnings.addAll(inputWarnings);
    for (String warning : warnings) {
      scenario.log("warning: " + warning);
      // Cucumber shows its log only if a plugin writes a report.
      Diagnostics.warning(new PrintWriter(System.err, true, Charset.defaultCharset()), warning);
    }
  }

  private void checkInput() throws InputException {
    // A feature in a jar has no file.
    if (Files.isRegularFile(file)) {
      FeatureReader.findOmissions(file).forEach(omission -> inputWarnings.add(omission.toString()));
    }
    String policy = System.getProperty(POLICY);
    if (policy != null && Policy.isAt(Path.of(policy))) {
      inputWarnings.addAll(POLICY_WARNINGS.computeIfAbsent(Path.of(policy), RuleWarnings::find));
    }
    if (Boolean.getBoolean(STRICT) && !inputWarnings.isEmpty()) {
      throw new AssertionError(String.join("\n", inputWarnings));
    }
  }

  private void addStep(String text, @Nullable AttachedText attachedText) throws InputException {
    Optional<SentenceKind> kind =
        builder.addStep(text, new TextPosition(currentStep.getLine(), 1), attachedText, isOutcome);
    hasUncheckedSteps = kind.isPresent() && kind.get() != SentenceKind.EXPECTATION;
    if (!hasUncheckedSteps) {
      simulate();
    }
  }

  /** Simulates all steps so far. The current step fails if it is unknown or its result differs. */
  private void simulate() throws InputException {
    simulated = builder.build(name, warning -> inputWarnings.add(warning.toString()));
    reports = ScenarioSimulator.run(planner(), simulated);
    check(List.of());
  }

  private TransitionPlanner planner() {
    return ScenarioDecisions.forScenario(scheduler(), false, simulated);
  }

  private TestResult check(List<ScenarioWarning> warnings) {
    TestResult result =
        new TestResult(
            file.toString(),
            simulated,
            reports,
            Duration.ZERO,
            warnings,
            Boolean.getBoolean(STRICT));
    if (!result.holds()) {
      throw new AssertionError(TestReport.failure(result));
    }
    return result;
  }
}
