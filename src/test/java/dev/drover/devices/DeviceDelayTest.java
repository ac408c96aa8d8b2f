package dev.drover.devices;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.drover.devices.FencingDevice.DeviceDelay;
import java.time.Duration;
import java.util.Map;
import java.util.Random;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** Tests the delay of a device. */
class DeviceDelayTest {
  private static final Duration SECOND = Duration.ofSeconds(1);

  private final Random random = new Random(1);

  @Test
  void usesDelayOfNode() {
    DeviceDelay deviceDelay =
        new DeviceDelay(SECOND, Map.of("n1", SECOND.multipliedBy(5)), Duration.ZERO);
    assertEquals(SECOND.multipliedBy(5), deviceDelay.delayFor("N1", random));
    assertEquals(SECOND, deviceDelay.delayFor("n2", random));
  }

  @Test
  void addsRandomDelayUpToMaximum() {
    DeviceDelay deviceDelay = new DeviceDelay(SECOND, Map.of(), SECOND.multipliedBy(2));
    TreeSet<Duration> delays = new TreeSet<>();
    for (int i = 0; i < 1000; i++) {
      delays.add(deviceDelay.delayFor("n1", random));
    }
    assertTrue(delays.first().compareTo(SECOND) >= 0, delays.first().toString());
    assertTrue(delays.last().compareTo(SECOND.multipliedBy(2)) <= 0, delays.last().toString());
    assertTrue(delays.size() > 100, delays.toString());
  }

  @Test
  void limitsBaseDelayToMaximum() {
    DeviceDelay deviceDelay = new DeviceDelay(SECOND.multipliedBy(9), Map.of(), SECOND);
    assertEquals(SECOND, deviceDelay.delayFor("n1", random));
  }
}
