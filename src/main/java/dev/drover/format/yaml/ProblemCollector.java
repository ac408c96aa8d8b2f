package dev.drover.format.yaml;

import dev.drover.format.InputException;
import dev.drover.format.InputException.InputProblem;
import dev.drover.format.Prose;
import dev.drover.format.SpellingSuggestion;
import dev.drover.format.yaml.YamlNode.TextPosition;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Collects the problems of a file, so that the user sees all of them at once. */
public final class ProblemCollector {
  /** Further problems are dropped. */
  private static final int LIMIT = 30;

  private final String source;
  private final boolean isStored;
  private final Predicate<InputProblem> isIgnored;
  private final List<InputProblem> problems = new ArrayList<>();
  private final List<InputProblem> warnings = new ArrayList<>();
  private final List<InputProblem> ignoredKeys = new ArrayList<>();

  public ProblemCollector(String source) {
    this(source, false, problem -> false);
  }

  private ProblemCollector(String source, boolean isStored, Predicate<InputProblem> isIgnored) {
    this.isIgnored = isIgnored;
    this.source = source;
    this.isStored = isStored;
  }

  /**
   * Creates a collector for a text that a cluster has stored. What the first release accepted is
   * only a warning, because the cluster must be able to open its configuration.
   */
  public static ProblemCollector forStoredText(String source) {
    return new ProblemCollector(source, true, problem -> false);
  }

  /** Creates a collector for a stored text, which drops some problems. */
  static ProblemCollector ignoring(String source, Predicate<InputProblem> isIgnored) {
    return new ProblemCollector(source, true, isIgnored);
  }

  public void add(
      TextPosition position, CharSequence found, String expected, @Nullable String suggestion) {
    InputProblem problem =
        new InputProblem(source, position.line(), position.column(), found, expected, suggestion);
    if (!isIgnored.test(problem) && problems.size() < LIMIT) {
      problems.add(problem);
    }
  }

  /** Adds a problem without a suggestion. */
  public void add(TextPosition position, CharSequence found, String expected) {
    add(position, found, expected, null);
  }

  /** Adds a problem that the first release accepted. In a stored text, it is only a warning. */
  void addUnlessStored(
      TextPosition position, CharSequence found, String expected, @Nullable String suggestion) {
    if (!isStored) {
      add(position, found, expected, suggestion);
    } else if (warnings.size() < LIMIT) {
      warnings.add(
          new InputProblem(
              source, position.line(), position.column(), found, expected, suggestion));
    }
  }

  /** Notes a key that has no effect. Releases have accepted it, so it is never an error. */
  void addIgnoredKey(TextPosition position, String key, String expected, String suggestion) {
    if (ignoredKeys.size() < LIMIT) {
      ignoredKeys.add(
          new InputProblem(source, position.line(), position.column(), key, expected, suggestion));
    }
  }

  public void add(YamlNode node, String expected) {
    add(node.position(), node.displayText(), expected, null);
  }

  /** Adds a problem for a word that is not among the known ones. */
  public void addUnknownWord(
      TextPosition position, String word, String expected, Collection<String> known) {
    add(position, word, expected, SpellingSuggestion.hint(word, known));
  }

  /**
   * Adds the problem that a map has none of the keys that tell its kind.
   *
   * @param what such as {@code a constraint}
   */
  public void addUnknownKind(
      TextPosition position, Collection<String> keys, String what, List<String> kinds) {
    String expected = what + " with one of " + String.join(", ", kinds);
    if (keys.isEmpty()) {
      add(position, Prose.NOTHING, expected);
    } else {
      addUnknownWord(position, keys.iterator().next(), expected, kinds);
    }
  }

  /** Adds a last problem, and returns an exception with all of them. */
  public InputException stopWith(TextPosition position, CharSequence found, String expected) {
    return stopWith(position, found, expected, null);
  }

  /** Adds a last problem with a possible correction, and returns an exception with all of them. */
  InputException stopWith(
      TextPosition position, CharSequence found, String expected, @Nullable String suggestion) {
    problems.add(
        new InputProblem(source, position.line(), position.column(), found, expected, suggestion));
    return new InputException(problems);
  }

  public List<InputProblem> problems() {
    return List.copyOf(problems);
  }

  /** Returns what a stored text contains although a new one must not. */
  List<InputProblem> warnings() {
    return List.copyOf(warnings);
  }

  List<InputProblem> ignoredKeys() {
    return List.copyOf(ignoredKeys);
  }

  public void throwIfAny() throws InputException {
    if (!problems.isEmpty()) {
      throw new InputException(problems);
    }
  }
}
