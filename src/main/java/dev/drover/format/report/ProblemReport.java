package dev.drover.format.report;

import dev.drover.format.ShellCommand;
import dev.drover.model.fact.ClusterProblem;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Writes what is wrong with a cluster, with the commands that fix it. */
public final class ProblemReport {
  /** The report for a cluster without problems. */
  public static final String NOTHING = "Nothing is wrong.";

  private static final int MAX_WIDTH = 80;
  private static final String BULLET = "  * ";
  private static final String INDENT = "    ";
  private static final String PROMPT = "    $ ";

  private ProblemReport() {}

  /**
   * Returns a paragraph for each problem. Its command has a line of its own, ready to be copied.
   */
  public static String of(List<ClusterProblem> problems) {
    if (problems.isEmpty()) {
      return NOTHING + "\n";
    }
    StringBuilder text = new StringBuilder();
    text.append(problems.size() == 1 ? "One problem:\n" : problems.size() + " problems:\n");
    for (ClusterProblem problem : problems) {
      text.append(paragraph(problem.sentence(), ShellCommand.of(problem.remedy())));
    }
    return text.toString();
  }

  static String paragraph(String sentence, @Nullable String command) {
    return wrap(sentence) + (command == null ? "" : PROMPT + command + "\n");
  }

  /** Breaks a sentence between words. A word that is too long gets a line of its own. */
  private static String wrap(String sentence) {
    StringBuilder text = new StringBuilder(BULLET);
    int column = BULLET.length();
    boolean isLineStart = true;
    for (String word : sentence.split("\\s+")) {
      if (!isLineStart && column + 1 + word.length() > MAX_WIDTH) {
        text.append('\n').append(INDENT);
        column = INDENT.length();
        isLineStart = true;
      }
      if (!isLineStart) {
        text.append(' ');
        column++;
      }
      text.append(word);
      column += word.length();
      isLineStart = false;
    }
    return text.append('\n').toString();
  }
}
