package dev.drover.model.plan;

import dev.drover.model.ResourceKind;
import dev.drover.model.Role;
import dev.drover.model.problem.ProblemId;
import dev.drover.model.problem.RemedyKind;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Describes how the rules judge the cluster before any action.
 *
 * @param nodeProblems problems with nodes that need attention
 * @param pacemakerConflicts the nodes on which Pacemaker may act, so that nothing is managed
 * @param examinations the faults that the nodes have found in advance
 */
public record ClusterAssessment(
    boolean quorate,
    ManagementMode management,
    List<NodeAssessment> nodes,
    List<ResourceAssessment> resources,
    List<NodeProblem> nodeProblems,
    List<NodeProblem> pacemakerConflicts,
    JudgedExaminations examinations) {
  /** Creates an assessment without failed examinations. */
  public ClusterAssessment(
      boolean quorate,
      ManagementMode management,
      List<NodeAssessment> nodes,
      List<ResourceAssessment> resources,
      List<NodeProblem> nodeProblems,
      List<NodeProblem> pacemakerConflicts) {
    this(
        quorate,
        management,
        nodes,
        resources,
        nodeProblems,
        pacemakerConflicts,
        JudgedExaminations.NONE);
  }

  /** Returns this assessment with other failed examinations. */
  public ClusterAssessment withExaminations(JudgedExaminations judged) {
    return new ClusterAssessment(
        quorate,
        management,
        nodes,
        resources,
        nodeProblems,
        pacemakerConflicts,
        judged.withReportsOnlyOf(this::serves));
  }

  /** Whether a primitive is promoted on a node, or is active there if it has no such role. */
  private boolean serves(String primitive, String node) {
    return resources.stream()
        .anyMatch(root ->
            root.primitives()
                .filter(each -> each.baseName().equals(primitive) && !each.failed())
                .map(each -> each.roles().getOrDefault(node, Role.STOPPED))
                .anyMatch(role -> root.promotable() ? role == Role.PROMOTED : role.isActive()));
  }

  /** Returns this assessment with other problems of nodes. */
  public ClusterAssessment withNodeProblems(
      List<NodeProblem> problems, List<NodeProblem> conflicts) {
    return new ClusterAssessment(
        quorate, management, nodes, resources, problems, conflicts, examinations);
  }

  /** Returns the names of the nodes that have to be fenced. */
  public List<String> uncleanNodes() {
    return nodes.stream()
        .filter(node -> node.uncleanReason() != null)
        .map(NodeAssessment::name)
        .toList();
  }

  /** Returns the node with a name. */
  public Optional<NodeAssessment> findNode(String name) {
    return nodes.stream().filter(node -> node.name().equals(name)).findFirst();
  }

  /** Returns all resources with their descendants, parents first. */
  public Stream<ResourceAssessment> allResources() {
    return resources.stream().flatMap(ResourceAssessment::selfAndDescendants);
  }

  /** Returns all primitives, in order. */
  public Stream<ResourceAssessment> primitives() {
    return resources.stream().flatMap(ResourceAssessment::primitives);
  }

  /** Returns the resource with a name, or all its instances. */
  public Stream<ResourceAssessment> resourcesNamed(String name) {
    return allResources().filter(each -> each.id().equals(name) || each.baseName().equals(name));
  }

  /** Returns all primitives that a name in a constraint or command refers to. */
  public List<ResourceAssessment> primitivesNamed(String name) {
    return resourcesNamed(name).flatMap(ResourceAssessment::primitives).distinct().toList();
  }

  /** Returns whether a name is that of a group, or of a group's clone. */
  public boolean namesGroup(String name) {
    return resourcesNamed(name)
        .flatMap(ResourceAssessment::selfAndDescendants)
        .anyMatch(each -> each.kind() == ResourceKind.GROUP);
  }

  /** Returns the problems that need attention, one line each. */
  public List<String> warnings() {
    return Stream.concat(pacemakerConflicts.stream(), nodeProblems.stream())
        .map(NodeProblem::line)
        .toList();
  }

  /**
   * Describes a problem that one or more nodes have.
   *
   * @param nodes the names of the nodes
   * @param text the problem and its consequence
   * @param command the command that fixes it, in which {@code NODE} stands for the name of a node;
   *     empty if there is none
   * @param remedy null if a rule has named only a command
   */
  public record NodeProblem(
      List<String> nodes, String text, String command, ProblemId id, @Nullable RemedyKind remedy) {
    /** The maximum number of nodes that are listed. */
    private static final int MAX_LISTED_NODES = 10;

    /** Returns the same problem of other nodes. */
    public NodeProblem on(List<String> others) {
      return new NodeProblem(others, text, command, id, remedy);
    }

    /** Returns the problem as one line. */
    public String line() {
      String first =
          nodes.stream().sorted().limit(MAX_LISTED_NODES).collect(Collectors.joining(", "));
      int more = nodes.size() - MAX_LISTED_NODES;
      return (more > 0 ? first + " and " + more + " more" : first) + ": " + text;
    }
  }

  /** Lists whether the cluster manages its resources, leaves them alone or keeps them stopped. */
  public enum ManagementMode {
    /** The cluster starts, stops and recovers resources as needed. */
    NORMAL,
    /** The whole cluster is in maintenance, and resources stay untouched. */
    MAINTENANCE,
    /** The cluster keeps all resources stopped. */
    STOP_ALL
  }
}
