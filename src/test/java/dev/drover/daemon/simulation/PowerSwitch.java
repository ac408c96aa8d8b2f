package dev.drover.daemon.simulation;

import dev.drover.executor.process.ProgramRunner.ProgramResult.EndKind;
import dev.drover.fencing.agent.FenceAgent.FenceAgentCall;
import dev.drover.fencing.agent.FenceAgent.FenceAgentResult;
import dev.drover.virtual.RandomStream;
import dev.drover.virtual.VirtualTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** The fencing device of all machines. It acts at one time, and answers at another. */
public final class PowerSwitch {
  /** What the device does with a request. */
  enum Behaviour {
    WORKS,
    FAILS,
    HANGS,
    ACTS_SILENTLY
  }

  private static final String METADATA =
      """
      <resource-agent name="fence_simulated">
        <parameters>
          <parameter name="ip"/><parameter name="plug"/><parameter name="pcmk_host_list"/>
        </parameters>
        <actions>
          <action name="on"/><action name="off"/><action name="reboot"/>
          <action name="status"/><action name="monitor"/><action name="metadata"/>
        </actions>
      </resource-agent>
      """;

  /** The node of each call that has asked the agent for its metadata. */
  final List<String> metadataReaders = new ArrayList<>();

  /** How long {@code ipmitool} repeats a command that gets no answer. */
  private static final long RETRY_MILLIS = 20_000;

  /** How long {@code fence_ipmilan} waits after it has cut the power. */
  private static final Duration POWER_WAIT = Duration.ofSeconds(2);

  /** The time from an accepted command to its effect, usually and with a late device. */
  private static final Duration LATENCY = Duration.ofSeconds(1);

  private static final Duration MAX_LATENCY = Duration.ofSeconds(2);

  /** The extra times that each command takes at present; the longest one counts. */
  final List<Duration> slowdowns = new ArrayList<>();

  /** The present faults; the latest one counts. */
  final List<Behaviour> faults = new ArrayList<>();

  /** The machines that were switched, in order. */
  public final List<String> fencedNodes = new ArrayList<>();

  /** The machines whose power the device was asked to cut, in order. */
  public final List<String> askedNodes = new ArrayList<>();

  /** Whether the device only cuts machines off their storage, and so cannot reboot them. */
  public boolean isStorageOnly;

  /** Whether a machine stays off after it was fenced, as one that does not boot again. */
  public boolean leavesOff;

  /** Whether the device reports every machine as off, as if its outlets were mixed up. */
  public boolean reportsOff;

  /** The extra time from a call that cuts the power to its effect. */
  public Duration actionDelay = Duration.ZERO;

  /** The extra time from the effect of such a call to its result. */
  public Duration resultDelay = Duration.ZERO;

  /** The further time that each command takes to arrive, and an accepted one to take effect. */
  public Supplier<Duration> commandTime = () -> Duration.ZERO;

  /** Whether the agent lacks the action {@code status}. Set it before the first configuration. */
  public boolean lacksStatus;

  /** The values of the parameter {@code ip} at which no device answers. */
  public final Set<String> deadAddresses = new HashSet<>();

  private final SimulatedCluster cluster;
  private final VirtualTime time;

  PowerSwitch(SimulatedCluster cluster) {
    this.cluster = cluster;
    this.time = cluster.time;
  }

  CompletableFuture<FenceAgentResult> run(DaemonProcess caller, FenceAgentCall call) {
    if (call.actionName().equals("metadata")) {
      metadataReaders.add(caller.machine.name);
      String metadata =
          isStorageOnly ? METADATA.replace("<action name=\"reboot\"/>", "") : METADATA;
      metadata = lacksStatus ? metadata.replace("<action name=\"status\"/>", "") : metadata;
      return CompletableFuture.completedFuture(
          new FenceAgentResult(EndKind.EXITED, 0, "", metadata, Duration.ZERO));
    }
    CompletableFuture<FenceAgentResult> result = new Call(caller, call).start();
    if (call.actionName().equals("status")) {
      caller.machine.examinations.deviceAsked(result);
    }
    return result;
  }

  /**
   * One run of the agent. It sends nothing more once it was killed, or its machine is off. The
   * device still carries out a command that it has accepted.
   */
  private final class Call {
    private final DaemonProcess caller;
    private final FenceAgentCall call;
    private final RandomStream delays;
    private final String target;
    private final boolean isReboot;
    private final boolean isFencing;
    private final CompletableFuture<FenceAgentResult> result = new CompletableFuture<>();
    private final long startMillis = time.millis();
    private Behaviour behaviour = Behaviour.WORKS;

    /** Whether a command has not reached the device. The timeout may end the retries. */
    private boolean isRetrying;

    Call(DaemonProcess caller, FenceAgentCall call) {
      this.caller = caller;
      this.call = call;
      this.target = call.parameters().getOrDefault("plug", "");
      this.delays = time.random("device", caller.machine.name, call.actionName(), target);
      this.isReboot = call.actionName().equals("reboot");
      this.isFencing = isReboot || call.actionName().equals("off");
    }

    CompletableFuture<FenceAgentResult> start() {
      boolean retries = cluster.setup.has(Setup.Feature.RETRYING_DEVICE);
      if (!retries && !reachesDevice()) {
        behaviour = Behaviour.FAILS;
      } else if (deadAddresses.contains(call.parameters().get("ip"))) {
        behaviour = Behaviour.HANGS;
      } else if (!faults.isEmpty()) {
        behaviour = faults.get(faults.size() - 1);
      }
      if (isFencing) {
        askedNodes.add(target);
        cluster.fencingCheck.deviceAsked(caller.machine.name, target);
        var unused =
            result.thenAccept(ended -> {
              if (!ended.hasSucceeded()) {
                cluster.fencingCheck.deviceCallEnded(caller.machine.name, target);
              }
            });
      }
      if (behaviour != Behaviour.WORKS) {
        cluster.failedServices.add("power");
      }
      time.after(call.timeout(), this::timeOut);
      if (retries) {
        send(this::continueAfterStatus);
      } else {
        time.after(
            delays
                .between(100, 1_500)
                .plus(isFencing ? actionDelay : Duration.ZERO)
                .plus(slowness()),
            this::actAtOnce);
      }
      return result;
    }

    private void timeOut() {
      if (isRetrying && isRunning()) {
        cluster.failedServices.add("power");
      }
      result.complete(
          new FenceAgentResult(
              EndKind.TIMED_OUT, -1, "the switch does not answer", "", call.timeout()));
    }

    private boolean reachesDevice() {
      return cluster.network.reachesPowerSwitch(caller.machine.name);
    }

    private boolean isRunning() {
      return caller.isBootRunning() && !result.isDone();
    }

    private boolean outlivesCaller() {
      return isFencing && !result.isDone() && !latency().isZero();
    }

    private void actAtOnce() {
      if (behaviour == Behaviour.FAILS) {
        fail("the switch is broken");
      } else if (behaviour != Behaviour.HANGS && (isRunning() || outlivesCaller())) {
        if (isFencing) {
          cutPower();
          restorePower();
        }
        turnOnIfAsked();
        answer();
      }
    }

    /** Sends one command, and repeats it while the device cannot be reached. */
    private void send(Runnable whenCarriedOut) {
      long deadline = time.millis() + RETRY_MILLIS;
      time.after(delays.between(50, 400).plus(slowness()), () -> send(whenCarriedOut, deadline));
    }

    private void send(Runnable whenCarriedOut, long deadline) {
      if (!isRunning() || behaviour == Behaviour.HANGS) {
        return;
      }
      if (behaviour == Behaviour.FAILS) {
        fail("the switch is broken");
      } else if (reachesDevice()) {
        whenCarriedOut.run();
      } else if (time.millis() >= deadline) {
        cluster.failedServices.add("power");
        fail("the switch cannot be reached");
      } else {
        isRetrying = true;
        time.after(delays.between(1_000, 3_000), () -> send(whenCarriedOut, deadline));
      }
    }

    private void continueAfterStatus() {
      if (!isFencing) {
        turnOnIfAsked();
        answer();
        return;
      }
      send(() -> {
        Duration effectTime = commandTime.get();
        time.after(latency().plus(effectTime), this::cutPower);
        time.after(POWER_WAIT.plus(effectTime), () -> send(this::continueAfterPowerWait));
      });
    }

    private void continueAfterPowerWait() {
      restorePower();
      answer();
    }

    private void cutPower() {
      if (!isStorageOnly) {
        cluster.fencingCheck.pair.powerCut(caller, cluster.machine(target), startMillis);
      }
      fencedNodes.add(target);
      cluster.log(target, "is fenced");
      if (isReboot || !isStorageOnly) {
        cluster.machine(target).powerOff();
      }
    }

    private void restorePower() {
      if (isReboot && !leavesOff && !cluster.faults.hasNoPowerSupply(target)) {
        cluster.machine(target).reset();
      }
    }

    private void turnOnIfAsked() {
      if (call.actionName().equals("on")
          && !isStorageOnly
          && !leavesOff
          && !cluster.machine(target).isOn()
          && !cluster.faults.hasNoPowerSupply(target)) {
        cluster.machine(target).reset();
      }
    }

    private void answer() {
      int exitCode =
          call.actionName().equals("status") && (reportsOff || !cluster.machine(target).isOn())
              ? 2
              : 0;
      if (behaviour == Behaviour.WORKS) {
        time.after(
            delays.between(0, 1_000).plus(isFencing ? resultDelay : Duration.ZERO),
            () ->
                result.complete(
                    new FenceAgentResult(EndKind.EXITED, exitCode, "", "", Duration.ZERO)));
      }
    }

    private void fail(String reason) {
      result.complete(new FenceAgentResult(EndKind.EXITED, 1, reason, "", Duration.ZERO));
    }
  }

  /** A pair without a delay survives a split only with a device that acts at once. */
  private Duration latency() {
    Setup setup = cluster.setup;
    if (setup.has(Setup.Feature.LATE_DEVICE)) {
      return MAX_LATENCY;
    }
    boolean lacksDelay =
        setup.isPair() && setup.file() == null && !setup.has(Setup.Feature.PRIORITY_DELAY);
    return lacksDelay ? Duration.ZERO : LATENCY;
  }

  private Duration slowness() {
    Duration ofFaults = slowdowns.stream().max(Duration::compareTo).orElse(Duration.ZERO);
    return ofFaults.plus(commandTime.get());
  }
}
