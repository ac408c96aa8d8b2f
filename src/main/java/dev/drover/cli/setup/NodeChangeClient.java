package dev.drover.cli.setup;

import dev.drover.change.FailedCommandException;
import dev.drover.change.InterruptionNotice;
import dev.drover.cli.common.CommandSender;
import dev.drover.cli.common.ExitCode;
import dev.drover.cli.configuration.ConfiguredNodes;
import dev.drover.client.CommandClient;
import dev.drover.client.CommandClient.CommandSession;
import dev.drover.protocol.ClusterMessage.CommandResponse;
import dev.drover.protocol.OperatorRequest;
import dev.drover.setup.NodeFolders;
import dev.drover.transport.peer.NodeList;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Sends a change of nodes to a cluster, waits for its steps, and has the cluster's directory follow
 * them.
 */
final class NodeChangeClient implements AutoCloseable {
  private static final Duration POLL_INTERVAL = Duration.ofMillis(500);

  /** Shorter steps are normal, and their advice would only alarm. */
  private static final Duration QUIET_TIME = Duration.ofSeconds(30);

  private final CommandSender sender;
  private final CommandSession session;
  private final @Nullable NodeFolders folders;
  private final Duration timeout;
  private NodeList nodes;
  private String progress = "";

  /**
   * Connects to a cluster, and reads its nodes.
   *
   * @param folders null if the cluster's directory is not on this machine
   * @param timeout the limit of each wait
   */
  NodeChangeClient(CommandSender sender, @Nullable NodeFolders folders, Duration timeout)
      throws IOException, GeneralSecurityException {
    this.sender = sender;
    this.folders = folders;
    this.timeout = timeout;
    this.nodes = sender.client().site().nodeList();
    this.session = sender.openSession();
    try {
      send(new OperatorRequest.ShowNodes());
    } catch (IOException | GeneralSecurityException e) {
      session.close();
      throw e;
    }
  }

  /** Returns the nodes after the latest response. */
  NodeList nodes() {
    return nodes;
  }

  /** Returns what the change in progress waits for; empty if there is none. */
  String progress() {
    return progress;
  }

  /** Sends a request that is answered with the nodes. */
  void send(OperatorRequest request) throws IOException, GeneralSecurityException {
    CommandResponse response = session.send(request);
    use(FailedCommandException.requireSuccess(response));
  }

  private void use(CommandResponse response) throws IOException, GeneralSecurityException {
    NodeList list = response.result().nodes();
    if (list == null) {
      throw new FailedCommandException(
          "the leader's response does not list the nodes\nhint: see `drover cluster node list`");
    }
    // A leader that was just deposed may know less than the previous response.
    if (list.version() >= nodes.version()) {
      nodes = list;
      progress = response.text();
      if (folders != null) {
        folders.follow(list);
      }
    }
  }

  /**
   * Waits until a node has joined, or its addition was cancelled.
   *
   * @param isStarted whether this command has started the node's daemon
   */
  void awaitArrival(String node, boolean isStarted)
      throws IOException, GeneralSecurityException, InterruptedException {
    await(
        list -> !list.isChanging(node),
        () ->
            isStarted && nodes.isIn(NodeList.Phase.AWAITED, node)
                ? "`%s` was started, but has not connected yet. See `journalctl -u drover` on its machine, and check that no firewall blocks the ports of the cluster."
                    .formatted(node)
                : progress);
  }

  /**
   * Prints each long step until a condition holds. Leaders and connections may change meanwhile.
   */
  private void await(Predicate<NodeList> isReached, Supplier<String> currentStep)
      throws IOException, GeneralSecurityException, InterruptedException {
    long start = System.nanoTime();
    long stepStart = start;
    String printed = "";
    InterruptionNotice.set(
        "the change of nodes continues in the cluster\nhint: run this command again to finish it, or `drover cluster node cancel`");
    NodeList.Change change = nodes.change();
    if (change != null && !isReached.test(nodes)) {
      sender.err().println(change.describe() + " ...");
      sender.err().flush();
    }
    while (!isReached.test(nodes)) {
      String step = currentStep.get();
      boolean isTimedOut = System.nanoTime() - start >= timeout.toNanos();
      if ((isTimedOut || System.nanoTime() - stepStart >= QUIET_TIME.toNanos())
          && !step.equals(printed)) {
        printed = step;
        sender.err().println(step);
        sender.err().flush();
      }
      if (isTimedOut) {
        throw new FailedCommandException(
            CommandResponse.of(
                ExitCode.TIMED_OUT.number(),
                "the change has not ended within %d s, and continues in the cluster%nhint: see `drover status`; run this command again to finish the change"
                    .formatted(timeout.toSeconds())));
      }
      Thread.sleep(POLL_INTERVAL.toMillis());
      Optional<CommandResponse> response = poll();
      if (response.isPresent()) {
        use(response.get());
      }
      if (!currentStep.get().equals(step)) {
        stepStart = System.nanoTime();
      }
    }
  }

  private Optional<CommandResponse> poll() {
    try {
      return Optional.of(session.send(new OperatorRequest.ShowNodes()))
          .filter(CommandResponse::succeeded);
    } catch (IOException memberHasLeft) {
      return Optional.empty();
    }
  }

  /**
   * Waits until a node has left, and deletes it from the configuration unless another one has its
   * name.
   *
   * @param hasLeft whether a list shows that the node was removed or replaced
   */
  void awaitRemoval(String node, Predicate<NodeList> hasLeft)
      throws IOException, GeneralSecurityException, InterruptedException {
    await(list -> !list.isIn(NodeList.Phase.LEAVING, node), this::progress);
    if (!hasLeft.test(nodes)) {
      throw new FailedCommandException("the removal of `%s` was cancelled".formatted(node));
    }
    if (nodes.wasRemoved(node)) {
      configuredNodes()
          .remove(node)
          .ifPresent(problem ->
              sender.warn(
                  "the configuration still names `%s`, which the cluster ignores: %s%nhint: fix that, and run `drover cluster node remove %1$s` to delete it under `nodes`"
                      .formatted(node, problem)));
    }
  }

  /**
   * Reports that a node has left, and what remains to do on its machine.
   *
   * @param successor the node that replaces it, perhaps on the same machine; null if there is none
   */
  void printRemoval(String node, @Nullable String successor) {
    print(
        "Removed %s`%s`; its certificate is rejected. If its machine is still in use%s, run `systemctl disable --now drover` there."
            .formatted(
                node.equals(successor) ? "the former " : "",
                node,
                successor == null ? "" : ", and does not become the new `" + successor + "`"));
  }

  /** Adds a node to the configuration. */
  void configure(String node) throws IOException {
    configuredNodes()
        .add(node)
        .ifPresent(problem ->
            sender.warn(
                "the configuration does not name `%s` yet: %s%nhint: add it under `nodes`, so that constraints can name it"
                    .formatted(node, problem)));
  }

  private ConfiguredNodes configuredNodes() {
    return new ConfiguredNodes(new CommandClient(sender.client().site().withNodes(nodes)));
  }

  void print(String line) {
    sender.print(line);
  }

  @Override
  public void close() {
    session.close();
  }
}
