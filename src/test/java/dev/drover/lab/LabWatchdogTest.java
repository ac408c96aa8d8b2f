package dev.drover.lab;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.drover.executor.process.SystemTimer;
import dev.drover.fencing.KernelWatchdog;
import dev.drover.fencing.KernelWatchdog.DeviceOpener;
import dev.drover.fencing.KernelWatchdog.WatchdogProperties;
import dev.drover.levels.TestLevel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests {@code bin/watchdog}, the simulated watchdog device of the lab, with the code that uses
 * real devices. The device exits when it expires.
 */
@Tag(TestLevel.REAL)
class LabWatchdogTest {
  private static final WatchdogProperties PROPERTIES =
      new WatchdogProperties(Optional.of(Duration.ofSeconds(2)), false);

  @TempDir private Path folder;
  private final SystemTimer timer = new SystemTimer("timer");
  private final AtomicBoolean isHealthy = new AtomicBoolean(true);
  private Process device;

  @BeforeEach
  void startDevice() throws Exception {
    LabProgram.requirePython();
    device =
        new ProcessBuilder("src/test/lab/bin/watchdog", fifo().toString(), "2")
            .redirectError(ProcessBuilder.Redirect.INHERIT)
            .start();
    assertEquals(
        "ready\n", new String(device.getInputStream().readNBytes(6), StandardCharsets.UTF_8));
  }

  @AfterEach
  void stopDevice() {
    timer.close();
    if (device != null) {
      device.destroyForcibly();
    }
  }

  @Test
  void expiresWhenNoProcessFeedsIt() throws Exception {
    arm().letExpire();
    arm();
    assertFalse(device.waitFor(3, SECONDS), "the device expired although it was fed");
    isHealthy.set(false);
    assertTrue(device.waitFor(20, SECONDS), "the device did not expire");
    assertEquals(0, device.exitValue());
  }

  @Test
  void doesNotExpireAfterDisarming() throws Exception {
    assertTrue(arm().disarm());
    assertFalse(device.waitFor(3, SECONDS), "the device expired after it was disarmed");
  }

  private Path fifo() {
    return folder.resolve("watchdog");
  }

  private KernelWatchdog arm() throws Exception {
    return KernelWatchdog.arm(
        fifo(),
        DeviceOpener.KERNEL,
        PROPERTIES,
        Duration.ofMillis(100),
        isHealthy::get,
        () -> false,
        timer,
        words -> {});
  }
}
