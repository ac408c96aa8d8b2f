package dev.drover.analysis.switchover;

import dev.drover.controller.TransitionPlanner;
import dev.drover.model.config.Configuration;
import dev.drover.model.plan.Decision;
import dev.drover.model.plan.Decision.ExecutableDecision;
import dev.drover.model.signer.HandoverWait;
import dev.drover.model.status.ClusterState;
import dev.drover.model.status.FailCount;
import dev.drover.model.status.InstanceName;
import dev.drover.model.status.NodeState;
import dev.drover.model.status.ReportedClusterStatus;
import dev.drover.protocol.ResponseData.ChangePreview;
import dev.drover.protocol.SwitchoverId;
import dev.drover.protocol.SwitchoverProgress;
import dev.drover.protocol.SwitchoverProgress.Stage;
import dev.drover.state.ConfigurationOverride;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Tells from the state of the cluster how far the move of a switchover has come. */
public final class SwitchoverJudge {

  private final TransitionPlanner planner;

  /** Returns the configuration after changes of the overrides. */
  private final Function<List<ConfigurationOverride>, Configuration> effective;

  private final ReportedClusterStatus status;

  /** Whether any operation or fencing is in progress. */
  private final boolean isBusy;

  private final Instant now;

  public SwitchoverJudge(
      TransitionPlanner planner,
      Function<List<ConfigurationOverride>, Configuration> effective,
      ReportedClusterStatus status,
      boolean isBusy,
      Instant now) {
    this.planner = planner;
    this.effective = effective;
    this.status = status;
    this.isBusy = isBusy;
    this.now = now;
  }

  /**
   * Judges the move of a switchover to a node: the target, or the source in a return.
   *
   * @param scoresAwaited how long the service has been waiting there for its promotion score
   */
  MoveStatus judgeMove(RunningSwitchover running, String node, Duration scoresAwaited) {
    List<ConfigurationOverride> removals = running.replacedBy(List.of());
    SwitchedService free = running.service();
    List<String> failures = findFailures(node, running.overrides().get(0));
    Optional<String> own = failures.stream().filter(free.primitiveNames()::contains).findFirst();
    if (own.isPresent()) {
      return MoveStatus.failed(describeFailure(own.get(), node));
    }
    if (!running.isOnline(node)) {
      return MoveStatus.failed(node + " is no longer online");
    }
    List<String> target = List.of(node);
    if (free.presentNodes().equals(target) && free.isAtRest() && !free.isHeldBackFrom(node)) {
      return MoveStatus.ARRIVED;
    }
    SwitchedService held = free.in(decide(stateWith(List.of())));
    if (held.isHeldBackFrom(node)) {
      return MoveStatus.MOVING;
    }
    List<String> displaced =
        failures.stream().filter(name -> !held.placedNodesOf(name).contains(node)).toList();
    // A dependent that cannot run on the target, such as an address, must not wait for scores.
    Optional<String> stranded =
        displaced.stream()
            .filter(
                name -> held.placedNodesOf(name).isEmpty() && !free.placedNodesOf(name).isEmpty())
            .findFirst();
    if (stranded.isPresent()) {
      return MoveStatus.failed(describeFailure(stranded.get(), node));
    }
    Optional<String> failure =
        displaced.stream().findFirst().map(name -> describeFailure(name, node));
    Optional<String> obstacle = findObstacle(node, free, held, removals);
    if (obstacle.isPresent()) {
      return MoveStatus.failed(failure.orElse(obstacle.get()));
    }
    Optional<HandoverWait> handover =
        held.findHandover(node).filter(wait -> wait.endedAt() != null);
    if (handover.isPresent()) {
      return handover.get().isOverdue(now)
          ? MoveStatus.failed(describeOverdue(handover.get()))
          : MoveStatus.MOVING;
    }
    if (isUnderWay(free, held)) {
      return MoveStatus.MOVING;
    }
    if (!held.presentNodes().equals(target)) {
      return MoveStatus.failed(
          failure.or(() -> held.explainObstacle(node)).orElse(held.describePresence()));
    }
    if (free.nextNodes().equals(target)) {
      return MoveStatus.ARRIVED;
    }
    Duration settlingTime =
        new PromotionScores(running.state(), free.primitiveNames()).settlingTime();
    if (free.isPromotable() && scoresAwaited.compareTo(settlingTime) < 0) {
      return new MoveStatus(
          Stage.AWAITING_SCORES,
          held.describePresence() + ", and waits for the promotion score that keeps it there");
    }
    return MoveStatus.failed("it has arrived, but the scores " + free.describeDeparture());
  }

  /**
   * Returns why a switchover that was planned from an earlier state must not begin any more.
   *
   * @param overrides those that it is about to store
   */
  public Optional<String> findObstacleToBegin(
      SwitchoverId id, List<ConfigurationOverride> overrides) {
    SwitchedService free =
        SwitchedService.find(decide(stateWith(List.of())), id.resource()).orElse(null);
    if (free == null) {
      return Optional.of(id.resource() + " is no longer configured");
    }
    return findObstacle(id.node(), free, free.in(decide(stateWith(overrides))), List.of());
  }

  /**
   * Returns why the target cannot take the service, whatever else the cluster is doing.
   *
   * @param free the service without the overrides of the switchover
   * @param held the service with them
   * @param removals the changes that remove them
   */
  Optional<String> findObstacle(
      String node,
      SwitchedService free,
      SwitchedService held,
      List<ConfigurationOverride> removals) {
    if (free.isPromotable() && !free.presentNodes().contains(node)) {
      // The move would also promote an instance whose agent has withdrawn its score.
      var changes = Stream.concat(removals.stream(), free.toBansExcept(node).stream()).toList();
      SwitchedService afterFailover = free.in(decide(stateWith(changes)));
      if (!afterFailover.nextNodes().contains(node)) {
        return Optional.of(afterFailover.describeObstacle(node));
      }
    }
    boolean canArrive =
        held.nextNodes().equals(List.of(node))
            && held.nextPrimitives().containsAll(free.nextPrimitives())
            && (!held.isBlocked() || free.isBlocked() || held.findHandover(node).isPresent());
    return canArrive ? Optional.empty() : Optional.of(held.describeObstacle(node));
  }

  /** Whether the cluster still works on the service, or on another one that it displaces. */
  private boolean isUnderWay(SwitchedService free, SwitchedService held) {
    return (isBusy || ChangePreview.of(held.decision(), List.of()).hasActions())
        && held.all()
            .filter(
                each -> each.name().equals(held.name()) || !each.isPlacedAlikeIn(free.decision()))
            .anyMatch(each -> !each.isAtRest());
  }

  /** Returns the primitives that have failed on a node since an override was made. */
  private List<String> findFailures(String node, ConfigurationOverride override) {
    long since =
        Instant.ofEpochMilli(Objects.requireNonNull(override.changedAt())).getEpochSecond();
    Map<String, String> attributes =
        status.findNode(node).map(NodeState::attributes).orElse(Map.of());
    return FailCount.read(attributes, InstanceName::primitiveOf).entrySet().stream()
        .filter(each -> Objects.requireNonNullElse(each.getValue().lastFailure(), 0L) >= since)
        .map(Map.Entry::getKey)
        .toList();
  }

  /** Returns the progress of a switchover that still moves its service. */
  public static SwitchoverProgress moving(SwitchoverId id) {
    return new SwitchoverProgress(Stage.MOVING, describe(id) + " is in progress");
  }

  static SwitchoverProgress failed(SwitchoverId id, String cause) {
    return new SwitchoverProgress(Stage.FAILED, describe(id) + " has failed: " + cause);
  }

  private static String describeOverdue(HandoverWait wait) {
    String lastSigner = wait.lastSigner();
    return "%s has reported no new block within %d s after the margin%s%nhint: check that the chain advances, and that %1$s follows it; an idle chain needs a transaction"
        .formatted(
            wait.node(),
            HandoverWait.LIMIT.toSeconds(),
            lastSigner == null
                ? ""
                : ", so %s may return to %s".formatted(wait.resource(), lastSigner));
  }

  private static String describeFailure(String primitive, String node) {
    return "%s has failed on %s".formatted(primitive, node);
  }

  static String describe(SwitchoverId id) {
    return "the switchover of %s to %s".formatted(id.resource(), id.node());
  }

  Instant now() {
    return now;
  }

  /** Returns a service in the decision that follows changes of the overrides. */
  SwitchedService place(SwitchedService service, List<ConfigurationOverride> changes) {
    return service.in(decide(stateWith(changes)));
  }

  ExecutableDecision plan(ClusterState state) {
    return planner.plan(state, now);
  }

  ClusterState stateWith(List<ConfigurationOverride> changes) {
    return new ClusterState(effective.apply(changes), status);
  }

  private Decision decide(ClusterState state) {
    return plan(state).decision();
  }
}
