package dev.drover.controller.signer;

import dev.drover.controller.dispatch.EventLine;
import dev.drover.model.signer.KeyEndpoint;
import dev.drover.model.status.NameList;
import dev.drover.model.status.NodeFlag;
import dev.drover.model.status.ReportedKeys;
import dev.drover.model.status.SignerConflict;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Records what follows from the key that answers at one endpoint of one node. */
public final class LoadedKeyRecorder {
  /** The time in which the stop of a follower with the validator's key must have begun. */
  private static final Duration STOP_GRACE = Duration.ofSeconds(10);

  private final ControlledCluster controller;
  private final KeyEndpoint endpoint;
  private final String node;
  private final Instant now;

  public LoadedKeyRecorder(
      ControlledCluster controller, KeyEndpoint endpoint, String node, Instant now) {
    this.controller = controller;
    this.endpoint = endpoint;
    this.node = node;
    this.now = now;
  }

  /**
   * Records an answer, unless the respondent has changed since the request.
   *
   * @param address what the client has reported; empty if it has not answered
   */
  public void record(KeyRespondent asked, String address) {
    if (!KeyRespondent.find(endpoint, node, controller).equals(Optional.of(asked))
        && !asked.isStoppingFollower(endpoint, node, controller)) {
      return;
    }
    boolean isSigner = asked.kind() == KeyRespondent.Kind.SIGNER;
    String validator = endpoint.signer().key().address();
    boolean hasKey = address.equalsIgnoreCase(validator);
    // The options may not name the validator's address, or a wrong one.
    boolean isOtherKey = !hasKey && endpoint.format().isAddress(address);
    boolean isFollower = asked.kind() == KeyRespondent.Kind.FOLLOWER;
    note(NodeFlag.SIGNER_KEYS, isSigner && isOtherKey ? address : null);
    note(NodeFlag.FOLLOWER_KEYS, isFollower && isOtherKey ? address : null);
    if (validator.isEmpty()) {
      List.of(NodeFlag.WRONG_KEYS, NodeFlag.UNREPORTED_KEYS, NodeFlag.UNMANAGED_KEYS)
          .forEach(flag -> mark(flag, false));
      return;
    }
    mark(NodeFlag.WRONG_KEYS, isSigner && isOtherKey);
    mark(
        NodeFlag.UNREPORTED_KEYS,
        asked.kind() != KeyRespondent.Kind.NOTHING
            && reportsBlocks()
            && !endpoint.format().isAddress(address));
    mark(NodeFlag.UNMANAGED_KEYS, !isSigner && hasKey && asked.isUnmanaged());
    if (isSigner || !hasKey || asked.isUnmanaged()) {
      return;
    }
    if (asked.kind() == KeyRespondent.Kind.NOTHING || isLeftRunning(asked.resource())) {
      detect(
          SignerConflict.Kind.STRAY_KEY,
          endpoint.signer().resource(),
          "another signer was detected (its key answers on this node, which may not sign)");
    } else {
      detect(
          SignerConflict.Kind.FOLLOWER_KEY,
          asked.resource(),
          "answers with the validator's key, although it may not sign");
    }
  }

  /**
   * Whether the rules do not stop a follower that was detected, as under a policy that holds it.
   */
  private boolean isLeftRunning(String follower) {
    return findConflict(SignerConflict.Kind.FOLLOWER_KEY, follower)
        .filter(conflict -> now.toEpochMilli() - conflict.time() > STOP_GRACE.toMillis())
        .isPresent();
  }

  private boolean reportsBlocks() {
    return controller
        .state()
        .status()
        .findNode(node)
        .filter(host -> host.attributes().containsKey(endpoint.signer().attribute()))
        .isPresent();
  }

  private void detect(SignerConflict.Kind kind, String resource, String event) {
    if (findConflict(kind, resource).isEmpty()) {
      SignerConflict conflict = new SignerConflict(resource, node, now.toEpochMilli(), kind);
      controller.changeStatus(
          status -> status.updateMemory(conflict::addTo),
          EventLine.problem("%s on %s: %s".formatted(resource, node, event)),
          now);
    }
  }

  private Optional<SignerConflict> findConflict(SignerConflict.Kind kind, String resource) {
    return SignerConflict.allIn(controller.state().status().memory()).stream()
        .filter(each ->
            each.kind() == kind && each.resource().equals(resource) && each.node().equals(node))
        .findFirst();
  }

  /** Sets the endpoint's address in a flag. Endpoints of former configurations are dropped. */
  private void note(NodeFlag<ReportedKeys> flag, @Nullable String address) {
    ReportedKeys before =
        controller.state().status().findNode(node).orElseThrow().get(flag, ReportedKeys.NONE);
    if (before.at(endpoint.name()).equals(Optional.ofNullable(address))) {
      return;
    }
    ReportedKeys after = before.with(endpoint.name(), address).limitedTo(endpointNames().toList());
    controller.changeStatusWithoutPlanning(
        status -> status.node(node).set(flag, after.equals(ReportedKeys.NONE) ? null : after), now);
  }

  private Stream<String> endpointNames() {
    return KeyEndpoint.in(controller.state().configuration()).stream().map(KeyEndpoint::name);
  }

  /** Adds the endpoint to a flag, or removes it. Endpoints of former configurations are dropped. */
  private void mark(NodeFlag<NameList> flag, boolean isMarked) {
    NameList before =
        controller.state().status().findNode(node).orElseThrow().get(flag, NameList.NONE);
    if (before.contains(endpoint.name()) == isMarked) {
      return;
    }
    Set<String> names =
        endpointNames()
            .filter(name -> name.equals(endpoint.name()) ? isMarked : before.contains(name))
            .collect(Collectors.toCollection(TreeSet::new));
    controller.changeStatusWithoutPlanning(
        status -> status.node(node).set(flag, names.isEmpty() ? null : NameList.of(names)), now);
  }
}
