package dev.drover.daemon.execution;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.drover.daemon.core.DaemonLogger;
import dev.drover.protocol.LeaderToken;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LatestLeaderFileTest {
  private final StringWriter log = new StringWriter();
  private final DaemonLogger daemonLogger = new DaemonLogger(new PrintWriter(log, true));

  @TempDir Path data;

  @Test
  void keepsLatestTerm() {
    LatestLeaderFile first = new LatestLeaderFile(data, Runnable::run, daemonLogger);
    assertEquals(LeaderToken.NONE, first.token());
    first.update(new LeaderToken(2, 7, 41));
    first.update(new LeaderToken(1, 9, 0));
    assertEquals(
        new LeaderToken(2, 7, 0), new LatestLeaderFile(data, Runnable::run, daemonLogger).token());
    assertEquals("", log.toString());
  }

  @Test
  void logsInvalidContent() throws Exception {
    Files.writeString(data.resolve("newest-leader"), "nobody");
    assertEquals(LeaderToken.NONE, new LatestLeaderFile(data, Runnable::run, daemonLogger).token());
    assertEquals(
        data.resolve("newest-leader") + ": found `nobody`, expected `epoch N term N`\n",
        log.toString());
  }
}
