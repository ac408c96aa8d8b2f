package dev.drover.change;

import dev.drover.format.SpellingSuggestion;
import dev.drover.model.config.Configuration;
import dev.drover.model.config.ResourceConfig;
import java.util.List;
import java.util.Set;

/**
 * Points out the names in {@code --may-stop} that no resource has. They reject nothing, because a
 * pipeline may repeat its command after the service has gone.
 */
final class UnknownExemptions {
  private UnknownExemptions() {}

  static List<String> describe(Set<String> mayStop, Configuration present) {
    List<String> known = present.allResources().map(ResourceConfig::id).toList();
    return mayStop.stream()
        .filter(name -> !known.contains(name))
        .sorted()
        .map(name -> describe(name, known))
        .toList();
  }

  private static String describe(String name, List<String> known) {
    String text = "`--may-stop` names `%s`, which is no resource of the cluster".formatted(name);
    String suggestion = SpellingSuggestion.hint(name, known);
    return suggestion == null ? text : text + "; " + suggestion;
  }
}
