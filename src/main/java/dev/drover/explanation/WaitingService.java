package dev.drover.explanation;

import dev.drover.model.Role;
import dev.drover.model.plan.ClusterAssessment;
import dev.drover.model.plan.NodeAssessment;
import dev.drover.model.plan.ResourceAssessment;
import dev.drover.model.problem.ProblemText;
import java.util.List;
import java.util.function.Predicate;

/**
 * Describes a service while the cluster waits, and carries out no decision. The rules do not know
 * of such a wait, and would say that the service starts or stops now.
 *
 * @param primitives those that have the service's role; all if none has
 * @param nodes where the service had that role when their daemons last reported
 */
public record WaitingService(
    String name,
    List<ResourceAssessment> primitives,
    List<String> nodes,
    ClusterAssessment assessment) {

  /**
   * Looks a primitive, group, clone or bundle up. Of a promotable one, the promoted role counts.
   */
  public static WaitingService of(String name, ClusterAssessment assessment) {
    List<ResourceAssessment> all = assessment.primitivesNamed(name);
    boolean isPromotable = all.stream().anyMatch(ResourceAssessment::promotable);
    Predicate<Role> serves = role -> isPromotable ? role == Role.PROMOTED : role.isActive();
    List<ResourceAssessment> serving =
        all.stream().filter(each -> each.roles().values().stream().anyMatch(serves)).toList();
    List<String> nodes =
        serving.stream()
            .flatMap(each ->
                each.activeOn().stream()
                    .filter(node -> serves.test(each.roles().getOrDefault(node, each.role()))))
            .distinct()
            .toList();
    return new WaitingService(name, serving.isEmpty() ? all : serving, nodes, assessment);
  }

  /** Whether the wait matters. A disabled service that has stopped has a better explanation. */
  public boolean isWanted() {
    return !nodes.isEmpty()
        || primitives.stream()
            .anyMatch(each -> !each.removed() && each.targetRole() != Role.STOPPED);
  }

  /** Whether the service has failed on a node that is online. */
  public boolean hasFailed() {
    return primitives.stream()
        .anyMatch(each -> each.failed() && each.activeOn().stream().anyMatch(this::isOnline));
  }

  /**
   * Returns the first sentence about the service.
   *
   * @param missing the members that are unreachable
   * @param cause what the cluster waits for, as a sentence without a full stop
   */
  public String describeWait(List<String> missing, String cause) {
    String event =
        missing.isEmpty() ? "" : ProblemText.namesWith(missing, "is", "are") + " unreachable; ";
    // A cause begins with the name of a node, or with an article.
    return "%s %s: %s%s."
        .formatted(name, describeState(), event, cause.replaceFirst("^The(?=(re)? )", "the"));
  }

  private String describeState() {
    boolean isPromotable = primitives.stream().anyMatch(ResourceAssessment::promotable);
    List<String> online = nodes.stream().filter(this::isOnline).toList();
    if (nodes.isEmpty()) {
      return isPromotable ? "is not promoted" : "does not run";
    } else if (online.isEmpty()) {
      return (isPromotable ? "may still be promoted on " : "may still run on ")
          + ProblemText.join(nodes);
    } else if (hasFailed()) {
      return "has failed on %s, and the cluster waits".formatted(ProblemText.join(online));
    }
    return "%s on %s, but the cluster waits"
        .formatted(isPromotable ? "is promoted" : "runs", ProblemText.join(online));
  }

  private boolean isOnline(String node) {
    return assessment.findNode(node).filter(NodeAssessment::online).isPresent();
  }
}
