package dev.drover.analysis.switchover;

import dev.drover.analysis.diagnosis.InstanceProgress;
import dev.drover.analysis.switchover.RestartStep.Awaited;
import dev.drover.model.DurationFormat;
import dev.drover.model.plan.ClusterAssessment;
import dev.drover.model.plan.DefeatedRequest;
import dev.drover.model.plan.ResourceAssessment;
import dev.drover.model.status.ClusterState;
import dev.drover.model.status.NodeState;
import dev.drover.protocol.RestartProgress;
import dev.drover.protocol.RestartProgress.Stage;
import dev.drover.state.ConfigurationOverride;
import dev.drover.state.RestartRecord;
import dev.drover.state.SwitchoverRecord;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/** Tells from the state of the cluster how a rolling restart continues. */
public final class RestartSupervisor {
  /** How long a restarted primary that cannot be promoted delays a failover at most. */
  private static final Duration MAX_SCORE_WAIT = Duration.ofMinutes(1);

  private final SwitchoverJudge judge;
  private final ConfigurationOverride override;
  private final RestartRecord record;
  private final ClusterState state;

  /** The service without the bans of the restart. */
  private final SwitchedService free;

  /** Returns how long the restart has been waiting for something without a break. */
  private final Function<Awaited, Duration> timeWaited;

  private RestartSupervisor(
      SwitchoverJudge judge,
      ConfigurationOverride override,
      ClusterState state,
      SwitchedService free,
      Function<Awaited, Duration> timeWaited) {
    this.judge = judge;
    this.override = override;
    this.record = Objects.requireNonNull(override.restartRecord());
    this.state = state;
    this.free = free;
    this.timeWaited = timeWaited;
  }

  /**
   * Returns the next step of a restart in progress.
   *
   * @param stored all present moves and bans
   */
  public static RestartStep advance(
      SwitchoverJudge judge,
      ConfigurationOverride override,
      List<ConfigurationOverride> stored,
      Function<Awaited, Duration> timeWaited) {
    RestartRecord record = override.restartRecord();
    ClusterState state = judge.stateWith(List.of(override.exactRemoval()));
    SwitchedService free =
        SwitchedService.find(judge.plan(state).decision(), override.target())
            .filter(SwitchedService::isPromotable)
            .orElse(null);
    if (record == null || free == null) {
      String cause =
          record == null ? "its stored progress is missing" : "it is no longer a promotable clone";
      String text = "the restart of %s has failed: %s".formatted(override.target(), cause);
      return new RestartStep(
          new RestartProgress(record == null ? 0 : record.begunAt(), Stage.FAILED, text),
          Awaited.OPERATIONS,
          null);
    }
    var supervisor = new RestartSupervisor(judge, override, state, free, timeWaited);
    return RestartPlanner.isSwitchedOver(free, stored)
        ? supervisor.fail("a switchover has begun")
        : supervisor.advance();
  }

  private RestartStep advance() {
    Optional<String> failure = findFailure();
    if (failure.isPresent()) {
      return fail(failure.get());
    }
    if (!record.hasStopped()) {
      return awaitStop();
    }
    if (!runsAgain()) {
      return awaitStart();
    }
    return record.isAtPrimary() ? awaitPromotion() : awaitStandby();
  }

  /** Once the primary is interrupted, the failure of a standby must not keep it from returning. */
  private Optional<String> findFailure() {
    List<String> watched = record.isAtPrimary() ? List.of(record.node()) : record.hosts();
    for (String node : watched) {
      Optional<String> failure = healthOn(node).findFailure();
      if (failure.isPresent()) {
        return failure;
      }
      if (state.status().findNode(node).filter(NodeState::belongsToCluster).isEmpty()
          || assessment().uncleanNodes().contains(node)) {
        return Optional.of(node + " is no longer online");
      }
    }
    boolean hasRoleLeft =
        record.isAtPrimary()
            ? !List.of(record.primary()).containsAll(free.presentNodes())
            : !isPromotedOnPrimary();
    return hasRoleLeft
        ? Optional.of("the promoted role has left " + record.primary())
        : Optional.empty();
  }

  private RestartStep awaitStop() {
    if (instancesOnNode().findAny().isEmpty()) {
      return proceed(record.afterStop());
    }
    return held().decision().explanation().defeatedRequests().stream()
        .filter(request ->
            request.concerns(free.primitiveNames()) && record.node().equals(request.node()))
        .findFirst()
        .map(DefeatedRequest::sentence)
        .map(this::fail)
        .orElseGet(() -> await(Awaited.OPERATIONS, record.describe(free.name())));
  }

  private boolean runsAgain() {
    return free.runsProperlyOn(record.node())
        && instancesOnNode()
            .map(ResourceAssessment::baseName)
            .toList()
            .containsAll(free.primitiveNames());
  }

  private RestartStep awaitStart() {
    SwitchedService held = held();
    boolean isPlaced =
        free.primitiveNames().stream()
            .allMatch(name -> held.placedNodesOf(name).contains(record.node()));
    return isPlaced || held.isHeldBackFrom(record.node())
        ? await(Awaited.OPERATIONS, record.describe(free.name()))
        : fail("it may no longer run on " + record.node());
  }

  /**
   * The watch lets the monitors notice a crash, and withdraw a score that dates from before the
   * stop.
   */
  private RestartStep awaitStandby() {
    String node = record.node();
    TargetHealth health = healthOn(node);
    String running = "%s runs on %s".formatted(free.name(), node);
    if (record.candidates().contains(node)
        && (health.findUnchecked().isPresent() || !couldBePromotedOn(node))) {
      return await(Awaited.PROMOTION_SCORE, running + ", but could not be promoted there yet");
    }
    if (timeWaited.apply(Awaited.END_OF_WATCH).compareTo(health.watchTime()) < 0
        || !free.isAtRest()) {
      return await(
          Awaited.END_OF_WATCH,
          running + ", and is watched for " + DurationFormat.format(health.watchTime()));
    }
    return proceed(record.atNextHost());
  }

  private boolean couldBePromotedOn(String node) {
    var changes =
        Stream.concat(Stream.of(override.exactRemoval()), free.toBansExcept(node).stream());
    return judge.place(free, changes.toList()).nextNodes().contains(node);
  }

  private RestartStep awaitPromotion() {
    List<String> primary = List.of(record.node());
    if (isPromotedOnPrimary() && free.nextNodes().equals(primary)) {
      return end(Stage.COMPLETED, "the restart of %s is complete".formatted(free.name()));
    }
    SwitchedService held = held();
    if (!isPromotedOnPrimary()
        && (held.nextNodes().equals(primary) || held.isHeldBackFrom(record.node()))) {
      return await(Awaited.OPERATIONS, record.describe(free.name()));
    }
    Duration limit =
        Collections.min(
            List.of(
                MAX_SCORE_WAIT, new PromotionScores(state, free.primitiveNames()).settlingTime()));
    if (timeWaited.apply(Awaited.PROMOTION_SCORE).compareTo(limit) < 0) {
      return await(
          Awaited.PROMOTION_SCORE,
          "%s runs on %s, and waits for its promotion score".formatted(free.name(), record.node()));
    }
    return fail(free.describeObstacle(record.node()).lines().findFirst().orElseThrow());
  }

  private RestartStep proceed(RestartRecord next) {
    return new RestartStep(
        new RestartProgress(record.begunAt(), Stage.IN_PROGRESS, next.describe(free.name())),
        Awaited.OPERATIONS,
        next);
  }

  private RestartStep await(Awaited awaited, String situation) {
    String text =
        InstanceProgress.findAll(state, assessment()).stream()
            .filter(each ->
                each.node().equals(record.node())
                    && free.primitiveNames().contains(each.primitive()))
            .findFirst()
            .map(each -> situation + ": " + each.describe())
            .orElse(situation);
    long waited = judge.now().toEpochMilli() - Objects.requireNonNull(override.changedAt());
    // A short timeout must not fail a standby that has returned in time.
    boolean isWatching = awaited == Awaited.END_OF_WATCH && free.isAtRest();
    if (waited > record.timeoutMs() && !isWatching) {
      return endEarly(Stage.TIMED_OUT, "has timed out: " + text);
    }
    return new RestartStep(
        new RestartProgress(record.begunAt(), Stage.IN_PROGRESS, text), awaited, null);
  }

  private RestartStep fail(String cause) {
    return endEarly(Stage.FAILED, "has failed: " + cause);
  }

  private RestartStep endEarly(Stage stage, String predicate) {
    boolean isPrimaryUntouched =
        !record.isAtPrimary() && isPromotedOnPrimary() && free.runsProperlyOn(record.primary());
    String consequence =
        isPrimaryUntouched
            ? "the promoted instance on %s was not restarted, and still runs"
                .formatted(record.primary())
            : "the cluster recovers the service as usual, if necessary on another node";
    return end(
        stage,
        "the restart of %s %s; %s%nhint: see `drover status`"
            .formatted(free.name(), predicate, consequence));
  }

  private RestartStep end(Stage stage, String text) {
    return new RestartStep(
        new RestartProgress(record.begunAt(), stage, text), Awaited.OPERATIONS, null);
  }

  private boolean isPromotedOnPrimary() {
    return free.presentNodes().equals(List.of(record.primary()));
  }

  private Stream<ResourceAssessment> instancesOnNode() {
    return free.resource().primitives().filter(each -> each.activeOn().contains(record.node()));
  }

  private SwitchedService held() {
    return judge.place(free, List.of());
  }

  private ClusterAssessment assessment() {
    return free.decision().assessment();
  }

  /** Judges a host like the target of a switchover. A failed check counts by its failed monitor. */
  private TargetHealth healthOn(String node) {
    List<String> parts = free.primitiveNames().stream().sorted().toList();
    var attributes =
        new TreeMap<>(state.status().findNode(node).map(NodeState::attributes).orElse(Map.of()));
    return new TargetHealth(
        new SwitchoverRecord(
            node,
            node,
            record.begunAt(),
            0,
            parts,
            parts,
            List.of(),
            attributes,
            null,
            true,
            null,
            null),
        state,
        free.decision());
  }
}
