package dev.drover.daemon.membership;

import dev.drover.controller.TransitionPlanner;
import dev.drover.daemon.core.NodeContext;
import dev.drover.daemon.core.ReplicatedState;
import dev.drover.devices.FencingDevice;
import dev.drover.fencing.device.PowerAnswer;
import dev.drover.fencing.device.PowerStatusQueries;
import dev.drover.model.status.ClusterState;
import dev.drover.transport.peer.PeerRole;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.function.Supplier;

/**
 * Ends the node timeout of a silent virtual machine when its hypervisors report that it is off. All
 * must agree, because the host that a machine has left reports that too. The node is then fenced as
 * usual, so a wrong answer only shortens the wait. On the event loop only.
 */
public final class HypervisorPoller {
  /** The time between two checks whether an unreachable node's machine still answers. */
  private static final Duration CHECK_INTERVAL = Duration.ofMillis(100);

  /** The time between an answer and the next query. */
  private static final Duration PAUSE = Duration.ofSeconds(1);

  private final NodeContext context;
  private final ReplicatedState replicatedState;
  private final Supplier<TransitionPlanner> planner;
  private final NodeTimeout nodeTimeout;
  private final FailureDetector failureDetector;
  private final PowerStatusQueries queries;
  private final ExecutorService thread;
  private final Map<String, Poll> polls = new HashMap<>();

  /**
   * Creates a poller that asks about no node.
   *
   * @param planner returns a planner for any thread; its rules say which devices this member may
   *     use
   */
  public HypervisorPoller(
      NodeContext context,
      ReplicatedState replicatedState,
      Supplier<TransitionPlanner> planner,
      NodeTimeout nodeTimeout,
      FailureDetector failureDetector,
      PowerStatusQueries queries) {
    this.context = context;
    this.replicatedState = replicatedState;
    this.planner = planner;
    this.nodeTimeout = nodeTimeout;
    this.failureDetector = failureDetector;
    this.queries = queries;
    this.thread = context.machine().newThread("hypervisors");
  }

  /** Begins to ask about a node whose heartbeats are missing, if it is a virtual machine. */
  public void begin(String node) {
    end(node);
    if (context.site().role() == PeerRole.MEMBER && !nodeTimeout.hypervisorsOf(node).isEmpty()) {
      Poll poll = new Poll(node);
      polls.put(node, poll);
      poll.awaitSilence();
    }
  }

  /** Ends the queries about a node that is back or lost, so that none delays its fencing. */
  public void end(String node) {
    Poll poll = polls.remove(node);
    if (poll != null && poll.isAsking) {
      poll.devices.forEach(queries::cancel);
    }
  }

  public void close() {
    List.copyOf(polls.keySet()).forEach(this::end);
    thread.shutdownNow();
  }

  /** The queries during one absence of a node. */
  private final class Poll {
    private final String node;
    private List<FencingDevice> devices = List.of();
    private boolean isAsking;

    Poll(String node) {
      this.node = node;
    }

    private boolean isCurrent() {
      return equals(polls.get(node));
    }

    void awaitSilence() {
      if (!isCurrent()) {
        return;
      }
      if (!failureDetector.isWaitingForMachine(node)) {
        context.loop().schedule(CHECK_INTERVAL, this::awaitSilence);
      } else if (devices.isEmpty()) {
        findUsableDevices();
      } else {
        ask();
      }
    }

    private void findUsableDevices() {
      List<FencingDevice> all = nodeTimeout.hypervisorsOf(node);
      TransitionPlanner rules = planner.get();
      ClusterState state = replicatedState.current().state();
      Instant now = context.clock().instant();
      CompletableFuture<List<FencingDevice>> usable =
          CompletableFuture.supplyAsync(() -> rules.plan(state, now).decision(), thread)
              .thenApply(decision -> decision.executionPolicy().deviceAccess())
              .thenApply(access -> access.excludedDevices(context.node(), node))
              .thenApply(
                  excluded -> all.stream().filter(each -> !excluded.contains(each.id())).toList())
              // The leader reports rules that fail.
              .exceptionally(failure -> List.of());
      context
          .loop()
          .whenComplete(
              usable,
              found -> {
                devices = found;
                if (!found.isEmpty()) {
                  awaitSilence();
                }
              });
    }

    private void ask() {
      isAsking = true;
      context.loop().whenComplete(queries.askStatus(devices, node), this::answered);
    }

    private void answered(PowerAnswer answer) {
      isAsking = false;
      if (!isCurrent()) {
        return;
      }
      if (answer.kind() == PowerAnswer.Kind.OFF && failureDetector.isWaitingForMachine(node)) {
        context.logger().log(node + ": its hypervisor reports that the machine is off");
        failureDetector.stopWaitingFor(node);
      } else {
        context.loop().schedule(PAUSE, this::awaitSilence);
      }
    }
  }
}
