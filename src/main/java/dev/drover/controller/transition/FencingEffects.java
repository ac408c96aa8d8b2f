package dev.drover.controller.transition;

import dev.drover.model.plan.Action;
import dev.drover.model.status.NodeFlag;
import dev.drover.state.NodeDraft;
import dev.drover.state.StatusDraft;
import java.time.Instant;
import java.util.Map;

/** Records in the cluster status that a node was fenced or unfenced. */
public final class FencingEffects {

  private FencingEffects() {}

  /**
   * Whether the action switches a node on again, which does not make it safe to start resources
   * elsewhere.
   */
  public static boolean isUnfencing(Action action) {
    return "on".equals(action.parameters().get("stonith_action"));
  }

  /**
   * Records a successful fencing action. A fenced node is down and has lost its history. An
   * unfenced node stores the digests of its devices' parameters.
   */
  public static void record(StatusDraft status, Action action, boolean remote, Instant now) {
    String name = action.node();
    if (name == null) {
      return;
    }
    NodeDraft node = status.node(name, remote);
    if (isUnfencing(action)) {
      Map<String, String> attributes = node.attributes();
      attributes.put("#node-unfenced", Long.toString(now.getEpochSecond()));
      attributes.put("#digests-all", action.parameters().getOrDefault("digests-all", ""));
      attributes.put("#digests-secure", action.parameters().getOrDefault("digests-secure", ""));
      return;
    }
    markDown(node);
    if (remote) {
      node.set(NodeFlag.FENCED, true);
    }
  }

  /** Records that a node is down, and removes its history. */
  public static void markDown(NodeDraft node) {
    node.markOffline();
    node.clear();
    node.set(NodeFlag.FENCING_REQUESTED, null);
  }
}
