package dev.drover.analysis.switchover;

import dev.drover.format.ShellCommand;
import dev.drover.model.Score;
import dev.drover.model.fact.SwitchoverVerdict;
import dev.drover.model.fact.SwitchoverVerdict.Kind;
import dev.drover.protocol.OperatorRequest.BeginSwitchover;
import dev.drover.protocol.SwitchoverProgress;
import dev.drover.protocol.SwitchoverProgress.Phase;
import dev.drover.protocol.SwitchoverProgress.Stage;
import dev.drover.state.ConfigurationOverride;
import dev.drover.state.SwitchoverRecord;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Brings a service back after a failure on the target. The return is an ordinary move, so the
 * rules, the safety gate and the handover apply to it.
 */
final class SwitchoverReturn {
  private final SwitchoverJudge judge;

  /** All present overrides. */
  private final List<ConfigurationOverride> stored;

  private final RunningSwitchover running;
  private final SwitchoverRecord record;
  private final SwitchedService service;
  private final String source;

  /** What has gone wrong on the target. */
  private final String cause;

  SwitchoverReturn(
      SwitchoverJudge judge,
      List<ConfigurationOverride> stored,
      RunningSwitchover running,
      String cause) {
    this.judge = judge;
    this.stored = stored;
    this.running = running;
    this.cause = cause;
    record = running.record();
    service = running.service();
    source = record.source();
  }

  /** Begins or follows the return, waits, or ends the switchover without it, as the rules say. */
  SwitchoverStep advance(SwitchoverPolicy policy) {
    SwitchoverVerdict objection = policy.findObjection(running, judge).orElse(null);
    if (objection != null) {
      boolean continues = objection.kind() == Kind.HOLD || objection.kind() == Kind.WAIT;
      return continues ? await(objection.reason()) : refuse(objection.reason());
    }
    return record.failure() == null || running.isReturnWithdrawn() ? begin() : follow();
  }

  private SwitchoverStep begin() {
    List<ConfigurationOverride> overrides =
        new ArrayList<>(List.of(toOverride(source, Score.INFINITY)));
    SwitchedService moved = judge.place(service, running.replacedBy(overrides));
    if (!moved.nextNodes().equals(List.of(source))) {
      // A move does not outweigh a stickiness of INFINITY.
      moved.nextNodes().stream()
          .filter(node -> !node.equals(source))
          .forEach(node -> overrides.add(toOverride(node, Score.MINUS_INFINITY)));
      moved = judge.place(service, running.replacedBy(overrides));
    }
    Optional<String> obstacle = findReplacedCommand(overrides);
    if (obstacle.isEmpty() && !moved.isHeldBackFrom(source)) {
      obstacle = judge.findObstacle(source, service, moved, running.replacedBy(List.of()));
    }
    return obstacle.map(this::refuse).orElseGet(() -> new SwitchoverStep(returning(), overrides));
  }

  /** Judges a return that has begun. */
  private SwitchoverStep follow() {
    MoveStatus status =
        running.awaitsDaemonOf(source)
            ? MoveStatus.MOVING
            : judge.judgeMove(running, source, timeSinceArrival());
    if (status.stage() == Stage.COMPLETED) {
      return end(
          "%s has returned to %s%nhint: repair %s, then run `drover resource cleanup %s`"
              .formatted(
                  service.name(),
                  source,
                  record.target(),
                  ShellCommand.quote(
                      running.health().findPartWithFailCount().orElse(service.name()))));
    }
    if (status.stage() == Stage.FAILED) {
      return end("the return to %s has failed too: %s".formatted(source, status.detail()));
    }
    return running.isOverdue(judge.now())
        ? end("the return to %s has timed out%nhint: see `drover status`".formatted(source))
        : SwitchoverStep.of(returning());
  }

  private Duration timeSinceArrival() {
    return service
        .findLastLocation(running.state())
        .map(last ->
            Duration.between(
                Instant.ofEpochMilli(Math.max(last.since(), record.begunAt())), judge.now()))
        .orElse(running.age());
  }

  /** An operator may have banned the service from its former node meanwhile. */
  private Optional<String> findReplacedCommand(List<ConfigurationOverride> overrides) {
    return stored.stream()
        .filter(other -> !other.belongsToSwitchover())
        .filter(other -> overrides.stream().anyMatch(each -> each.replaces(other)))
        .findFirst()
        .map(ConfigurationOverride::describe);
  }

  private ConfigurationOverride toOverride(String node, Score score) {
    Duration timeout =
        BeginSwitchover.timeoutOfReturn(Duration.ofMillis(record.endsAt() - record.begunAt()));
    return service
        .toOverride(node, score)
        .forSwitchover(judge.now().plus(timeout))
        .withRecord(record.afterFailure(cause, judge.now().toEpochMilli()));
  }

  /** Keeps the service on the target meanwhile, for which a return that has begun is withdrawn. */
  private SwitchoverStep await(String awaited) {
    var progress =
        new SwitchoverProgress(
            Stage.MOVING, "%s; waiting for %s".formatted(cause, awaited), Phase.AWAITING_DATA);
    if (record.failure() == null || running.isReturnWithdrawn()) {
      return SwitchoverStep.of(progress);
    }
    List<ConfigurationOverride> stay =
        List.of(toOverride(record.target(), Score.INFINITY).withRecord(record));
    return findReplacedCommand(stay)
        .map(this::refuse)
        .orElseGet(() -> new SwitchoverStep(progress, stay));
  }

  private SwitchoverProgress returning() {
    String text = describe("%s returns to %s".formatted(service.name(), source)).text();
    return new SwitchoverProgress(Stage.FAILED, text, Phase.RETURNING);
  }

  private SwitchoverStep refuse(String reason) {
    return end(
        "the switchover does not return %s to %s, because %s"
            .formatted(service.name(), source, reason));
  }

  private SwitchoverStep end(String outcome) {
    return SwitchoverStep.of(describe(outcome));
  }

  private SwitchoverProgress describe(String outcome) {
    return SwitchoverJudge.failed(running.id(), cause + "; " + outcome);
  }
}
