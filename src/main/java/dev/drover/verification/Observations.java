package dev.drover.verification;

import dev.drover.model.AgentId;
import dev.drover.model.config.Secrets;
import java.util.List;
import java.util.function.BiPredicate;

/**
 * Holds what agents, nodes and site files tell about a cluster.
 *
 * @param facts the facts for the checks
 * @param unchecked a line for each thing that could not be found out
 * @param isPrivate whether an agent declares a parameter as private
 */
public record Observations(
    List<Object> facts, List<String> unchecked, BiPredicate<AgentId, String> isPrivate) {
  /** Nothing is known but the cluster state. */
  public static final Observations NONE =
      new Observations(List.of(), List.of("agents and units"), Secrets.WITHOUT_METADATA);
}
