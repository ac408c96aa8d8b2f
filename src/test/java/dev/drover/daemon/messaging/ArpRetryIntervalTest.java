package dev.drover.daemon.messaging;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.drover.daemon.core.DaemonLogger;
import dev.drover.transport.peer.Address;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ArpRetryIntervalTest {
  private static final Duration HEARTBEAT_INTERVAL = Duration.ofMillis(250);

  @TempDir Path settings;
  private Path setting;
  private final StringWriter log = new StringWriter();

  @BeforeEach
  void createSettingOfOneSecond() throws IOException {
    setting = settings.resolve("ipv4/neigh/eth0/retrans_time_ms");
    Files.createDirectories(setting.getParent());
    Files.writeString(setting, "1000\n");
  }

  private ArpRetryInterval retryInterval() {
    return new ArpRetryInterval(settings, new DaemonLogger(new PrintWriter(log, true)));
  }

  @Test
  void setsHeartbeatInterval() throws IOException {
    retryInterval().limitTo(HEARTBEAT_INTERVAL, "ipv4", "eth0");
    assertEquals("250", Files.readString(setting));
    assertEquals(
        "`net.ipv4.neigh.eth0.retrans_time_ms` was 1000 and is 250 now, like the heartbeat interval",
        log.toString().strip());
  }

  @Test
  void neverRaisesInterval() throws IOException {
    retryInterval().limitTo(Duration.ofSeconds(2), "ipv4", "eth0");
    assertEquals("1000", Files.readString(setting).strip());
    assertEquals("", log.toString());
  }

  @Test
  void invalidSettingIsKeptAndLogged() throws IOException {
    Files.writeString(setting, "often");
    retryInterval().limitTo(HEARTBEAT_INTERVAL, "ipv4", "eth0");
    assertEquals("often", Files.readString(setting));
    assertTrue(log.toString().contains("hint: set it with `sysctl`"), log.toString());
  }

  @Test
  void missingSettingAndLoopbackAreIgnored() throws IOException {
    retryInterval().limitTo(HEARTBEAT_INTERVAL, "ipv6", "eth0");
    Path loopback = settings.resolve("ipv4/neigh/lo/retrans_time_ms");
    Files.createDirectories(loopback.getParent());
    Files.writeString(loopback, "1000");
    retryInterval().limitTo(HEARTBEAT_INTERVAL, new Address("127.0.0.1", 7800));
    assertEquals("1000", Files.readString(loopback));
    assertEquals("", log.toString());
  }

  @Test
  void readsWholeSettingOfSystem() throws IOException {
    Path systemSetting = Path.of("/proc/sys/net/ipv4/neigh/default/retrans_time_ms");
    Assumptions.assumeTrue(Files.isReadable(systemSetting), "no `" + systemSetting + "` here");
    assertTrue(
        Long.parseLong(ArpRetryInterval.read(systemSetting)) >= 10,
        ArpRetryInterval.read(systemSetting));
  }
}
