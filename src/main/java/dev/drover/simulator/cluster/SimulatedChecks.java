package dev.drover.simulator.cluster;

import dev.drover.executor.ResourceAgent;
import dev.drover.executor.check.CheckHost;
import dev.drover.executor.check.CheckReading;
import dev.drover.executor.check.FormerValues;
import dev.drover.executor.check.OtherNodes;
import dev.drover.executor.check.ResourceChecks;
import dev.drover.executor.check.StartupTimes;
import dev.drover.executor.process.TaskTimer;
import dev.drover.model.config.CheckConfig;
import dev.drover.model.config.Configuration;
import dev.drover.model.fact.ValueParser;
import dev.drover.model.status.OcfExitCode;
import dev.drover.model.status.OperationResult;
import dev.drover.simulator.cluster.SimulatedMonitors.DueMonitor;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Runs the daemon's code for the checks of one service on one node, with a scenario's results. */
final class SimulatedChecks implements CheckHost, TaskTimer {
  /** A run that is put off, because it would only pass again. */
  private record SleepingRun(CheckConfig check, Instant since, Consumer<CheckReading> then) {}

  private final SimulatedWorld world;
  private final DueMonitor monitor;
  private final String service;
  private final Map<String, String> options;
  private final ResourceChecks checks;
  private final List<Runnable> firstRuns = new ArrayList<>();
  private final Map<Runnable, SimulatedTimer.Task> nextRuns = new LinkedHashMap<>();
  private final List<SleepingRun> sleeping = new ArrayList<>();
  private final Set<String> published = new HashSet<>();
  private final Set<String> checksWithRun = new HashSet<>();

  /** The last value of each attribute that was published since a result last changed. */
  private final Map<String, String> confirmed = new HashMap<>();

  /** The names of the checks that have passed since then. */
  private final Set<String> checksWithPass = new HashSet<>();

  private boolean isStarting;

  SimulatedChecks(
      SimulatedWorld world,
      DueMonitor monitor,
      Map<String, String> options,
      StartupTimes startupTimes) {
    this.world = world;
    this.monitor = monitor;
    this.options = options;
    service = monitor.operation().resource();
    checks =
        new ResourceChecks(this, startupTimes, service, monitor.history().agent(), this::report);
  }

  /** Runs each check for the first time. A promotion may wait for that, although no time passes. */
  void begin() {
    isStarting = true;
    checks.start(options, monitor.operation().exitCode() == OcfExitCode.PROMOTED, Duration.ZERO);
    isStarting = false;
    firstRuns.forEach(Runnable::run);
  }

  private void report() {
    OperationResult running = OperationResult.exited(monitor.operation().exitCode());
    world.monitors().report(monitor, checks.applyTo(running));
  }

  void stop() {
    checks.cancel();
    Set<String> lasting = ResourceChecks.lastingAttributesOf(options);
    // Without any result, an attribute comes from the initial status or from an event.
    ResourceChecks.attributesOf(service, monitor.history().agent(), options).stream()
        .filter(attribute -> !lasting.contains(attribute))
        .filter(attribute -> published.contains(attribute) || world.checks().hasResults())
        .forEach(attribute -> publish(attribute, "", () -> {}));
  }

  /**
   * Continues the sleeping checks, because a result has changed.
   *
   * @param isAtOnce whether all checks run now, instead of at their next regular time
   */
  void wake(boolean isAtOnce) {
    confirmed.clear();
    checksWithPass.clear();
    if (isAtOnce) {
      List<SimulatedTimer.Task> later = List.copyOf(nextRuns.values());
      nextRuns.clear();
      later.forEach(world.timer()::cancel);
      later.forEach(run -> world.timer().scheduleInBackground(Duration.ZERO, run.action()));
    }
    for (SleepingRun run : sleeping) {
      long interval = Math.max(1, run.check.interval().toMillis());
      long slept = Duration.between(run.since, world.machines().clock()).toMillis();
      Duration delay = Duration.ofMillis(isAtOnce ? 0 : interval - slept % interval);
      schedule(delay, () -> read(service, run.check, run.then));
    }
    sleeping.clear();
  }

  @Override
  public ResourceAgent.RunningCall read(
      String resource, CheckConfig check, Consumer<CheckReading> then) {
    world.checks().endObsolete();
    CheckReading reading =
        world.checks().run(check, resource, monitor.node(), checksWithRun.add(check.name()));
    if (reading.equals(CheckReading.PASSED) && isKnownToPass(check)) {
      // So a simulated month costs no more than a minute.
      sleeping.add(new SleepingRun(check, world.machines().clock(), then));
    } else {
      then.accept(reading);
    }
    return () -> {};
  }

  /**
   * Whether the check has had a run with its present result, and the cluster knows that it passes.
   */
  private boolean isKnownToPass(CheckConfig check) {
    boolean hasRunBefore = !checksWithPass.add(check.name());
    if (check.onlyReports()) {
      return hasRunBefore
          && CheckConfig.REPORTED_PASSING.equals(confirmed.get(check.reportAttribute(service)));
    }
    return hasRunBefore
        && (confirmed.containsKey(CheckConfig.PASSED_AT + service)
            || "green".equals(confirmed.get("#health-" + check.name())));
  }

  @Override
  public void publish(String attribute, String value, Runnable then) {
    published.add(attribute);
    confirmed.put(attribute, value);
    if (needsDecision(attribute, value)) {
      world.membership().setAttribute(monitor.node(), attribute, value);
    } else {
      monitor
          .partition()
          .controller()
          .changeStatusWithoutPlanning(
              status -> status.node(monitor.node()).attributes().put(attribute, value),
              world.machines().clock());
    }
    then.run();
  }

  private boolean needsDecision(String attribute, String value) {
    boolean isBlockTime =
        !value.isEmpty()
            && CheckConfig.in(options).stream()
                .anyMatch(check -> check.readsBlockTime() && attribute.equals(check.attribute()));
    return !isBlockTime
        || world.handovers().needsDecision(Instant.ofEpochMilli(ValueParser.parseLong(value, 0)));
  }

  @Override
  public void readOtherNodes(String attribute, Consumer<Optional<OtherNodes>> then) {
    List<String> values =
        monitor.partition().state().status().nodes().stream()
            .filter(node -> !node.name().equals(monitor.node()))
            .flatMap(node -> Stream.ofNullable(node.attributes().get(attribute)))
            .toList();
    Configuration configuration = monitor.partition().state().configuration();
    boolean isShared = !values.isEmpty() || CheckConfig.isShared(attribute, configuration);
    List<String> former = FormerValues.of(attribute, monitor.partition().state());
    then.accept(Optional.of(new OtherNodes(values, isShared, former)));
  }

  @Override
  public void schedule(Duration delay, Runnable task) {
    if (isStarting) {
      firstRuns.add(task);
    } else {
      Runnable run =
          () -> {
            nextRuns.remove(task);
            task.run();
          };
      nextRuns.put(task, world.timer().scheduleInBackground(delay, run));
    }
  }

  @Override
  public Duration now() {
    return Duration.ofMillis(currentTimeMillis());
  }

  @Override
  public long currentTimeMillis() {
    return world.machines().clock().toEpochMilli();
  }

  @Override
  public TaskTimer timer() {
    return this;
  }
}
