package dev.drover.format;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Reports that an input is invalid, with every problem found. The program then exits with exit code
 * 65.
 */
public final class InputException extends Exception {
  /**
   * Describes one mistake in an input, with its position.
   *
   * @param source the name of the input, as the user gave it
   * @param line the line, from 1; 0 if unknown
   * @param column the column, from 1; 0 if unknown
   * @param found the invalid text, or {@link Prose} that describes it
   * @param expected the valid alternatives, as the end of a sentence that begins with "expected"
   * @param suggestion the text after {@code hint:}; null if there is none
   */
  public record InputProblem(
      String source,
      int line,
      int column,
      CharSequence found,
      String expected,
      @Nullable String suggestion) {

    private static final int MAX_SHOWN_LENGTH = 1000;

    private static String shorten(String text) {
      return text.length() <= MAX_SHOWN_LENGTH ? text : text.substring(0, MAX_SHOWN_LENGTH) + "…";
    }

    private InputProblem at(String name, int newLine, int newColumn) {
      return new InputProblem(name, newLine, newColumn, found, expected, suggestion);
    }

    @Override
    public String toString() {
      String where;
      if (line == 0) {
        where = source;
      } else if (column == 0) {
        where = source + ":" + line;
      } else {
        where = source + ":" + line + ":" + column;
      }
      String shown = shorten(found.toString());
      // A description that quotes words itself needs no further quotes.
      String quotedFound =
          found instanceof Prose || shown.contains("`") ? shown : "`" + shown + "`";
      String text =
          PrintableText.inLine(where + ": found " + quotedFound)
              + PrintableText.of(", expected " + expected)
              + MisleadingCharacters.describe(found.toString())
                  .map(character -> System.lineSeparator() + "hint: the text contains " + character)
                  .orElse("");
      return suggestion == null
          ? text
          : text + System.lineSeparator() + "hint: " + PrintableText.of(shorten(suggestion));
    }
  }

  private static final long serialVersionUID = 1L;

  @SuppressWarnings("serial") // never serialized
  private final List<InputProblem> problems;

  public InputException(List<InputProblem> problems) {
    super(
        sortByPosition(problems).stream()
            .map(InputProblem::toString)
            .collect(Collectors.joining(System.lineSeparator())));
    this.problems = sortByPosition(problems);
  }

  /** Returns problems in the order of their file. */
  public static List<InputProblem> sortByPosition(Collection<InputProblem> problems) {
    return problems.stream()
        .sorted(Comparator.comparingInt(InputProblem::line).thenComparingInt(InputProblem::column))
        .toList();
  }

  /** Reports a problem that has no line. The parameters are those of {@link InputProblem}. */
  public InputException(
      String source, CharSequence found, String expected, @Nullable String suggestion) {
    this(new InputProblem(source, 0, 0, found, expected, suggestion));
  }

  public InputException(String source, CharSequence found, String expected) {
    this(source, found, expected, null);
  }

  public InputException(InputProblem problem) {
    this(List.of(problem));
  }

  /** Returns at least one problem, ordered by position. */
  public List<InputProblem> problems() {
    return problems;
  }

  /** Returns the problems without lines and columns, for a text that nobody can open. */
  public InputException withoutPositions() {
    return new InputException(problems.stream().map(each -> each.at(each.source, 0, 0)).toList());
  }

  /** Returns the problems under another name, for a text that is no file. */
  public InputException withSource(String name) {
    return new InputException(problems.stream().map(each -> each.at(name, 0, 0)).toList());
  }

  /** Returns the problems with other names for their inputs. */
  public InputException withSources(UnaryOperator<String> rename) {
    return new InputException(
        problems.stream()
            .map(each -> each.at(rename.apply(each.source), each.line, each.column))
            .toList());
  }
}
