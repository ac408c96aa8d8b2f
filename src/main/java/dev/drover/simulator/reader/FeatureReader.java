package dev.drover.simulator.reader;

import dev.drover.format.InputException;
import dev.drover.format.InputException.InputProblem;
import dev.drover.format.MisleadingCharacters;
import dev.drover.format.Prose;
import dev.drover.format.SpellingSuggestion;
import dev.drover.format.yaml.ProblemCollector;
import dev.drover.format.yaml.YamlNode.TextPosition;
import dev.drover.format.yaml.YamlTreeReader;
import dev.drover.simulator.reader.FeatureScenarioBuilder.AttachedText;
import dev.drover.simulator.scenario.Scenario;
import io.cucumber.gherkin.GherkinParser;
import io.cucumber.messages.types.Background;
import io.cucumber.messages.types.Envelope;
import io.cucumber.messages.types.Feature;
import io.cucumber.messages.types.FeatureChild;
import io.cucumber.messages.types.GherkinDocument;
import io.cucumber.messages.types.Location;
import io.cucumber.messages.types.ParseError;
import io.cucumber.messages.types.Pickle;
import io.cucumber.messages.types.PickleStep;
import io.cucumber.messages.types.PickleStepArgument;
import io.cucumber.messages.types.PickleStepType;
import io.cucumber.messages.types.PickleTag;
import io.cucumber.messages.types.RuleChild;
import io.cucumber.messages.types.Source;
import io.cucumber.messages.types.SourceMediaType;
import io.cucumber.messages.types.Step;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/** Reads the scenarios of feature files. {@code docs/reference/test-steps.md} lists the steps. */
public final class FeatureReader {
  /** Further scenarios are not read. */
  private static final int MAX_PROBLEMS = 30;

  private static final List<String> KEYWORDS =
      List.of(
          "Feature:",
          "Background:",
          "Rule:",
          "Scenario:",
          "Scenario Outline:",
          "Examples:",
          "Given",
          "When",
          "Then",
          "And",
          "But");

  private final Path file;

  /** The steps and scenarios of the file by their ids. */
  private final Map<String, Step> steps = new HashMap<>();

  private final Map<String, Location> scenarioLocations = new HashMap<>();

  /** Each scenario reads its cluster file again, and finds the same. */
  private final Set<InputProblem> warnings = new LinkedHashSet<>();

  private FeatureReader(Path file) {
    this.file = file;
  }

  /**
   * Reads a feature file. A scenario outline gives a scenario for each of its examples.
   *
   * @param onWarning receives the parts of a CIB that have no effect
   * @return at least one scenario
   * @throws InputException if the file or a cluster file is invalid; contains all problems
   */
  public static List<Scenario> read(Path file, Consumer<InputProblem> onWarning)
      throws InputException {
    String text = YamlTreeReader.load(file);
    FeatureReader reader = new FeatureReader(file);
    List<Scenario> scenarios = reader.read(text);
    reader.warnings.forEach(onWarning);
    return scenarios;
  }

  /** Finds the text of a feature that Gherkin skips, although it looks like a part of a test. */
  public static List<InputProblem> findOmissions(Path file) throws InputException {
    String text = YamlTreeReader.load(file);
    List<InputProblem> omissions = new ArrayList<>();
    new FeatureReader(file)
        .parse(text, false).stream()
            .flatMap(
                each -> each.getGherkinDocument().flatMap(GherkinDocument::getFeature).stream())
            .forEach(feature ->
                new FeatureOmissionCheck(
                        feature,
                        file.toString(),
                        text.lines().toList(),
                        omissions::add,
                        omissions::add)
                    .run());
    return omissions;
  }

  /** Returns whether a file has the name of a feature. */
  public static boolean isFeature(Path file) {
    return file.toString().matches("(?is).*\\.feature");
  }

  private List<Scenario> read(String text) throws InputException {
    checkLimits(text);
    List<Envelope> parsed = parse(text, true);
    Set<InputProblem> problems = new LinkedHashSet<>();
    List<String> lines = text.lines().toList();
    parsed.stream()
        .flatMap(each -> each.getParseError().stream())
        .forEach(error -> problems.add(describe(error, lines)));
    parsed.stream()
        .flatMap(each -> each.getGherkinDocument().stream())
        .flatMap(document -> document.getFeature().stream())
        .forEach(feature -> {
          findLocations(feature);
          new FeatureOmissionCheck(feature, file.toString(), lines, problems::add, warnings::add)
              .run();
        });
    List<Scenario> scenarios = new ArrayList<>();
    Map<String, Integer> names = new HashMap<>();
    for (Pickle pickle : parsed.stream().flatMap(each -> each.getPickle().stream()).toList()) {
      try {
        scenarios.add(readScenario(pickle, uniqueName(pickle.getName(), names)));
      } catch (InputException invalid) {
        problems.addAll(invalid.problems());
      }
      if (problems.size() >= MAX_PROBLEMS) {
        break;
      }
    }
    if (scenarios.isEmpty() && problems.isEmpty()) {
      problems.add(
          new InputProblem(
              file.toString(), 0, 0, new Prose("no scenario"), "a feature with scenarios", null));
    }
    if (!problems.isEmpty()) {
      throw new InputException(List.copyOf(problems));
    }
    return List.copyOf(scenarios);
  }

  private void checkLimits(String text) throws InputException {
    FeatureLimits limits = new FeatureLimits(file.toString());
    limits.check(text);
    for (Envelope each : parse(text, false)) {
      Optional<Feature> feature = each.getGherkinDocument().flatMap(GherkinDocument::getFeature);
      if (feature.isPresent()) {
        limits.check(feature.get());
      }
    }
  }

  private List<Envelope> parse(String text, boolean expandsOutlines) {
    Source source =
        new Source(file.toString(), text, SourceMediaType.TEXT_X_CUCUMBER_GHERKIN_PLAIN);
    return GherkinParser.builder()
        .includeSource(false)
        .includePickles(expandsOutlines)
        .build()
        .parse(Envelope.of(source))
        .toList();
  }

  /**
   * Adds a number to a name that another example of the same outline has.
   *
   * @param lastNumbers the last number that was added to each name in use
   */
  private static String uniqueName(String name, Map<String, Integer> lastNumbers) {
    String unique = name;
    while (lastNumbers.putIfAbsent(unique, 1) != null) {
      unique = name + " (" + lastNumbers.merge(name, 1, Integer::sum) + ")";
    }
    return unique;
  }

  /** Describes an error of the parser, whose message lists its internal words. */
  private InputProblem describe(ParseError error, List<String> lines) {
    Location location = error.getSource().getLocation().orElseThrow();
    int line = location.getLine().intValue();
    String found = line > lines.size() ? "" : lines.get(line - 1).strip();
    String firstWord = found.split(" ", 2)[0];
    boolean hasOtherCause = MisleadingCharacters.describe(found).isPresent();
    return new InputProblem(
        file.toString(),
        line,
        0,
        found.isEmpty() ? new Prose("the end of the file") : found,
        "a line of a feature, such as `Scenario: …` or `When …`",
        SpellingSuggestion.closest(firstWord, KEYWORDS)
            .filter(keyword -> !firstWord.equals(keyword) && !hasOtherCause)
            .map(SpellingSuggestion::didYouMean)
            .orElse(null));
  }

  private void findLocations(Feature feature) {
    for (FeatureChild child : feature.getChildren()) {
      child.getBackground().ifPresent(this::addSteps);
      child.getScenario().ifPresent(this::addSteps);
      child.getRule().stream()
          .flatMap(rule -> rule.getChildren().stream())
          .forEach(this::findLocations);
    }
  }

  private void findLocations(RuleChild child) {
    child.getBackground().ifPresent(this::addSteps);
    child.getScenario().ifPresent(this::addSteps);
  }

  private void addSteps(Background background) {
    background.getSteps().forEach(step -> steps.put(step.getId(), step));
  }

  private void addSteps(io.cucumber.messages.types.Scenario scenario) {
    scenarioLocations.put(scenario.getId(), scenario.getLocation());
    scenario.getExamples().stream()
        .flatMap(examples -> examples.getTableBody().stream())
        .forEach(row -> scenarioLocations.put(row.getId(), row.getLocation()));
    scenario.getSteps().forEach(step -> steps.put(step.getId(), step));
  }

  private Scenario readScenario(Pickle pickle, String name) throws InputException {
    ProblemCollector problems = new ProblemCollector(file.toString());
    Location location =
        Objects.requireNonNull(scenarioLocations.get(pickle.getAstNodeIds().get(0)));
    TextPosition position = new TextPosition(location.getLine().intValue(), 1);
    if (pickle.getSteps().isEmpty()) {
      throw problems.stopWith(
          position,
          new Prose("a scenario without steps"),
          "lines that begin with `Given`, `When` or `Then`");
    }
    FeatureScenarioBuilder builder = new FeatureScenarioBuilder(file, position, problems);
    boolean isOutcome = false;
    for (PickleStep step : pickle.getSteps()) {
      PickleStepType type = step.getType().orElse(PickleStepType.UNKNOWN);
      // An asterisk continues the step before it, as `And` does.
      isOutcome = type == PickleStepType.OUTCOME || (isOutcome && type == PickleStepType.UNKNOWN);
      addStep(step, isOutcome, builder, problems);
    }
    Scenario scenario = builder.build(name, warnings::add);
    // The last id of an outline's scenario is that of its row.
    List<String> ids = pickle.getAstNodeIds();
    Location example = Objects.requireNonNull(scenarioLocations.get(ids.get(ids.size() - 1)));
    return scenario.withOrigin(
        new Scenario.Origin(
            position.line(),
            example.getLine().intValue(),
            pickle.getTags().stream().map(PickleTag::getName).toList(),
            scenario.origin().clusterFile(),
            scenario.origin().warnings()));
  }

  private void addStep(
      PickleStep pickleStep,
      boolean isOutcome,
      FeatureScenarioBuilder builder,
      ProblemCollector problems)
      throws InputException {
    Step step = Objects.requireNonNull(steps.get(pickleStep.getAstNodeIds().get(0)));
    if (step.getDataTable().isPresent()) {
      throw problems.stopWith(
          positionOf(step.getDataTable().get().getLocation()),
          new Prose("a table"),
          "a step without a table; only `Examples:` has one");
    }
    AttachedText attachedText = null;
    if (step.getDocString().isPresent()) {
      attachedText =
          new AttachedText(
              pickleStep
                  .getArgument()
                  .flatMap(PickleStepArgument::getDocString)
                  .orElseThrow()
                  .getContent(),
              positionOf(step.getDocString().get().getLocation()));
    }
    builder.addStep(
        pickleStep.getText(),
        SentenceParameter.moveRight(positionOf(step.getLocation()), step.getKeyword().length()),
        attachedText,
        isOutcome);
  }

  private static TextPosition positionOf(Location location) {
    return new TextPosition(
        location.getLine().intValue(), location.getColumn().map(Number::intValue).orElse(1));
  }
}
