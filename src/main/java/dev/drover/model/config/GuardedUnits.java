package dev.drover.model.config;

import dev.drover.model.AgentId;
import dev.drover.model.fact.ValueParser;
import java.util.SortedMap;
import java.util.TreeMap;

/** Finds the units that only Drover may start. */
public final class GuardedUnits {
  /** The resource option that asks for this. */
  public static final String OPTION = "x-drover-refuse-foreign-starts";

  private GuardedUnits() {}

  /**
   * Returns their agents by the names of their resources. There are none during a migration, when
   * Pacemaker must be able to start them.
   */
  public static SortedMap<String, AgentId> of(Configuration configuration) {
    SortedMap<String, AgentId> units = new TreeMap<>();
    if (MigrationPhase.of(configuration) != MigrationPhase.STARTED) {
      String byDefault =
          SettingSet.combine(configuration.resourceDefaults()).getOrDefault(OPTION, "false");
      configuration.resources().forEach(resource -> add(resource, byDefault, units));
    }
    return units;
  }

  private static void add(
      ResourceConfig resource, String inherited, SortedMap<String, AgentId> units) {
    String value = SettingSet.combine(resource.meta()).getOrDefault(OPTION, inherited);
    AgentId agent = resource.agent();
    if (agent != null && agent.mayBeUnit() && ValueParser.isTrue(value)) {
      units.put(resource.id(), agent);
    }
    resource.members().forEach(member -> add(member, value, units));
  }
}
