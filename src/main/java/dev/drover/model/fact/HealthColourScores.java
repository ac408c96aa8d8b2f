package dev.drover.model.fact;

import dev.drover.model.Score;
import dev.drover.model.contract.InternalFact;
import dev.drover.model.contract.Stage;
import java.util.Locale;

/**
 * The scores of the health values red, yellow and green.
 *
 * @param red the score of red
 * @param yellow the score of yellow
 * @param green the score of green
 */
@InternalFact(from = Stage.ASSESS)
public record HealthColourScores(Score red, Score yellow, Score green) {
  /** Whether the value of a health attribute is a colour or a number. */
  public boolean isHealthValue(String report) {
    return Score.parse(report).isPresent();
  }

  /** The score of a value; 0 if it is neither a colour nor a number. */
  public Score score(String report) {
    return switch (report.strip().toLowerCase(Locale.ROOT)) {
      case "red" -> red;
      case "yellow" -> yellow;
      case "green" -> green;
      default -> Score.parse(report, Score.ZERO);
    };
  }

  /** Whether the value is red, or a number that is not above the score of red. */
  public boolean isRed(String report) {
    return report.strip().equalsIgnoreCase("red") || isNumberUpTo(report, red);
  }

  /**
   * Whether the value is yellow, or a number that is not above the score of yellow. Numbers only
   * count if the scores of yellow and green differ.
   */
  public boolean isYellow(String report) {
    return report.strip().equalsIgnoreCase("yellow")
        || (!yellow.equals(green) && isNumberUpTo(report, yellow));
  }

  private boolean isNumberUpTo(String report, Score limit) {
    return isHealthValue(report)
        && !report.strip().equalsIgnoreCase("yellow")
        && !report.strip().equalsIgnoreCase("green")
        && score(report).compareTo(limit) <= 0;
  }
}
