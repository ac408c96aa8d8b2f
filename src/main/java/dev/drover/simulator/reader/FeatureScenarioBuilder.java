package dev.drover.simulator.reader;

import dev.drover.format.InputException;
import dev.drover.format.InputException.InputProblem;
import dev.drover.format.Prose;
import dev.drover.format.yaml.ProblemCollector;
import dev.drover.format.yaml.YamlNode;
import dev.drover.format.yaml.YamlNode.TextPosition;
import dev.drover.format.yaml.YamlNodes;
import dev.drover.simulator.reader.FeatureSentences.SentenceKind;
import dev.drover.simulator.reader.FeatureSentences.Translation;
import dev.drover.simulator.scenario.Scenario;
import dev.drover.simulator.scenario.ScenarioWarning;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Builds a scenario from Gherkin steps. It translates them into the notation of scenario files, so
 * that both are checked alike. {@code drover test} and Cucumber both pass their steps to it.
 */
public final class FeatureScenarioBuilder {
  /**
   * The text below a step, which Gherkin calls a doc string.
   *
   * @param position the position of the opening quotes
   */
  public record AttachedText(String content, TextPosition position) {}

  private final FeatureSentences sentences = FeatureSentences.shipped();
  private final Path file;
  private final ProblemCollector problems;
  private final ScenarioDraft draft;
  private final List<ScenarioWarning> warnings = new ArrayList<>();

  /**
   * Creates a builder for the scenario at a position of a feature file.
   *
   * @param problems receives the mistakes in steps
   */
  public FeatureScenarioBuilder(Path file, TextPosition position, ProblemCollector problems) {
    this.file = file;
    this.problems = problems;
    this.draft = new ScenarioDraft(position);
  }

  /**
   * Adds a step.
   *
   * @param text the step without its keyword
   * @param isOutcome whether the step follows {@code Then}
   * @return the kind of the step; empty if it is unknown, which {@link #build} reports
   */
  public Optional<SentenceKind> addStep(
      String text, TextPosition position, @Nullable AttachedText attachedText, boolean isOutcome)
      throws InputException {
    Optional<Translation> translation =
        sentences.translate(
            text, position, attachedText == null ? null : parse(attachedText), problems);
    if (translation.isPresent()) {
      findMisplacement(text, position.line(), translation.get(), isOutcome)
          .ifPresent(warnings::add);
      draft.add(withClusterFile(translation.get()));
    } else {
      Set<SentenceKind> kinds =
          isOutcome
              ? Set.of(SentenceKind.EXPECTATION)
              : Set.of(SentenceKind.SETTING, SentenceKind.EVENT);
      sentences.addUnknown(text, position, kinds, problems);
    }
    return translation.map(Translation::kind);
  }

  /** Finds an event that reads like a check, or a setting that reads like a check or an event. */
  private Optional<ScenarioWarning> findMisplacement(
      String text, int line, Translation step, boolean isOutcome) {
    boolean isSetting = step.kind() == SentenceKind.SETTING;
    if (step.kind() == SentenceKind.EXPECTATION
        || (isSetting && YamlNodes.get(step.meaning(), "always") != null)) {
      return Optional.empty();
    }
    String problem;
    String advice;
    if (isSetting && (isOutcome || draft.hasBegun())) {
      problem = "`%s` checks nothing, and applies from the start of the scenario".formatted(text);
      advice = "write it after `Given`, before the first event or expectation";
    } else if (isOutcome) {
      problem = "`%s` is an event, so the test performs it instead of checking it".formatted(text);
      advice = "to cause it, begin the line with `When`";
    } else {
      return Optional.empty();
    }
    String check = sentences.findCheckFor(text).orElse(null);
    return Optional.of(
        new ScenarioWarning(
            line,
            ScenarioWarning.Kind.MISPLACED_STEP,
            problem,
            check == null ? advice : advice + "; to check it, write",
            check));
  }

  /**
   * Builds the scenario of all steps added so far.
   *
   * @param onWarning receives the parts of a CIB that have no effect
   * @throws InputException if a step or the cluster file is invalid
   */
  public Scenario build(String name, Consumer<InputProblem> onWarning) throws InputException {
    problems.throwIfAny();
    if (!draft.settings.containsKey("cluster")) {
      throw problems.stopWith(
          draft.position,
          new Prose("a scenario without a cluster"),
          "`Given the cluster in \"FILE\"`");
    }
    Scenario scenario = ScenarioReader.read(draft.toNode(), name, problems, onWarning);
    return scenario.withOrigin(
        scenario
            .origin()
            .withWarnings(
                Stream.concat(scenario.origin().warnings().stream(), warnings.stream()).toList()));
  }

  private YamlNode parse(AttachedText text) throws InputException {
    return SentenceParameter.parse(
        // An indented `---` does not begin a document.
        text.content().replaceFirst("\\A((?:[ \\t]*(?:#.*)?\\n)*)---(?=\\s)", "$1"),
        new TextPosition(text.position().line() + 1, text.position().column()),
        problems);
  }

  /** Replaces the path of a cluster file by one that is relative to the current directory. */
  private Translation withClusterFile(Translation translation) {
    if (YamlNodes.get(translation.meaning(), "cluster") instanceof YamlNode.Scalar path) {
      YamlNode found =
          SentenceParameter.scalar(findUpwards(path.value()).toString(), path.position());
      return new Translation(
          translation.kind(), YamlNodes.with(translation.meaning(), "cluster", found));
    }
    return translation;
  }

  /** Finds a file below the directory of the feature, or below one that contains this directory. */
  private Path findUpwards(String name) {
    Path here = Path.of("").toAbsolutePath();
    for (Path folder = file.toAbsolutePath().normalize().getParent();
        folder != null;
        folder = folder.getParent()) {
      Path candidate = folder.resolve(name);
      if (Files.exists(candidate)) {
        return candidate.startsWith(here) ? here.relativize(candidate) : candidate;
      }
    }
    return Path.of(name);
  }

  /** Collects the translated sentences of one scenario. */
  private static final class ScenarioDraft {
    private final TextPosition position;
    private final Map<String, YamlNode.Entry> settings = new LinkedHashMap<>();
    private final List<YamlNode> permanentExpectations = new ArrayList<>();

    /** Begins with the start of the services, before anything happens to them. */
    private final List<StepDraft> steps = new ArrayList<>(List.of(new StepDraft()));

    ScenarioDraft(TextPosition position) {
      this.position = position;
    }

    /** Whether there has been an event or an expectation. */
    boolean hasBegun() {
      return steps.size() > 1 || steps.get(0).isOver;
    }

    /** Adds a sentence. All events before an expectation happen together. */
    void add(Translation sentence) {
      YamlNode.Mapping meaning = sentence.meaning();
      StepDraft last = steps.get(steps.size() - 1);
      if (sentence.kind() == SentenceKind.EXPECTATION) {
        addTo(last.expectations, meaning);
        last.isOver = true;
      } else if (sentence.kind() == SentenceKind.EVENT) {
        if (steps.size() == 1 || last.isOver) {
          last = new StepDraft();
          steps.add(last);
        }
        addTo(last.events, meaning);
      } else if (YamlNodes.get(meaning, "when") instanceof YamlNode.Sequence events) {
        events.items().forEach(event -> addTo(steps.get(0).events, event));
      } else if (YamlNodes.get(meaning, "always") instanceof YamlNode.Sequence always) {
        always.items().forEach(expectation -> addTo(permanentExpectations, expectation));
      } else {
        settings.putAll(meaning.entries());
      }
    }

    /** Adds an event or expectation, unless the sentence says that there is none. */
    private static void addTo(List<YamlNode> list, YamlNode meaning) {
      boolean isNone =
          meaning instanceof YamlNode.Mapping map
              && map.entries().size() == 1
              && Stream.of("when", "then").anyMatch(key -> isEmptyList(YamlNodes.get(map, key)));
      if (!isNone) {
        list.add(meaning);
      }
    }

    private static boolean isEmptyList(@Nullable YamlNode node) {
      return node instanceof YamlNode.Sequence list && list.items().isEmpty();
    }

    /** Returns the scenario as a scenario file would contain it. */
    YamlNode toNode() {
      Map<String, YamlNode.Entry> scenario = new LinkedHashMap<>(settings);
      scenario.put("always", list(permanentExpectations));
      scenario.put("steps", list(steps.stream().map(this::toNode).toList()));
      return new YamlNode.Mapping(scenario, position);
    }

    private YamlNode toNode(StepDraft draft) {
      Map<String, YamlNode.Entry> step = new LinkedHashMap<>();
      if (draft == steps.get(0) && draft.events.isEmpty()) {
        YamlNode title = SentenceParameter.scalar("the start of the cluster", position);
        step.put("step", new YamlNode.Entry(position, title));
      }
      step.put("when", list(draft.events));
      step.put("then", list(draft.expectations));
      TextPosition first =
          Stream.concat(draft.events.stream(), draft.expectations.stream())
              .findFirst()
              .map(YamlNode::position)
              .orElse(position);
      return new YamlNode.Mapping(step, first);
    }

    private YamlNode.Entry list(List<YamlNode> nodes) {
      return new YamlNode.Entry(position, new YamlNode.Sequence(List.copyOf(nodes), position));
    }
  }

  /** Collects the events and expectations of one step. */
  private static final class StepDraft {
    final List<YamlNode> events = new ArrayList<>();
    final List<YamlNode> expectations = new ArrayList<>();

    /** Whether the next event belongs to another step. */
    boolean isOver;
  }
}
