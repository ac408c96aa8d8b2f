package dev.drover.daemon.core;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.drover.daemon.core.NodeEventLoop.HealthCheck;
import dev.drover.daemon.watchdog.LeaseClock;
import dev.drover.daemon.watchdog.WatchdogFeeder;
import dev.drover.daemon.watchdog.WatchdogLease.LeaseRequirement;
import dev.drover.executor.process.ProgramRunner;
import dev.drover.executor.process.SystemTimer;
import dev.drover.executor.process.TaskTimer;
import dev.drover.fencing.KernelWatchdog.DeviceOpener;
import dev.drover.fencing.KernelWatchdog.WatchdogProperties;
import dev.drover.transport.MonotonicClock;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Shows that systemd and the watchdog get signals only from a running event loop. */
class EventLoopHealthCheckTest {
  private static final Duration SECOND = Duration.ofSeconds(1);

  @TempDir Path folder;
  private final Deque<Runnable> loop = new ArrayDeque<>();
  private final StringWriter log = new StringWriter();
  private final DaemonLogger daemonLogger = new DaemonLogger(new PrintWriter(log, true));
  private Instant now = Instant.EPOCH;

  private void runLoop() {
    while (!loop.isEmpty()) {
      loop.remove().run();
    }
  }

  @Test
  void respondingLoopIsHealthy() {
    HealthCheck healthCheck = new HealthCheck(loop::add, () -> now, SECOND);
    for (int i = 0; i < 3; i++) {
      assertTrue(healthCheck.getAsBoolean());
      runLoop();
      now = now.plusSeconds(5);
    }
  }

  @Test
  void blockedLoopIsUnhealthy() {
    HealthCheck healthCheck = new HealthCheck(loop::add, () -> now, SECOND);
    assertTrue(healthCheck.getAsBoolean());
    now = now.plusMillis(1000);
    assertTrue(healthCheck.getAsBoolean(), "the limit has not passed");
    now = now.plusMillis(1);
    assertFalse(healthCheck.getAsBoolean());
    assertEquals(1, loop.size(), "only one task waits");
    runLoop();
    assertTrue(healthCheck.getAsBoolean(), "the node is back");
  }

  private final List<String> notifications = new ArrayList<>();
  private final Deque<Runnable> later = new ArrayDeque<>();
  private boolean responds = true;
  private boolean isStarting;

  private void startNotifier() {
    ProgramRunner programs =
        (program, programResult) -> {
          notifications.add(program.command().get(1));
          assertEquals("/run/notify", program.environment().get("NOTIFY_SOCKET"));
          return () -> {};
        };
    TaskTimer timer =
        new TaskTimer() {
          @Override
          public Duration now() {
            return Duration.between(Instant.EPOCH, now);
          }

          @Override
          public void schedule(Duration delay, Runnable task) {
            assertEquals(Duration.ofMillis(7500), delay);
            later.add(task);
          }
        };
    Map<String, String> environment =
        Map.of("NOTIFY_SOCKET", "/run/notify", "WATCHDOG_USEC", "30000000");
    new SystemdNotifier(environment, programs, timer, daemonLogger)
        .start(timeout -> () -> responds, () -> isStarting);
  }

  @Test
  void systemdIsNotifiedOnlyWhileHealthy() {
    startNotifier();
    later.remove().run();
    assertEquals(List.of("--ready", "WATCHDOG=1"), notifications);
    responds = false;
    later.remove().run();
    later.remove().run();
    assertEquals(2, notifications.size());
    assertEquals(1, log.toString().lines().count(), "it is logged once");
    responds = true;
    later.remove().run();
    assertEquals(3, notifications.size());
  }

  @Test
  void startingDaemonNeedNotRespondForALimitedTime() {
    isStarting = true;
    responds = false;
    startNotifier();

    now = now.plus(SystemdNotifier.START_LIMIT).minusSeconds(1);
    later.remove().run();
    assertEquals(List.of("--ready", "WATCHDOG=1"), notifications);

    now = now.plusSeconds(1);
    later.remove().run();
    assertEquals(2, notifications.size());
  }

  @Test
  void watchdogIsDisarmedOnlyAfterShutdown() throws Exception {
    WatchdogProperties facts = new WatchdogProperties(Optional.of(Duration.ofHours(1)), false);
    for (boolean hasLeft : new boolean[] {true, false}) {
      Path device = Files.createFile(folder.resolve("watchdog-" + hasLeft));
      LeaseClock leaseClock = new LeaseClock(new MonotonicClock(), new Random());
      WatchdogFeeder watchdogFeeder =
          new WatchdogFeeder(
              timeout -> () -> true,
              () -> hasLeft,
              LeaseRequirement.in(folder, "boot"),
              leaseClock,
              daemonLogger,
              new SystemTimer("watchdog"));
      watchdogFeeder.arm(device, DeviceOpener.KERNEL, facts);
      watchdogFeeder.close();
      assertEquals(hasLeft, Files.readString(device).endsWith("V"), log.toString());
    }
    assertTrue(log.toString().contains("stays armed"), log.toString());
  }
}
