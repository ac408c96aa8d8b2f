package dev.drover.format.configuration;

import dev.drover.format.OptionCatalogue;
import dev.drover.format.OptionDefinition;
import dev.drover.format.OptionDefinition.OptionScope;
import dev.drover.format.OptionDefinition.OptionType;
import dev.drover.format.SpellingSuggestion;
import dev.drover.model.Score;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Describes a mistake in the name or the value of an option.
 *
 * @param expected the valid alternatives, as the end of a sentence that begins with "expected"
 * @param suggestion the text after {@code hint:}; null if there is none
 */
public record OptionMistake(String found, String expected, @Nullable String suggestion) {
  /** A duration such as {@code 1h30m}, of which only the hour counts. */
  private static final Pattern SEVERAL_UNITS = Pattern.compile("\\s*\\d+\\s*[a-zA-Z]+\\s*\\d.*");

  /** The settings for which a decision creates that many objects. */
  private static final Set<String> INSTANCE_COUNTS =
      Set.of("clone-max", "replicas", "promoted-max");

  private static final int MAX_INSTANCES = 10_000;

  /** Describes a setting that asks for more instances than a decision can handle. */
  public static Optional<OptionMistake> ofInstanceCount(String name, String value) {
    return INSTANCE_COUNTS.contains(name) && Score.parse(value, Score.ZERO).value() > MAX_INSTANCES
        ? Optional.of(new OptionMistake(value, "at most " + MAX_INSTANCES + " for " + name, null))
        : Optional.empty();
  }

  /** Describes a name that none of the scopes defines. */
  public static OptionMistake ofName(String name, OptionScope... scopes) {
    Optional<OptionDefinition> renamed = OptionCatalogue.load().findByFormerName(name, scopes);
    if (renamed.isPresent()) {
      return new OptionMistake(
          name, "a current option name", "use its current name, `" + renamed.get().name() + "`");
    }
    List<String> known =
        OptionCatalogue.load().inScopes(scopes).stream().map(OptionDefinition::name).toList();
    return new OptionMistake(
        name,
        "the name of an option (" + scopes[0].label() + ")",
        SpellingSuggestion.hint(name, known));
  }

  /** Describes a value that an option does not accept. */
  public static OptionMistake ofValue(OptionDefinition option, String value) {
    String expected = option.expectation() + " for " + option.name();
    if (option.type().isDuration() && DurationLimit.isExceededBy(value)) {
      return new OptionMistake(value, DurationLimit.addTo(expected, value), null);
    }
    Optional<String> normalized =
        isOnlyBegun(option, value) ? Optional.empty() : option.normalize(value);
    return new OptionMistake(
        value,
        expected,
        normalized.isPresent()
            ? SpellingSuggestion.didYouMean(normalized.get())
            : SpellingSuggestion.hint(value, option.values()));
  }

  /**
   * Returns whether a value in a CIB has no effect, or another one than it seems, because only its
   * beginning is read.
   */
  public static boolean isIneffective(OptionDefinition option, String value) {
    return option.normalize(value).isEmpty() || isOnlyBegun(option, value);
  }

  /** Returns whether a similar word is known. */
  public boolean hasSuggestion() {
    return suggestion != null;
  }

  private static boolean isOnlyBegun(OptionDefinition option, String value) {
    return option.type() == OptionType.DURATION && SEVERAL_UNITS.matcher(value).matches();
  }
}
