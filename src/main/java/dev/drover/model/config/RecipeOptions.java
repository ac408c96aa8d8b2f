package dev.drover.model.config;

import java.util.List;
import java.util.Map;

/** Finds the options that have an effect only with one of the shipped policies. */
public final class RecipeOptions {
  /** The name of the policy that reads each option. */
  public static final Map<String, String> POLICIES =
      Map.of(
          "x-failover-interval", "one-failover-per-hour",
          "x-keep-reserve", "failover-reserve",
          "x-main", "independent-sidecars",
          "x-max-lag", "no-lagging-backup",
          "x-movable", "relieve-busy-node",
          "x-quarantine", "quarantine",
          "x-restart-after-promotion", "restart-after-promotion",
          "x-start-last", "start-last",
          "x-wait-after-fencing", "wait-after-fencing");

  private RecipeOptions() {}

  /** Returns those that a configuration sets, sorted by name. */
  public static List<String> in(Configuration configuration) {
    return ConfigurationSettings.list(configuration).stream()
        .filter(setting -> POLICIES.containsKey(setting.name()) && !setting.value().isEmpty())
        .map(ConfigurationSettings.Setting::name)
        .distinct()
        .sorted()
        .toList();
  }
}
