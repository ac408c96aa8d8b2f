package dev.drover.scheduler.facts;

import dev.drover.model.AgentId;
import dev.drover.model.config.ResourceConfig.OperationConfig;
import dev.drover.model.config.SettingSet;
import dev.drover.model.status.FormerSettings;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Describes a configured or removed primitive with its options resolved.
 *
 * @param number the position among all primitives of the decision, from 0
 * @param name the name without an instance number
 * @param options the meta options, including inherited ones and defaults
 * @param parameters its own parameters, then those of the groups and clones that contain it, from
 *     inside to outside; the first value of a name counts
 * @param isInClone whether a clone contains it
 * @param isRemoved whether it is recorded in a history but no longer configured
 * @param formerSettings what a removed primitive has kept; unknown for a configured one
 */
public record PrimitiveDefinition(
    int number,
    String name,
    AgentId agent,
    Map<String, String> options,
    List<List<SettingSet>> parameters,
    List<SettingSet> utilization,
    List<OperationConfig> operations,
    boolean isInClone,
    boolean isRemoved,
    FormerSettings formerSettings) {
  public boolean isRemoteConnection() {
    return agent.isRemoteConnection();
  }

  static boolean isRemoteConnection(@Nullable AgentId agent) {
    return agent != null && agent.isRemoteConnection();
  }
}
