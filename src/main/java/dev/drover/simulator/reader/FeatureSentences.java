package dev.drover.simulator.reader;

import dev.drover.format.InputException;
import dev.drover.format.PackagedText;
import dev.drover.format.SpellingSuggestion;
import dev.drover.format.yaml.ProblemCollector;
import dev.drover.format.yaml.YamlNode;
import dev.drover.format.yaml.YamlNode.TextPosition;
import dev.drover.format.yaml.YamlNodes;
import dev.drover.format.yaml.YamlTreeReader;
import io.cucumber.cucumberexpressions.Argument;
import io.cucumber.cucumberexpressions.Expression;
import io.cucumber.cucumberexpressions.ExpressionFactory;
import io.cucumber.cucumberexpressions.ParameterTypeRegistry;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Knows the sentences of feature files, and translates them into the notation of scenario files.
 * The file {@code sentences.yaml} lists them.
 */
public final class FeatureSentences {
  /** What a sentence describes. */
  public enum SentenceKind {
    /** A part of the scenario, such as its cluster. */
    SETTING("Given"),
    EVENT("When"),
    EXPECTATION("Then");

    private final String keyword;

    SentenceKind(String keyword) {
      this.keyword = keyword;
    }

    /** Returns the word with which such a sentence usually begins. */
    public String keyword() {
      return keyword;
    }

    private String label() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /**
   * A sentence that feature files can contain.
   *
   * @param meaning what it stands for in a scenario file, with a place for each parameter
   * @param check the step that checks what this one causes, with a place for each parameter
   */
  public record Sentence(
      SentenceKind kind,
      Expression expression,
      YamlNode meaning,
      String example,
      @Nullable String check) {
    /** Returns whether the sentence needs a text below it. */
    public boolean takesText() {
      return meaning instanceof YamlNode.Mapping map
          && map.entries().values().stream()
              .anyMatch(entry ->
                  entry.value() instanceof YamlNode.Scalar text
                      && text.value().equals(SentenceFiller.ATTACHED_TEXT));
    }

    /** Returns the example with its keyword, as {@code drover test --steps} shows it. */
    public String line() {
      return kind.keyword() + " " + exampleWithText();
    }

    /** Returns the example, and what must stand below it. */
    String exampleWithText() {
      return example
          + (takesText() ? " (and a cluster file below it, between lines with \"\"\")" : "");
    }
  }

  /** What a step of a feature means, as a map with the positions in the feature file. */
  record Translation(SentenceKind kind, YamlNode.Mapping meaning) {}

  private static final class Shipped {
    static final FeatureSentences SENTENCES = load();
  }

  private final List<Sentence> sentences;

  private FeatureSentences(List<Sentence> sentences) {
    this.sentences = sentences;
  }

  public static FeatureSentences shipped() {
    return Shipped.SENTENCES;
  }

  private static FeatureSentences load() {
    ProblemCollector problems = new ProblemCollector("sentences.yaml");
    ParameterTypeRegistry types = new ParameterTypeRegistry(Locale.ENGLISH);
    for (SentenceParameter parameter : SentenceParameter.values()) {
      types.defineParameterType(parameter.type());
    }
    ExpressionFactory expressions = new ExpressionFactory(types);
    List<Sentence> sentences = new ArrayList<>();
    try {
      String file = PackagedText.read(FeatureSentences.class, "sentences.yaml");
      YamlNode root = YamlTreeReader.parse(file, problems);
      for (YamlNode each : ((YamlNode.Sequence) root).items()) {
        YamlNode.Mapping entry = (YamlNode.Mapping) each;
        for (SentenceKind kind : SentenceKind.values()) {
          YamlNode meaning = YamlNodes.get(entry, kind.label());
          if (meaning != null) {
            sentences.add(
                new Sentence(
                    kind,
                    expressions.createExpression(text(entry, "sentence")),
                    meaning,
                    text(entry, "example"),
                    YamlNodes.getText(entry, "check")));
          }
        }
      }
    } catch (InputException invalid) {
      throw new IllegalStateException(invalid);
    }
    return new FeatureSentences(List.copyOf(sentences));
  }

  private static String text(YamlNode.Mapping entry, String key) {
    return Objects.requireNonNull(YamlNodes.getText(entry, key));
  }

  /** Returns the steps in the order in which they are tried. */
  public List<Sentence> all() {
    return sentences;
  }

  /**
   * Adds a problem for an unknown sentence, with the most similar known one.
   *
   * @param kinds which sentences are possible there
   */
  void addUnknown(
      String text, TextPosition position, Set<SentenceKind> kinds, ProblemCollector problems) {
    Map<String, Sentence> examples =
        all().stream()
            .collect(
                Collectors.toMap(
                    sentence -> withoutNames(sentence.example()),
                    sentence -> sentence,
                    (first, other) -> kinds.contains(first.kind()) ? first : other));
    List<String> possible =
        examples.entrySet().stream()
            .filter(each -> kinds.contains(each.getValue().kind()))
            .map(Map.Entry::getKey)
            .toList();
    String words = withoutNames(text);
    Sentence closest =
        SpellingSuggestion.closest(words, possible)
            .or(() -> SpellingSuggestion.closest(words, examples.keySet()))
            .or(() -> SpellingSuggestion.closestOfAll(words, possible))
            .map(examples::get)
            .orElseThrow();
    problems.add(
        position,
        text,
        "a step that `drover test --steps` lists",
        SpellingSuggestion.didYouMean(
            kinds.contains(closest.kind()) ? closest.exampleWithText() : closest.line()));
  }

  /** Returns the step that checks what another step causes; empty if there is none. */
  Optional<String> findCheckFor(String text) {
    for (Sentence sentence : sentences) {
      List<Argument<?>> arguments = sentence.expression().match(text);
      if (arguments != null) {
        List<YamlNode> written =
            arguments.stream()
                .map(argument -> Objects.requireNonNull(argument.getGroup().getValue()))
                .<YamlNode>map(value -> SentenceParameter.scalar(value, TextPosition.START))
                .toList();
        SentenceFiller filler = new SentenceFiller(written, null, TextPosition.START);
        return Optional.ofNullable(sentence.check()).map(filler::fill);
      }
    }
    return Optional.empty();
  }

  /** Returns a step as a feature or a scenario file contains it; empty if it is invalid. */
  public Optional<String> format(String text, boolean isForFeature) {
    try {
      return translate(text, TextPosition.START, null, new ProblemCollector(text))
          .map(step -> isForFeature ? step.kind().keyword() + " " + text : formatAsYaml(step));
    } catch (InputException invalid) {
      return Optional.empty();
    }
  }

  private static String formatAsYaml(Translation step) {
    String map = YamlNodes.toLine(step.meaning());
    // A setting is a key of the scenario, so it has no braces.
    return step.kind() == SentenceKind.SETTING ? map.substring(1, map.length() - 1) : map;
  }

  /** Returns whether a text is a known sentence. Its parameters may be invalid. */
  boolean isKnown(String text) {
    return sentences.stream().anyMatch(sentence -> sentence.expression().match(text) != null);
  }

  /** Returns whether a text differs from the example of a sentence only in names and typos. */
  boolean resemblesExample(String text) {
    List<String> examples =
        all().stream().map(sentence -> withoutNames(sentence.example())).toList();
    return SpellingSuggestion.closest(withoutNames(text), examples).isPresent();
  }

  private static String withoutNames(String text) {
    return SentenceParameter.QUOTED_NAME.matcher(text).replaceAll("\"\"");
  }

  /**
   * Translates a step.
   *
   * @param position the beginning of the text
   * @param attachedText the text below the sentence; null if there is none
   * @param problems receives mistakes in the parameters
   * @return empty if no sentence matches
   */
  Optional<Translation> translate(
      String text,
      TextPosition position,
      @Nullable YamlNode attachedText,
      ProblemCollector problems)
      throws InputException {
    for (Sentence sentence : sentences) {
      List<Argument<?>> arguments = sentence.expression().match(text);
      if (arguments != null) {
        if (sentence.takesText() != (attachedText != null)) {
          throw problems.stopWith(
              position,
              "`" + text + (attachedText == null ? "` without a text" : "` with a text"),
              attachedText == null
                  ? "a text below it, between lines with `\"\"\"`"
                  : "this step without a text below it");
        }
        List<YamlNode> parameters = new ArrayList<>();
        for (Argument<?> argument : arguments) {
          TextPosition start =
              SentenceParameter.moveRight(position, argument.getGroup().getStart());
          parameters.add(readParameter(argument, start, problems));
        }
        SentenceFiller filler = new SentenceFiller(parameters, attachedText, position);
        return Optional.of(
            new Translation(sentence.kind(), (YamlNode.Mapping) filler.fill(sentence.meaning())));
      }
    }
    return Optional.empty();
  }

  private YamlNode readParameter(
      Argument<?> argument, TextPosition position, ProblemCollector problems)
      throws InputException {
    String type = argument.getParameterType().getName();
    String written = Objects.requireNonNull(argument.getGroup().getValue());
    if (type.equals(SentenceParameter.EVENT.label())) {
      return readSentence(written, SentenceKind.EVENT, position, problems);
    }
    if (type.equals(SentenceParameter.EXPECTATION.label())) {
      return readSentence(written, SentenceKind.EXPECTATION, position, problems);
    }
    for (SentenceParameter parameter : SentenceParameter.values()) {
      if (parameter.label().equals(type)) {
        return parameter.read(written, position, problems);
      }
    }
    // Only a text in quotes differs from what is written.
    String value = type.equals("string") ? String.valueOf(argument.getValue()) : written;
    return SentenceParameter.scalar(value, position);
  }

  /** Reads a sentence that is part of another one. */
  private YamlNode readSentence(
      String text, SentenceKind kind, TextPosition position, ProblemCollector problems)
      throws InputException {
    Optional<Translation> translation =
        translate(text, position, null, problems).filter(found -> found.kind() == kind);
    if (translation.isEmpty()) {
      addUnknown(text, position, Set.of(kind), problems);
      return SentenceParameter.scalar(text, position);
    }
    return translation.get().meaning();
  }
}
