package dev.drover.analysis.switchover;

import dev.drover.analysis.switchover.EndpointAnswer.Result;
import dev.drover.model.DurationFormat;
import dev.drover.model.config.ClientEndpoint;
import dev.drover.model.plan.Decision.ExecutableDecision;
import dev.drover.model.status.ClusterState;
import dev.drover.protocol.SwitchoverId;
import dev.drover.protocol.SwitchoverProgress;
import dev.drover.protocol.SwitchoverProgress.Phase;
import dev.drover.protocol.SwitchoverProgress.Stage;
import dev.drover.state.ConfigurationOverride;
import dev.drover.state.SwitchoverRecord;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Leads a switchover from its move through the watch to its success, or to its return. */
public final class SwitchoverSupervisor {
  private final SwitchoverJudge judge;
  private final SwitchoverPolicy policy;

  /** All present overrides. */
  private final List<ConfigurationOverride> stored;

  public SwitchoverSupervisor(
      SwitchoverJudge judge, SwitchoverPolicy policy, List<ConfigurationOverride> stored) {
    this.policy = policy;
    this.judge = judge;
    this.stored = stored;
  }

  /**
   * Returns the next step of a switchover in progress.
   *
   * @param previous the progress that this leader has found last
   * @param age how long the switchover has been that far
   * @param answers whether its parts answer their clients on the target
   */
  public SwitchoverStep advance(
      SwitchoverId id, SwitchoverProgress previous, Duration age, List<EndpointAnswer> answers) {
    List<ConfigurationOverride> overrides = id.selectOverrides(stored);
    ClusterState state =
        judge.stateWith(overrides.stream().map(ConfigurationOverride::exactRemoval).toList());
    ExecutableDecision plan = judge.plan(state);
    SwitchedService service = SwitchedService.find(plan.decision(), id.resource()).orElse(null);
    if (service == null) {
      return fail(id, "it is no longer configured");
    }
    SwitchoverRecord record = overrides.get(0).switchoverRecord();
    if (record == null) {
      record = SwitchoverRecords.infer(id, overrides.get(0).changedAt(), plan, state);
    }
    var running =
        new RunningSwitchover(id, record, overrides, state, service, previous, age, answers);
    String failure = record.failure();
    if (failure != null) {
      return handleFailure(running, failure);
    }
    SwitchoverStep step = moveOrWatch(running);
    boolean isWaiting = !step.progress().hasEnded() && step.replacements().isEmpty();
    return isWaiting && running.isOverdue(judge.now()) ? SwitchoverStep.of(timedOut(id)) : step;
  }

  private SwitchoverStep moveOrWatch(RunningSwitchover running) {
    SwitchoverId id = running.id();
    if (running.awaitsDaemonOf(id.node())) {
      return SwitchoverStep.of(SwitchoverJudge.moving(id));
    }
    Optional<String> failure = policy.findFailure(running, judge.now());
    if (failure.isPresent()) {
      return handleFailure(running, failure.get());
    }
    Optional<String> intervention = running.findIntervention();
    if (intervention.isPresent()) {
      return fail(id, intervention.get());
    }
    return running.record().arrived() ? watch(running) : move(running);
  }

  private SwitchoverStep move(RunningSwitchover running) {
    SwitchoverId id = running.id();
    MoveStatus status = judge.judgeMove(running, id.node(), running.timeIn(Stage.AWAITING_SCORES));
    return switch (status.stage()) {
      case MOVING -> SwitchoverStep.of(SwitchoverJudge.moving(id));
      case AWAITING_SCORES ->
          SwitchoverStep.of(new SwitchoverProgress(status.stage(), status.detail()));
      case FAILED, TIMED_OUT -> fail(id, status.detail());
      case COMPLETED ->
          new SwitchoverStep(
              SwitchoverJudge.moving(id),
              running.overrides().stream()
                  .filter(ConfigurationOverride::movesResource)
                  .map(move -> move.withRecord(running.record().afterArrival()))
                  .toList());
    };
  }

  private SwitchoverStep watch(RunningSwitchover running) {
    SwitchoverId id = running.id();
    SwitchedService service = running.service();
    if (!running.isOnline(id.node())) {
      return fail(id, id.node() + " is no longer online");
    }
    if (!service.nextNodes().equals(List.of(id.node()))) {
      return fail(
          id,
          service
              .explainObstacle(id.node())
              .orElse("it has arrived, but the scores " + service.describeDeparture()));
    }
    TargetHealth health = running.health();
    if (!health.isUp()) {
      return SwitchoverStep.of(SwitchoverJudge.moving(id));
    }
    Optional<String> unchecked = health.findUnchecked();
    Optional<EndpointAnswer> awaited =
        running.answers().stream().filter(answer -> isAwaited(answer, running)).findFirst();
    boolean isWatched =
        awaited.isEmpty() && running.timeIn(Phase.WATCHING).compareTo(health.watchTime()) >= 0;
    if (unchecked.isEmpty() && (isWatched || running.isOverdue(judge.now()))) {
      return SwitchoverStep.of(withWarning(completed(id), running));
    }
    String text =
        "%s, and is watched for %s%s%s"
            .formatted(
                service.describePresence(),
                DurationFormat.format(health.watchTime()),
                unchecked.map(" and until the checks of %s have passed"::formatted).orElse(""),
                awaited
                    .filter(answer -> running.record().hasAnswered(answer.endpoint()))
                    .map(answer -> " and until it answers at " + answer.endpoint().address())
                    .orElse(""));
    return new SwitchoverStep(
        new SwitchoverProgress(Stage.MOVING, text, Phase.WATCHING), List.of(), unchecked.isEmpty());
  }

  /** The rules decide how long a service that answered before the move may stay silent. */
  private static boolean isAwaited(EndpointAnswer answer, RunningSwitchover running) {
    return answer.result() == Result.PENDING
        || (answer.result().isSilence() && running.record().hasAnswered(answer.endpoint()));
  }

  /** Adds to a success that the service is not known to answer its clients. */
  private static SwitchoverProgress withWarning(
      SwitchoverProgress success, RunningSwitchover running) {
    return running.answers().stream()
        .filter(answer -> answer.result() != Result.ANSWERS_OTHERS)
        .findFirst()
        .map(answer ->
            new SwitchoverProgress(
                success.stage(), success.text() + ", but " + describe(answer, running)))
        .orElse(success);
  }

  private static String describe(EndpointAnswer answer, RunningSwitchover running) {
    ClientEndpoint endpoint = answer.endpoint();
    if (!answer.result().isSilence()) {
      return "no other node could ask %s at %s\nhint: try it from a client"
          .formatted(endpoint.resource(), endpoint.address());
    }
    return "%s does not answer other nodes at %s%s\nhint: try it from a client, and check the firewall of %s and the option `%s`"
        .formatted(
            endpoint.resource(),
            endpoint.address(),
            running.record().hasAnswered(endpoint) ? "" : ", and was not seen to do so before",
            running.record().target(),
            ClientEndpoint.OPTION);
  }

  /** Judges a switchover that a command or another leader has ended. */
  public SwitchoverProgress judgeEnded(SwitchoverId id) {
    ClusterState state = judge.stateWith(List.of());
    ExecutableDecision plan = judge.plan(state);
    boolean hasArrived =
        SwitchedService.find(plan.decision(), id.resource())
            .filter(service -> service.presentNodes().equals(List.of(id.node())))
            .filter(SwitchedService::isAtRest)
            .isPresent();
    if (hasArrived) {
      var health =
          new TargetHealth(SwitchoverRecords.infer(id, null, plan, state), state, plan.decision());
      Optional<String> failure = health.findFailure();
      if (failure.isPresent()) {
        return SwitchoverJudge.failed(id, failure.get());
      }
      if (health.findUnchecked().isEmpty()) {
        return completed(id);
      }
    }
    return judge.now().toEpochMilli() < id.endsAt()
        ? SwitchoverJudge.failed(
            id, "another command or an earlier leader has ended it\nhint: see `drover events`")
        : timedOut(id);
  }

  private SwitchoverStep handleFailure(RunningSwitchover running, String cause) {
    return new SwitchoverReturn(judge, stored, running, cause).advance(policy);
  }

  private static SwitchoverStep fail(SwitchoverId id, String cause) {
    return SwitchoverStep.of(SwitchoverJudge.failed(id, cause));
  }

  private static SwitchoverProgress completed(SwitchoverId id) {
    return new SwitchoverProgress(Stage.COMPLETED, SwitchoverJudge.describe(id) + " is complete");
  }

  private static SwitchoverProgress timedOut(SwitchoverId id) {
    return new SwitchoverProgress(
        Stage.TIMED_OUT,
        SwitchoverJudge.describe(id)
            + " has timed out, and the cluster places the service by its scores again\nhint: see `drover status`");
  }
}
