package dev.drover.daemon.membership;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.drover.daemon.TestCluster;
import dev.drover.daemon.core.DaemonLogger;
import dev.drover.daemon.core.NodeEventLoop;
import dev.drover.daemon.core.PauseDetector;
import dev.drover.format.DaemonThreads;
import dev.drover.levels.TestLevel;
import dev.drover.model.config.Configuration;
import dev.drover.transport.peer.PeerIdentity;
import dev.drover.transport.peer.PeerRole;
import dev.drover.transport.peer.SiteConfiguration;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests how long an ended daemon may take to return. */
@Tag(TestLevel.REAL)
class FailureDetectorTest {
  private static final Duration RESTART = Duration.ofSeconds(2);
  private static final PeerIdentity PEER = new PeerIdentity("ring", PeerRole.MEMBER, "b");

  @TempDir Path folder;

  /** The port of the other member is closed, because its daemon does not run. */
  @Test
  void shortReturnBeginsNewWait() throws Exception {
    StringWriter log = new StringWriter();
    DaemonLogger daemonLogger = new DaemonLogger(new PrintWriter(log));
    SiteConfiguration site = site();
    CountDownLatch losses = new CountDownLatch(1);
    try (NodeEventLoop loop = new NodeEventLoop(DaemonThreads.scheduler("a"), daemonLogger)) {
      FailureDetector detector =
          new FailureDetector(
              () -> site,
              new NodeTimeout(
                  () -> site,
                  () -> Configuration.EMPTY,
                  List::of,
                  member -> true,
                  InstantSource.system()),
              loop,
              new PauseDetector(InstantSource.fixed(Instant.EPOCH)),
              (address, timeout) -> CompletableFuture.completedFuture(HostProbe.Result.REFUSED),
              new RestartAllowance(InstantSource.system(), site::timeouts, node -> true),
              daemonLogger,
              peer -> false,
              peer -> losses.countDown());
      loop.execute(() -> detector.heartbeatsChanged(PEER, true));
      loop.execute(() -> detector.heartbeatsChanged(PEER, false));
      Duration returnTime = Duration.ofMillis(900);
      loop.schedule(returnTime, () -> detector.heartbeatsChanged(PEER, true));
      loop.schedule(returnTime.plusMillis(50), () -> detector.heartbeatsChanged(PEER, false));
      boolean isLostEarly =
          losses.await(returnTime.plus(RESTART).minusMillis(100).toMillis(), TimeUnit.MILLISECONDS);
      assertTrue(!isLostEarly, log::toString);
      assertTrue(losses.await(20, TimeUnit.SECONDS), log::toString);
      detector.close();
    }
  }

  private SiteConfiguration site() throws Exception {
    SiteConfiguration site = new TestCluster(folder, "a", "b").site("a", PeerRole.MEMBER);
    return new SiteConfiguration(
        site.cluster(),
        site.node(),
        site.role(),
        site.dataFolder(),
        site.members(),
        site.tls(),
        site.heartbeat(),
        site.electionTimeout(),
        new SiteConfiguration.Timeouts(RESTART, RESTART, RESTART, Duration.ZERO),
        site.resourceAgents(),
        site.networkCheckAddresses(),
        site.watchdogDevice(),
        site.workerNodes(),
        null,
        SiteConfiguration.RecordingLimits.DEFAULT,
        null);
  }
}
