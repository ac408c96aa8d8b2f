package dev.drover.fencing;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.drover.fencing.KernelWatchdog.DeviceOpener;
import dev.drover.fencing.KernelWatchdog.WatchdogProperties;
import dev.drover.fencing.KernelWatchdog.WatchdogUnavailableException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests a watchdog with a file that records all keepalives. */
class KernelWatchdogTest {
  private static final String IPMI_PARAMETERS = "module/ipmi_watchdog/parameters";
  private static final WatchdogProperties PROPERTIES =
      new WatchdogProperties(Optional.of(Duration.ofSeconds(60)), false);
  private static final Duration INTERVAL = Duration.ofSeconds(10);

  @TempDir Path folder;

  private final ManualTimer timer = new ManualTimer();
  private final AtomicBoolean isHealthy = new AtomicBoolean(true);
  private final List<String> warnings = new ArrayList<>();
  private Path deviceFile;

  @BeforeEach
  void createDeviceFile() throws IOException {
    deviceFile = Files.createFile(folder.resolve("watchdog"));
  }

  @Test
  void sendsKeepaliveAtOnceAndAtEachInterval() throws Exception {
    KernelWatchdog watchdog = armWatchdog(deviceFile, PROPERTIES);
    assertArrayEquals(new byte[] {0}, readKeepalives());
    timer.advance(Duration.ofSeconds(30));
    assertArrayEquals(new byte[] {0, 0, 0, 0}, readKeepalives());
  }

  @Test
  void stopsKeepalivesForGoodWhenUnhealthy() throws Exception {
    armWatchdog(deviceFile, PROPERTIES);
    isHealthy.set(false);
    timer.advance(INTERVAL);
    isHealthy.set(true);
    timer.advanceOneHour();
    assertArrayEquals(new byte[] {0}, readKeepalives());
    assertEquals(
        List.of("watchdog: keepalives stopped, because this node is not healthy"), warnings);
  }

  @Test
  void letExpireClosesWithoutMagicClose() throws Exception {
    KernelWatchdog watchdog = armWatchdog(deviceFile, PROPERTIES);
    watchdog.letExpire();
    timer.advanceOneHour();
    assertArrayEquals(new byte[] {0}, readKeepalives());
    assertFalse(watchdog.disarm(), "an expiring watchdog cannot be disarmed");
    assertArrayEquals(new byte[] {0}, readKeepalives());
  }

  @Test
  void disarmWritesMagicClose() throws Exception {
    assertTrue(armWatchdog(deviceFile, PROPERTIES).disarm());
    timer.advanceOneHour();
    assertArrayEquals(new byte[] {0, 'V'}, readKeepalives());
  }

  @Test
  void disarmReportsWatchdogThatCannotBeStopped() throws Exception {
    assertFalse(armWatchdog(deviceFile, new WatchdogProperties(Optional.empty(), true)).disarm());
  }

  @Test
  void reportsMissingWatchdog() {
    Path missing = folder.resolve("none");
    assertEquals(
        "the watchdog `"
            + missing
            + "` does not exist\nhint: load its driver, or `softdog`, which works everywhere",
        findArmProblem(missing, PROPERTIES));
    assertFalse(Files.exists(missing));
  }

  @Test
  void rejectsTooShortTimeout() throws Exception {
    WatchdogProperties quick = new WatchdogProperties(Optional.of(Duration.ofSeconds(15)), false);
    assertEquals(
        "invalid keepalive interval of 10000 ms for the watchdog `"
            + deviceFile
            + "`: expected 2 or more keepalives within its timeout of 15000 ms",
        findArmProblem(deviceFile, quick));
    assertArrayEquals(new byte[] {}, readKeepalives());
  }

  @Test
  void reportsWatchdogThatCannotBeOpened() {
    String problem = findArmProblem(folder, PROPERTIES);
    assertTrue(
        problem.matches(
            "the watchdog `.*` cannot be opened: .*\\nhint: check whether another program has it open"),
        problem);
  }

  @Test
  void readsPropertiesFromSysfs() throws IOException {
    assertEquals(new WatchdogProperties(Optional.empty(), false), readProperties("watchdog"));
    writeSysfs("class/watchdog/watchdog0", Map.of("timeout", "60", "nowayout", "1"));
    writeSysfs("class/watchdog/watchdog1", Map.of("timeout", "30", "nowayout", "0"));
    assertEquals(properties(60, true), readProperties("watchdog"));
    assertEquals(properties(30, false), readProperties("watchdog1"));
  }

  @Test
  void readsPropertiesOfIpmiFromItsModule() throws IOException {
    writeSysfs(IPMI_PARAMETERS, Map.of("timeout", "10", "nowayout", "N", "action", "reset"));
    writeSysfs("class/watchdog/watchdog1", Map.of("timeout", "30"));
    assertEquals(properties(10, false), readProperties("watchdog"));
    assertEquals(Optional.empty(), readProperties("watchdog2").timeout());
    writeSysfs(IPMI_PARAMETERS, Map.of("nowayout", "Y", "action", "power_cycle"));
    assertEquals(properties(10, true), readProperties("watchdog"));
  }

  @Test
  void ignoresIpmiIfAnotherDriverHoldsTheDevice() throws IOException {
    writeSysfs(IPMI_PARAMETERS, Map.of("timeout", "10", "action", "reset"));
    writeSysfs("class/watchdog/watchdog0", Map.of());
    assertEquals(Optional.empty(), readProperties("watchdog").timeout());
  }

  @Test
  void driverThatStopsWhenTheDaemonDiesHasNoTimeout() throws IOException {
    String directory = "class/watchdog/watchdog0";
    writeSysfs(directory, Map.of("timeout", "30", "nowayout", "0", "options", "0x8080"));
    assertEquals(Optional.empty(), readProperties("watchdog").timeout());
    writeSysfs(directory, Map.of("nowayout", "1"));
    assertEquals(properties(30, true), readProperties("watchdog"));
    writeSysfs(directory, Map.of("nowayout", "0", "options", "0x8180"));
    assertEquals(properties(30, false), readProperties("watchdog"));
  }

  @Test
  void ipmiWithoutActionHasNoTimeout() throws IOException {
    writeSysfs(IPMI_PARAMETERS, Map.of("timeout", "10", "action", "none"));
    assertEquals(Optional.empty(), readProperties("watchdog").timeout());
  }

  private static WatchdogProperties properties(int seconds, boolean cannotBeStopped) {
    return new WatchdogProperties(Optional.of(Duration.ofSeconds(seconds)), cannotBeStopped);
  }

  private WatchdogProperties readProperties(String device) {
    return WatchdogProperties.read(folder, Path.of("/dev", device));
  }

  private void writeSysfs(String directory, Map<String, String> values) throws IOException {
    Path path = Files.createDirectories(folder.resolve(directory));
    for (Map.Entry<String, String> value : values.entrySet()) {
      Files.writeString(path.resolve(value.getKey()), value.getValue() + "\n");
    }
  }

  private KernelWatchdog armWatchdog(Path file, WatchdogProperties properties)
      throws WatchdogUnavailableException {
    return KernelWatchdog.arm(
        file,
        DeviceOpener.KERNEL,
        properties,
        INTERVAL,
        isHealthy::get,
        () -> false,
        timer,
        warnings::add);
  }

  private String findArmProblem(Path file, WatchdogProperties properties) {
    return String.valueOf(
        assertThrows(WatchdogUnavailableException.class, () -> armWatchdog(file, properties))
            .getMessage());
  }

  private byte[] readKeepalives() throws IOException {
    return Files.readAllBytes(deviceFile);
  }
}
