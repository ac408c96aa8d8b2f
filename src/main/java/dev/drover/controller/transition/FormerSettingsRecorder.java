package dev.drover.controller.transition;

import dev.drover.model.config.Configuration;
import dev.drover.model.config.ImpliedResourceOptions;
import dev.drover.model.status.ClusterState;
import dev.drover.model.status.FormerSettings;
import dev.drover.model.status.NodeState;
import dev.drover.model.status.ResourceHistory;
import dev.drover.scheduler.facts.PrimitiveDefinition;
import dev.drover.scheduler.facts.PrimitiveSettings;
import dev.drover.state.StatusDraft;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;

/** Stores the {@link FormerSettings} of the primitives that a new configuration gives up. */
public final class FormerSettingsRecorder {
  private FormerSettingsRecorder() {}

  /**
   * Writes the settings to the histories of all nodes, because a service may still move before the
   * configuration is committed.
   */
  public static ClusterState record(ClusterState state, Configuration next, Instant now) {
    Map<String, FormerSettings> outgoing = findOutgoing(state, next, now);
    if (outgoing.isEmpty()) {
      return state;
    }
    StatusDraft status = new StatusDraft(state);
    for (NodeState node : state.status().nodes()) {
      for (ResourceHistory history : node.history()) {
        FormerSettings settings = outgoing.get(history.primitive());
        if (settings != null && !node.name().isEmpty() && !awaitsStopOfOtherAgent(history, state)) {
          status.node(node.name(), node.remote()).setFormerSettings(history.resource(), settings);
        }
      }
    }
    return status.toState();
  }

  /** Whether a history belongs to an even earlier definition, whose settings it must keep. */
  private static boolean awaitsStopOfOtherAgent(ResourceHistory history, ClusterState state) {
    return FormerSettings.of(history).areKnown()
        && state
            .configuration()
            .findResource(history.primitive())
            .filter(configured -> !Objects.equals(configured.agent(), history.agent()))
            .isPresent();
  }

  private static Map<String, FormerSettings> findOutgoing(
      ClusterState state, Configuration next, Instant now) {
    Map<String, PrimitiveDefinition> successors = new HashMap<>();
    PrimitiveSettings.withImplied(new ClusterState(next, state.status()), now)
        .primitives()
        .forEach(primitive -> successors.put(primitive.name(), primitive));
    PrimitiveSettings present = PrimitiveSettings.withImplied(state, now);
    Map<String, FormerSettings> outgoing = new HashMap<>();
    for (PrimitiveDefinition primitive : present.primitives()) {
      PrimitiveDefinition successor = successors.get(primitive.name());
      if (successor == null || !keepsInstances(primitive, successor)) {
        outgoing.put(primitive.name(), present.stopSettingsOf(primitive));
      }
    }
    return outgoing;
  }

  /** Instances of a unique clone have numbers, so other instances cannot be taken for them. */
  private static boolean keepsInstances(PrimitiveDefinition before, PrimitiveDefinition after) {
    return before.agent().equals(after.agent())
        && before.isInClone() == after.isInClone()
        && ImpliedResourceOptions.haveSameUniqueness(before.options(), after.options());
  }
}
