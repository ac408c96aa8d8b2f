package dev.drover.model.plan;

import dev.drover.model.AgentId;
import dev.drover.model.ResourceKind;
import dev.drover.model.Role;
import dev.drover.model.task.Task;
import dev.drover.model.task.TaskName;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Describes how the rules judge one resource and its members.
 *
 * @param id the name; clone instances have a number, such as {@code web:0}
 * @param baseName the name without an instance number
 * @param role the highest role on any node
 * @param removed whether the resource is in the history but no longer configured
 * @param blocked whether the resource stays untouched after a failure
 * @param pending the operation that is in progress; null if there is none
 * @param unique whether this is a globally unique clone or one of its instances
 * @param promotable whether this is a promotable clone, or a bundle with one
 * @param targetRole the configured role; null if there is none
 * @param lockedTo the node for which a shutdown lock reserves the resource, or null
 * @param activeOn the nodes on which the resource is active; the first one counts as its current
 *     node
 * @param roles the role on each of those nodes, in the order in which they were found
 * @param historyName the name in node histories, for instances of anonymous clones and for removed
 *     resources; null if it equals the id or there is no history
 * @param nodesWithoutInstance the nodes that reports list as without an active instance of a clone
 * @param bundle the replicas of a bundle; otherwise null
 */
public record ResourceAssessment(
    String id,
    String baseName,
    ResourceKind kind,
    @Nullable AgentId agent,
    Role role,
    boolean removed,
    boolean managed,
    boolean maintenance,
    boolean blocked,
    FailureAssessment failures,
    @Nullable OperationAssessment pending,
    boolean unique,
    boolean promotable,
    @Nullable Role targetRole,
    @Nullable String lockedTo,
    List<String> activeOn,
    Map<String, Role> roles,
    @Nullable String historyName,
    List<String> nodesWithoutInstance,
    @Nullable BundleAssessment bundle,
    List<ResourceAssessment> members) {
  /** Returns the node that counts as the current one; null if the resource is inactive. */
  public @Nullable String currentNode() {
    return activeOn.isEmpty() ? null : activeOn.get(0);
  }

  /** Returns whether a start is in progress. The resource counts as active where it starts. */
  public boolean isStarting() {
    return pending != null && pending.task() == Task.START;
  }

  /** Returns the word for the pending operation, such as {@code Starting}, or null. */
  public @Nullable String pendingOperation() {
    return pending == null ? null : pending.label();
  }

  /** Returns the node of the pending operation; null if there is none. */
  public @Nullable String pendingNode() {
    return pending == null ? null : pending.node();
  }

  public boolean failed() {
    return failures.failed();
  }

  /** Returns the name to show. The id of a removed resource may also belong to a configured one. */
  public String displayName() {
    return removed && unique && historyName != null ? historyName : id;
  }

  /** Returns this resource and all of its descendants, parents first. */
  public Stream<ResourceAssessment> selfAndDescendants() {
    // Nested streams are much slower.
    List<ResourceAssessment> all = new ArrayList<>();
    addWithDescendants(all);
    return all.stream();
  }

  private void addWithDescendants(List<ResourceAssessment> all) {
    all.add(this);
    members.forEach(member -> member.addWithDescendants(all));
  }

  /** Returns all primitives among this resource and its descendants, in order. */
  public Stream<ResourceAssessment> primitives() {
    return selfAndDescendants().filter(resource -> resource.kind() == ResourceKind.PRIMITIVE);
  }

  /**
   * Describes the replicas of a bundle. Their resources are descendants of the {@link
   * ResourceAssessment} of the bundle.
   *
   * @param image the container image
   * @param replicas ordered by number
   */
  public record BundleAssessment(String image, List<Replica> replicas) {
    /**
     * Describes one replica by the names of its resources.
     *
     * @param number from 0
     * @param ip the network address; null if there is none
     * @param address the resource that manages the network address
     * @param container the resource that runs the container
     * @param connection the resource that connects the cluster to the container
     * @param service the clone instance that runs in the container
     */
    public record Replica(
        int number,
        @Nullable String ip,
        @Nullable String address,
        String container,
        @Nullable String connection,
        @Nullable String service) {}
  }

  /**
   * Describes the failures of a resource.
   *
   * @param ignored whether the resource failed, but its failures are ignored
   * @param mustStop whether a failure makes the resource stop, and not only demote or continue
   * @param nodes the nodes on which the resource counts as failed
   * @param probes the exit codes of failed probes, by node; for a clone, those of its instances
   */
  public record FailureAssessment(
      boolean failed,
      boolean ignored,
      boolean mustStop,
      List<String> nodes,
      Map<String, Integer> probes) {}

  /** Describes an operation that is in progress on a node. */
  public record OperationAssessment(TaskName task, String node) {
    /** Returns the word that reports show; null if they do not show this task. */
    public @Nullable String label() {
      return switch (task.known()) {
        case START -> "Starting";
        case STOP -> "Stopping";
        case MIGRATE_TO, MIGRATE_FROM -> "Migrating";
        case PROMOTE -> "Promoting";
        case DEMOTE -> "Demoting";
        case MONITOR -> "Monitoring";
        default -> null;
      };
    }
  }
}
