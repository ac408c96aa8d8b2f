package dev.drover.model.guard;

import dev.drover.model.AgentId;
import dev.drover.model.config.Configuration;
import dev.drover.model.config.ResourceConfig;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Names the units of resources without a guard in a request for guards. A node guards the job of a
 * timer unless that is a resource of its own, and only the node knows which unit the job is.
 */
public final class UnguardedUnits {
  /** Release 0.7.0 takes it for a standard that has no units. */
  private static final String PREFIX = "UNGUARDED:";

  private UnguardedUnits() {}

  /**
   * Returns the entry of each unit by the name of its resource, which that of a guard replaces.
   * Without a timer, there are none.
   */
  public static Map<String, String> format(Configuration configuration) {
    Map<String, AgentId> agents = new TreeMap<>();
    for (ResourceConfig outermost : configuration.resources()) {
      for (ResourceConfig resource : outermost.selfAndDescendants().toList()) {
        AgentId agent = resource.agent();
        if (agent != null && agent.mayBeUnit()) {
          agents.put(resource.id(), agent);
        }
      }
    }
    Map<String, String> entries = new TreeMap<>();
    if (agents.values().stream().anyMatch(AgentId::isTimer)) {
      agents.forEach((resource, agent) -> entries.put(resource, PREFIX + agent));
    }
    return entries;
  }

  /** Reads an entry; empty if it is that of a {@link GuardedService}. */
  public static Optional<AgentId> parse(String entry) {
    return entry.startsWith(PREFIX)
        ? Optional.of(AgentId.parse(entry.substring(PREFIX.length())))
        : Optional.empty();
  }
}
