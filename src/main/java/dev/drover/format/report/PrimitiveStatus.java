package dev.drover.format.report;

import dev.drover.format.report.AssessmentReport.InheritedProperties;
import dev.drover.model.Role;
import dev.drover.model.plan.ResourceAssessment;
import dev.drover.model.plan.ResourceAssessment.OperationAssessment;
import dev.drover.model.status.OcfExitCode;
import dev.drover.model.task.Task;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Describes a primitive, or a replica of a bundle, in one line. Agents and scripts search this
 * line, so even its spaces must not change.
 */
final class PrimitiveStatus {
  private final AssessmentQueries queries;
  private final InheritedProperties inherited;
  private final ResourceAssessment primitive;

  /** The node that the line names; null if there is none, or if there are several. */
  private final @Nullable String node;

  private PrimitiveStatus(
      AssessmentQueries queries,
      InheritedProperties inherited,
      ResourceAssessment primitive,
      @Nullable String host) {
    this.queries = queries;
    this.inherited = inherited;
    this.primitive = primitive;
    String hostOrLock = host == null ? primitive.lockedTo() : host;
    this.node = primitive.activeOn().size() > 1 ? null : hostOrLock;
  }

  /** Returns the line of a primitive. Only unique instances show their number. */
  static String lineOf(
      AssessmentQueries queries, InheritedProperties inherited, ResourceAssessment primitive) {
    String name =
        primitive.unique() || inherited.unique() ? primitive.displayName() : primitive.baseName();
    String host =
        primitive.activeOn().isEmpty() ? primitive.pendingNode() : primitive.currentNode();
    return name + new PrimitiveStatus(queries, inherited, primitive, host).columns();
  }

  /** Returns the line of a replica: the state of its service, on the node of its container. */
  static String lineOfReplica(
      AssessmentQueries queries,
      InheritedProperties inherited,
      String name,
      ResourceAssessment service,
      ResourceAssessment container) {
    return name
        + new PrimitiveStatus(queries, inherited, service, container.currentNode()).columns();
  }

  /** Returns the columns behind the name. */
  private String columns() {
    String nodesAsFound = String.join(" ", primitive.roles().keySet());
    String status =
        join(
            " ",
            List.of(
                textIf(primitive.removed(), "ORPHANED"),
                Optional.of(state()),
                Optional.ofNullable(node),
                failedProbe().map(code -> "(" + OcfExitCode.describe(code) + ") "),
                remarks(),
                textIf(primitive.activeOn().size() > 1, "[ " + nodesAsFound + " ]")));
    return "\t(" + primitive.agent() + "):\t " + status;
  }

  private String state() {
    Role role = primitive.role();
    if (primitive.failed()) {
      return role == Role.PROMOTED ? "FAILED Promoted" : "FAILED";
    }
    Role shownRole = role == Role.STARTED && inherited.promotable() ? Role.UNPROMOTED : role;
    return pending()
        .filter(operation -> operation.task() != Task.MONITOR)
        .map(OperationAssessment::label)
        .orElse(shownRole.label());
  }

  private Optional<OperationAssessment> pending() {
    return queries.showsPending() ? Optional.ofNullable(primitive.pending()) : Optional.empty();
  }

  /** Returns the exit code of a probe that explains why the primitive is stopped. */
  private Optional<Integer> failedProbe() {
    if (primitive.role() != Role.STOPPED) {
      return Optional.empty();
    }
    Map<String, Integer> probes = primitive.failures().probes();
    return node == null
        ? probes.values().stream().findFirst()
        : Optional.ofNullable(probes.get(node));
  }

  private Optional<String> remarks() {
    Role target = primitive.targetRole();
    String remarks =
        join(
            ", ",
            List.of(
                textIf(queries.isOfflineAndUnclean(node), "UNCLEAN"),
                textIf(node != null && node.equals(primitive.lockedTo()), "LOCKED"),
                pending()
                    .filter(operation -> operation.task() == Task.MONITOR)
                    .map(OperationAssessment::label),
                textIf(target == Role.STOPPED, "disabled"),
                textIf(
                    target == Role.UNPROMOTED && inherited.promotable(), "target-role:Unpromoted"),
                reasonToLeaveAlone(),
                textIf(primitive.failures().ignored(), "failure ignored")));
    return textIf(!remarks.isEmpty(), "(" + remarks + ")");
  }

  /** Returns the most specific reason for which the cluster does not act on the primitive. */
  private Optional<String> reasonToLeaveAlone() {
    return textIf(primitive.blocked(), "blocked")
        .or(() -> textIf(primitive.maintenance(), "maintenance"))
        .or(() -> textIf(!primitive.managed(), "unmanaged"));
  }

  private static Optional<String> textIf(boolean applies, String text) {
    return applies ? Optional.of(text) : Optional.empty();
  }

  private static String join(String separator, List<Optional<String>> parts) {
    return parts.stream().flatMap(Optional::stream).collect(Collectors.joining(separator));
  }
}
