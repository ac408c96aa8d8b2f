package dev.drover.daemon.leader;

import dev.drover.model.Role;
import dev.drover.model.plan.ClusterAssessment;
import dev.drover.model.plan.ResourceAssessment;
import dev.drover.model.status.Claim;
import dev.drover.model.status.ClusterState;
import dev.drover.model.status.NodeState;
import java.util.List;

/** Finds out where the primary of a primitive is, and whether people may operate it. */
public final class PrimaryManagement {
  private PrimaryManagement() {}

  /** Returns the nodes on which an instance is promoted, or may be. */
  public static List<String> findPrimaries(ClusterState state, String primitive) {
    return state.status().nodes().stream()
        .filter(node -> node.claims(primitive::equals).stream().anyMatch(Claim::isPromoted))
        .map(NodeState::name)
        .toList();
  }

  /**
   * Whether the primary is unmanaged or in a maintenance; without one, whether all instances are.
   */
  static boolean isUnmanaged(ClusterState state, ClusterAssessment assessment, String primitive) {
    if (state.status().nodes().stream().noneMatch(node -> node.isUnmanaged(primitive))) {
      return false;
    }
    List<ResourceAssessment> instances = assessment.primitivesNamed(primitive);
    List<ResourceAssessment> promoted =
        instances.stream().filter(each -> each.role() == Role.PROMOTED).toList();
    return promoted.isEmpty()
        ? !instances.isEmpty() && instances.stream().noneMatch(ResourceAssessment::managed)
        : promoted.stream().anyMatch(each -> !each.managed());
  }
}
