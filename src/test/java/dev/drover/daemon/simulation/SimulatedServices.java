package dev.drover.daemon.simulation;

import dev.drover.executor.AgentCall;
import dev.drover.executor.AgentResult;
import dev.drover.executor.ResourceAgent;
import dev.drover.executor.tools.ToolRequestFolder;
import dev.drover.model.signer.OtherSignerCodes;
import dev.drover.model.status.InstanceName;
import dev.drover.model.status.OcfExitCode;
import dev.drover.model.status.SignerConflict;
import dev.drover.model.task.Task;
import dev.drover.simulator.cluster.SimulatedPostgresqlAgent;
import dev.drover.virtual.RandomStream;
import dev.drover.virtual.VirtualTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The services of one machine, and their agents. An agent acts at one time and answers at another.
 * It outlives its daemon, but no loss of power. The agent of {@code db} sets its promotion score.
 */
public final class SimulatedServices {
  /** The true state of a service. */
  public enum State {
    STOPPED,
    /** Ended without a stop, which the cluster may not know yet. */
    DEAD,
    STARTING,
    STARTED,
    PROMOTING,
    PROMOTED,
    DEMOTING,
    STOPPING,
    /** Left behind by an agent that has failed or was killed. */
    BROKEN;

    public boolean isActive() {
      return this != STOPPED && this != DEAD;
    }

    boolean mayBePromoted() {
      return this == PROMOTING || this == PROMOTED || this == DEMOTING;
    }
  }

  /** The tasks that fail at present, once for each fault: {@code start}, or {@code start:web}. */
  public final List<String> failingTasks = new ArrayList<>();

  /** The services whose secret file is missing, so that their probe cannot run. */
  public final Set<String> withoutSecret = new HashSet<>();

  /** The exit code of a call that fails. */
  public int failureCode = OcfExitCode.GENERIC_ERROR;

  public final List<String> hangingTasks = new ArrayList<>();

  /** The calls such as {@code start web} that fail the next time only. */
  public final List<String> failingOnce = new ArrayList<>();

  /** Likewise, those that hang. */
  public final List<String> hangingOnce = new ArrayList<>();

  /** The promotion score that agents set for good; null if it follows the role. */
  public @Nullable String fixedPromotionScore;

  /** How long calls such as {@code start web} take, instead of a random time. */
  public final Map<String, Duration> callTimes = new HashMap<>();

  /** The services whose start has failed or timed out here at any time. */
  public final Set<String> failedStarts = new HashSet<>();

  /** The services that an agent was starting or promoting when its daemon ended, until a start. */
  public final Set<String> activatedWithoutDaemon = new HashSet<>();

  /** Only the sites of a {@link GivenFile} watch them. In others, monitors find a dead service. */
  final SimulatedProcesses processes = new SimulatedProcesses();

  /** The services whose stop has failed since the machine was booted. */
  final Set<String> failedStops = new HashSet<>();

  /** Whether {@code web} has died or failed here since the machine was booted. */
  boolean hasWebFailed;

  public final SimulatedRequests requests;

  /** The services that are broken in a way that their agents do not notice. */
  private final Set<String> hangingServices = new HashSet<>();

  /** The units whose exit code says that they have detected another signer, until their stop. */
  private final Set<String> conflictingSigners = new HashSet<>();

  private final SimulatedCluster cluster;
  private final SimulatedMachine machine;
  private final VirtualTime time;
  private final Map<String, State> states = new TreeMap<>();
  private final Set<String> promotedServices = new HashSet<>();
  private final Map<String, Long> lastMonitors = new HashMap<>();

  /**
   * The name of the resource whose stop has ended each service, until the service changes again.
   */
  private final Map<String, String> stoppedAs = new HashMap<>();

  /** The resources that a monitor or probe has found running, and that were not stopped since. */
  private final Set<String> foundRunning = new HashSet<>();

  private final List<Agent> agents = new ArrayList<>();

  SimulatedServices(SimulatedCluster cluster, SimulatedMachine machine) {
    this.cluster = cluster;
    this.machine = machine;
    this.time = cluster.time;
    this.requests = new SimulatedRequests(this, cluster, machine.name);
  }

  public State state(String service) {
    return states.getOrDefault(service, State.STOPPED);
  }

  /** Whether an agent is changing any service. */
  public boolean isChanging() {
    return agents.stream().anyMatch(agent -> agent.during != null);
  }

  /** Whether a call waits for its timeout. */
  public boolean hasHangingCall() {
    return agents.stream().anyMatch(agent -> agent.isHanging);
  }

  public boolean runs(String service) {
    return state(service) == State.STARTED || state(service) == State.PROMOTED;
  }

  boolean hasFailedToStop() {
    return !failedStops.isEmpty();
  }

  /** Whether a service is promoted, or was so when its agent failed, and has not stopped since. */
  public boolean mayBePromoted(String service) {
    return promotedServices.contains(service);
  }

  private void setState(String service, State state) {
    if (state.mayBePromoted()) {
      promotedServices.add(service);
    } else if (state != State.BROKEN && state != State.STOPPING) {
      promotedServices.remove(service);
    }
    hangingServices.remove(service);
    if (cluster.setup.file() != null && cluster.setup.file().hasProcess(service)) {
      processes.update(service, state.isActive());
    }
    cluster.restarts.stateChanged(machine, service, state(service), state);
    hasWebFailed |= service.equals("web") && (state == State.DEAD || state == State.BROKEN);
    if (states.put(service, state) != state) {
      stoppedAs.remove(service);
    }
    machine.units.stateChanged(service);
    machine.signer.vote();
    if (service.equals(Setup.VM)) {
      cluster.hypervisor.update(machine);
    }
  }

  boolean isMonitored(String service) {
    return time.millis() - lastMonitors.getOrDefault(service, 0L)
        < (cluster.setup.has(Setup.Feature.VALIDATOR) ? 80_000 : 30_000);
  }

  /** Ends a service without its agent. */
  public void kill(String service) {
    if (service.equals("web") && cluster.setup.has(Setup.Feature.CHECKS)) {
      hang(service);
    } else if (runs(service)) {
      cluster.log(machine.name, service + " dies");
      cluster.failedServices.add(service);
      setState(service, State.DEAD);
    }
  }

  /** Ends a unit with an exit code that means that it has detected another signer. */
  public void detectOtherSigner(String service) {
    conflictingSigners.add(service);
    kill(service);
  }

  /** Ends the process of a service if it hangs, as an operator would. */
  void endIfHanging(String service) {
    if (hangingServices.contains(service)) {
      cluster.log(machine.name, "the operator ends the hung " + service);
      setState(service, State.DEAD);
    }
  }

  /** Breaks a service so that only its checks notice. */
  void hang(String service) {
    if (runs(service)) {
      cluster.log(machine.name, service + " hangs");
      cluster.failedServices.add(service);
      setState(service, State.BROKEN);
      hangingServices.add(service);
    }
  }

  /** Returns the agents of other machines that are moving a service here. */
  private Stream<Agent> senders(String service) {
    return cluster.machines().stream()
        .flatMap(other -> other.services.agents.stream())
        .filter(agent -> agent.isSending && agent.service.equals(service))
        .filter(agent -> machine.name.equals(agent.call.metaAttributes().get("migrate_target")));
  }

  void powerLost() {
    agents.clear();
    states.clear();
    machine.units.powerLost();
    processes.clear();
    promotedServices.clear();
    conflictingSigners.clear();
    activatedWithoutDaemon.clear();
    cluster.hypervisor.update(machine);
    failedStops.clear();
    hasWebFailed = false;
  }

  /** Terminates the agents of a daemon that has ended. Systemd goes on starting its units. */
  void killAgents() {
    for (Agent agent : List.copyOf(agents)) {
      if (agent.isUnitStart()) {
        agent.isOrphan = true;
      } else {
        agent.cancel();
      }
    }
  }

  public ResourceAgent.RunningCall run(
      DaemonProcess daemon, AgentCall call, Consumer<AgentResult> whenEnded) {
    if (call.task() == Task.META_DATA) {
      return ResourceAgent.completeWithoutRunning(
          AgentResult.notSupported("no metadata"), whenEnded);
    }
    Agent agent = new Agent(daemon, call, machine.units.follow(call, whenEnded));
    if (call.task() == Task.STOP) {
      List.copyOf(agents).stream()
          .filter(other -> other.isOrphan && other.service.equals(agent.service))
          .forEach(Agent::cancel);
    }
    agents.add(agent);
    agent.begin();
    return () -> time.after(agent.delays().between(0, 300), agent::cancel);
  }

  private final class Agent {
    private final DaemonProcess daemon;
    private final AgentCall call;
    private final String service;
    private final Consumer<AgentResult> whenEnded;
    private final State before;
    private final long beganMillis = time.millis();

    /** The state while this agent works; null if it changes nothing, or has done so. */
    private @Nullable State during;

    /** Whether the target of this migration has a paused copy of the service. */
    private boolean isSending;

    boolean isHanging;

    /** Whether this is a job of systemd that has outlived its daemon. A stop replaces it. */
    private boolean isOrphan;

    private Agent(DaemonProcess daemon, AgentCall call, Consumer<AgentResult> whenEnded) {
      this.daemon = daemon;
      this.call = call;
      this.service = ClusterFile.serviceOf(InstanceName.primitiveOf(call.resource()));
      this.whenEnded = whenEnded;
      this.before = state(service);
    }

    RandomStream delays() {
      return time.random("agent", machine.name, service, call.task().text());
    }

    private void begin() {
      during =
          switch (call.task().text()) {
            case "start" ->
                before == State.STARTED || before == State.PROMOTED ? null : State.STARTING;
            case "promote" -> before == State.STARTED ? State.PROMOTING : null;
            case "demote" -> before == State.PROMOTED ? State.DEMOTING : null;
            case "stop" -> before.isActive() ? State.STOPPING : null;
            default -> null;
          };
      if (during != null) {
        cluster.agentCalled(machine.name, call.task().text(), service);
        cluster.safety.check(machine, service, during);
        if (service.equals(Setup.VM)) {
          cluster.remoteCheck.vmChanging(machine, before, during);
        }
        setState(service, during);
        cluster.faults.triggered(Step.Trigger.OPERATION, machine.name);
      }
      if (call.task() == Task.STOP) {
        foundRunning.remove(name());
        senders(service).forEach(sender -> sender.isSending = false);
      }
      if (call.task() == Task.MIGRATE_TO) {
        isSending = before == State.STARTED;
        cluster.faults.triggered(
            Step.Trigger.OPERATION, call.metaAttributes().get("migrate_target"));
      }
      boolean isQuick = during == null && call.task() != Task.MIGRATE_TO;
      boolean isSlow = cluster.setup.has(Setup.Feature.SLOW_AGENTS);
      isHanging =
          hangingTasks.contains(call.task().text())
              || hangingOnce.remove(call.task() + " " + service);
      if (!isHanging) {
        step(
            callTimes.getOrDefault(
                call.task() + " " + service,
                isQuick ? delays().between(5, 50) : delays().between(50, isSlow ? 12_000 : 1_500)),
            this::act);
      } else {
        SimulatedPostgresqlAgent.findStallLimit(
                call.agent(), call.task(), call.parameters(), call.timeout())
            .ifPresent(limit ->
                step(limit, () -> end(AgentResult.completed(fail(), "no progress", limit))));
      }
      step(
          call.timeout(),
          () -> {
            fail();
            end(AgentResult.timedOut("the agent hangs", call.timeout()));
          });
    }

    private void step(Duration delay, Runnable task) {
      time.after(
          delay,
          () -> {
            if (agents.contains(this)) {
              task.run();
            }
          });
    }

    private boolean isUnit() {
      return call.agent().standard().equals("systemd");
    }

    private boolean isUnitStart() {
      return isUnit() && call.task() == Task.START;
    }

    private void act() {
      if (isUnit() && call.task() == Task.MONITOR && state(service) == State.STARTING) {
        step(Duration.ofMillis(100), this::act);
        return;
      }
      String task = call.task().text();
      boolean fails =
          failingTasks.contains(task)
              || failingTasks.contains(task + ":" + service)
              || failingOnce.remove(task + " " + service);
      int exitCode = fails ? fail() : succeed();
      during = null;
      isSending = false;
      Runnable exit = () -> step(delays().between(0, 30), () -> end(toResult(exitCode)));
      if (cluster.setup.setsPromotionScore(service) && call.task() != Task.NOTIFY) {
        setPromotionScore(exit);
      } else {
        exit.run();
      }
    }

    private AgentResult toResult(int exitCode) {
      if (withoutSecret.contains(service) && call.task() == Task.MONITOR) {
        cluster.failedServices.add(service);
        return AgentResult.missingSecret(call, "cannot read the secret");
      }
      if (exitCode == OcfExitCode.OK
          && call.task() == Task.STOP
          && conflictingSigners.remove(service)) {
        return new AgentResult(SignerConflict.FOUND_BY_STOP, "", Duration.ZERO);
      }
      boolean isConflict =
          exitCode == OcfExitCode.NOT_RUNNING
              && conflictingSigners.contains(service)
              && call.metaAttributes().containsKey(OtherSignerCodes.OPTION);
      return AgentResult.completed(
          isConflict ? OcfExitCode.OTHER_SIGNER : exitCode, "", Duration.ZERO);
    }

    private String name() {
      return InstanceName.primitiveOf(call.resource());
    }

    private int fail() {
      if (service.equals(Setup.VM)) {
        cluster.remoteCheck.vmAgentFailed();
      }
      cluster.failedServices.add(service);
      hasWebFailed |= service.equals("web");
      if (call.task() == Task.STOP) {
        failedStops.add(service);
      }
      if (call.task() == Task.START) {
        failedStarts.add(service);
      }
      if (during != null) {
        setState(service, State.BROKEN);
      }
      return failureCode;
    }

    private int succeed() {
      State now = state(service);
      if (call.task() == Task.MONITOR) {
        lastMonitors.put(service, time.millis());
        if (foundRunning.contains(name())
            && !stoppedAs.getOrDefault(service, name()).equals(name())) {
          cluster.failedServices.add(service); // it was stopped under its former name
        }
        if (now.isActive()) {
          foundRunning.add(name());
        }
        return switch (now) {
          case STOPPED, DEAD, STARTING ->
              senders(service).findAny().isPresent() ? OcfExitCode.OK : OcfExitCode.NOT_RUNNING;
          case STARTED, PROMOTING, STOPPING -> OcfExitCode.OK;
          case PROMOTED, DEMOTING -> OcfExitCode.PROMOTED;
          case BROKEN ->
              hangingServices.contains(service) ? OcfExitCode.OK : OcfExitCode.GENERIC_ERROR;
        };
      }
      if (call.task().isMigration()) {
        return migrate();
      }
      State after =
          switch (call.task().text()) {
            case "start", "demote" -> during == null ? now : State.STARTED;
            case "promote" -> during == null ? now : State.PROMOTED;
            case "stop" -> State.STOPPED;
            default -> now;
          };
      if (after.isActive() && !now.isActive()) {
        // Another agent has stopped the service meanwhile.
        cluster.safety.check(machine, service, State.STARTING);
      }
      setState(service, after);
      if (call.task() == Task.STOP && before.isActive()) {
        stoppedAs.put(service, name());
      }
      boolean needsService = call.task() == Task.PROMOTE || call.task() == Task.DEMOTE;
      return !needsService || after == State.STARTED || after == State.PROMOTED
          ? OcfExitCode.OK
          : after.isActive() ? OcfExitCode.GENERIC_ERROR : OcfExitCode.NOT_RUNNING;
    }

    /**
     * Moves the service at once, so that it never runs on both machines or on none. Until then, as
     * with libvirt, a probe on the target finds it running, and a stop there ends the migration.
     */
    private int migrate() {
      if (state(service) != State.STARTED) {
        return fail();
      }
      cluster.remoteCheck.migrationSource = call.task() == Task.MIGRATE_TO ? machine.name : "";
      if (call.task() == Task.MIGRATE_TO) {
        SimulatedMachine target = cluster.machine(call.metaAttributes().get("migrate_target"));
        if (!target.isOn() || !cluster.network.isConnected(machine.name, target.name)) {
          return fail();
        }
        if (!isSending) {
          cluster.failedServices.add(service);
          return OcfExitCode.GENERIC_ERROR;
        }
        cluster.agentCalled(machine.name, "migrate", service);
        target.services.setState(service, State.STARTED);
        setState(service, State.STOPPED);
      }
      return OcfExitCode.OK;
    }

    private void setPromotionScore(Runnable then) {
      ToolRequestFolder.RequestHandler tools = daemon.toolHandler;
      State now = state(service);
      if (tools == null
          || !daemon.threads.isAlive()
          || (!now.isActive() && call.task() == Task.MONITOR)) {
        then.run();
        return;
      }
      Map<String, String> request =
          new TreeMap<>(Map.of("do", "delete", "scope", "transient", "name", "master-" + service));
      if (fixedPromotionScore != null) {
        request.putAll(Map.of("do", "set", "value", fixedPromotionScore));
      } else if (now.isActive()) {
        request.putAll(Map.of("do", "set", "value", now == State.PROMOTED ? "100" : "10"));
      }
      daemon.networkThread.execute(() -> tools.handleRequest(request, response -> then.run()));
    }

    private void cancel() {
      if (agents.contains(this)) {
        if (during != null) {
          cluster.failedServices.add(service);
          setState(service, State.BROKEN);
        }
        end(AgentResult.cancelled(call, Duration.ZERO));
      }
    }

    private void end(AgentResult result) {
      agents.remove(this);
      cluster.onAgentEnded.accept(
          new MachineRecord.Call(
              machine.name, service, call.task().text(), beganMillis, time.millis()));
      if (call.task().isStartOrPromote() && !isUnitStart() && !daemon.threads.isAlive()) {
        activatedWithoutDaemon.add(service);
      } else if (call.task() == Task.START) {
        activatedWithoutDaemon.remove(service);
      }
      whenEnded.accept(result);
    }
  }

  /** Makes a service run that no agent of this cluster has started. */
  public void adopt(String service, State state) {
    hasWebFailed |= runs(service) && service.equals("web");
    setState(service, state);
  }
}
