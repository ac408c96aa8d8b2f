package dev.drover.format;

import dev.drover.model.DurationFormat;
import dev.drover.model.DurationParser;
import dev.drover.model.Score;
import dev.drover.model.fact.ValueParser;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Defines an option: its name, type, default and meaning.
 *
 * @param scope the part of the configuration that the option belongs to
 * @param name the current name
 * @param type the form of its values
 * @param values the allowed values of a choice; empty for other types
 * @param defaultValue the value if none is configured; null if it depends on something else
 * @param formerNames earlier names that still work
 * @param meaning what it does, in full sentences
 * @param use where it has an effect
 */
public record OptionDefinition(
    OptionScope scope,
    String name,
    OptionType type,
    List<String> values,
    @Nullable String defaultValue,
    List<String> formerNames,
    String meaning,
    OptionUse use) {

  /** Returns whether a value is valid for this option in a cluster file. */
  public boolean accepts(String value) {
    return type == OptionType.CHOICE ? values.contains(value) : type.accepts(value);
  }

  /**
   * Returns a value in the form that cluster files of every release require. CIBs also allow other
   * forms, such as {@code 1 min}.
   *
   * @return empty if the value has no effect in any form
   */
  public Optional<String> normalize(String value) {
    String text = value.strip();
    if (text.isEmpty()) {
      return Optional.empty();
    }
    if (accepts(text)
        && (type != OptionType.BOOLEAN || text.equals(text.toLowerCase(Locale.ROOT)))) {
      return Optional.of(text);
    }
    return switch (type) {
      case BOOLEAN -> ValueParser.parseBoolean(text).map(Object::toString);
      case SCORE -> Score.parse(text).map(Object::toString);
      case DURATION, SIGNED_DURATION -> DurationParser.parse(text).map(DurationFormat::format);
      case CHOICE -> values.stream().filter(text::equalsIgnoreCase).findFirst();
      default -> Optional.empty();
    };
  }

  /** Describes valid values, as the end of a sentence that begins with "expected". */
  public String expectation() {
    return type == OptionType.CHOICE ? "one of " + String.join(", ", values) : type.expectation();
  }

  /** Lists what an option can belong to. */
  public enum OptionScope {
    CLUSTER,
    /** Meta options of every resource. */
    RESOURCE,
    /** Additional meta options of clones. */
    CLONE,
    /** Additional meta options of groups. */
    GROUP,
    OPERATION,
    /** Node attributes that the cluster evaluates. */
    NODE,
    /** Parameters of a fencing device that the cluster reads itself. */
    FENCE_DEVICE,
    /** Options of the programs that are called for events. */
    ALERT;

    /** Returns the name in the catalogue. */
    public String label() {
      return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
  }

  /** Lists the types of option values and checks their form. */
  public enum OptionType {
    /** Also in the spellings that YAML 1.1 allows. */
    BOOLEAN(
        "`true` or `false`",
        "true|false|on|off|yes|no|y|n|1|0"
            + "|True|False|On|Off|Yes|No|Y|N|TRUE|FALSE|ON|OFF|YES|NO"),
    INTEGER("an integer", "[+-]?\\d{1,9}"),
    SCORE(
        "a score: an integer, INFINITY or -INFINITY", "[+-]?(\\d{1,9}|INFINITY)|red|yellow|green"),
    DURATION(
        "a duration such as 30s, 5min or PT1H",
        "\\+?\\d{1,9}(ms|msec|us|usec|s|sec|m|min|h|hr)?|P(?=.)(\\d+[YMWD])*(T(\\d+[HMS])+)?"),
    /** A duration for which a negative number has a meaning of its own. */
    SIGNED_DURATION(
        DURATION.expectation, "-\\d{1,9}(ms|msec|us|usec|s|sec|m|min|h|hr)?|" + DURATION.regex()),
    PERCENTAGE("a percentage such as 80%", "\\d{1,3}%"),
    PORT("a port from 0 to 65535", "\\d{1,5}"),
    TEXT("text", "[\\s\\S]*"),
    VERSION("a version", ".+"),
    INSTANT("a time such as 2026-01-31T12:00:00Z", ".+"),
    CHOICE("one of the listed values", ".+");

    private final String expectation;
    private final Pattern pattern;

    OptionType(String expectation, String pattern) {
      this.expectation = expectation;
      this.pattern = Pattern.compile(pattern);
    }

    /** Returns the type with this name in the catalogue. */
    static OptionType ofLabel(String label) {
      return valueOf(label.toUpperCase(Locale.ROOT).replace('-', '_'));
    }

    public boolean isDuration() {
      return this == DURATION || this == SIGNED_DURATION;
    }

    /** Returns whether a value has the form of this type. */
    public boolean accepts(String value) {
      return pattern.matcher(value).matches()
          && (this != PORT || Integer.parseInt(value) <= 65_535);
    }

    /**
     * Returns whether the first release accepted an invalid value, so that a cluster may have
     * stored it.
     */
    public boolean wasAccepted(String value) {
      return this == DURATION && !accepts(value) && SIGNED_DURATION.accepts(value);
    }

    /**
     * Returns the form as a regular expression without anchors. Java and JSON Schema both
     * understand it.
     */
    public String regex() {
      return pattern.pattern();
    }

    /** Describes valid values, as the end of a sentence that begins with "expected". */
    public String expectation() {
      return expectation;
    }
  }
}
