package dev.drover.daemon.membership;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class DiskMonitorTest {
  private CompletableFuture<Void> probe = CompletableFuture.failedFuture(new IOException("full"));
  private Instant now = Instant.EPOCH;
  private final DiskMonitor monitor = new DiskMonitor(Path.of("/data"), () -> now, () -> probe);

  private String problemAfter(int seconds) {
    for (int i = 0; i < seconds; i++) {
      monitor.check();
    }
    return monitor.problem().describe("a");
  }

  @Test
  void diskThatRejectedWritesIsReportedAsHungOnceItHangs() {
    assertThat(problemAfter(12)).isEqualTo("a cannot write to /data: full");
    probe = new CompletableFuture<>();
    assertThat(problemAfter(6)).isEqualTo("a cannot write to /data: its disk hangs");
  }

  private void probeTakes(long... millis) {
    for (long each : millis) {
      probe = new CompletableFuture<>();
      var unused = monitor.awaitWritable();
      now = now.plusMillis(each);
      probe.complete(null);
    }
  }

  @Test
  void oneSlowSyncLengthensTimeoutsAndOnlySeveralAreReported() {
    probeTakes(5, 600);
    assertThat(monitor.syncTimes().allowance()).hasMillis(600);
    assertThat(monitor.syncTimes().areSlow()).isFalse();

    probeTakes(300, 400);
    assertThat(monitor.syncTimes().areSlow()).isTrue();

    probeTakes(5, 5, 200, 5, 5);
    assertThat(monitor.syncTimes().allowance()).isZero();
  }

  @Test
  void logOnASlowDiskHasTimeForSeveralSyncs() {
    probeTakes(4000);

    monitor.logWaits(16);
    assertThat(monitor.problem()).isNull();
    monitor.logWaits(26);
    assertThat(monitor.problem().hasLasted()).isTrue();
  }

  @Test
  void diskThatWasOnlyFullIsUsedAfterOneProbe() {
    problemAfter(30);

    probeTakes(5);

    assertThat(monitor.isWritable()).isTrue();
  }
}
