package dev.drover.daemon.command.check;

import dev.drover.format.SpellingSuggestion;
import dev.drover.model.AgentId;
import dev.drover.model.NodeKind;
import dev.drover.model.ResourceKind;
import dev.drover.model.config.Configuration;
import dev.drover.model.config.RemoteNodes;
import dev.drover.model.config.ResourceConfig;
import dev.drover.model.config.ResourceConfig.GuestNodeConfig;
import dev.drover.model.status.ClusterState;
import dev.drover.model.status.NodeState;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/** Rejects a configuration whose remote or guest nodes a running cluster cannot serve safely. */
public final class RemoteNodeCheck {

  private final List<String> voters;
  private final List<String> workerNodes;

  public RemoteNodeCheck(List<String> voters, List<String> workerNodes) {
    this.voters = voters;
    this.workerNodes = workerNodes;
  }

  /**
   * Checks a configuration that is to replace the present one.
   *
   * @param isForced whether the operator accepts that a new remote node is fenced
   * @throws IllegalArgumentException with the first problem
   */
  public void check(Configuration configuration, ClusterState present, boolean isForced) {
    RemoteNodes nodes = RemoteNodes.of(configuration);
    RemoteNodes presentNodes = RemoteNodes.of(present.configuration());
    configuration.allResources().forEach(resource -> checkResource(resource, nodes));
    nodes
        .kinds()
        .forEach((name, kind) -> {
          if (presentNodes.kinds().get(name) != kind) {
            checkNewNode(name, kind);
            if (kind == NodeKind.REMOTE && !isForced) {
              requireReport(name, present);
            }
          }
        });
    for (NodeState node : present.status().nodes()) {
      String name = node.name();
      boolean isKept =
          nodes.kinds().get(name) == presentNodes.kinds().get(name)
              && Objects.equals(nodes.machines().get(name), presentNodes.machines().get(name));
      // A worker node may become a remote node while its services run.
      if (!isKept
          && (presentNodes.kinds().containsKey(name) || nodes.machines().containsKey(name))) {
        requireIdle(node, present);
      }
    }
  }

  private static void checkResource(ResourceConfig resource, RemoteNodes nodes) {
    String id = resource.id();
    AgentId agent = resource.agent();
    if (resource.kind() == ResourceKind.BUNDLE && !resource.members().isEmpty()) {
      throw new IllegalArgumentException(
          "the bundle `%s` has a resource inside, which only `drover simulate` supports%nhint: use a bundle without a resource, or a `compose:` resource"
              .formatted(id));
    }
    if (agent != null && agent.isRemoteConnection() && !nodes.kinds().containsKey(id)) {
      throw new IllegalArgumentException(
          "`%s` is a connection to a remote node inside a group or clone%nhint: make it a resource of its own"
              .formatted(id));
    }
    GuestNodeConfig.of(resource)
        .filter(guest -> !id.equals(nodes.machines().get(guest.node())))
        .ifPresent(guest -> {
          throw new IllegalArgumentException(
              "`%s` cannot host the guest node `%s`%nhint: use a name that no resource or other guest node has, on a resource that is not cloned"
                  .formatted(id, guest.node()));
        });
  }

  private void checkNewNode(String name, NodeKind kind) {
    String subject =
        "`%s` is configured as a %s node"
            .formatted(name, kind == NodeKind.GUEST ? "guest" : "remote");
    if (voters.contains(name)) {
      throw new IllegalArgumentException(
          "%s, but has a vote in this cluster%nhint: use the name of a worker node"
              .formatted(subject));
    }
    if (!workerNodes.contains(name)) {
      throw new IllegalArgumentException(
          "%s, but is not a worker node of this cluster%nhint: add it with `drover cluster node add --worker %s=HOST --directory DIR`, and run `drover worker` there instead of `pacemaker-remoted`%s"
              .formatted(
                  subject, name, SpellingSuggestion.hintLine(name, Set.copyOf(workerNodes))));
    }
  }

  /** The nodes of the cluster's first configuration have time to boot; later ones do not. */
  private static void requireReport(String name, ClusterState present) {
    if (!present.configuration().nodes().isEmpty()
        && present.status().nodes().stream()
            .noneMatch(node -> node.name().equals(name) && node.membershipStatus() != null)) {
      throw new IllegalArgumentException(
          "the remote node `%s` has never connected, so `startup-fencing` would fence it%nhint: start its daemon first, or use `--force`"
              .formatted(name));
    }
  }

  /** The rules would lose sight of the resources on a node whose connection is replaced. */
  private static void requireIdle(NodeState node, ClusterState present) {
    Set<String> active = node.activeOrClaimedResources(present.configuration());
    if (!active.isEmpty()) {
      throw new IllegalArgumentException(
          "the connection of `%s` cannot be removed or replaced while %s may be active there%nhint: run `drover node standby %1$s` and `drover cluster wait` first"
              .formatted(node.name(), String.join(", ", active)));
    }
  }
}
