package dev.drover.daemon.core;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.drover.format.DaemonThreads;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Shows that errors of tasks are logged and do not end the loop. */
class NodeEventLoopTest {
  @Test
  void errorIsLoggedAndNextTaskRuns() throws Exception {
    StringWriter log = new StringWriter();
    CountDownLatch next = new CountDownLatch(1);
    try (NodeEventLoop loop =
        new NodeEventLoop(
            DaemonThreads.scheduler("test"), new DaemonLogger(new PrintWriter(log, true)))) {
      loop.execute(() -> {
        throw new NoClassDefFoundError("dev/drover/Gone");
      });
      loop.execute(next::countDown);
      assertTrue(next.await(30, TimeUnit.SECONDS), "the loop has ended");
    }
    assertTrue(log.toString().contains("NoClassDefFoundError: dev/drover/Gone"), log.toString());
  }
}
