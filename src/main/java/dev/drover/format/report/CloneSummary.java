package dev.drover.format.report;

import dev.drover.model.NaturalOrder;
import dev.drover.model.Role;
import dev.drover.model.plan.ResourceAssessment;
import dev.drover.model.status.OcfExitCode;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Summarizes the instances of a clone as lists of nodes, and finds those that need more detail. */
final class CloneSummary {
  /** One node in the list that has this title. */
  private record ListedNode(String title, String node) {}

  private final AssessmentQueries queries;
  private final ResourceAssessment clone;

  CloneSummary(AssessmentQueries queries, ResourceAssessment clone) {
    this.queries = queries;
    this.clone = clone;
  }

  /** Returns the instances about which a list of nodes would hide something. */
  List<ResourceAssessment> detailedInstances() {
    return clone.members().stream().filter(this::needsDetail).toList();
  }

  /**
   * Returns the lists of nodes with an ordinary instance, followed by those without an instance.
   */
  List<String> nodeLists() {
    List<ListedNode> running =
        clone.members().stream()
            .filter(instance -> queries.isPartlyActive(instance) && !needsDetail(instance))
            .map(instance ->
                new ListedNode(runningTitle(instance), AssessmentQueries.nodesOf(instance).get(0)))
            .toList();
    long configured = clone.members().stream().filter(instance -> !instance.removed()).count();
    boolean listsVacantNodes = !clone.unique() && running.size() < configured;
    return Stream.concat(format(running), listsVacantNodes ? format(vacantNodes()) : Stream.empty())
        .toList();
  }

  private boolean needsDetail(ResourceAssessment instance) {
    return clone.unique()
        || (queries.showsPending() && instance.pendingOperation() != null)
        || (queries.isPartlyActive(instance) && !runsNormally(instance));
  }

  /** Returns whether a whole instance runs on one node, healthy and under the cluster's control. */
  private boolean runsNormally(ResourceAssessment instance) {
    List<String> nodes = AssessmentQueries.nodesOf(instance);
    return nodes.size() == 1
        && !queries.isOfflineAndUnclean(nodes.get(0))
        && queries.isFullyActive(instance)
        && instance
            .selfAndDescendants()
            .allMatch(part -> part.managed() && !part.failed() && !part.removed());
  }

  private String runningTitle(ResourceAssessment instance) {
    if (instance.primitives().anyMatch(part -> part.role() == Role.PROMOTED)) {
      return "Promoted";
    }
    if (!clone.promotable()) {
      return "Started";
    }
    return targetRole() == Role.UNPROMOTED ? "Unpromoted (target-role)" : "Unpromoted";
  }

  private List<ListedNode> vacantNodes() {
    Set<String> occupied = Set.copyOf(AssessmentQueries.nodesOf(clone));
    return clone.nodesWithoutInstance().stream()
        .filter(node -> !occupied.contains(node))
        .map(node -> new ListedNode(vacantTitle(node), node))
        .toList();
  }

  private String vacantTitle(String node) {
    Integer failedProbe = clone.failures().probes().get(node);
    if (failedProbe != null) {
      return "Stopped (" + OcfExitCode.describe(failedProbe) + ")";
    }
    return targetRole() == Role.STOPPED ? "Stopped (disabled)" : "Stopped";
  }

  /** Returns the target role of the clone, or else that of the cloned resource. */
  private @Nullable Role targetRole() {
    return clone.targetRole() != null ? clone.targetRole() : clone.members().get(0).targetRole();
  }

  /** Returns one line for each title. Titles and nodes are sorted. */
  private static Stream<String> format(List<ListedNode> nodes) {
    Map<String, String> namesByTitle = new TreeMap<>();
    nodes.stream()
        .sorted(Comparator.comparing(ListedNode::node, NaturalOrder.NAMES))
        .forEach(each ->
            namesByTitle.merge(each.title(), each.node(), (names, name) -> names + " " + name));
    return namesByTitle.entrySet().stream()
        .map(list -> list.getKey() + ": [ " + list.getValue() + " ]");
  }
}
