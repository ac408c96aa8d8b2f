package dev.drover.cli.console;

import dev.drover.change.Polling;
import dev.drover.client.ClusterAccess;
import dev.drover.format.Await;
import dev.drover.format.DaemonThreads;
import dev.drover.protocol.ClusterMessage.CommandResponse;
import dev.drover.transport.peer.SiteConfiguration;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Passes requests to simulated daemons on a thread of its own. They run on the thread of a request,
 * which the console interrupts if it is slow.
 */
final class UninterruptedAccess implements ClusterAccess {
  private final ClusterAccess simulated;
  private final ExecutorService thread =
      Executors.newSingleThreadExecutor(DaemonThreads.named("simulated-daemons"));

  UninterruptedAccess(ClusterAccess simulated) {
    this.simulated = simulated;
  }

  @Override
  public Channel connect(SiteConfiguration site) throws IOException {
    Channel channel = simulated.connect(site);
    return new Channel() {
      @Override
      public CommandResponse send(String verb, Map<String, String> arguments, Duration timeout)
          throws IOException {
        try {
          return Await.response(
              thread.submit(() -> channel.send(verb, arguments, timeout)), timeout);
        } catch (TimeoutException | RejectedExecutionException unanswered) {
          throw new IOException("the simulated daemons did not respond", unanswered);
        }
      }

      @Override
      public void close() {
        channel.close();
      }
    };
  }

  @Override
  public Polling.Timer timer() {
    return simulated.timer();
  }

  /** Rejects further requests, and waits for the end of the earlier ones. */
  void awaitIdle() throws InterruptedException {
    thread.shutdown();
    if (!thread.awaitTermination(1, TimeUnit.MINUTES)) {
      throw new AssertionError("a request to the simulated daemons does not end");
    }
  }
}
