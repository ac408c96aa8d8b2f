package dev.drover.controller.signer;

import dev.drover.model.Role;
import dev.drover.model.signer.KeyEndpoint;
import dev.drover.model.signer.SignerConfig;
import dev.drover.model.status.Claim;
import dev.drover.model.status.InstanceName;
import dev.drover.model.status.NodeFlag;
import dev.drover.model.status.NodeState;
import dev.drover.model.status.ResourceHistory;
import dev.drover.model.task.Task;
import dev.drover.state.PlannedOperation;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * What answers at a {@link KeyEndpoint} of one node, as far as the leader knows. An answer counts
 * only if this is the same before its request and after its arrival. So no start, stop or change of
 * role lies between the two.
 *
 * @param resource the primitive that runs there; the signer if none does
 * @param isUnmanaged whether people may have started or stopped a client there
 * @param daemonStartId changes with each start of the node's daemon
 * @param histories those of the clients, which change with each operation
 */
public record KeyRespondent(
    Kind kind,
    String resource,
    boolean isUnmanaged,
    String daemonStartId,
    List<ResourceHistory> histories) {
  /** Lists what the cluster runs at an endpoint. */
  public enum Kind {
    SIGNER,
    FOLLOWER,
    NOTHING
  }

  /** Returns the respondent; empty while a client changes, or its state is unknown. */
  public static Optional<KeyRespondent> find(
      KeyEndpoint endpoint, String name, ControlledCluster controller) {

    NodeState node = controller.state().status().findNode(name).orElse(null);
    if (node == null || !node.belongsToCluster()) {
      return Optional.empty();
    }
    SignerConfig signer = endpoint.signer();
    Set<String> clients = new TreeSet<>(endpoint.clients());
    if (endpoint.mayReachSigner()) {
      clients.add(signer.resource());
    }
    List<Claim> claims = node.claims(clients::contains);
    if (hasRemovedResource(node, controller)
        && clients.stream().anyMatch(node::isNewSinceRemoval)) {
      return Optional.empty();
    }
    if (claims.size() > 1
        || !clients.stream().allMatch(client -> isSteady(client, node, controller))) {
      return Optional.empty();
    }
    return Optional.of(
        new KeyRespondent(
            claims.isEmpty() ? Kind.NOTHING : kindOf(claims.get(0), signer),
            claims.isEmpty() ? signer.resource() : claims.get(0).primitive(),
            clients.stream().anyMatch(node::isUnmanaged),
            node.get(NodeFlag.DAEMON_START_ID, ""),
            clients.stream().flatMap(client -> historiesOf(client, node).stream()).toList()));
  }

  /** Whether this is a follower whose stop has begun, while the signer has had no operation. */
  boolean isStoppingFollower(KeyEndpoint endpoint, String name, ControlledCluster controller) {
    NodeState node = controller.state().status().findNode(name).orElse(null);
    return kind == Kind.FOLLOWER
        && node != null
        && daemonStartId.equals(node.get(NodeFlag.DAEMON_START_ID))
        && (!endpoint.mayReachSigner()
            || histories.containsAll(historiesOf(endpoint.signer().resource(), node)))
        && historiesOf(resource, node).stream()
            .flatMap(history -> history.operations().stream())
            .anyMatch(operation -> operation.runningTask() == Task.STOP);
  }

  /** A removed resource may be the signer under its former name. */
  private static boolean hasRemovedResource(NodeState node, ControlledCluster controller) {
    return !node.claims(controller::isRemoved).isEmpty();
  }

  private static Kind kindOf(Claim claim, SignerConfig signer) {
    boolean hasRole = signer.role() != Role.PROMOTED || claim.isPromoted();
    return claim.primitive().equals(signer.resource()) && hasRole ? Kind.SIGNER : Kind.FOLLOWER;
  }

  private static boolean isSteady(String client, NodeState node, ControlledCluster controller) {
    if (controller.pendingOperations().stream()
        .anyMatch(pending -> changesOrProbes(pending.operation(), client, node))) {
      return false;
    }
    List<ResourceHistory> histories = historiesOf(client, node);
    List<Claim> claims = node.claims(client::equals);
    // A service that a monitor has found dead has no claim, but may linger until its stop.
    boolean isKnown =
        claims.isEmpty()
            ? histories.stream().noneMatch(ResourceHistory::mayBeActive)
            : claims.stream().allMatch(claim -> claim.evidence().isObserved());
    boolean mayAwaitProbe =
        histories.isEmpty()
            || histories.stream()
                .anyMatch(history -> history.attributes().containsKey(ResourceHistory.PROBE_AGAIN));
    return isKnown && (!mayAwaitProbe || controller.isSettled());
  }

  private static boolean changesOrProbes(
      PlannedOperation operation, String client, NodeState node) {
    return operation.node().equals(node.name())
        && operation.entry().intervalMs() == 0
        && InstanceName.primitiveOf(operation.entry().resource()).equals(client);
  }

  private static List<ResourceHistory> historiesOf(String client, NodeState node) {
    return node.history().stream().filter(history -> history.primitive().equals(client)).toList();
  }
}
