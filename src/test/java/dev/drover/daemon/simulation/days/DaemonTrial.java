package dev.drover.daemon.simulation.days;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.drover.daemon.simulation.GivenFile;
import dev.drover.daemon.simulation.Setup;
import dev.drover.daemon.simulation.SimulatedChain;
import dev.drover.daemon.simulation.SimulatedCluster;
import dev.drover.daemon.simulation.SimulatedMachine;
import dev.drover.daemon.simulation.SimulatedRequests;
import dev.drover.daemon.simulation.SimulatedServices.State;
import dev.drover.daemon.simulation.Step;
import dev.drover.model.config.CheckConfig;
import dev.drover.model.config.SettingSet;
import dev.drover.simulator.NeededInstances;
import dev.drover.simulator.cluster.ServiceNames;
import dev.drover.simulator.exploration.Fault;
import dev.drover.simulator.scenario.ChainEvent;
import dev.drover.simulator.scenario.ConfigurationChange;
import dev.drover.simulator.scenario.ScenarioEvent;
import dev.drover.simulator.scenario.ScenarioEvent.AgentEvent;
import dev.drover.simulator.scenario.ScenarioEvent.NodeEvent;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BinaryOperator;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Lets a fault of {@code explore} happen to real daemons, and watches the true services. */
final class DaemonTrial implements AutoCloseable {
  private static final Duration INTERVAL = Duration.ofMillis(50);

  /** By this time, the services run, and their checks have passed. */
  private static final Duration START_TIME = Duration.ofSeconds(40);

  /** Longer than a daemon is awaited and fenced, and than a stalled check needs to fail. */
  private static final Duration REACTION_TIME = Duration.ofSeconds(60);

  /** Long enough for a service to reach its threshold, with a startup time after each restart. */
  private static final Duration CHECK_ROUNDS = Duration.ofMinutes(3);

  private static final long QUIET_MILLIS = 20_000;
  private static final Duration LIMIT = Duration.ofMinutes(15);

  /** The score that {@code explore} assumes of each agent. */
  private static final String PROMOTION_SCORE = "100";

  /** The time that {@code explore} assumes of each operation. */
  private static final Duration CALL_TIME = Duration.ofSeconds(1);

  private final SimulatedCluster cluster;
  private final GivenFile file;
  private final List<SimulatedMachine> nodes;

  /** The primitives of each service. */
  private final Map<String, List<String>> services = new LinkedHashMap<>();

  /** The cloned primitives without which each service is of no use to a client on its node. */
  private final Map<String, List<String>> neededInstances = new HashMap<>();

  private final Map<String, List<State>> lastStates = new HashMap<>();
  private final Set<String> disturbed = new TreeSet<>();
  private final Set<String> nodesWithoutBlocks = new TreeSet<>();
  private final Set<String> nodesWithoutNetwork = new TreeSet<>();

  /** The checks that are further behind than they allow, as {@code NODE SERVICE}. */
  private final Set<String> farBehind = new TreeSet<>();

  private final Map<String, Duration> downtimes = new HashMap<>();
  private long lastChangeMillis;

  DaemonTrial(Setup setup, List<String> serviceNames, Consumer<String> trace) {
    cluster = new SimulatedCluster(setup, trace);
    file = setup.file();
    nodes = file.nodeNames().stream().map(cluster::machine).toList();
    serviceNames.forEach(
        name -> services.put(name, ServiceNames.primitivesOf(file.configuration(), name).toList()));
    services.forEach((name, primitives) -> neededInstances.put(name, findNeeded(primitives)));
  }

  private List<String> findNeeded(List<String> primitives) {
    return primitives.stream()
        .flatMap(primitive -> NeededInstances.of(primitive, file.configuration()).stream())
        .toList();
  }

  /**
   * Starts the cluster, injects the faults, and waits until nothing happens any more.
   *
   * @param downtime the longest one that {@code explore} predicts
   */
  FaultOutcome run(List<Fault> faults, Duration downtime) {
    cluster.powerSwitch.leavesOff = true;
    nodes.forEach(this::adoptAssumptions);
    cluster.boot();
    cluster.time.runFor(START_TIME.plus(file.handoverTime()));
    observe();
    disturbed.clear();
    cluster.time.every(INTERVAL, this::observe);
    cluster.time.every(INTERVAL, this::askAsClient);
    faults.forEach(this::inject);
    cluster.time.runUntil(() -> !isMonitorAwaited(), REACTION_TIME.multipliedBy(2));
    boolean failsCheck =
        faults.stream()
            .map(Fault::kind)
            .anyMatch(Set.of(Fault.Kind.CHECK_FAILURE, Fault.Kind.SLOW_PROGRESS)::contains);
    cluster.time.runFor(
        downtime.plus(REACTION_TIME).plus(failsCheck ? timeForChecks() : Duration.ZERO));
    if (cluster.setup.isPair() && faults.get(0).kind() == Fault.Kind.DAEMON_LOSS) {
      // A dead daemon is given up after the first slots have passed.
      cluster.time.runFor(REACTION_TIME);
    }
    assertTrue(cluster.time.runUntil(this::isQuiet, LIMIT), "the daemons do not come to rest");
    Map<String, Set<String>> servingNodes = new TreeMap<>();
    services.forEach((service, primitives) -> {
      Set<String> useful = usefulNodes(service, primitives);
      servingNodes.put(service, useful);
      // A service that is left without its instance or blocks is affected, even if it runs on.
      boolean lacksBlocks =
          !nodesWithoutBlocks.isEmpty()
              && primitives.stream().anyMatch(file.chainServices()::contains);
      if (useful.isEmpty() && (lacksBlocks || !servingNodes(primitives).isEmpty())) {
        disturbed.add(service);
      }
    });
    servingNodes.values().forEach(names -> names.removeAll(nodesWithoutNetwork));
    return new FaultOutcome(
        servingNodes, disturbed, new TreeSet<>(cluster.powerSwitch.fencedNodes));
  }

  /** Returns for how long a client has found a service on no machine. */
  Duration downtimeOf(String service) {
    return downtimes.getOrDefault(service, Duration.ZERO);
  }

  private void askAsClient() {
    services.forEach((service, primitives) -> {
      boolean isServed =
          usefulNodes(service, primitives).stream()
              .anyMatch(node ->
                  !nodesWithoutNetwork.contains(node)
                      && primitives.stream()
                          .noneMatch(each -> farBehind.contains(node + " " + each)));
      downtimes.merge(service, isServed ? Duration.ZERO : INTERVAL, Duration::plus);
    });
  }

  /** A check may fail long after its fault, while the service still counts as available. */
  private Duration timeForChecks() {
    return CheckConfig.in(file.configuration())
        .map(CheckConfig::startup)
        .reduce(CHECK_ROUNDS, BinaryOperator.maxBy(Comparator.naturalOrder()));
  }

  /** In {@code explore}, scores are equal and starts end in the order of the nodes. */
  private void adoptAssumptions(SimulatedMachine node) {
    node.services.fixedPromotionScore = PROMOTION_SCORE;
    setCallTime(node, "start", CALL_TIME.plusMillis(200L * nodes.indexOf(node)));
  }

  private void setCallTime(SimulatedMachine node, String task, Duration time) {
    services.values().stream()
        .flatMap(List::stream)
        .forEach(primitive -> node.services.callTimes.put(task + " " + primitive, time));
  }

  private boolean isMonitorAwaited() {
    return nodes.stream()
        .flatMap(node ->
            Stream.concat(node.services.failingOnce.stream(), node.services.hangingOnce.stream()))
        .anyMatch(call -> call.startsWith("monitor "));
  }

  private boolean isQuiet() {
    return cluster.time.millis() - lastChangeMillis >= QUIET_MILLIS
        && nodes.stream().noneMatch(node -> node.services.isChanging());
  }

  private void observe() {
    // The daemons react only after the timeout, which may take minutes.
    if (nodes.stream().anyMatch(node -> node.services.hasHangingCall())) {
      lastChangeMillis = cluster.time.millis();
    }
    services.forEach((service, primitives) -> {
      List<State> states = new ArrayList<>();
      nodes.forEach(node -> primitives.forEach(each -> states.add(reachableState(node, each))));
      if (!states.equals(lastStates.put(service, states))) {
        disturbed.add(service);
        if (primitives.stream().noneMatch(this::restartsWithoutPause)) {
          lastChangeMillis = cluster.time.millis();
        }
      }
    });
  }

  private State reachableState(SimulatedMachine node, String primitive) {
    return nodesWithoutNetwork.contains(node.name) ? State.STOPPED : stateOf(node, primitive);
  }

  /** Returns the true state of a primitive. The checks of a node exist only inside its daemon. */
  private State stateOf(SimulatedMachine node, String primitive) {
    if (!file.isNodeCheck(primitive)) {
      return node.services.state(primitive);
    }
    boolean isStarted =
        node.member()
            .filter(member -> member.nodeWorker().startedResources().contains(primitive))
            .isPresent();
    return isStarted ? State.STARTED : State.STOPPED;
  }

  /** A check that fails everywhere restarts its service for ever, once in each startup time. */
  private boolean restartsWithoutPause(String primitive) {
    if (!nodes.stream().allMatch(node -> refusesCheck(node, primitive))) {
      return false;
    }
    return checksOf(primitive).anyMatch(check -> check.startup().toMillis() < QUIET_MILLIS);
  }

  private Set<String> usefulNodes(String service, List<String> primitives) {
    Set<String> names = servingNodes(primitives);
    names.retainAll(servingNodes(neededInstances.getOrDefault(service, List.of())));
    return names;
  }

  private Set<String> servingNodes(List<String> primitives) {
    return nodes.stream()
        .filter(node -> primitives.stream().allMatch(primitive -> serves(node, primitive)))
        .map(node -> node.name)
        .collect(Collectors.toCollection(TreeSet::new));
  }

  private boolean serves(SimulatedMachine node, String primitive) {
    State wanted = file.maxPromoted(primitive) > 0 ? State.PROMOTED : State.STARTED;
    return stateOf(node, primitive) == wanted
        && !(nodesWithoutBlocks.contains(node.name) && file.chainServices().contains(primitive))
        && !refusesCheck(node, primitive)
        && !node.services.requests.stalledHeights.containsKey(primitive);
  }

  private boolean refusesCheck(SimulatedMachine node, String primitive) {
    Set<String> refused = node.services.requests.refusedChecks;
    return !refused.isEmpty()
        && checksOf(primitive).anyMatch(check -> refused.contains(primitive + " " + check.name()));
  }

  private Stream<CheckConfig> checksOf(String primitive) {
    return file.configuration().findResource(primitive).stream()
        .flatMap(resource -> CheckConfig.decisiveIn(SettingSet.combine(resource.meta())).stream());
  }

  private void inject(Fault fault) {
    if (fault.kind() == Fault.Kind.FAILING_SWITCHOVER) {
      // This outage consists of dozens of operations, so they must take as long as in explore.
      for (String task : List.of("promote", "demote", "stop", "notify")) {
        nodes.forEach(node -> setCallTime(node, task, CALL_TIME));
      }
    }
    if (fault.kind() == Fault.Kind.HALT) {
      begin(Step.Kind.HALT_CHAIN, nodes.get(0).name, "");
    } else if (fault.events().get(0) instanceof ChainEvent.NodeLags lags && lags.lag() == null) {
      // Here, the heights follow from the blocks.
      beginLag(lags);
    } else {
      fault.events().forEach(this::inject);
    }
  }

  private void inject(ScenarioEvent event) {
    if (event instanceof NodeEvent.LosesPower loss) {
      begin(Step.Kind.POWER_LOSS, loss.node(), "");
    } else if (event instanceof NodeEvent.DaemonFails loss) {
      cluster.machine(loss.node()).killDaemonAndStartWithin(Duration.ofDays(1));
    } else if (event instanceof ScenarioEvent.TimePasses passes) {
      cluster.time.runFor(passes.time());
    } else if (event instanceof ConfigurationChange.ConstraintsAdded added) {
      added
          .constraints()
          .locations()
          .forEach(move -> begin(Step.Kind.MOVE_PROMOTED, move.node(), move.resource()));
    } else if (event instanceof AgentEvent.OperationFails fails && fails.times() > 1) {
      begin(Step.Kind.AGENT_FAILS, fails.node(), fails.operation());
    } else if (event instanceof ScenarioEvent.CheckReturns result && result.risePerMinute() > 0) {
      nodes.stream()
          .filter(node -> result.node() == null || node.name.equals(result.node()))
          .forEach(node -> letRise(node, result));
      // The other nodes have their lead from the beginning.
      if (result.node() != null
          && checksOf(result.resource()).anyMatch(check -> check.maxBehind().isPresent())) {
        farBehind.add(result.node() + " " + result.resource());
      }
    } else if (event instanceof ScenarioEvent.NetworkSplits split) {
      nodesWithoutNetwork.addAll(split.withoutReach());
      split.withoutReach().forEach(node -> begin(Step.Kind.ISOLATE, node, ""));
      split
          .partitions()
          .forEach(side -> begin(Step.Kind.PARTITION, side.get(0), String.join(",", side)));
    } else if (event instanceof ConfigurationChange.NodeAttributes standby) {
      begin(Step.Kind.STANDBY, standby.node(), "");
    } else if (event instanceof AgentEvent.ServiceDies dies) {
      adoptTimingOfSpare(dies);
      begin(Step.Kind.KILL_INSTANCE, dies.node(), dies.resource());
    } else if (event instanceof AgentEvent.OperationFails fails) {
      if (file.signer().isPresent() && fails.operation().equals("promote")) {
        adoptTimeOfFailedSignersStop(cluster.machine(fails.node()));
      }
      cluster
          .machine(fails.node())
          .services
          .failingOnce
          .add(fails.operation() + " " + fails.resource());
    } else if (event instanceof AgentEvent.OperationHangs hangs) {
      cluster
          .machine(hangs.node())
          .services
          .hangingOnce
          .add(hangs.operation() + " " + hangs.resource());
    } else if (event instanceof ChainEvent.NodeLags lags) {
      beginLag(lags);
    } else if (event instanceof AgentEvent.FencingDeviceFails) {
      begin(Step.Kind.DEVICE_FAILS, nodes.get(0).name, "");
    } else if (event instanceof ScenarioEvent.CheckReturns result) {
      if (result.node() == null) {
        breakCheckEverywhere(result);
      } else {
        breakCheck(cluster.machine(result.node()).services.requests, result);
      }
    } else {
      throw new IllegalArgumentException("the daemons have no fault for: " + event.description());
    }
  }

  /**
   * Breaks a check on all nodes, with the timing that {@code explore} assumes: the first node
   * notices first, and the others before a stop has ended.
   */
  private void breakCheckEverywhere(ScenarioEvent.CheckReturns result) {
    nodes.forEach(node -> setCallTime(node, "stop", CALL_TIME));
    SimulatedMachine first =
        nodes.stream()
            .filter(node -> stateOf(node, result.resource()).isActive())
            .findFirst()
            .orElseThrow();
    runAtNextCheck(
        first,
        result.resource(),
        () -> nodes.forEach(node -> breakCheck(node.services.requests, result)));
  }

  /**
   * The restart of a promoted signer races with the handover to its spare. In {@code explore}, the
   * signer dies about halfway between two checks of the spare, and each operation takes a second.
   */
  private void adoptTimingOfSpare(AgentEvent.ServiceDies dies) {
    SimulatedMachine host = cluster.machine(dies.node());
    if (file.signer().isEmpty() || stateOf(host, dies.resource()) != State.PROMOTED) {
      return;
    }
    adoptTimeOfFailedSignersStop(host);
    SimulatedMachine spare = nodes.stream().filter(node -> node != host).findFirst().orElseThrow();
    runAtNextCheck(spare, dies.resource(), () -> {});
    cluster.time.runFor(file.signer().orElseThrow().check().interval().dividedBy(2));
  }

  /** This includes the time of the demotion, for which a failed signer gets no call. */
  private void adoptTimeOfFailedSignersStop(SimulatedMachine host) {
    setCallTime(host, "stop", CALL_TIME.multipliedBy(2));
  }

  private void runAtNextCheck(SimulatedMachine node, String service, Runnable task) {
    Map<String, Runnable> pending = node.services.requests.beforeNextCheck;
    pending.put(service, task);
    assertTrue(cluster.time.runUntil(pending::isEmpty, REACTION_TIME), "the check does not run");
  }

  private void letRise(SimulatedMachine node, ScenarioEvent.CheckReturns result) {
    long since = cluster.time.millis();
    long first = nodes.get(0).services.requests.height.getAsLong() + Long.parseLong(result.value());
    node.services.requests.ownHeights.put(
        result.resource() + " " + result.check(),
        () -> first + (cluster.time.millis() - since) * result.risePerMinute() / 60_000);
  }

  private void beginLag(ChainEvent.NodeLags lags) {
    if (lags.lag() == null) {
      nodesWithoutBlocks.add(lags.node());
    }
    Duration lag = lags.lag() == null ? Duration.ofDays(1) : lags.lag();
    for (String service : file.chainServices()) {
      if (checksOf(service)
          .filter(CheckConfig::readsBlockTime)
          .flatMap(check -> check.maxBehind().stream())
          .anyMatch(limit -> lag.toMillis() > limit)) {
        farBehind.add(lags.node() + " " + service);
      }
    }
    begin(Step.Kind.LAG, lags.node(), Long.toString(lag.dividedBy(SimulatedChain.BLOCK_TIME)));
  }

  private void breakCheck(SimulatedRequests requests, ScenarioEvent.CheckReturns result) {
    if (result.fails() && file.isNodeCheck(result.resource())) {
      requests.failingNodeChecks.add(result.check());
    } else if (result.fails()) {
      requests.refusedChecks.add(result.resource() + " " + result.check());
    } else {
      requests.stalledHeights.put(result.resource(), requests.height.getAsLong());
    }
  }

  private void begin(Step.Kind kind, String node, String argument) {
    Step step = new Step(cluster.time.millis(), Step.Trigger.NOW, kind, node, argument, 0);
    cluster.faults.begin(step, cluster.machine(node));
  }

  @Override
  public void close() {
    cluster.close();
  }
}
