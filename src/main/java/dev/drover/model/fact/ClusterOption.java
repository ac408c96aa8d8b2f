package dev.drover.model.fact;

import dev.drover.model.CompoundDuration;
import dev.drover.model.DurationParser;
import dev.drover.model.Score;
import dev.drover.model.contract.InputFact;
import dev.drover.model.contract.Stage;

/**
 * The value of a cluster option that is in force: the configured one, or the default.
 *
 * @param name the option's name
 * @param value its value in lower case; for a built-in boolean option, always {@code true} or
 *     {@code false}
 */
@InputFact(from = Stage.ASSESS)
public record ClusterOption(String name, String value) {
  /** The value as a duration in milliseconds; 0 if it is not a duration. */
  public long millis() {
    return DurationParser.parseMillisOrZero(
        name.startsWith("x-") ? CompoundDuration.simplify(value) : value);
  }

  /**
   * The value as a number with its fraction, such as 99.5. If it is not a number, no comparison
   * with it is true.
   */
  public double decimal() {
    return ValueParser.parseDecimal(value);
  }

  /** The whole part of the value, limited to ±1 000 000; 0 if it is not a number. */
  public int count() {
    return score().value();
  }

  /** Whether the value is a negative duration. */
  public boolean isBelowZero() {
    return value.matches("-0*[1-9].*");
  }

  /** The value as a score; 0 if it is not a score. */
  public Score score() {
    return Score.parse(value, Score.ZERO);
  }
}
