package dev.drover.daemon.membership;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class DiskMonitorTest {
  private CompletableFuture<Void> probe = CompletableFuture.failedFuture(new IOException("full"));
  private final DiskMonitor monitor = new DiskMonitor(Path.of("/data"), () -> probe);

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
}
