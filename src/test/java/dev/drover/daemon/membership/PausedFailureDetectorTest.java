package dev.drover.daemon.membership;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.daemon.core.DaemonLogger;
import dev.drover.daemon.core.NodeEventLoop;
import dev.drover.daemon.core.PauseDetector;
import dev.drover.daemon.core.TestSites;
import dev.drover.model.config.Configuration;
import dev.drover.transport.peer.PeerIdentity;
import dev.drover.transport.peer.PeerRole;
import dev.drover.transport.peer.SiteConfiguration;
import dev.drover.virtual.VirtualProcess;
import dev.drover.virtual.VirtualTime;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** Tests a failure detector whose own daemon stands still during a probe. */
class PausedFailureDetectorTest {
  private static final PeerIdentity PEER = new PeerIdentity("ring", PeerRole.WORKER, "w");

  private final VirtualTime time = new VirtualTime(1);
  private HostProbe.Result answer = HostProbe.Result.NO_ANSWER;

  @Test
  void probeFromBeforeAPauseLosesNoNode() {
    assertThat(lossesAfterPause(Duration.ofSeconds(20))).isEmpty();
  }

  @Test
  void recentProbeLosesTheNode() {
    assertThat(lossesAfterPause(Duration.ofMillis(100))).containsExactly(PEER);
  }

  /** The machine is silent before the pause, and answers after it. */
  private List<PeerIdentity> lossesAfterPause(Duration pause) {
    SiteConfiguration site = TestSites.of("a");
    InstantSource clock = () -> Instant.EPOCH.plus(time.now());
    DaemonLogger logger = new DaemonLogger(new PrintWriter(new StringWriter()));
    VirtualProcess process = new VirtualProcess(time, "a");
    PauseDetector pauses = new PauseDetector(clock);
    List<PeerIdentity> losses = new ArrayList<>();
    FailureDetector detector =
        new FailureDetector(
            () -> site,
            new NodeTimeout(() -> site, () -> Configuration.EMPTY, List::of, member -> true, clock),
            new NodeEventLoop(process.newThread("loop"), logger),
            pauses,
            (address, timeout) -> CompletableFuture.completedFuture(answer),
            new RestartAllowance(clock, site::timeouts, node -> true),
            logger,
            peer -> false,
            losses::add);
    pauses.tick();
    detector.connected(PEER, "192.0.2.7");
    detector.heartbeatsChanged(PEER, true);

    process.pause();
    detector.heartbeatsChanged(PEER, false);
    time.runFor(pause);
    answer = HostProbe.Result.REFUSED;
    process.resume();
    time.runFor(Duration.ofSeconds(1));
    return losses;
  }
}
