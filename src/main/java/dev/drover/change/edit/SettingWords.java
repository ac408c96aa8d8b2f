package dev.drover.change.edit;

import dev.drover.format.OptionCatalogue;
import dev.drover.format.OptionDefinition.OptionScope;
import dev.drover.model.Role;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Reads settings from words such as {@code name=value}. */
public final class SettingWords {
  private SettingWords() {}

  /** Returns values by name. A value may be empty. */
  public static Map<String, String> parse(List<String> words) {
    Map<String, String> settings = new LinkedHashMap<>();
    for (String word : words) {
      int separator = word.indexOf('=');
      if (separator < 1) {
        throw new InvalidWordsException(word, "a setting such as `name=value`");
      }
      put(settings, word.substring(0, separator), word.substring(separator + 1));
    }
    return settings;
  }

  /** Adds a setting, which must not have another value already. */
  static void put(Map<String, String> settings, String name, String value) {
    String former = settings.put(name, value);
    if (former != null && !former.equals(value)) {
      throw new InvalidWordsException(name + "=", "only one value for `" + name + "`");
    }
  }

  /** Like {@link #parse}, but replaces former names of options and roles by current ones. */
  public static Map<String, String> parseOptions(List<String> words, OptionScope... scopes) {
    Map<String, String> settings = new LinkedHashMap<>();
    parse(words)
        .forEach((name, value) ->
            put(
                settings,
                OptionCatalogue.currentName(name, scopes),
                name.endsWith("role") ? role(value) : value));
    return settings;
  }

  /** Like {@link #parse}, for capacities. */
  public static Map<String, String> parseUtilization(List<String> words) {
    Map<String, String> settings = parse(words);
    settings.forEach((name, value) -> {
      if (!value.matches("(-?\\d+)?")) {
        throw new InvalidWordsException(name + "=" + value, "an integer as its value");
      }
    });
    return settings;
  }

  /** Returns the current name of a role; the same text if it is none. */
  static String role(String text) {
    return Role.parse(text).map(Role::label).orElse(text);
  }
}
