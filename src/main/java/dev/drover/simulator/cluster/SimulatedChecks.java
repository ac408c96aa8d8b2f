package dev.drover.simulator.cluster;

import dev.drover.executor.ResourceAgent;
import dev.drover.executor.check.CheckHost;
import dev.drover.executor.check.CheckReading;
import dev.drover.executor.check.FormerValues;
import dev.drover.executor.check.OtherNodes;
import dev.drover.executor.check.ResourceChecks;
import dev.drover.executor.process.TaskTimer;
import dev.drover.model.config.CheckConfig;
import dev.drover.model.config.Configuration;
import dev.drover.model.config.ResourceConfig;
import dev.drover.model.config.SettingSet;
import dev.drover.model.status.InstanceName;
import dev.drover.model.status.OcfExitCode;
import dev.drover.model.status.OperationResult;
import dev.drover.simulator.cluster.SimulatedMonitors.DueMonitor;
import dev.drover.simulator.scenario.ScenarioEvent.CheckReturns;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Runs the daemon's code for the checks of one service on one node, with a scenario's results. */
final class SimulatedChecks implements CheckHost, TaskTimer {
  /** A result that applies from a time on. */
  record Answer(CheckReturns event, Instant since) {}

  private final SimulatedWorld world;
  private final DueMonitor monitor;
  private final Map<String, String> options;
  private final ResourceChecks checks;

  SimulatedChecks(SimulatedWorld world, DueMonitor monitor) {
    this.world = world;
    this.monitor = monitor;
    String service = monitor.operation().resource();
    Configuration configuration = monitor.partition().state().configuration();
    var primitive = configuration.findResource(InstanceName.primitiveOf(service));
    options = SettingSet.combine(primitive.map(ResourceConfig::meta).orElse(List.of()));
    checks = new ResourceChecks(this, service, monitor.history().agent(), this::report);
    checks.start(options, monitor.operation().exitCode() == OcfExitCode.PROMOTED, Duration.ZERO);
  }

  private void report() {
    OperationResult running = OperationResult.exited(monitor.operation().exitCode());
    world.monitors().report(monitor, checks.applyTo(running));
  }

  void stop() {
    checks.cancel();
    for (String attribute : ResourceChecks.attributesOf(monitor.history().agent(), options)) {
      publish(attribute, "", () -> {});
    }
  }

  @Override
  public ResourceAgent.RunningCall read(
      String resource, CheckConfig check, Consumer<CheckReading> then) {
    world.monitors().updateChecks();
    CheckReading reading = CheckReading.PASSED;
    for (Answer answer : world.monitors().checkAnswers) {
      if (answer.event.appliesTo(check.name(), resource, monitor.node())) {
        reading = evaluate(check, answer);
      }
    }
    then.accept(reading);
    return () -> {};
  }

  private CheckReading evaluate(CheckConfig check, Answer answer) {
    if (answer.event.value() == null) {
      return answer.event.fails() ? CheckReading.failed("no response") : CheckReading.PASSED;
    }
    CheckReading first = CheckReading.ofValue(check, answer.event.value());
    long seconds = Duration.between(answer.since, world.machines().clock()).toSeconds();
    BigDecimal rise = BigDecimal.valueOf(seconds * answer.event.risePerMinute() / 60);
    return first.value() == null ? first : new CheckReading(null, first.value().add(rise));
  }

  @Override
  public void publish(String attribute, String value, Runnable then) {
    world.membership().setAttribute(monitor.node(), attribute, value);
    then.run();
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
    world.timer().scheduleInBackground(delay, task);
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
