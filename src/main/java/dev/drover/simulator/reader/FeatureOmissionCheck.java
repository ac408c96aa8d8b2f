package dev.drover.simulator.reader;

import dev.drover.format.InputException.InputProblem;
import dev.drover.format.MisleadingCharacters;
import dev.drover.format.SpellingSuggestion;
import io.cucumber.gherkin.GherkinDialect;
import io.cucumber.gherkin.GherkinDialects;
import io.cucumber.messages.types.Background;
import io.cucumber.messages.types.Examples;
import io.cucumber.messages.types.Feature;
import io.cucumber.messages.types.FeatureChild;
import io.cucumber.messages.types.Location;
import io.cucumber.messages.types.Rule;
import io.cucumber.messages.types.RuleChild;
import io.cucumber.messages.types.Scenario;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the parts of a feature that Gherkin accepts but does not run: steps that it reads as a
 * description, and examples without rows. A test would pass without them.
 */
final class FeatureOmissionCheck {
  /** Tabs, no-break spaces and other characters that look like a space. */
  private static final Pattern SPACES = Pattern.compile("[\\s\\p{Z}]+");

  /** Characters without a width, such as the zero-width space. */
  private static final Pattern INVISIBLE = Pattern.compile("\\p{Cf}");

  private final FeatureSentences sentences = FeatureSentences.shipped();
  private final Feature feature;
  private final String source;
  private final List<String> lines;
  private final Consumer<InputProblem> onError;
  private final Consumer<InputProblem> onWarning;

  /** The words that begin a step in the language of the feature. */
  private final List<String> keywords;

  /** The same for headings, each with its colon. */
  private final List<String> headings;

  FeatureOmissionCheck(
      Feature feature,
      String source,
      List<String> lines,
      Consumer<InputProblem> onError,
      Consumer<InputProblem> onWarning) {
    this.feature = feature;
    this.source = source;
    this.lines = lines;
    this.onError = onError;
    this.onWarning = onWarning;
    GherkinDialect dialect = GherkinDialects.getDialect(feature.getLanguage()).orElseThrow();
    headings =
        Stream.of(
                dialect.getBackgroundKeywords(),
                dialect.getRuleKeywords(),
                dialect.getScenarioKeywords(),
                dialect.getScenarioOutlineKeywords(),
                dialect.getExamplesKeywords())
            .flatMap(List::stream)
            .map(keyword -> keyword + ":")
            .toList();
    keywords =
        dialect.getStepKeywords().stream()
            .map(String::strip)
            .filter(keyword -> !keyword.equals("*"))
            .toList();
  }

  void run() {
    checkIntroduction(feature.getLocation(), feature.getDescription());
    for (FeatureChild child : feature.getChildren()) {
      child.getBackground().ifPresent(this::check);
      child.getScenario().ifPresent(this::check);
      child.getRule().ifPresent(this::check);
    }
  }

  private void check(Rule rule) {
    checkIntroduction(rule.getLocation(), rule.getDescription());
    for (RuleChild child : rule.getChildren()) {
      child.getBackground().ifPresent(this::check);
      child.getScenario().ifPresent(this::check);
    }
  }

  private void check(Background background) {
    linesOf(background.getLocation(), background.getDescription()).forEach(this::checkBeforeSteps);
  }

  private void check(Scenario scenario) {
    linesOf(scenario.getLocation(), scenario.getDescription()).forEach(this::checkBeforeSteps);
    boolean hasRows =
        scenario.getExamples().stream().anyMatch(examples -> !examples.getTableBody().isEmpty());
    for (Examples examples : scenario.getExamples()) {
      checkIntroduction(examples.getLocation(), examples.getDescription());
      if (examples.getTableBody().isEmpty()) {
        (hasRows ? onWarning : onError)
            .accept(
                new InputProblem(
                    source,
                    examples.getLocation().getLine().intValue(),
                    examples.getLocation().getColumn().orElse(1L).intValue(),
                    "`" + examples.getKeyword() + ":` without rows",
                    "a table with a header and at least one row",
                    null));
      }
    }
  }

  /**
   * Checks a description that no steps follow. It contains steps if the heading above them is
   * mistyped. Prose is common here, so only a complete step is reported.
   */
  private void checkIntroduction(Location heading, String description) {
    for (Line line : linesOf(heading, description)) {
      if (reportHiddenHeading(line)) {
        return;
      }
      if (Character.isUpperCase(line.text().charAt(0))
          && closestKeyword(line).isPresent()
          && sentences.isKnown(line.afterFirstWord())) {
        onError.accept(
            problem(line, "a heading such as `Scenario:` or `Background:` above this step", null));
      }
    }
  }

  /** Checks a line between a heading and its first step. */
  private void checkBeforeSteps(Line line) {
    if (reportHiddenHeading(line)) {
      return;
    }
    String text = line.text();
    String rest = line.afterFirstWord();
    Optional<String> closest = closestKeyword(line);
    Optional<String> joined =
        keywords.stream()
            .filter(text::startsWith)
            .filter(keyword -> sentences.isKnown(text.substring(keyword.length())))
            .findFirst();
    if (line.firstWord().equals("*") || keywords.contains(line.firstWord())) {
      // Gherkin would have read a step if the line had ordinary spaces.
      if (!rest.isEmpty()) {
        onError.accept(
            problem(
                line,
                "ordinary spaces around `"
                    + line.firstWord()
                    + "`, not a tab, a no-break space or an invisible character",
                null));
      }
    } else if (closest.isPresent() && (sentences.isKnown(rest) || isMistypedSentence(rest))) {
      onError.accept(missingKeyword(line, closest.get()));
    } else if (joined.isPresent()) {
      onError.accept(problem(line, "a space after `" + joined.get() + "`", null));
    } else if (hasName(text) && sentences.isKnown(text)) {
      onError.accept(missingKeyword(line, null));
    } else if (sentences.isKnown(text) || sentences.isKnown(rest)) {
      // This may also be prose.
      onWarning.accept(missingKeyword(line, null));
    }
  }

  /** Reports a line that would be a heading without its invisible characters. */
  private boolean reportHiddenHeading(Line line) {
    Optional<String> heading =
        headings.stream()
            .filter(keyword -> !line.written().startsWith(keyword))
            .filter(line.text().replace(" :", ":")::startsWith)
            .filter(keyword -> MisleadingCharacters.indexIn(line.written()) >= 0)
            .findFirst();
    heading.ifPresent(
        keyword -> onError.accept(problem(line, "the heading `" + keyword + "`", null)));
    return heading.isPresent();
  }

  /** Unlike prose, a step has names in quotes and no final punctuation. */
  private boolean isMistypedSentence(String text) {
    return hasName(text)
        && ".,:;?!".indexOf(text.charAt(text.length() - 1)) < 0
        && sentences.resemblesExample(text);
  }

  private static boolean hasName(String text) {
    return SentenceParameter.QUOTED_NAME.matcher(text).find();
  }

  private Optional<String> closestKeyword(Line line) {
    return SpellingSuggestion.closest(line.firstWord(), keywords);
  }

  private InputProblem missingKeyword(Line line, @Nullable String keyword) {
    return problem(
        line,
        "a step that begins with a keyword such as `When`, or a description that does not resemble a step",
        keyword == null ? null : SpellingSuggestion.didYouMean(keyword));
  }

  private InputProblem problem(Line line, String expected, @Nullable String suggestion) {
    return new InputProblem(source, line.number(), 0, line.written(), expected, suggestion);
  }

  /** Finds the lines of a description in the file. Comments may stand between them. */
  private List<Line> linesOf(Location heading, String description) {
    List<Line> found = new ArrayList<>();
    int index = heading.getLine().intValue();
    for (String text : description.lines().map(FeatureOmissionCheck::normalize).toList()) {
      if (!text.isEmpty()) {
        while (index < lines.size() && !normalize(lines.get(index)).equals(text)) {
          index++;
        }
        index++;
        found.add(
            new Line(
                index,
                text,
                index > lines.size()
                    ? text
                    : lines.get(index - 1).replaceAll("^[ \\t]+|\\s+$", "")));
      }
    }
    return found;
  }

  private static String normalize(String line) {
    return SPACES
        .matcher(INVISIBLE.matcher(line).replaceAll(""))
        .replaceAll(" ")
        .replaceAll("[“”„]", "\"")
        .strip();
  }

  /**
   * A line of a description.
   *
   * @param text as it appears to a reader, with single ordinary spaces and plain quotes
   * @param written as it is in the file, without indentation
   */
  private record Line(int number, String text, String written) {
    String firstWord() {
      return text.split(" ", 2)[0];
    }

    String afterFirstWord() {
      return text.substring(firstWord().length()).strip();
    }
  }
}
