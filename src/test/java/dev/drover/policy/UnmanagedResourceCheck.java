package dev.drover.policy;

import dev.drover.model.config.ResourceConfig;
import dev.drover.model.config.SettingSet;
import dev.drover.model.plan.Action;
import dev.drover.model.plan.Action.ExecutorKind;
import dev.drover.simulator.StepReport;
import dev.drover.simulator.cluster.PerformedAction;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Checks that the cluster only monitors unmanaged resources. */
final class UnmanagedResourceCheck {
  private static final Set<String> CHANGES =
      Set.of("start", "stop", "promote", "demote", "migrate_to", "migrate_from");

  private UnmanagedResourceCheck() {}

  /** Returns a sentence for each action that changed an unmanaged resource. */
  static List<String> findViolations(StepReport step) {
    Set<String> unmanagedNames = new HashSet<>();
    boolean all = hasOption(step.configuration().options(), "maintenance-mode", "true");
    for (ResourceConfig resource : step.configuration().resources()) {
      collect(resource, all, false, unmanagedNames);
    }
    List<String> violations = new ArrayList<>();
    for (PerformedAction done : step.performedActions()) {
      Action action = done.executed().action();
      String name = String.valueOf(action.resource()).replaceFirst(":\\d+$", "");
      if (action.kind() == ExecutorKind.RESOURCE
          && CHANGES.contains(action.task().text())
          && unmanagedNames.contains(name)) {
        violations.add(action.task() + " " + action.resource() + " although it is not managed");
      }
    }
    return violations;
  }

  /**
   * Adds the names of unmanaged resources. A resource's own options override those of its group or
   * clone.
   */
  private static void collect(
      ResourceConfig resource, boolean maintenance, boolean unmanaged, Set<String> unmanagedNames) {
    boolean kept =
        (maintenance || hasOption(resource.meta(), "maintenance", "true"))
            && !(hasOption(resource.meta(), "maintenance", "false"));
    boolean left =
        hasOption(resource.meta(), "is-managed", "false")
            || unmanaged && !hasOption(resource.meta(), "is-managed", "true");
    if (kept || left) {
      unmanagedNames.add(resource.id());
    }
    for (ResourceConfig member : resource.members()) {
      collect(member, kept, left, unmanagedNames);
    }
  }

  /** Returns whether an option has a value unconditionally. */
  private static boolean hasOption(List<SettingSet> sets, String option, String value) {
    return sets.stream()
        .filter(set -> set.condition() == null)
        .limit(1)
        .anyMatch(set -> sets.size() == 1 && value.equals(set.values().get(option)));
  }
}
