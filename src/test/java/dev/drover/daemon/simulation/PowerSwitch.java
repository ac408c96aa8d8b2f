package dev.drover.daemon.simulation;

import dev.drover.executor.process.ProgramRunner.ProgramResult.EndKind;
import dev.drover.fencing.agent.FenceAgent.FenceAgentCall;
import dev.drover.fencing.agent.FenceAgent.FenceAgentResult;
import dev.drover.virtual.VirtualTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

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
          <parameter name="plug"/><parameter name="pcmk_host_list"/>
        </parameters>
        <actions>
          <action name="on"/><action name="off"/><action name="reboot"/>
          <action name="status"/><action name="monitor"/><action name="metadata"/>
        </actions>
      </resource-agent>
      """;

  /** The present faults; the latest one counts. */
  final List<Behaviour> faults = new ArrayList<>();

  /** The machines that were switched, in order. */
  public final List<String> fencedNodes = new ArrayList<>();

  /** Whether the device only cuts machines off their storage, and so cannot reboot them. */
  public boolean isStorageOnly;

  /** The extra time from a call to its effect. */
  public Duration actionDelay = Duration.ZERO;

  /** The extra time from the effect of a call to its result. */
  public Duration resultDelay = Duration.ZERO;

  private final SimulatedCluster cluster;
  private final VirtualTime time;

  PowerSwitch(SimulatedCluster cluster) {
    this.cluster = cluster;
    this.time = cluster.time;
  }

  CompletableFuture<FenceAgentResult> run(DaemonProcess caller, FenceAgentCall call) {
    if (call.actionName().equals("metadata")) {
      String metadata =
          isStorageOnly ? METADATA.replace("<action name=\"reboot\"/>", "") : METADATA;
      return CompletableFuture.completedFuture(
          new FenceAgentResult(EndKind.EXITED, 0, "", metadata, Duration.ZERO));
    }
    Behaviour behaviour =
        !cluster.network.reachesPowerSwitch(caller.machine.name)
            ? Behaviour.FAILS
            : faults.isEmpty() ? Behaviour.WORKS : faults.get(faults.size() - 1);
    String target = call.parameters().getOrDefault("plug", "");
    boolean isFencing = call.actionName().equals("off") || call.actionName().equals("reboot");
    if (isFencing) {
      cluster.fencingCheck.deviceAsked(caller.machine.name, target);
    }
    if (behaviour != Behaviour.WORKS) {
      cluster.failedServices.add("power");
    }
    CompletableFuture<FenceAgentResult> result = new CompletableFuture<>();
    if (isFencing) {
      var unused =
          result.thenAccept(
              ended -> {
                if (!ended.hasSucceeded()) {
                  cluster.fencingCheck.deviceCallEnded(caller.machine.name, target);
                }
              });
    }
    time.after(
        call.timeout(),
        () ->
            result.complete(
                new FenceAgentResult(
                    EndKind.TIMED_OUT, -1, "the switch does not answer", "", call.timeout())));
    time.after(
        time.between(100, 1_500).plus(actionDelay),
        () -> {
          if (behaviour == Behaviour.FAILS) {
            result.complete(
                new FenceAgentResult(EndKind.EXITED, 1, "the switch is broken", "", Duration.ZERO));
          } else if (behaviour != Behaviour.HANGS && caller.isBootRunning()) {
            int exitCode =
                call.actionName().equals("status") && !cluster.machine(target).isOn() ? 2 : 0;
            if (isFencing) {
              fence(cluster.machine(target), call.actionName().equals("reboot"));
            }
            if (behaviour == Behaviour.WORKS) {
              time.after(
                  time.between(0, 1_000).plus(resultDelay),
                  () ->
                      result.complete(
                          new FenceAgentResult(EndKind.EXITED, exitCode, "", "", Duration.ZERO)));
            }
          }
        });
    return result;
  }

  private void fence(SimulatedMachine machine, boolean isReboot) {
    fencedNodes.add(machine.name);
    cluster.log(machine.name, "is fenced");
    if (isReboot && !cluster.faults.hasNoPowerSupply(machine.name)) {
      machine.reset();
    } else if (!isStorageOnly) {
      machine.powerOff();
    }
  }
}
