package dev.drover.model.config;

import java.util.List;
import java.util.Map;

/** Creates configurations for tests that need only some of their parts. */
public final class Configurations {
  private Configurations() {}

  /** Creates a configuration without constraints, defaults, fencing levels and tags. */
  public static Configuration of(
      List<SettingSet> options, List<NodeConfig> nodes, List<ResourceConfig> resources) {
    return new Configuration(
        options, nodes, resources, List.of(), List.of(), List.of(), List.of(), List.of(), List.of(),
        List.of(), Map.of(), List.of(), null);
  }
}
