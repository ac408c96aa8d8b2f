package dev.drover.daemon.signer;

import dev.drover.controller.signer.KeyRespondent;
import dev.drover.controller.signer.LoadedKeyRecorder;
import dev.drover.daemon.command.CommandDependencies;
import dev.drover.daemon.core.NodeContext;
import dev.drover.daemon.leader.ActiveLeader;
import dev.drover.executor.check.CheckTrial;
import dev.drover.model.config.CheckConfig;
import dev.drover.model.config.Configuration;
import dev.drover.model.signer.KeyEndpoint;
import dev.drover.model.status.NodeState;
import dev.drover.protocol.JsonResponse;
import dev.drover.protocol.MemberRequest;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * Has each node ask its blockchain client which key it has loaded, while this member leads. A
 * monitor would not do, because a key can also answer where the cluster runs nothing. On the event
 * loop only.
 */
public final class LoadedKeyPoller {
  private static final Duration TICK = Duration.ofMillis(250);

  /** The tick of a member that has nothing to ask. */
  private static final Duration IDLE_TICK = Duration.ofSeconds(1);

  private record Target(KeyEndpoint endpoint, String node) {}

  /** The latest request to a target, and when it is to be repeated. */
  private record Request(KeyRespondent respondent, Instant due) {}

  private final CommandDependencies dependencies;
  private final NodeContext context;
  private final Map<Target, Request> latestRequests = new HashMap<>();
  private Configuration configuration = Configuration.EMPTY;
  private List<KeyEndpoint> endpoints = List.of();

  public LoadedKeyPoller(CommandDependencies dependencies) {
    this.dependencies = dependencies;
    this.context = dependencies.context();
  }

  /** Sends the requests from now on. */
  public void start() {
    context.loop().schedule(IDLE_TICK, this::tick);
  }

  private void tick() {
    ActiveLeader leader = dependencies.leadershipManager().activeLeader();
    context.loop().schedule(leader == null || endpoints.isEmpty() ? IDLE_TICK : TICK, this::tick);
    if (leader == null || !leader.isDeciding()) {
      latestRequests.clear();
      return;
    }
    readEndpoints(leader);
    for (KeyEndpoint endpoint : endpoints) {
      for (NodeState node : leader.state().status().nodes()) {
        Target target = new Target(endpoint, node.name());
        KeyRespondent.find(endpoint, node.name(), leader.clusterController())
            .filter(respondent -> isDue(target, respondent))
            .ifPresent(respondent -> send(leader, target, respondent));
      }
    }
  }

  private void readEndpoints(ActiveLeader leader) {
    if (leader.state().configuration() != configuration) {
      configuration = leader.state().configuration();
      endpoints = KeyEndpoint.in(configuration);
      latestRequests.clear();
    }
  }

  /** A client that has just started or stopped is asked at once. */
  private boolean isDue(Target target, KeyRespondent respondent) {
    Request latest = latestRequests.get(target);
    return latest == null
        || !latest.respondent().equals(respondent)
        || !now().isBefore(latest.due());
  }

  private void send(ActiveLeader leader, Target target, KeyRespondent respondent) {
    CheckConfig check = target.endpoint().request();
    Instant sentAt = now();
    // Requests must not pile up at a client that hangs.
    Request unanswered =
        new Request(respondent, sentAt.plus(check.timeout()).plus(check.interval()));
    latestRequests.put(target, unanswered);
    dependencies
        .messaging()
        .pendingRequests()
        .send(
            target.node(),
            new MemberRequest.TryCheck(target.endpoint().name(), check.toOptions())
                .sentFor(context.node()),
            response -> {
              // The other half of the interval is left for the answer, the decision and the stop.
              Duration pause = check.interval().dividedBy(2);
              Optional<CheckTrial> answer = JsonResponse.read(response, CheckTrial.class);
              boolean isUrgent =
                  answer.map(CheckTrial::value).isEmpty()
                      && precedesSigner(leader, target, respondent);
              Instant due = isUrgent ? sentAt : sentAt.plus(pause);
              latestRequests.replace(target, unanswered, new Request(respondent, due));
              answer.ifPresent(trial -> answerReceived(leader, target, respondent, trial));
            });
  }

  /** Such a follower is stopped at its first new block, and must have answered by then. */
  private static boolean precedesSigner(
      ActiveLeader leader, Target target, KeyRespondent respondent) {
    return respondent.kind() == KeyRespondent.Kind.FOLLOWER
        && leader.handoverWaits().stream().anyMatch(wait -> wait.node().equals(target.node()));
  }

  private void answerReceived(
      ActiveLeader leader, Target target, KeyRespondent respondent, CheckTrial trial) {
    if (leader != dependencies.leadershipManager().activeLeader()) {
      return;
    }
    readEndpoints(leader);
    if (endpoints.contains(target.endpoint())) {
      new LoadedKeyRecorder(
              leader.clusterController(),
              target.endpoint(),
              target.node(),
              context.clock().instant())
          .record(respondent, Objects.requireNonNullElse(trial.value(), ""));
    }
  }

  private Instant now() {
    return context.monotonicClock().instant();
  }
}
