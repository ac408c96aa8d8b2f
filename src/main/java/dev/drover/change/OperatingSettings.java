package dev.drover.change;

import dev.drover.model.config.Configuration;
import dev.drover.model.config.ConfigurationSettings;
import dev.drover.model.config.FileDefaults;
import dev.drover.model.config.SettingSet;
import java.util.Set;

/**
 * The settings that the role {@code operate} may change: the options that stop and start resources,
 * and node attributes that do not affect fencing.
 */
public final class OperatingSettings {
  /** None of them can make a resource active twice. */
  private static final Set<String> STATE_OPTIONS =
      Set.of("target-role", "is-managed", "maintenance");

  /** Node attributes by which a node is fenced, or is not fenced when it is lost. */
  private static final Set<String> FENCING_ATTRIBUTES = Set.of("terminate", "shutdown");

  private OperatingSettings() {}

  /** Returns whether a node attribute could fence a node, or keep it from being fenced. */
  public static boolean isAboutFencing(String attribute) {
    return attribute.startsWith("#") || FENCING_ATTRIBUTES.contains(attribute);
  }

  /** Returns whether an option says if a resource runs, and if the cluster cares for it. */
  public static boolean isStateOption(String name) {
    return STATE_OPTIONS.contains(name);
  }

  /** Returns whether two configurations differ in nothing but these settings. */
  public static boolean isOnlyDifference(Configuration before, Configuration after) {
    return otherSettings(before).equals(otherSettings(after));
  }

  private static Configuration otherSettings(Configuration configuration) {
    return ConfigurationSettings.replaceSets(
        configuration.storedWith(FileDefaults.ALWAYS),
        (section, owner, sets) ->
            switch (section) {
              case NODE_ATTRIBUTES -> SettingSet.without(sets, name -> !isAboutFencing(name));
              case RESOURCE_OPTIONS -> SettingSet.without(sets, OperatingSettings::isStateOption);
              default -> sets;
            });
  }
}
