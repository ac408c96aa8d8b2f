package dev.drover.daemon.command.agents;

import dev.drover.daemon.core.DaemonLogger;
import dev.drover.daemon.core.DaemonStatistics;
import dev.drover.daemon.core.DeferredAttributes;
import dev.drover.daemon.core.NodeContext;
import dev.drover.daemon.core.NodeEventLoop;
import dev.drover.executor.tools.ToolRequestFolder;
import dev.drover.executor.tools.ToolRequestFolder.AgentToolResponse;
import dev.drover.protocol.ClusterMessage.CommandResponse;
import dev.drover.protocol.CommandArguments;
import dev.drover.protocol.TypedResults;
import dev.drover.state.RecordVersion;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Forwards requests of the agents' command-line tools to the leader, and retries while no member
 * leads. A request is also repeated when a link to the leader ends, or the leader changes.
 *
 * <p>Agents must be able to monitor and stop their services without a leader. So if none is elected
 * soon, a member answers queries itself. A change of its own attributes then counts as successful,
 * although it is not committed, and is sent to the next leader. A change of eligibility fails
 * instead.
 */
public final class AgentToolForwarder implements ToolRequestFolder.RequestHandler {
  /** Port: sends a request to the leader. Called on the event loop. */
  @FunctionalInterface
  public interface LeaderClient {
    /**
     * Sends a request.
     *
     * @param response receives one response on the event loop; its exit code is {@link
     *     CommandResponse#UNAVAILABLE} if no member leads
     */
    void send(Map<String, String> arguments, Consumer<CommandResponse> response);
  }

  private static final Duration RETRY_INTERVAL = Duration.ofMillis(250);

  /** A little less than the timeout of the tools, so that they receive the reason. */
  private static final Duration TIMEOUT = Duration.ofSeconds(29);

  /** The limit for changes that wait for a leader after their tools have ended. */
  private static final int MAX_DEFERRED_CHANGES = 100;

  /** Tells the pending change of a record of eligibility from other changes of its resource. */
  private static final String ELIGIBILITY_SCOPE = "eligibility";

  private final String node;
  private final NodeEventLoop loop;
  private final DaemonLogger daemonLogger;
  private final DaemonStatistics statistics;
  private final LeaderClient leader;
  private final @Nullable LeaderClient ownState;
  private final Predicate<String> failResource;
  private final Duration electionTime;
  private final ToolChangeOrder.Sequence changeSequence;
  private final RandomGenerator random;
  private final DeferredAttributes deferredAttributes;

  /** The latest unfinished change of each attribute. On the event loop only. */
  private final Map<Attribute, PendingToolRequest> pendingChanges = new HashMap<>();

  /** Identifies the present wait for an election; null if the leader responded last. */
  private @Nullable Object awaitedElection;

  private boolean isLeaderless;

  private record Attribute(
      @Nullable String scope,
      @Nullable String node,
      @Nullable String resource,
      @Nullable String name) {}

  /**
   * Creates a forwarder.
   *
   * @param ownState answers queries from this node's replicated state; null if there is none
   * @param failResource reports a failure of a resource on this node; false if it is not monitored
   */
  public AgentToolForwarder(
      NodeContext context,
      LeaderClient leader,
      @Nullable LeaderClient ownState,
      Predicate<String> failResource) {
    this.node = context.node();
    this.loop = context.loop();
    this.daemonLogger = context.logger();
    this.statistics = context.statistics();
    this.leader = leader;
    this.ownState = ownState;
    this.failResource = failResource;
    this.electionTime = context.site().electionTimeout().max().multipliedBy(2);
    this.deferredAttributes = context.deferredAttributes();
    this.random = context.machine().random();
    this.changeSequence = new ToolChangeOrder.Sequence(random);
  }

  @Override
  public void handleRequest(Map<String, String> arguments, Consumer<AgentToolResponse> respond) {
    if ("name".equals(arguments.get("do"))) {
      respond.accept(new AgentToolResponse(AgentToolResponse.OK, node));
      return;
    }
    if ("last-failed-fencing".equals(arguments.get("do"))) {
      Instant time = statistics.lastFailedFencingTime();
      long seconds = time == null ? 0 : time.getEpochSecond();
      respond.accept(new AgentToolResponse(AgentToolResponse.OK, Long.toString(seconds)));
      return;
    }
    Map<String, String> all = new HashMap<>(arguments);
    all.putIfAbsent("node", node);
    loop.execute(
        "fail".equals(all.get("do"))
            ? () -> respond.accept(fail(all.getOrDefault("resource", ""), all.get("node")))
            : () -> new PendingToolRequest(all, respond).start());
  }

  private AgentToolResponse fail(String resource, @Nullable String onNode) {
    return node.equals(onNode) && failResource.test(resource)
        ? new AgentToolResponse(AgentToolResponse.OK, "")
        : new AgentToolResponse(
            AgentToolResponse.NO_SUCH,
            "found `%s` on %s, expected a resource with a recurring monitor on this node, %s"
                .formatted(resource, onNode, node));
  }

  /**
   * Notes whether the leader has responded, and when it was missing for longer than an election.
   */
  private void recordResponse(boolean isFromLeader) {
    if (isFromLeader) {
      awaitedElection = null;
      isLeaderless = false;
    } else if (awaitedElection == null) {
      Object election = new Object();
      awaitedElection = election;
      loop.schedule(electionTime, () -> isLeaderless |= election.equals(awaitedElection));
    }
  }

  /** A request that the leader has not answered yet. On the event loop only. */
  private final class PendingToolRequest {
    private final Map<String, String> arguments;
    private final Consumer<AgentToolResponse> respond;
    private String lastProblem = "the cluster has no leader";
    private boolean isFinished;

    /** Whether the tool has its response, and the change must still reach a leader. */
    private boolean isDeferred;

    private PendingToolRequest(Map<String, String> arguments, Consumer<AgentToolResponse> respond) {
      Map<String, String> all = new HashMap<>(arguments);
      if (AgentToolRequests.changesEligibility(new CommandArguments(arguments))) {
        String note = Objects.requireNonNullElse(all.remove("note"), "");
        all.put(AgentToolRequests.WRITE_ID, RecordVersion.id(note, random.nextLong()));
      }
      this.arguments = Map.copyOf(all);
      this.respond = respond;
    }

    private Attribute attribute() {
      return new Attribute(
          concernsEligibility() ? ELIGIBILITY_SCOPE : arguments.get("scope"),
          arguments.get("node"),
          arguments.get("resource"),
          arguments.get("name"));
    }

    private boolean concernsEligibility() {
      return AgentToolRequests.concernsEligibility(new CommandArguments(arguments));
    }

    private boolean isChange() {
      return AgentToolRequests.isChange(new CommandArguments(arguments));
    }

    /**
     * Returns whether another value was requested since. An old value must not be set after a new
     * one.
     */
    private boolean isReplaced() {
      return isChange() && pendingChanges.get(attribute()) != this;
    }

    private void start() {
      PendingToolRequest earlier = pendingChanges.get(attribute());
      if (isChange()) {
        pendingChanges.put(attribute(), this);
      } else if (earlier != null && earlier.isDeferred && "get".equals(arguments.get("do"))) {
        respondWith(earlier.arguments.getOrDefault("value", arguments.get("default")));
        return;
      }
      loop.schedule(TIMEOUT, this::timedOut);
      send();
    }

    private void respondWith(@Nullable String value) {
      finish(
          value == null
              ? new AgentToolResponse(
                  AgentToolResponse.NO_SUCH, "`" + arguments.get("name") + "` has no value")
              : new AgentToolResponse(AgentToolResponse.OK, value));
    }

    private void timedOut() {
      if (!isDeferred) {
        finish(new AgentToolResponse(AgentToolResponse.UNAVAILABLE, lastProblem));
      }
    }

    private void send() {
      if (isReplaced()) {
        finish(
            new AgentToolResponse(
                AgentToolResponse.UNAVAILABLE, "another value was requested meanwhile"));
      } else if (!isFinished) {
        leader.send(
            isChange() ? changeSequence.number(arguments) : arguments, this::responseReceived);
      }
    }

    private void responseReceived(CommandResponse response) {
      boolean isFromLeader = response.exitCode() != CommandResponse.UNAVAILABLE;
      recordResponse(isFromLeader);

      if (isFromLeader) {
        if (isDeferred && response.exitCode() != AgentToolResponse.OK) {
          daemonLogger.warn(
              "the leader rejected the attribute `%s`, which an agent changed while there was no leader: %s"
                  .formatted(arguments.get("name"), response.text()));
        }
        finish(response);
        return;
      }
      LeaderClient fallback = isLeaderless ? ownState : null;
      if (fallback != null && !isChange()) {
        fallback.send(arguments, this::finish);
        return;
      }
      if (isLeaderless && concernsEligibility()) {
        finish(response);
        return;
      }
      if (fallback != null && canBeDeferred()) {
        isDeferred = true;
        findPrivateName().ifPresent(name -> deferredAttributes.put(name, arguments.get("value")));
        // Agents such as pgsql retry until they succeed, and only then demote or stop.
        respond.accept(new AgentToolResponse(AgentToolResponse.OK, ""));
      }
      // The change may have been made. Setting the same value twice does no harm.
      lastProblem = response.text();
      loop.schedule(RETRY_INTERVAL, this::send);
    }

    private Optional<String> findPrivateName() {
      return Optional.ofNullable(arguments.get("name"))
          .filter(name -> arguments.containsKey("private") && node.equals(arguments.get("node")));
    }

    private boolean canBeDeferred() {
      return !isDeferred
          && !isFinished
          && node.equals(arguments.get("node"))
          && pendingChanges.size() <= MAX_DEFERRED_CHANGES
          && AgentToolRequests.concernsNodeAttribute(new CommandArguments(arguments));
    }

    private void finish(CommandResponse response) {
      boolean hasValues =
          response.succeeded() && AgentToolRequests.LIST_VALUES.equals(arguments.get("do"));
      Map<String, String> values = hasValues ? TypedResults.valuesByNodeIn(response) : Map.of();
      finish(new AgentToolResponse(response.exitCode(), response.text(), values));
    }

    private void finish(AgentToolResponse response) {
      if (!isFinished) {
        isFinished = true;
        if (pendingChanges.remove(attribute(), this)) {
          findPrivateName().ifPresent(deferredAttributes::forget);
        }
        if (!isDeferred) {
          respond.accept(response);
        }
      }
    }
  }
}
