package dev.drover.fencing.device;

import dev.drover.devices.FenceAgentAction;
import dev.drover.devices.FencingDevice;
import dev.drover.executor.AgentCall;
import dev.drover.executor.AgentResult;
import dev.drover.executor.ResourceAgent;
import dev.drover.executor.ResourceAgent.RunningCall;
import dev.drover.fencing.agent.FenceAgent.FenceAgentResult;
import dev.drover.model.status.OcfExitCode;
import dev.drover.model.status.OperationResult;
import dev.drover.model.task.Task;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Runs fencing devices as resources: a start checks the device, and monitors repeat the check.
 *
 * <p>Any node may fence with a device, even if the resource runs on another one.
 */
public final class FencingDeviceResourceAgent implements ResourceAgent {
  private final DeviceRunner runner;
  private final Function<AgentCall, FencingDevice> createDevice;
  private final Set<String> startedResources = ConcurrentHashMap.newKeySet();

  /**
   * Creates an agent.
   *
   * @param createDevice creates a device from the parameters of a call
   * @param alreadyStarted the resources that an earlier daemon has started since the boot
   */
  public FencingDeviceResourceAgent(
      DeviceRunner runner,
      Function<AgentCall, FencingDevice> createDevice,
      Set<String> alreadyStarted) {
    startedResources.addAll(alreadyStarted);
    this.runner = runner;
    this.createDevice = createDevice;
  }

  @Override
  public RunningCall start(AgentCall call, Consumer<AgentResult> whenEnded) {
    boolean isStarted = startedResources.contains(call.resource());
    boolean isMonitor = call.task() == Task.MONITOR;
    if (isMonitor && (!isStarted || call.interval().isZero())) {
      return reportExitCode(isStarted ? OcfExitCode.OK : OcfExitCode.NOT_RUNNING, whenEnded);
    }
    if (call.task() == Task.STOP) {
      startedResources.remove(call.resource());
      return reportExitCode(OcfExitCode.OK, whenEnded);
    }
    if (call.task() == Task.META_DATA) {
      var unused =
          runner
              .printMetadata(createDevice.apply(call), call.timeout())
              .thenAccept(printed -> whenEnded.accept(toAgentResult(printed)));
      return () -> {};
    }
    DeviceCheck check = new DeviceCheck(call, whenEnded);
    check.start();
    return check::cancel;
  }

  private static RunningCall reportExitCode(int exitCode, Consumer<AgentResult> whenEnded) {
    return ResourceAgent.completeWithoutRunning(
        AgentResult.completed(exitCode, "", Duration.ZERO), whenEnded);
  }

  /** A start or monitor that waits for the answer of a device, until it is cancelled. */
  private final class DeviceCheck {
    private final AgentCall call;
    private final Consumer<AgentResult> whenEnded;

    private final AtomicBoolean hasEnded = new AtomicBoolean();

    private DeviceCheck(AgentCall call, Consumer<AgentResult> whenEnded) {
      this.call = call;
      this.whenEnded = whenEnded;
    }

    private void start() {
      var unused =
          runner
              .run(createDevice.apply(call), FenceAgentAction.MONITOR, null, call.timeout())
              .thenAccept(this::finish);
    }

    private void finish(FenceAgentResult check) {
      if (!hasEnded.compareAndSet(false, true)) {
        return;
      }
      if (check.hasSucceeded() && call.task() == Task.START) {
        startedResources.add(call.resource());
      }
      whenEnded.accept(toAgentResult(check));
    }

    /** Reports the end at once. The fence agent changes nothing, and ends by its timeout. */
    private void cancel() {
      if (hasEnded.compareAndSet(false, true)) {
        whenEnded.accept(AgentResult.cancelled(call, Duration.ZERO));
      }
    }
  }

  private static AgentResult toAgentResult(FenceAgentResult check) {
    OperationResult result =
        check.hasSucceeded()
            ? OperationResult.exited(OcfExitCode.OK)
            : new OperationResult(OperationResult.DONE, OcfExitCode.GENERIC_ERROR, check.reason());
    return new AgentResult(result, check.output(), check.duration());
  }
}
