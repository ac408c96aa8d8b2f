package dev.drover.executor;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.drover.model.status.OperationResult;
import dev.drover.model.task.Task;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests when delayed calls start. */
class DelayedResourceAgentTest {
  private final ManualTimerThread timerThread = new ManualTimerThread();
  private final List<Duration> startDelays = new ArrayList<>();
  private final List<Integer> statuses = new ArrayList<>();
  private int cancellations;

  private final ResourceAgent agent =
      new DelayedResourceAgent(
          (call, whenEnded) -> {
            startDelays.add(call.startDelay());
            return () -> cancellations++;
          },
          timerThread);

  private ResourceAgent.RunningCall startCall(Duration delay) {
    return agent.start(
        new AgentCall(
            TestAgentCalls.OCF,
            "web",
            Task.START,
            Duration.ZERO,
            Duration.ofSeconds(20),
            Map.of(),
            Map.of(),
            delay),
        result -> statuses.add(result.operationResult().status()));
  }

  @Test
  void startsCallWithoutDelayAtOnce() {
    startCall(Duration.ZERO);
    assertEquals(List.of(Duration.ZERO), startDelays);
  }

  @Test
  void startsDelayedCallAfterItsDelay() {
    startCall(Duration.ofSeconds(5));
    timerThread.advance(4_999);
    assertEquals(List.of(), startDelays);
    timerThread.advance(1);
    assertEquals(List.of(Duration.ZERO), startDelays);
  }

  @Test
  void neverStartsCallThatWasCancelledDuringItsDelay() {
    startCall(Duration.ofSeconds(5)).cancel();
    timerThread.advance(5_000);
    assertEquals(List.of(), startDelays);
    assertEquals(List.of(OperationResult.CANCELLED), statuses);
    assertEquals(0, cancellations);
  }

  @Test
  void cancelsRunningCall() {
    ResourceAgent.RunningCall running = startCall(Duration.ofSeconds(5));
    timerThread.advance(5_000);
    running.cancel();
    assertEquals(1, cancellations);
    assertEquals(List.of(), statuses);
  }

  @Test
  void cancelsDelayedCallAfterShutdown() {
    timerThread.isShuttingDown = true;
    startCall(Duration.ofSeconds(5));
    assertEquals(List.of(OperationResult.CANCELLED), statuses);
  }
}
