package dev.drover.daemon.simulation;

import dev.drover.daemon.core.DaemonLogger;
import dev.drover.daemon.core.LocalMachine;
import dev.drover.daemon.execution.InstalledAgentInventory;
import dev.drover.daemon.execution.MachineExecutor;
import dev.drover.executor.AgentCall;
import dev.drover.executor.AgentResult;
import dev.drover.executor.InstalledAgents;
import dev.drover.executor.ResourceAgent;
import dev.drover.executor.local.AutostartFinder;
import dev.drover.executor.systemd.FakeSystemctl;
import dev.drover.fencing.agent.FenceAgent;
import dev.drover.model.task.Task;
import dev.drover.transport.peer.SiteConfiguration;
import dev.drover.virtual.VirtualThread;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/**
 * Runs real agent scripts for simulated daemons. The virtual time stands still while a script runs,
 * so a script must not wait for the test or the cluster.
 */
final class ScriptAgents implements AutoCloseable {
  private static final Duration HOLD_INTERVAL = Duration.ofMillis(100);

  /** The resources whose starts do not complete. */
  final Set<String> heldStarts = new HashSet<>();

  /** The resources whose stops do not complete. */
  final Set<String> heldStops = new HashSet<>();

  private final MachineExecutor executor;
  private final InstalledAgents installedAgents;
  private final AutostartFinder autostartFinder;

  /**
   * Creates the agents of all machines.
   *
   * @param site names the directories of the scripts
   * @param enabledUnits the file that lists the units which start at boot
   */
  ScriptAgents(SiteConfiguration site, Path enabledUnits, DaemonLogger logger) {
    executor = new MachineExecutor(site, new LocalMachine(), logger);
    installedAgents = InstalledAgentInventory.installedAgents(site);
    autostartFinder =
        new AutostartFinder(new FakeSystemctl(enabledUnits), enabledUnits.resolveSibling("init.d"));
  }

  ResourceAgent resourceAgent(VirtualThread thread) {
    return (call, whenEnded) -> {
      CompletableFuture<AgentResult> result = new CompletableFuture<>();
      var unused = result.thenAccept(ended -> thread.execute(() -> whenEnded.accept(ended)));
      thread.execute(() -> run(call, thread, result));
      return () -> result.complete(AgentResult.cancelled(call, Duration.ZERO));
    };
  }

  private void run(AgentCall call, VirtualThread thread, CompletableFuture<AgentResult> result) {
    if (result.isDone()) {
      return;
    }
    if (isHeld(call)) {
      thread.after(HOLD_INTERVAL, () -> run(call, thread, result));
      return;
    }
    // The script ends on a real thread, which must not touch the simulation.
    CompletableFuture<AgentResult> script = new CompletableFuture<>();
    executor.resourceAgent().start(call, script::complete);
    result.complete(script.join());
  }

  private boolean isHeld(AgentCall call) {
    return (call.task() == Task.START && heldStarts.contains(call.resource()))
        || (call.task() == Task.STOP && heldStops.contains(call.resource()));
  }

  FenceAgent fenceAgent(VirtualThread thread) {
    return call ->
        CompletableFuture.supplyAsync(() -> executor.fenceAgent().run(call).join(), thread);
  }

  InstalledAgents installedAgents() {
    return installedAgents;
  }

  AutostartFinder autostartFinder() {
    return autostartFinder;
  }

  @Override
  public void close() {
    executor.close();
  }
}
