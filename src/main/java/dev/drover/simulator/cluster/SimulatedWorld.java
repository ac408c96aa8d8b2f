package dev.drover.simulator.cluster;

import dev.drover.controller.TransitionPlanner;
import dev.drover.model.config.Configuration;
import dev.drover.model.config.StatedWitnesses;
import dev.drover.model.plan.Decision.ExecutableDecision;
import dev.drover.model.status.ClusterState;
import dev.drover.model.status.NodeState;
import dev.drover.model.status.ReportedClusterStatus;
import dev.drover.simulator.scenario.ChainEvent;
import dev.drover.simulator.scenario.Scenario.QuorumRule;
import dev.drover.simulator.signer.chain.SimulatedChains;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;

/**
 * Connects the cluster controllers of a simulation with simulated machines, agents and fencing
 * devices, and runs them in virtual time.
 */
public final class SimulatedWorld {
  /** After this number of decisions the cluster is considered to repeat itself for ever. */
  private static final int MAX_DECISIONS = 200;

  /** Each result may cause a decision while actions are held, so large transitions need more. */
  private static final int MAX_DECISIONS_FOR_EACH_ACTION = 3;

  /** The number of periodic decisions of each partition while time passes once: about a week's. */
  private static final int MAX_RECHECKS = 10_080;

  /** The limit for rechecks, retries and monitors with an effect while time passes once. */
  private static final int MAX_TIMED_EVENTS = 10 * MAX_RECHECKS;

  /** Fewer simultaneous tasks run one by one, which shows the decision that each of them causes. */
  private static final int MIN_BURST = 16;

  private final TransitionPlanner planner;
  private final SimulatedMachines machines;
  private final SimulatedTimer timer;
  private final InjectedFaults faults = new InjectedFaults();
  private final SimulationLog log = new SimulationLog();
  private final SimulatedNodes nodes;
  private final SimulatedWorkers workers;
  private final QuorumCalculator quorum;
  private final SimulatedMembership membership;
  private final SimulatedMonitors monitors;
  private final SimulatedCheckRunner checks = new SimulatedCheckRunner(this);
  private final SimulatedHandovers handovers = new SimulatedHandovers(this);
  private final SimulatedPair pair;
  private final SimulatedPostgresqlAgent postgresql;
  private final SimulatedClientNetwork clientNetwork;
  private final ReportedClusterStatus initialStatus;
  private Configuration configuration;
  private Duration minimumRecheckInterval = Duration.ZERO;
  private final List<ChainEvent> chainEvents = new ArrayList<>();
  private SimulatedChains chains;
  private long lastTerm;
  private Instant lastDecisionTime = Instant.MIN;

  /**
   * Creates a cluster that has not decided yet.
   *
   * @param machines in the state that the cluster state reports
   */
  public SimulatedWorld(
      TransitionPlanner planner,
      SimulatedMachines machines,
      ClusterState state,
      QuorumRule quorumRule) {
    this.planner = planner;
    this.machines = machines;
    initialStatus = state.status();
    configuration = state.configuration();
    chains = SimulatedChains.of(state, machines.clock());
    timer = new SimulatedTimer(machines);
    nodes = new SimulatedNodes(this);
    int members = (int) machines.machines().stream().filter(each -> each.isMember()).count();
    // A witness that is also listed as a node has its vote as that node.
    List<String> witnesses =
        StatedWitnesses.of(state.configuration()).orElse(List.of()).stream()
            .filter(name -> machines.findMachine(name).isEmpty())
            .toList();
    witnesses.forEach(machines::addWitness);
    int votes = members + (quorumRule == QuorumRule.TWO_NODE ? 0 : witnesses.size());
    quorum = new QuorumCalculator(quorumRule, votes, state.status().quorate());
    pair = new SimulatedPair(this, quorumRule, state);
    workers = new SimulatedWorkers(machines);
    membership = new SimulatedMembership(this, workers.connect(state));
    workers.report(membership.partitions());
    monitors = new SimulatedMonitors(this, membership, faults);
    postgresql = new SimulatedPostgresqlAgent(this);
    clientNetwork = new SimulatedClientNetwork(this, initialStatus);
  }

  public Configuration configuration() {
    return configuration;
  }

  /** Replaces the configuration, as a command or an agent does. */
  public void replaceConfiguration(Configuration next) {
    configuration = next;
    membership.setConfiguration(next);
  }

  /** Runs events before any controller decides about them. */
  public void runTogether(Runnable events) {
    Runnable batch =
        () -> {
          events.run();
          workers.report(membership.partitions());
          postgresql.update();
          clientNetwork.update();
        };
    for (Partition partition : membership.partitions()) {
      Runnable inner = batch;
      batch = () -> partition.controller().batch(List.of(inner), machines.clock());
    }
    batch.run();
    membership.partitions().forEach(partition -> partition.leader().startIfNew());
    workers.showConnections(membership.partitions());
  }

  /**
   * Continues until all partitions are idle.
   *
   * @return false if they never are
   */
  public boolean runUntilIdle() {
    runTogether(() -> {});
    int first = log.decisionCount();
    while (!timer.isIdle()) {
      if (log.decisionCount() - first > maxDecisions()) {
        log.addError("the cluster is still not idle after " + maxDecisions() + " decisions");
        return false;
      }
      runTogether(nextTasks());
    }
    return true;
  }

  /**
   * Advances to the next task. If many have had to wait for a decision, they run together, as on a
   * live leader. Otherwise each result of a large transition could cause a decision.
   */
  private Runnable nextTasks() {
    boolean haveWaited = machines.clock().equals(lastDecisionTime);
    return haveWaited && timer.due().size() >= MIN_BURST ? timer::runDue : timer.advance();
  }

  private int maxDecisions() {
    return Math.max(MAX_DECISIONS, MAX_DECISIONS_FOR_EACH_ACTION * log.largestTransition());
  }

  /** Lets time pass, in which monitors run and the controllers decide periodically. */
  public void pass(Duration time) {
    boolean isStable = runUntilIdle();
    Instant until = machines.clock().plus(time);
    minimumRecheckInterval = time.dividedBy(MAX_RECHECKS);
    boolean isStretched =
        membership.partitions().stream()
            .map(partition -> partition.controller().recheckInterval())
            .anyMatch(interval -> interval.compareTo(minimumRecheckInterval) < 0);
    if (isStretched) {
      log.addNote(
          "the cluster decided only every %d s, to limit the simulation; pass less time at once to see every decision"
              .formatted(minimumRecheckInterval.toSeconds()));
    }
    if (isStable) {
      passUntil(until, () -> false);
    }
    minimumRecheckInterval = Duration.ZERO;
    if (isStretched) {
      membership.partitions().forEach(partition -> partition.leader().scheduleRecheck());
    }
  }

  /**
   * Lets time pass in an idle cluster, until a time or a condition is reached.
   *
   * @return false if the cluster does not come to rest
   */
  boolean passUntil(Instant until, BooleanSupplier isReached) {
    boolean isStable = true;
    for (int events = 0;
        isStable && machines.clock().isBefore(until) && !isReached.getAsBoolean();
        events++) {
      if (events == MAX_TIMED_EVENTS) {
        log.addError("the cluster still changes after " + events + " timed events; pass less time");
        return false;
      }
      runTogether(checks::update);
      Instant next = timer.nextTime().filter(due -> due.isBefore(until)).orElse(until);
      Runnable monitor = monitors.advanceToNextChange(next);
      if (monitor == null && next.equals(until)) {
        machines.setClock(until);
      } else {
        runTogether(monitor == null ? nextTasks() : monitor);
        isStable = runUntilIdle();
      }
    }
    return isStable;
  }

  /** Returns the delay of a periodic task, which is longer if very much time passes. */
  Duration stretch(Duration interval) {
    return interval.compareTo(minimumRecheckInterval) < 0 ? minimumRecheckInterval : interval;
  }

  /** Returns the time in which a machine's watchdog resets it; 0 if it has none. */
  long watchdogResetMs(String node) {
    return initialStatus.findNode(node).map(NodeState::selfFencingTimeMs).orElse(0L);
  }

  long nextTerm() {
    return ++lastTerm;
  }

  SimulatedPostgresqlAgent postgresql() {
    return postgresql;
  }

  /** Decides for a controller. */
  ExecutableDecision decide(ClusterState state, Instant now) {
    lastDecisionTime = now;
    return planner.plan(state, now);
  }

  TransitionPlanner planner() {
    return planner;
  }

  public SimulatedMachines machines() {
    return machines;
  }

  public SimulatedTimer timer() {
    return timer;
  }

  public InjectedFaults faults() {
    return faults;
  }

  public SimulationLog log() {
    return log;
  }

  public SimulatedNodes nodes() {
    return nodes;
  }

  public QuorumCalculator quorum() {
    return quorum;
  }

  public SimulatedMembership membership() {
    return membership;
  }

  public SimulatedChains chains() {
    return chains;
  }

  public void changeChains(ChainEvent event) {
    chainEvents.add(event);
    chains = chains.after(event, machines.clock());
  }

  /** Returns all that has happened to the chains, in order. */
  public List<ChainEvent> chainEvents() {
    return List.copyOf(chainEvents);
  }

  public SimulatedHandovers handovers() {
    return handovers;
  }

  public SimulatedPair pair() {
    return pair;
  }

  public SimulatedCheckRunner checks() {
    return checks;
  }

  public SimulatedMonitors monitors() {
    return monitors;
  }
}
