package dev.drover.cli.configuration.edit;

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
      settings.put(word.substring(0, separator), word.substring(separator + 1));
    }
    return settings;
  }

  /** Like {@link #parse}, but replaces former names of options and roles by current ones. */
  public static Map<String, String> parseOptions(List<String> words, OptionScope... scopes) {
    Map<String, String> settings = new LinkedHashMap<>();
    parse(words)
        .forEach(
            (name, value) ->
                settings.put(
                    OptionCatalogue.currentName(name, scopes),
                    name.endsWith("role") ? role(value) : value));
    return settings;
  }

  /** Returns the current name of a role; the same text if it is none. */
  static String role(String text) {
    return Role.parse(text).map(Role::label).orElse(text);
  }
}
