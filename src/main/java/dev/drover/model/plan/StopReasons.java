package dev.drover.model.plan;

import dev.drover.model.Role;
import dev.drover.model.plan.PlannedChange.ResourceChange;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Gives operators the reason for the stop of a disabled resource. A decision has {@link #NO_NODE}
 * instead, which scenarios and the reports in Pacemaker's format must keep.
 */
public final class StopReasons {
  /** The reason in a decision for the stop of any resource that is not placed on a node. */
  public static final String NO_NODE = "node availability";

  private static final String DISABLED = "being disabled";

  private final Set<String> disabled;

  public StopReasons(ClusterAssessment assessment) {
    disabled =
        assessment
            .primitives()
            .filter(primitive -> !primitive.removed() && primitive.targetRole() == Role.STOPPED)
            .map(ResourceAssessment::id)
            .collect(Collectors.toSet());
  }

  /** Returns the reason to show for an action; null if there is none. */
  public @Nullable String reasonFor(Action action) {
    return isStopOfDisabled(action.resource(), action.reason()) ? DISABLED : action.reason();
  }

  /** Returns a change with the reason to show. */
  public PlannedChange explain(PlannedChange change) {
    if (change instanceof ResourceChange stop && isStopOfDisabled(stop.resource(), stop.reason())) {
      return new ResourceChange(
          stop.kind(),
          stop.resource(),
          stop.role(),
          stop.nextRole(),
          stop.from(),
          stop.to(),
          stop.blocked(),
          DISABLED);
    }
    return change;
  }

  private boolean isStopOfDisabled(@Nullable String resource, @Nullable String reason) {
    return resource != null && NO_NODE.equals(reason) && disabled.contains(resource);
  }
}
