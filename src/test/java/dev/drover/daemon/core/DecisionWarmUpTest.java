package dev.drover.daemon.core;

import static dev.drover.waiting.Waiting.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.drover.format.DaemonThreads;
import java.io.PrintWriter;
import java.io.Writer;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class DecisionWarmUpTest {
  private static final Duration SHORT_INTERVAL = Duration.ofMillis(1);
  private static final DecisionWarmUp.Schedule SCHEDULE =
      new DecisionWarmUp.Schedule(3, SHORT_INTERVAL, Duration.ofHours(1), Duration.ofMillis(250));

  private final NodeEventLoop loop =
      new NodeEventLoop(
          DaemonThreads.scheduler("rehearsal"),
          new DaemonLogger(new PrintWriter(Writer.nullWriter())));
  private final AtomicInteger decisions = new AtomicInteger();
  private volatile boolean isBusy;
  private volatile Instant now = Instant.EPOCH;

  @AfterEach
  void close() {
    loop.close();
  }

  @Test
  void decidesRepeatedlyAfterStartEvenOnLeader() throws InterruptedException {
    warmUp(true, Duration.ZERO).start();

    await().until(() -> decisions.get() == 3);
    awaitIdleLoop();
    assertEquals(3, decisions.get());
  }

  @Test
  void waitsForTheEndOfATransition() throws InterruptedException {
    isBusy = true;
    warmUp(true, Duration.ZERO).start();

    awaitIdleLoop();
    assertEquals(0, decisions.get());
    isBusy = false;
    await().until(() -> decisions.get() == 3);
  }

  @Test
  void slowDecisionIsNotRepeated() throws InterruptedException {
    warmUp(false, Duration.ofMillis(250)).start();

    await().until(() -> decisions.get() == 1);
    awaitIdleLoop();
    assertEquals(1, decisions.get());
  }

  @Test
  void decidesOnceForSeveralChanges() throws InterruptedException {
    DecisionWarmUp warmUp = warmUp(false, Duration.ZERO);
    loop.execute(
        () -> {
          warmUp.scheduleOnce();
          warmUp.scheduleOnce();
        });

    await().until(() -> decisions.get() == 1);
    awaitIdleLoop();
    assertEquals(1, decisions.get());
  }

  @Test
  void leaderNeedsNoWarmUpForChanges() throws InterruptedException {
    loop.execute(warmUp(true, Duration.ZERO)::scheduleOnce);

    awaitIdleLoop();
    assertEquals(0, decisions.get());
  }

  private DecisionWarmUp warmUp(boolean leads, Duration takes) {
    return new DecisionWarmUp(
        loop,
        () -> now,
        () -> leads,
        () -> isBusy,
        () -> {
          decisions.incrementAndGet();
          now = now.plus(takes);
        },
        SCHEDULE);
  }

  /** Waits until the loop has run its tasks, including those that were delayed for a short time. */
  private void awaitIdleLoop() throws InterruptedException {
    CountDownLatch passed = new CountDownLatch(1);
    loop.execute(() -> loop.schedule(SHORT_INTERVAL.multipliedBy(20), passed::countDown));
    assertTrue(passed.await(10, TimeUnit.SECONDS));
  }
}
