package dev.drover.daemon.simulation.days;

import dev.drover.daemon.simulation.SimulatedCluster;
import dev.drover.daemon.simulation.SimulatedMachine;
import dev.drover.daemon.simulation.Step;
import dev.drover.daemon.simulation.Step.Kind;
import dev.drover.format.report.ReadinessReport;
import dev.drover.model.config.ResourceConfig;
import dev.drover.model.status.ClusterReadiness;
import dev.drover.model.status.FaultPrediction.Trigger;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Compares one prediction with the truth: lets random events happen to a shipped cluster, reads the
 * readiness at a quiet moment, and then injects one of the predicted faults.
 */
final class ReadinessTrial {
  /** How a prediction relates to the truth. */
  enum Verdict {
    RIGHTLY_CAN,
    RIGHTLY_CANNOT,
    WRONGLY_CAN,
    WRONGLY_CANNOT
  }

  /** The result of a trial, and what happened in it. */
  record Result(Verdict verdict, String description) {}

  private static final Duration QUIET_TIME = Duration.ofSeconds(25);
  private static final Duration DEVICE_MONITOR_INTERVAL = Duration.ofMinutes(1);

  /** The shipped checks count a height as stalled after 30 s, and three more runs. */
  private static final Duration STALL_DETECTION_TIME = Duration.ofSeconds(50);

  private static final Duration RECOVERY_LIMIT = Duration.ofSeconds(120);

  /** The faults that may also last. Drover cannot observe the others before it needs the part. */
  private static final Set<Kind> OBSERVABLE =
      EnumSet.of(
          Kind.POWER_LOSS,
          Kind.ISOLATE,
          Kind.FILL_DISK,
          Kind.HANG_DISK,
          Kind.STANDBY,
          Kind.MAINTENANCE,
          Kind.MOVE_AND_CLEAR,
          Kind.HALT_CHAIN,
          Kind.LAG,
          Kind.LOSE_DATABASE,
          Kind.CHECKS_FAIL,
          Kind.AGENT_FAILS);

  private final ShippedCluster shipped;
  private final SplittableRandom random;
  private final SimulatedCluster cluster;
  private final TrueState truth;
  private final List<String> story = new ArrayList<>();

  private ReadinessTrial(ShippedCluster shipped, long seed, SimulatedCluster cluster) {
    this.shipped = shipped;
    this.cluster = cluster;
    random = new SplittableRandom(31 * seed + shipped.ordinal());
    truth = new TrueState(cluster);
  }

  static Result run(ShippedCluster shipped, long seed, Consumer<String> trace) {
    try (SimulatedCluster cluster = new SimulatedCluster(shipped.setup(seed), trace)) {
      return new ReadinessTrial(shipped, seed, cluster).run();
    }
  }

  private Result run() {
    cluster.monitorsReadiness = true;
    cluster.boot();
    cluster.time.every(Duration.ofMillis(500), truth::observe);
    cluster.time.runFor(QUIET_TIME);
    for (int left = 1 + random.nextInt(3); left > 0; left--) {
      disturb();
      awaitQuiet();
    }
    Trigger trigger = Trigger.values()[random.nextInt(Trigger.values().length)];
    SimulatedMachine host = truth.lastHost();
    Optional<ClusterReadiness> readiness = readReadiness();
    boolean isPromised = readiness.filter(found -> promises(found, trigger)).isPresent();
    // Each promise is put to the test, also one for a service that is sick already.
    boolean recovers = (isPromised || truth.isAvailable()) && recoversFrom(trigger, host);
    Verdict right = recovers ? Verdict.RIGHTLY_CAN : Verdict.RIGHTLY_CANNOT;
    Verdict wrong = isPromised ? Verdict.WRONGLY_CAN : Verdict.WRONGLY_CANNOT;
    return new Result(
        isPromised == recovers ? right : wrong,
        "%s, then %s on %s%n%s"
            .formatted(
                story,
                Step.word(trigger),
                host.name,
                readiness.map(ReadinessReport::of).orElse("no leader")));
  }

  private void disturb() {
    if (random.nextInt(6) == 0) {
      // Enough failures for a ban.
      for (int i = 0; i < 3; i++) {
        schedule(
            new Step(
                cluster.time.millis() + 15_000L * i,
                Step.Trigger.NOW,
                Kind.KILL_INSTANCE,
                Step.HOST,
                shipped.service.main(),
                0));
      }
      return;
    }
    if (shipped.isValidator() && random.nextInt(10) == 0) {
      // These files monitor their devices, so Drover learns of the fault within an interval.
      schedule(
          new Step(cluster.time.millis(), Step.Trigger.NOW, Kind.DEVICE_FAILS, Step.HOST, "", 0));
      cluster.time.runFor(DEVICE_MONITOR_INTERVAL);
      return;
    }
    List<OrdinaryEvent> events = new ArrayList<>(OrdinaryEvent.of(shipped));
    // If the switchover is rejected, nothing shows that the backup is broken.
    events.remove(OrdinaryEvent.SWITCHOVER_TO_BROKEN_BACKUP);
    boolean lasts = random.nextBoolean();
    List<Step> steps =
        events.get(random.nextInt(events.size())).steps(shipped, cluster.time.millis());
    for (Step step : steps) {
      schedule(
          lasts && OBSERVABLE.contains(step.kind())
              ? new Step(
                  step.atMillis(), step.trigger(), step.kind(), step.node(), step.argument(), 0)
              : step);
    }
    if (steps.stream().anyMatch(step -> step.kind() == Kind.LOSE_DATABASE)) {
      cluster.time.runFor(STALL_DETECTION_TIME);
    }
  }

  private void schedule(Step step) {
    story.add(step.toString());
    cluster.faults.schedule(step);
  }

  /** Waits until all steps have ended, and no agent was called for a while. */
  private void awaitQuiet() {
    cluster.time.runUntil(cluster.faults::isFinished, Duration.ofMinutes(5));
    int calls = -1;
    for (int i = 0; i < 8 && calls != cluster.agentCalls.size(); i++) {
      calls = cluster.agentCalls.size();
      cluster.time.runFor(QUIET_TIME.plusSeconds(random.nextInt(15)));
    }
  }

  private Optional<ClusterReadiness> readReadiness() {
    return cluster.machines().stream()
        .flatMap(machine -> machine.member().stream())
        .flatMap(member -> Stream.ofNullable(member.observe().readiness()))
        .findFirst();
  }

  private boolean promises(ClusterReadiness readiness, Trigger trigger) {
    List<String> services =
        shipped.file().configuration().resources().stream()
            .filter(root ->
                root.selfAndDescendants()
                    .anyMatch(part -> shipped.service.parts().contains(part.id())))
            .map(ResourceConfig::id)
            .toList();
    long promised =
        readiness.services().stream()
            .filter(each -> services.contains(each.service()))
            .flatMap(each -> each.predictions().stream())
            .filter(each -> each.trigger() == trigger && !each.staysDown())
            .count();
    return readiness.limitation() == null && promised == services.size();
  }

  private boolean recoversFrom(Trigger trigger, SimulatedMachine host) {
    Kind kind =
        switch (trigger) {
          case SERVICE_FAILURE -> Kind.KILL_INSTANCE;
          case POWER_LOSS -> Kind.POWER_LOSS;
          case NETWORK_LOSS -> Kind.ISOLATE;
        };
    String argument = kind == Kind.KILL_INSTANCE ? shipped.service.main() : "";
    cluster.faults.schedule(
        new Step(cluster.time.millis(), Step.Trigger.NOW, kind, host.name, argument, 0));
    cluster.time.runFor(Duration.ofMillis(100));
    return cluster.time.runUntil(truth::isAvailable, RECOVERY_LIMIT);
  }
}
