package dev.drover.executor.process;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

/** Tests delayed tasks in real time. */
class SystemTimerTest {
  private static final Duration DELAY = Duration.ofMillis(20);

  @Test
  void runsTaskAfterItsDelay() {
    try (SystemTimer timer = new SystemTimer("timer")) {
      Duration startTime = timer.now();
      CompletableFuture<Duration> taskRun = new CompletableFuture<>();
      timer.schedule(DELAY, () -> taskRun.complete(timer.now()));
      Duration waited = TestPrograms.await(taskRun).minus(startTime);
      assertTrue(waited.compareTo(DELAY) >= 0, waited.toString());
    }
  }

  @Test
  void runsNextTaskAfterFailure() {
    try (SystemTimer timer = new SystemTimer("timer")) {
      CompletableFuture<Boolean> taskRun = new CompletableFuture<>();
      timer.schedule(
          Duration.ZERO,
          () -> {
            throw new IllegalStateException("broken");
          });
      timer.schedule(DELAY, () -> taskRun.complete(true));
      assertTrue(TestPrograms.await(taskRun));
    }
  }

  @Test
  void runsNothingAfterClose() {
    SystemTimer timer = new SystemTimer("timer");
    timer.close();
    AtomicBoolean taskRun = new AtomicBoolean();
    timer.schedule(Duration.ZERO, () -> taskRun.set(true));
    assertFalse(taskRun.get());
  }
}
