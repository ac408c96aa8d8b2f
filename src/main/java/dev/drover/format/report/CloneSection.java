package dev.drover.format.report;

import dev.drover.model.NaturalOrder;
import dev.drover.model.Role;
import dev.drover.model.plan.ResourceAssessment;
import dev.drover.model.status.OcfExitCode;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Writes the instances of a clone. Instances in an ordinary state appear as lists of node names,
 * all others on a line of their own.
 */
final class CloneSection {
  private final AssessmentQueries queries;
  private final ResourceAssessment clone;
  private final List<ResourceAssessment> individualInstances = new ArrayList<>();
  private final List<String> promotedNodes = new ArrayList<>();
  private final List<String> runningNodes = new ArrayList<>();

  CloneSection(AssessmentQueries queries, ResourceAssessment clone) {
    this.queries = queries;
    this.clone = clone;
    clone.members().forEach(this::classify);
    promotedNodes.sort(NaturalOrder.NAMES);
    runningNodes.sort(NaturalOrder.NAMES);
  }

  /** Decides whether an instance gets its own line, appears in a list, or is omitted. */
  private void classify(ResourceAssessment instance) {
    if (clone.unique()) {
      if (queries.isPartlyActive(instance) || !clone.removed()) {
        individualInstances.add(instance);
      }
    } else if (queries.showsPending() && instance.pendingOperation() != null) {
      individualInstances.add(instance);
    } else if (queries.isPartlyActive(instance)) {
      List<String> nodes = AssessmentQueries.nodesOf(instance);
      if (needsOwnLine(instance)
          || nodes.size() != 1
          || queries.isOfflineAndUnclean(nodes.get(0))) {
        individualInstances.add(instance);
      } else {
        boolean isPromoted = instance.primitives().anyMatch(part -> part.role() == Role.PROMOTED);
        (isPromoted ? promotedNodes : runningNodes).add(nodes.get(0));
      }
    }
  }

  private boolean needsOwnLine(ResourceAssessment instance) {
    return instance
            .selfAndDescendants()
            .anyMatch(part -> part.removed() || !part.managed() || part.failed())
        || !queries.isFullyActive(instance);
  }

  /**
   * Writes the lines below the heading of the clone.
   *
   * @param section writes the instances that have their own line
   */
  void write(BulletList out, ResourceSection section) {
    individualInstances.forEach(instance -> section.write(instance, out));
    writeGroup(out, "Promoted", promotedNodes);
    writeGroup(out, runningTitle(), runningNodes);
    stoppedNodes().forEach((state, nodes) -> writeGroup(out, state, nodes));
  }

  private String runningTitle() {
    if (!clone.promotable()) {
      return "Started";
    }
    return targetRole() == Role.UNPROMOTED ? "Unpromoted (target-role)" : "Unpromoted";
  }

  private static void writeGroup(BulletList out, String title, Collection<String> nodes) {
    if (!nodes.isEmpty()) {
      out.addItem(title + ": [ " + String.join(" ", nodes) + " ]");
    }
  }

  /**
   * Returns the nodes without an active instance, grouped by the reason. Returns none if all
   * instances are active.
   */
  private Map<String, Collection<String>> stoppedNodes() {
    Map<String, Collection<String>> byState = new TreeMap<>();
    long max = clone.members().stream().filter(instance -> !instance.removed()).count();
    if (clone.unique() || max <= promotedNodes.size() + runningNodes.size()) {
      return byState;
    }
    List<String> active = AssessmentQueries.nodesOf(clone);
    for (String node : clone.nodesWithoutInstance()) {
      if (!active.contains(node)) {
        byState
            .computeIfAbsent(stoppedText(node), state -> new TreeSet<>(NaturalOrder.NAMES))
            .add(node);
      }
    }
    return byState;
  }

  private String stoppedText(String node) {
    Integer code = clone.failures().probes().get(node);
    if (code != null) {
      return "Stopped (" + OcfExitCode.describe(code) + ")";
    }
    return targetRole() == Role.STOPPED ? "Stopped (disabled)" : "Stopped";
  }

  /**
   * Returns the target role of the clone or of its first instance, because all instances have the
   * same.
   */
  private @Nullable Role targetRole() {
    if (clone.targetRole() != null || clone.members().isEmpty()) {
      return clone.targetRole();
    }
    return clone.members().get(0).targetRole();
  }
}
