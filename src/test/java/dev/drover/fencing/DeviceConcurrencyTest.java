package dev.drover.fencing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.drover.devices.FenceAgentAction;
import dev.drover.devices.FencingDevice;
import dev.drover.devices.FencingDeviceReader;
import dev.drover.devices.FencingTopology;
import dev.drover.executor.process.ProgramRunner.ProgramResult.EndKind;
import dev.drover.executor.process.SystemTimer;
import dev.drover.executor.process.TestPrograms;
import dev.drover.fencing.FencingExecutor.FencingConfiguration;
import dev.drover.fencing.FencingResult.Certainty;
import dev.drover.fencing.agent.FenceAgent;
import dev.drover.fencing.agent.FenceAgent.FenceAgentCall;
import dev.drover.fencing.agent.FenceAgent.FenceAgentResult;
import dev.drover.fencing.agent.FenceAgentMetadataCache;
import dev.drover.fencing.device.DeviceRunner;
import dev.drover.fencing.device.TargetCheck;
import dev.drover.format.xml.AgentMetadata;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** Tests many requests from many threads for a device that runs two actions at a time. */
class DeviceConcurrencyTest {
  private final AtomicInteger runningActions = new AtomicInteger();
  private final AtomicInteger mostRunningActions = new AtomicInteger();
  private final AtomicInteger calls = new AtomicInteger();

  @Test
  void limitsConcurrentActionsOfDevice() {
    ExecutorService threads = Executors.newFixedThreadPool(8);
    try (SystemTimer timer = new SystemTimer("timer")) {
      FenceAgent agents = call -> CompletableFuture.supplyAsync(() -> runAgent(call), threads);
      FenceAgentMetadataCache metadataCache =
          new FenceAgentMetadataCache(
              agents,
              (agent, text) ->
                  new AgentMetadata(
                      "", "", "", List.of(), List.of(new AgentMetadata.Action("off", Map.of()))));
      DeviceRunner runner = new DeviceRunner(agents, metadataCache, timer);
      FencingExecutor fencingExecutor =
          new FencingExecutor(
              "n2",
              runner,
              new TargetCheck(runner, timer),
              new FencingHistory(500, InstantSource.system()),
              timer,
              new Random(1));
      FencingDevice device =
          FencingDeviceReader.read(
                  "a", "fence_a", Map.of("pcmk_action_limit", "2", "pcmk_host_check", "none"))
              .device();
      fencingExecutor.configure(new FencingConfiguration(List.of(device), FencingTopology.NONE));
      List<CompletableFuture<FencingResult>> results = new ArrayList<>();
      for (int i = 0; i < 90; i++) {
        FencingRequest request =
            new FencingRequest(
                "n" + i,
                FenceAgentAction.OFF,
                "test",
                Duration.ZERO,
                Duration.ZERO,
                Duration.ofMinutes(1),
                null,
                Set.of());
        for (int j = 0; j < 3; j++) {
          results.add(
              CompletableFuture.supplyAsync(() -> fencingExecutor.fence(request), threads)
                  .thenCompose(result -> result));
        }
      }
      results.forEach(
          result -> assertEquals(Certainty.ISOLATED, TestPrograms.await(result).certainty()));
      assertTrue(mostRunningActions.get() <= 2, mostRunningActions + " actions ran at a time");
      assertTrue(calls.get() >= 90, calls.toString());
      assertEquals(0, runningActions.get());
    } finally {
      threads.shutdown();
    }
  }

  private FenceAgentResult runAgent(FenceAgentCall call) {
    if (call.actionName().equals("off")) {
      calls.incrementAndGet();
      mostRunningActions.accumulateAndGet(runningActions.incrementAndGet(), Math::max);
      Thread.yield();
      runningActions.decrementAndGet();
    }
    return new FenceAgentResult(EndKind.EXITED, 0, "", "", Duration.ZERO);
  }
}
