package dev.drover.simulator.cluster;

import dev.drover.executor.check.CheckReading;
import dev.drover.executor.check.StartupTimes;
import dev.drover.model.config.CheckConfig;
import dev.drover.model.config.Configuration;
import dev.drover.model.config.SettingSet;
import dev.drover.model.status.InstanceName;
import dev.drover.model.status.OcfExitCode;
import dev.drover.model.status.OperationRecord;
import dev.drover.protocol.OperationAssignment;
import dev.drover.simulator.cluster.SimulatedMonitors.DueMonitor;
import dev.drover.simulator.scenario.ScenarioEvent.CheckReturns;
import dev.drover.simulator.signer.chain.Chain;
import dev.drover.state.PlannedOperation;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Begins and ends health checks with their monitors, and holds the results that they get. */
public final class SimulatedCheckRunner {
  /**
   * A check of a service that runs on a node.
   *
   * @param result what the scenario makes it return; null if it passes by default
   * @param value its present value, or else the one in its attribute; null if it has none
   * @param chain the chain whose block time it returns; null if it returns something else
   */
  public record ActiveCheck(
      String service,
      String node,
      CheckConfig check,
      boolean isAboutNode,
      @Nullable CheckReturns result,
      @Nullable BigDecimal value,
      @Nullable Chain chain) {

    public boolean isRising() {
      if (chain != null) {
        return !chain.isHalted() && chain.lagOf(node).isPresent();
      }
      return result != null && result.risePerMinute() > 0;
    }

    /** Whether its runs fail, or its value has stopped although it must rise. */
    public boolean isUnhealthy() {
      if (chain != null) {
        return !check.advancesWithin().isZero() && !isRising();
      }
      if (result == null || result.value() == null) {
        return result != null && result.fails();
      }
      return CheckReading.ofValue(check, result.value()).problem() != null
          || (!check.advancesWithin().isZero() && !isRising());
    }
  }

  /** A result that applies from a time on. */
  private record Answer(CheckReturns event, Instant since) {}

  /** One run of a recurring monitor, from its start to its end. */
  private record MonitorKey(
      Partition partition, String node, String daemonStartId, OperationRecord operation) {}

  private final SimulatedWorld world;
  private final Map<String, StartupTimes> startupTimes = new HashMap<>();
  private final Map<MonitorKey, SimulatedChecks> running = new LinkedHashMap<>();

  /** The last one that applies to a check counts. */
  private final List<Answer> answers = new ArrayList<>();

  /** How many runs have had each result, by service and node. */
  private final Map<Answer, Map<List<String>, Integer>> runCounts = new HashMap<>();

  private Configuration indexedConfiguration = Configuration.EMPTY;
  private Map<String, Map<String, String>> optionsByPrimitive = Map.of();

  SimulatedCheckRunner(SimulatedWorld world) {
    this.world = world;
  }

  /** Sets a result from now on. The checks that run have had the former one until now. */
  public void setResult(CheckReturns event) {
    update();
    // A failure that ends after a run has tested the tolerance of its check.
    runCounts.keySet().stream()
        .map(Answer::event)
        .filter(earlier -> earlier.check().equals(event.check()))
        .filter(earlier -> event.node() == null || event.node().equals(earlier.node()))
        .forEach(world.faults().log()::occurred);
    answers.add(new Answer(event, world.machines().clock()));
    // The first result of a scenario sets the times of all runs, however long the start has taken.
    running.values().forEach(checks -> checks.wake(answers.size() == 1));
  }

  boolean hasResults() {
    return !answers.isEmpty();
  }

  /** Begins the checks of all monitors, including those of the initial status, and ends others. */
  void update() {
    update(monitor -> true);
  }

  /** Begins or ends the checks of a service with its monitor. */
  void operationEnded(OperationAssignment assignment) {
    PlannedOperation operation = assignment.operation();
    String service = operation.entry().resource();
    if (!CheckConfig.in(assignment.call().meta()).isEmpty()) {
      update(monitor ->
          monitor.node().equals(operation.node())
              && monitor.operation().resource().equals(service));
    }
  }

  /** Ends the checks whose monitors have ended. */
  void endObsolete() {
    update(monitor -> false);
  }

  private void update(Predicate<DueMonitor> mayBegin) {
    Map<MonitorKey, DueMonitor> monitors = findMonitors();
    List<MonitorKey> ended =
        running.keySet().stream().filter(key -> !monitors.containsKey(key)).toList();
    ended.forEach(key -> Objects.requireNonNull(running.remove(key)).stop());
    List<SimulatedChecks> added = new ArrayList<>();
    monitors.forEach((key, monitor) -> {
      if (!running.containsKey(key) && mayBegin.test(monitor)) {
        SimulatedChecks checks =
            new SimulatedChecks(
                world,
                monitor,
                optionsOf(monitor),
                startupTimes.computeIfAbsent(monitor.node(), node -> new StartupTimes()));
        running.put(key, checks);
        added.add(checks);
      }
    });
    added.forEach(SimulatedChecks::begin);
  }

  /** Returns the monitors of running services that have checks. */
  private Map<MonitorKey, DueMonitor> findMonitors() {
    Map<MonitorKey, DueMonitor> monitors = new LinkedHashMap<>();
    if (world.membership().partitions().stream().allMatch(each -> optionsIn(each).isEmpty())) {
      return monitors;
    }
    for (DueMonitor due : world.monitors().findActiveMonitors()) {
      if (OcfExitCode.isRunning(due.operation().exitCode()) && !optionsOf(due).isEmpty()) {
        String daemonStartId = world.machines().machine(due.node()).daemonStartId();
        monitors.put(
            new MonitorKey(due.partition(), due.node(), daemonStartId, due.operation()), due);
      }
    }
    return monitors;
  }

  private Map<String, String> optionsOf(DueMonitor monitor) {
    String primitive = InstanceName.primitiveOf(monitor.operation().resource());
    return optionsIn(monitor.partition()).getOrDefault(primitive, Map.of());
  }

  /** Returns the options of each primitive that has checks. */
  @SuppressWarnings("ReferenceEquality") // comparing the contents would cost more than the index
  private Map<String, Map<String, String>> optionsIn(Partition partition) {
    Configuration configuration = partition.state().configuration();
    if (configuration != indexedConfiguration) {
      Map<String, Map<String, String>> index = new HashMap<>();
      configuration
          .allResources()
          .forEach(each -> index.put(each.id(), SettingSet.combine(each.meta())));
      index.values().removeIf(options -> CheckConfig.in(options).isEmpty());
      indexedConfiguration = configuration;
      optionsByPrimitive = index;
    }
    return optionsByPrimitive;
  }

  /**
   * Runs a check for the cluster. A failure counts as noticed when the check stops tolerating it,
   * or when it withholds the first pass.
   */
  CheckReading run(CheckConfig check, String service, String node, boolean isFirstRun) {
    CheckReading reading = read(check, service, node);
    Answer answer = findAnswer(check, service, node).orElse(null);
    if (answer != null) {
      int runs =
          runCounts
              .computeIfAbsent(answer, first -> new HashMap<>())
              .merge(List.of(service, node), 1, Integer::sum);
      if (reading.problem() == null || isFirstRun || runs >= check.failures()) {
        world.faults().log().occurred(answer.event);
      }
    }
    return reading;
  }

  /** Returns what a run of a check finds now. */
  CheckReading read(CheckConfig check, String service, String node) {
    Answer answer = findAnswer(check, service, node).orElse(null);
    if (answer == null) {
      return readHealthy(check, service, node);
    }
    if (answer.event.value() == null) {
      return answer.event.fails()
          ? CheckReading.failed("no response")
          : readHealthy(check, service, node);
    }
    CheckReading first = CheckReading.ofValue(check, answer.event.value());
    long seconds = Duration.between(answer.since, world.machines().clock()).toSeconds();
    BigDecimal rise = BigDecimal.valueOf(seconds * answer.event.risePerMinute() / 60);
    return first.value() == null ? first : new CheckReading(null, first.value().add(rise));
  }

  private CheckReading readHealthy(CheckConfig check, String service, String node) {
    // A service that has died reports no block, and its monitor notices the death.
    if (!check.readsBlockTime() || !world.machines().machine(node).role(service).isActive()) {
      return CheckReading.PASSED;
    }
    Instant block = chainOf(check).newestBlockOf(node, world.machines().clock());
    return new CheckReading(null, BigDecimal.valueOf(block.toEpochMilli()));
  }

  private Chain chainOf(CheckConfig check) {
    return world.chains().get(Objects.requireNonNull(check.attribute()));
  }

  private Optional<Answer> findAnswer(CheckConfig check, String service, String node) {
    return answers.stream()
        .filter(answer -> answer.event.appliesTo(check.name(), service, node))
        .reduce((earlier, later) -> later);
  }

  /** Returns the checks of all services that are monitored. */
  public List<ActiveCheck> activeChecks() {
    List<ActiveCheck> active = new ArrayList<>();
    for (DueMonitor monitor : findMonitors().values()) {
      boolean isPromoted = monitor.operation().exitCode() == OcfExitCode.PROMOTED;
      CheckConfig.in(optionsOf(monitor)).stream()
          .filter(check -> check.appliesTo(isPromoted))
          .forEach(check -> active.add(describe(check, monitor)));
    }
    return active;
  }

  private ActiveCheck describe(CheckConfig check, DueMonitor monitor) {
    String service = monitor.operation().resource();
    String node = monitor.node();
    Optional<BigDecimal> published =
        monitor
            .partition()
            .state()
            .status()
            .findNode(node)
            .flatMap(state -> Optional.ofNullable(check.attribute()).map(state.attributes()::get))
            .map(CheckReading::parseNumber);
    CheckReturns result = findAnswer(check, service, node).map(Answer::event).orElse(null);
    boolean isOverridden = result != null && (result.fails() || result.value() != null);
    return new ActiveCheck(
        InstanceName.primitiveOf(service),
        node,
        check,
        CheckConfig.NODE_AGENT.equals(monitor.history().agent()),
        result,
        Optional.ofNullable(read(check, service, node).value()).or(() -> published).orElse(null),
        check.readsBlockTime() && !isOverridden ? chainOf(check) : null);
  }

  /** Describes the results that were set, in their order. */
  public List<String> describeResults() {
    return answers.stream().map(answer -> answer.event.description()).toList();
  }
}
