package dev.drover.rules.source;

import dev.drover.format.Prose;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Reports that rules cannot be used, with every problem found. It is unchecked, because every use
 * of rules can throw it.
 */
public final class InvalidRulesException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final transient List<RuleProblem> problems;

  public InvalidRulesException(List<RuleProblem> problems) {
    super(
        problems.stream()
            .map(RuleProblem::toString)
            .collect(Collectors.joining(System.lineSeparator())));
    this.problems = List.copyOf(problems);
  }

  public InvalidRulesException(RuleProblem problem) {
    this(List.of(problem));
  }

  public static void throwIfAny(List<RuleProblem> problems) {
    if (!problems.isEmpty()) {
      throw new InvalidRulesException(problems);
    }
  }

  /** Returns the problems; there is at least one. */
  public List<RuleProblem> problems() {
    return problems;
  }

  /**
   * Describes one mistake in the rules.
   *
   * @param file the rule file or directory, as the user wrote it
   * @param line the line, from 1; 0 if it is unknown
   * @param column the column, from 1; 0 if it is unknown
   * @param rule the name of the rule; null if the mistake is in none
   * @param found the wrong text, or {@link Prose} that describes it
   * @param expected the right text, or a description of it that completes "expected …"
   * @param suggestion the text after {@code hint:}; null if there is none
   */
  public record RuleProblem(
      String file,
      int line,
      int column,
      @Nullable String rule,
      CharSequence found,
      String expected,
      @Nullable String suggestion) {
    /** Sorts problems by their position in the files. */
    public static final Comparator<RuleProblem> BY_POSITION =
        Comparator.comparing(RuleProblem::file)
            .thenComparing(RuleProblem::line)
            .thenComparing(RuleProblem::column)
            .thenComparing(problem -> problem.found.toString());

    public static RuleProblem of(
        String file, CharSequence found, String expected, @Nullable String suggestion) {
      return new RuleProblem(file, 0, 0, null, found, expected, suggestion);
    }

    public boolean hasPositionOf(RuleProblem other) {
      return file.equals(other.file) && line == other.line && column == other.column;
    }

    @Override
    public String toString() {
      StringBuilder text = new StringBuilder(file);
      if (line > 0) {
        text.append(':').append(line);
      }
      if (line > 0 && column > 0) {
        text.append(':').append(column);
      }
      return text + ": " + describe();
    }

    /** Describes the mistake without its position. */
    public String describe() {
      StringBuilder text = new StringBuilder("found ");
      text.append(found instanceof Prose ? found : "`" + found + "`");
      text.append(", expected ").append(expected);
      if (rule != null) {
        text.append(" in rule `").append(rule).append('`');
      }
      if (suggestion != null) {
        text.append(System.lineSeparator()).append("hint: ").append(suggestion);
      }
      return text.toString();
    }
  }
}
