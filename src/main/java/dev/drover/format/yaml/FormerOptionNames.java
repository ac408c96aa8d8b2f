package dev.drover.format.yaml;

import dev.drover.format.OptionCatalogue;
import dev.drover.format.OptionDefinition;
import dev.drover.format.OptionDefinition.OptionScope;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Handles the former names of cluster options in a cluster file, such as {@code stonith-enabled}.
 */
public final class FormerOptionNames {
  private FormerOptionNames() {}

  /** Returns the option that had a name, if cluster options are among the scopes. */
  static Optional<OptionDefinition> find(String name, OptionScope... scopes) {
    return List.of(scopes).contains(OptionScope.CLUSTER)
        ? OptionCatalogue.load().findByFormerName(name, OptionScope.CLUSTER)
        : Optional.empty();
  }

  /** Returns changes of cluster options that also remove these options under their former names. */
  public static Map<String, String> withRemovals(Map<String, String> changes) {
    Map<String, String> all = new LinkedHashMap<>(changes);
    changes.keySet().stream()
        .flatMap(name -> OptionCatalogue.load().find(name, OptionScope.CLUSTER).stream())
        .flatMap(option -> option.formerNames().stream())
        .forEach(former -> all.put(former, ""));
    return all;
  }
}
