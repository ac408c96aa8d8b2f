package dev.drover.model.fact;

import dev.drover.model.CompoundDuration;
import dev.drover.model.DurationParser;
import dev.drover.model.IsoDateParser;
import dev.drover.model.Role;
import dev.drover.model.Score;
import java.time.OffsetDateTime;
import java.util.Locale;
import java.util.Map;

/** A fact with options, which rules read by name. */
public interface HasOptions {
  /** The options in force by name, with defaults applied. */
  Map<String, String> options();

  /** The value of an option; empty if it is not set. */
  default String option(String name) {
    return options().getOrDefault(name, "");
  }

  /**
   * Whether the option is set, directly, by inheritance or by configured defaults. Drover's
   * built-in defaults do not count.
   */
  default boolean has(String name) {
    return !option(name).isEmpty();
  }

  /** The value of an option as a score; 0 if it is not set or is not a score. */
  default Score score(String name) {
    return Score.parse(option(name), Score.ZERO);
  }

  /**
   * The value of an option as a whole number, limited to ±1 000 000; the fallback if it is not set
   * or is not a number.
   */
  default int count(String name, int fallback) {
    return Score.parse(option(name)).map(Score::value).orElse(fallback);
  }

  /**
   * The value of an option as a number with its fraction. If it is not set or is not a number, no
   * comparison with it is true.
   */
  default double decimal(String name) {
    return ValueParser.parseDecimal(option(name));
  }

  /** The value of an option as a role; {@link Role#UNKNOWN} if it is not set or is not a role. */
  default Role role(String name) {
    return Role.parse(option(name)).orElse(Role.UNKNOWN);
  }

  /**
   * The value of an option as a duration in milliseconds; 0 if it is not set or is not a duration.
   */
  default long millis(String name) {
    // A reader cannot simplify an option of the user's own, which need not be a duration.
    String value = option(name);
    return DurationParser.parseMillisOrZero(
        name.startsWith("x-") ? CompoundDuration.simplify(value) : value);
  }

  /**
   * The ISO 8601 date in an option, as seconds since 1970; −1 if the option is not set or is not a
   * date.
   */
  default long seconds(String name) {
    return IsoDateParser.tryParse(option(name)).map(OffsetDateTime::toEpochSecond).orElse(-1L);
  }

  /** Whether the option is set to any spelling of "true". */
  default boolean isOn(String name) {
    return ValueParser.isTrue(option(name));
  }

  /** Whether the option is set to any spelling of "false". */
  default boolean isOff(String name) {
    return ValueParser.isFalse(option(name));
  }

  /**
   * Whether the option's value, converted to lower case, equals the given word.
   *
   * @param word the value in lower case
   */
  default boolean hasValue(String name, String word) {
    return option(name).toLowerCase(Locale.ROOT).equals(word);
  }
}
