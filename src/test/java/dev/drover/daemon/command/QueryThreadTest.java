package dev.drover.daemon.command;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.daemon.TestCluster;
import dev.drover.daemon.core.DaemonLogger;
import dev.drover.daemon.core.LocalMachine;
import dev.drover.daemon.core.NodeContext;
import dev.drover.daemon.core.NodeEventLoop;
import dev.drover.daemon.core.TestContexts;
import dev.drover.format.DaemonThreads;
import dev.drover.levels.TestLevel;
import dev.drover.protocol.ClusterMessage.CommandResponse;
import dev.drover.transport.peer.PeerRole;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests what a client receives if its command fails after a query. */
@Tag(TestLevel.REAL)
class QueryThreadTest {
  @Test
  void answersIfTheRestOfACommandFails(@TempDir Path folder) throws Exception {
    StringWriter log = new StringWriter();
    DaemonLogger logger = new DaemonLogger(new PrintWriter(log));
    try (NodeEventLoop loop = new NodeEventLoop(DaemonThreads.scheduler("a"), logger)) {
      NodeContext context =
          TestContexts.of(
              new TestCluster(folder, "a").site("a", PeerRole.MEMBER),
              loop,
              new LocalMachine(),
              logger);
      CompletableFuture<CommandResponse> response = new CompletableFuture<>();

      new QueryThread("queries", context)
          .compute(
              () -> "no such node",
              result -> {
                throw new IllegalStateException(result);
              },
              response::complete);

      assertThat(response.get(1, TimeUnit.MINUTES).exitCode())
          .isEqualTo(CommandResponse.UNAVAILABLE);
      assertThat(response.get().text()).contains("the command failed", "no such node");
      assertThat(log.toString()).contains("no such node");
    }
  }
}
