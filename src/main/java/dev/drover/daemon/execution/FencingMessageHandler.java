package dev.drover.daemon.execution;

import dev.drover.controller.PreviousLeaderFencing;
import dev.drover.controller.dispatch.EventLine;
import dev.drover.daemon.core.NodeContext;
import dev.drover.daemon.core.ReplicatedState;
import dev.drover.daemon.messaging.MessageHandlers;
import dev.drover.daemon.messaging.MessageSender;
import dev.drover.fencing.FencingResult.Certainty;
import dev.drover.protocol.ClusterMessage;
import dev.drover.protocol.FencingAssignment;
import dev.drover.protocol.LeaderToken;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Carries out the fencing that a leader assigns to this member. On the event loop only. */
public final class FencingMessageHandler {

  private final NodeContext context;
  private final ReplicatedState replicatedState;
  private final NodeWorker nodeWorker;
  private final FencingService fencingService;
  private final Predicate<String> isReachable;
  private final FencingAssignmentHandler assignmentHandler;
  private final Set<FencingAssignment> cancelled = new HashSet<>();

  public FencingMessageHandler(
      NodeContext context,
      ReplicatedState replicatedState,
      NodeWorker nodeWorker,
      FencingService fencingService,
      Predicate<String> isReachable,
      MessageSender messageSender) {
    this.isReachable = isReachable;
    this.context = context;
    this.replicatedState = replicatedState;
    this.nodeWorker = nodeWorker;
    this.fencingService = fencingService;
    this.assignmentHandler =
        new FencingAssignmentHandler(
            this::isCurrentLeader, this::fence, messageSender::send, this::latestBoot);
  }

  public void registerWith(MessageHandlers handlers) {
    handlers.register(
        ClusterMessage.FencingAssignmentMessage.class,
        (from, connection, message) ->
            assignmentHandler.fencingAssigned(from.name(), message.assignment()));
    handlers.register(
        ClusterMessage.FencingCancellation.class,
        (from, connection, message) -> cancel(from.name(), message.assignment()));
  }

  /** Cancels the fencing of earlier leaders, and reports which nodes were fenced from here. */
  public void leaderAnnounced(String leader, LeaderToken token) {
    cancelIf((assignment, by) ->
        !assignment.token().isSameTerm(token) && assignment.token().compareTo(token) < 0);
    assignmentHandler.leaderChanged(leader);
  }

  /**
   * Cancels the fencing that other leaders have assigned, because none of them can do so any more.
   *
   * @param leader null if no other member leads
   */
  public void leaderChanged(@Nullable String leader) {
    cancelIf((assignment, by) -> !by.equals(leader));
    // The next leader does not know of them, and may have to fence at once.
    fencingService.cancelExaminations();
  }

  private void cancelIf(BiPredicate<FencingAssignment, String> isOutdated) {
    cancelled.retainAll(assignmentHandler.running.keySet());
    assignmentHandler.running.forEach((assignment, by) -> {
      if (isOutdated.test(assignment, by) && cancelled.add(assignment)) {
        fencingService.cancelForLeader(assignment.target(), "its leader's term is over");
      }
    });
  }

  /** Frees the devices, because this member may be the one that is cut off and has to be fenced. */
  public void nodeLost() {
    fencingService.cancelExaminations();
  }

  /** Whether this member is fencing a node at present. */
  public boolean isFencing() {
    return assignmentHandler.isFencing();
  }

  /** Accepts also earlier tokens of the current leader, because it still waits for the result. */
  private boolean isCurrentLeader(LeaderToken token) {
    OperationExecutor operations = nodeWorker.executor();
    return token.isSameTerm(operations.latestLeaderToken()) || operations.acceptLeader(token);
  }

  private @Nullable String latestBoot(String node) {
    return PreviousLeaderFencing.latestStartId(replicatedState.current().state(), node);
  }

  private void fence(
      FencingAssignment assignment, String by, BiConsumer<Certainty, String> whenEnded) {
    String subject = EventLine.subject(assignment);
    String decision = assignment.token().logText();
    context.logger().log("%s starts here, for %s %s".formatted(subject, by, decision));
    fencingService.startFencing(
        assignment,
        replicatedState.current().state(),
        by,
        isLostPartner(assignment.target()) ? FencerPosition.ALONE : FencerPosition.CONNECTED,
        (certainty, reason) ->
            context
                .loop()
                .execute(() -> {
                  boolean hasSucceeded = certainty != Certainty.FAILED;
                  if (hasSucceeded) {
                    context
                        .logger()
                        .log("%s succeeded here (%s) %s".formatted(subject, reason, decision));
                  } else {
                    context
                        .logger()
                        .warn("%s failed here (%s) %s".formatted(subject, reason, decision));
                  }
                  whenEnded.accept(certainty, reason);
                }));
  }

  /** Whether a node is the other one of two members, which has no vote if a leader fences it. */
  private boolean isLostPartner(String node) {
    return context.site().members().size() == 2
        && context.site().member(node).isPresent()
        && !isReachable.test(node);
  }

  private void cancel(String leader, FencingAssignment assignment) {
    // The token is later while this member stops its own resources during a takeover.
    if (nodeWorker.latestLeaderToken().isSameTerm(assignment.token())
        || assignmentHandler.running.containsKey(assignment)) {
      fencingService.cancelForLeader(assignment.target(), "the leader no longer requests it");
    }
    assignmentHandler.fencingCancelled(leader, assignment);
  }

  /**
   * Carries out the fencing that leaders assign to this member, each assignment only once. If a
   * leader repeats an assignment because a message may be lost, it gets the same result again.
   *
   * <p>A new leader also gets the results of its predecessors, which may have lost their majority
   * before they could record them. All methods must be called on the event loop.
   */
  static final class FencingAssignmentHandler {
    /** The number of results that are kept; a leader assigns only a few fencings at a time. */
    private static final int MAX_REMEMBERED = 100;

    /** Port: fences a node with the configured devices. */
    @FunctionalInterface
    public interface FencingStarter {
      /**
       * Fences a node.
       *
       * @param whenEnded called once on the event loop, with the result and its reason
       */
      void startFencing(
          FencingAssignment assignment, String leader, BiConsumer<Certainty, String> whenEnded);
    }

    private final Predicate<LeaderToken> isCurrentLeader;
    private final FencingStarter fencingStarter;
    private final BiConsumer<String, ClusterMessage> send;
    private final Function<String, @Nullable String> latestStartId;
    private final Map<FencingAssignment, ClusterMessage.FencingResultMessage> results =
        new LinkedHashMap<>();
    private final Map<FencingAssignment, String> running = new LinkedHashMap<>();

    /** The current leader; null before the first one. */
    private @Nullable String currentLeader;

    /**
     * Creates a handler without assignments.
     *
     * @param isCurrentLeader whether a token may belong to the current leader
     * @param latestStartId returns the id of the latest recorded start of a node's daemon; null if
     *     there is none
     */
    public FencingAssignmentHandler(
        Predicate<LeaderToken> isCurrentLeader,
        FencingStarter fencingStarter,
        BiConsumer<String, ClusterMessage> send,
        Function<String, @Nullable String> latestStartId) {
      this.isCurrentLeader = isCurrentLeader;
      this.fencingStarter = fencingStarter;
      this.send = send;
      this.latestStartId = latestStartId;
    }

    /**
     * Sends a new leader the results of all nodes that were fenced here and have not been started
     * since.
     */
    public void leaderChanged(String leader) {
      currentLeader = leader;
      results.values().stream()
          .filter(this::endedLatestStart)
          .forEach(result -> send.accept(leader, result));
    }

    boolean isFencing() {
      return !running.isEmpty();
    }

    private boolean endedLatestStart(ClusterMessage.FencingResultMessage result) {
      String startId = result.targetStartId();
      return startId != null && startId.equals(latestStartId.apply(result.assignment().target()));
    }

    /** Carries out an assignment, or repeats its result. */
    public void fencingAssigned(String leader, FencingAssignment assignment) {
      ClusterMessage.FencingResultMessage existing = results.get(assignment);
      if (existing != null) {
        send.accept(leader, existing);
      } else if (!isCurrentLeader.test(assignment.token())) {
        send.accept(
            leader,
            ClusterMessage.FencingResultMessage.failed(assignment, "the assignment is outdated"));
      } else if (running.put(assignment, leader) == null) {
        String targetStartId =
            assignment.action().equals("on") ? null : latestStartId.apply(assignment.target());
        fencingStarter.startFencing(
            assignment,
            leader,
            (certainty, reason) ->
                fencingFinished(
                    certainty == Certainty.FAILED
                        ? ClusterMessage.FencingResultMessage.failed(assignment, reason)
                        : new ClusterMessage.FencingResultMessage(
                            assignment,
                            true,
                            reason,
                            targetStartId,
                            certainty == Certainty.ISOLATED)));
      }
    }

    /** Answers the cancellation of an assignment that has ended, or that this daemon never got. */
    void fencingCancelled(String leader, FencingAssignment assignment) {
      if (results.containsKey(assignment)) {
        send.accept(leader, results.get(assignment));
      } else if (running.putIfAbsent(assignment, leader) == null) {
        fencingFinished(
            ClusterMessage.FencingResultMessage.failed(
                assignment, "the leader no longer requests it"));
      }
    }

    private void fencingFinished(ClusterMessage.FencingResultMessage result) {
      String leader = running.remove(result.assignment());
      results.put(result.assignment(), result);
      if (results.size() > MAX_REMEMBERED) {
        results.remove(results.keySet().iterator().next());
      }
      if (leader != null) {
        send.accept(leader, result);
      }
      if (currentLeader != null
          && !currentLeader.equals(leader)
          && result.targetStartId() != null) {
        send.accept(currentLeader, result);
      }
    }
  }
}
