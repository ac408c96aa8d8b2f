package dev.drover.daemon.simulation;

import dev.drover.cli.common.SchedulerLoader;
import dev.drover.daemon.ClusterMember;
import dev.drover.daemon.core.DaemonLogger;
import dev.drover.daemon.idle.Heap;
import dev.drover.daemon.leader.ActiveLeader;
import dev.drover.daemon.rules.PlannerLoader;
import dev.drover.model.status.ClusterState;
import dev.drover.raft.log.LogIdentity;
import dev.drover.raft.model.ModelRaft;
import dev.drover.scheduler.Scheduler;
import dev.drover.virtual.VirtualTime;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Real daemons with the built-in rules, on simulated machines. The checks run all the time, and
 * throw a {@link Violation}.
 */
public final class SimulatedCluster implements AutoCloseable {
  private static final Path RULES =
      Path.of(System.getProperty("drover.home", ".")).resolve("rules");
  public static final Scheduler SCHEDULER = SchedulerLoader.create(RULES);

  private static final Pattern INTERNAL_ERROR =
      Pattern.compile(
          "internal error|transition: deadlocked|planning: stopped|did not stop within");
  private static final String INJECTED_ERROR = "injected by the story";
  private static final Pattern FENCING =
      Pattern.compile("fence (\\w+): |(\\w+): fencing requested");

  public final Setup setup;
  public final VirtualTime time;
  public final SimulatedNetwork network;
  public final ModelRaft raft;
  public final PowerSwitch powerSwitch;
  public final Operator operator;
  public final ChangingNodes nodes;
  public final FaultInjector faults;
  final SafetyCheck safety;
  public final FencingCheck fencingCheck;
  public final ProgressCheck progress;
  public final ChangeCheck changes;
  final DecisionCheck decisions;
  final DoubleRunCheck doubleRuns = new DoubleRunCheck(this);
  final PairHistories pairHistories = new PairHistories(this);
  final RestartCheck restarts = new RestartCheck(this);
  final MemberHistory history = new MemberHistory(this);
  final StoredLogs logs = new StoredLogs(this);
  final Partitions partitions = new Partitions(this);
  final RemoteNodeCauseCheck remoteCheck = new RemoteNodeCauseCheck(this);
  final Expectations expectations = new Expectations(this);
  public final Hypervisor hypervisor = new Hypervisor(this);
  public final SimulatedChain chain = new SimulatedChain(this);
  public final VoteCheck votes = new VoteCheck(this);
  private final MemoryCheck memoryCheck = new MemoryCheck(this);

  /** Decides for daemons that start from now on, unless the cluster has rules of its own. */
  public Scheduler scheduler = SCHEDULER;

  /** Whether daemons that start from now on monitor the readiness, which takes many decisions. */
  public boolean monitorsReadiness;

  /** What the clocks of the machines show when the virtual time begins. */
  public Instant startTime = Instant.parse("2026-01-05T08:00:00Z");

  /** Replace the simulated services and the power switch; null if nothing does. */
  @Nullable ScriptAgents scripts;

  /** The heaps that daemons control, by the name of their machine. */
  public final Map<String, Heap> heaps = new HashMap<>();

  /** Whether the next decision of any member throws an exception. */
  public boolean failsNextDecision;

  /** The states about which every decision throws an exception. */
  public Predicate<ClusterState> failsDecisionAbout = state -> false;

  /** Loads the rules of daemons that start from now on. */
  public PlannerLoader.RuleLoader ruleLoader =
      folder -> {
        Scheduler loaded = folder.equals(RULES) ? scheduler : SchedulerLoader.create(folder);
        return (state, now) -> {
          if (this.failsNextDecision || this.failsDecisionAbout.test(state)) {
            this.failsNextDecision = false;
            RuntimeException error = new IllegalStateException(INJECTED_ERROR);
            error.setStackTrace(new StackTraceElement[0]); // keeps the trace short and repeatable
            throw error;
          }
          return RecentDecisions.decide(loaded, state, now);
        };
      };

  /** The resources that have died, or whose agent or device has failed, at any time. */
  final Set<String> failedServices = new HashSet<>();

  /** The calls that changed a service, such as {@code start web n1}. */
  public final List<String> agentCalls = new ArrayList<>();

  /** Receives each call of an agent that has ended. */
  Consumer<MachineRecord.Call> onAgentEnded = call -> {};

  private final Map<String, SimulatedMachine> machines = new LinkedHashMap<>();
  private final Consumer<String> trace;
  private String lastLeader;
  private String lastHost;

  /**
   * Creates the machines, which have no power yet.
   *
   * @param trace receives the log lines of all daemons and machines
   */
  public SimulatedCluster(Setup setup, Consumer<String> trace) {
    this.setup = setup;
    this.trace = trace;
    lastLeader = setup.memberNames().get(0);
    lastHost = lastLeader;
    time = new VirtualTime(setup.seed());
    network = new SimulatedNetwork(this);
    operator = new Operator(this);
    nodes = new ChangingNodes(this, setup);
    faults = new FaultInjector(this);
    powerSwitch = new PowerSwitch(this);
    safety = new SafetyCheck(this);
    fencingCheck = new FencingCheck(this);
    changes = new ChangeCheck(this, setup);
    decisions = new DecisionCheck(this);
    progress = new ProgressCheck(this);
    raft =
        new ModelRaft(time, new RaftMachines(), setup.has(Setup.Feature.SNAPSHOTS) ? 40 : 10_000);
    setup.machineNames().forEach(name -> machines.put(name, new SimulatedMachine(this, name)));
    setup.spares().forEach(name -> machines.put(name, new SimulatedMachine(this, name)));
    machines.values().forEach(network::attach);
    if (setup.file() == null) {
      time.every(FencingCheck.INTERVAL, this::observe);
      time.every(Duration.ofSeconds(1), history::observe);
    } else {
      scheduler = setup.file().scheduler();
      chain.start(setup.file().chainServices());
      if (!setup.file().markedServices().isEmpty()) {
        time.every(FencingCheck.INTERVAL, doubleRuns::observe);
      }
    }
    if (lacksSafetyRules()) {
      scheduler = UnsafePolicy.scheduler(RULES, UnsafePolicy.disabledStages(setup));
    }
  }

  private boolean lacksSafetyRules() {
    return !UnsafePolicy.disabledStages(setup).isEmpty();
  }

  /** Ends the run, unless the guarantee depends on safety rules that the setup disables. */
  public void violate(Violation.Guarantee guarantee, String description) {
    if (guarantee == Violation.Guarantee.FENCING_JUSTIFIED && setup.file() != null) {
      return; // Its check asks the daemons. An ordinary day judges each fencing by itself.
    }
    if (guarantee == Violation.Guarantee.ACTIVE_ONCE || !lacksSafetyRules()) {
      throw new Violation(guarantee, time, description);
    }
  }

  private void observe() {
    fencingCheck.observe();
    memoryCheck.observe();
    if (setup.has(Setup.Feature.SAFE_TWICE)) {
      doubleRuns.observe();
    }
    for (SimulatedMachine machine : machines.values()) {
      if (machine.member().map(ClusterMember::activeLeader).isPresent()) {
        lastLeader = machine.name;
      }
    }
    remoteCheck.observe();
  }

  /** Boots all machines, applies the configuration, and carries out steps until all is checked. */
  public void play(List<Step> steps, Duration minimum) {
    boot();
    time.every(Duration.ofSeconds(1), changes::observe);
    time.every(Duration.ofSeconds(1), progress::observe);
    steps.forEach(faults::schedule);
    time.runFor(minimum);
    if (!time.runUntil(() -> faults.isFinished() && progress.isChecked(), Duration.ofHours(1))) {
      violate(Violation.Guarantee.PROGRESS, "the cluster does not come to rest");
    }
    if (setup.has(Setup.Feature.RECORDINGS)) {
      new RecordingCheck(this).checkAll();
    }
  }

  /** Boots all machines, and applies the configuration once they are up. */
  public void boot() {
    machines
        .values()
        .forEach(machine -> machine.powerOn(time.random("boot", machine.name).between(0, 1_000)));
    time.after(Duration.ofSeconds(7), () -> operator.insistOn(new ClusterFile(setup)));
  }

  public Collection<SimulatedMachine> machines() {
    return machines.values();
  }

  public SimulatedMachine machine(String name) {
    return Objects.requireNonNull(machines.get(name), name);
  }

  String lastLeader() {
    return lastLeader;
  }

  String lastHost() {
    return lastHost;
  }

  /** Names the machine that steps call {@link Step#HOST}, in a cluster without {@code web}. */
  public void setHost(String machine) {
    lastHost = machine;
  }

  public Optional<ActiveLeader> activeLeader() {
    return machine(lastLeader).member().map(ClusterMember::activeLeader);
  }

  void agentCalled(String node, String task, String service) {
    log(node, "agent: " + task + " " + service);
    agentCalls.add(task + " " + service + " " + node);
    if (task.equals("start") && service.equals("web")) {
      lastHost = node;
    }
    progress.serviceChanging();
  }

  PlannerLoader rules(DaemonLogger logger) {
    return new PlannerLoader(RULES, ruleLoader, logger);
  }

  public DaemonLogger logger(String machine) {
    StringWriter lines =
        new StringWriter() {
          @Override
          public void flush() {
            daemonLogged(machine, toString().strip());
            getBuffer().setLength(0);
          }
        };
    return new DaemonLogger(new PrintWriter(lines));
  }

  private void daemonLogged(String machine, String line) {
    log(machine, line);
    if (INTERNAL_ERROR.matcher(line).find()
        && !line.contains(INJECTED_ERROR)
        && !lacksSafetyRules()) {
      var unused =
          new Violation(Violation.Guarantee.NO_INTERNAL_ERROR, time, machine + " logs: " + line);
    }
    Matcher fencing = FENCING.matcher(line);
    if (fencing.lookingAt()) {
      faults.triggered(
          Step.Trigger.FENCING, Objects.requireNonNullElse(fencing.group(1), fencing.group(2)));
    }
  }

  void log(String source, String line) {
    trace.accept(BigDecimal.valueOf(time.millis(), 3) + " " + source + ": " + line);
    faults.logged(source, line);
    if (setup.has(Setup.Feature.ANY_FAULTS) && SigningCheck.reportsMisplacedKey(line)) {
      violate(Violation.Guarantee.STATUS_TRUTHFUL, "only the signer has the key, but: " + line);
    }
  }

  @Override
  public void close() {
    machines.values().forEach(SimulatedMachine::close);
  }

  private final class RaftMachines implements ModelRaft.Machines {
    @Override
    public boolean canReplicate(String from, String to) {
      return network.canReplicate(from, to);
    }

    @Override
    public boolean rejectsWrites(String member) {
      return machine(member).rejectsWrites();
    }

    @Override
    public boolean isDiskHung(String member) {
      return machine(member).isDiskHung();
    }

    @Override
    public Duration syncTime(String member) {
      return machine(member).syncTime();
    }

    @Override
    public boolean hasSlowDisks() {
      return setup.has(Setup.Feature.SLOW_DISKS);
    }

    @Override
    public void logCopied(LogIdentity original, LogIdentity copy) {
      pairHistories.logCopied(original, copy);
    }

    @Override
    public void committed(LogIdentity log, byte[] content) {
      if (setup.mayHaveTwoHistories()) {
        pairHistories.committed(log, content);
      } else {
        changes.committed(content);
      }
      nodes.committed(content);
    }

    @Override
    public void electionStarted(String candidate) {
      faults.triggered(Step.Trigger.ELECTION, candidate);
    }

    @Override
    public void voterChanging(String member) {
      faults.triggered(Step.Trigger.VOTER_CHANGE, member);
    }
  }
}
