package dev.drover.daemon.simulation;

import dev.drover.change.Polling;
import dev.drover.client.ClusterAccess;
import dev.drover.protocol.ClusterMessage.CommandRequest;
import dev.drover.protocol.ClusterMessage.CommandResponse;
import dev.drover.transport.peer.PeerIdentity;
import dev.drover.transport.peer.SiteConfiguration;
import dev.drover.transport.pki.CertificateIssuer;
import dev.drover.transport.tls.PemReader;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Carries commands to simulated daemons. The simulation runs on the thread that waits for a
 * response or pauses. Thread-safe, because some commands ask all members at once.
 */
final class SimulatedAccess implements ClusterAccess, Polling.Timer {
  private final SimulatedCluster cluster;
  private int requestCount;
  private @Nullable Throwable failure;

  SimulatedAccess(SimulatedCluster cluster) {
    this.cluster = cluster;
  }

  @Override
  public Channel connect(SiteConfiguration site) {
    return new Channel() {
      @Override
      public CommandResponse send(String verb, Map<String, String> arguments, Duration timeout)
          throws IOException {
        CommandRequest request = new CommandRequest(1, site.node(), verb, arguments);
        return exchange(site, newSender(site.tls().certificate()), request, timeout);
      }

      @Override
      public void close() {
        /* Each request has its own connection. */
      }
    };
  }

  private synchronized Operator.Sender newSender(Path file) throws IOException {
    requestCount++;
    try {
      X509Certificate certificate =
          PemReader.parseCertificates(file, PemReader.readFile(file)).get(0);
      return new Operator.Sender(
          "command-" + requestCount,
          PeerIdentity.of(certificate),
          CertificateIssuer.creationTime(certificate));
    } catch (GeneralSecurityException invalid) {
      throw new IOException(invalid);
    }
  }

  private synchronized CommandResponse exchange(
      SiteConfiguration site, Operator.Sender sender, CommandRequest request, Duration timeout)
      throws IOException {
    DaemonProcess daemon = findDaemon(site, sender.peer());
    CompletableFuture<CommandResponse> response = new CompletableFuture<>();
    Operator.deliver(daemon, sender, request, response::complete);
    if (!runUntil(response::isDone, timeout)) {
      throw new IOException(daemon.machine.name + " did not respond");
    }
    return response.join();
  }

  /** Takes the members in turn, so that requests arrive at both the leader and its followers. */
  private DaemonProcess findDaemon(SiteConfiguration site, PeerIdentity peer) throws IOException {
    int count = site.members().size();
    for (int i = 0; i < count; i++) {
      SiteConfiguration.Member member = site.members().get((requestCount + i) % count);
      DaemonProcess daemon = cluster.machine(member.name()).process();
      boolean isListening = !member.isWitness() && daemon != null && daemon.acceptor != null;
      if (isListening && daemon.admission.rejectionReason(peer) == null) {
        return daemon;
      }
    }
    throw new IOException("no member responds: none is reachable");
  }

  @Override
  public Polling.Timer timer() {
    return this;
  }

  @Override
  public synchronized long nanoTime() {
    return cluster.time.nanos();
  }

  @Override
  public void pause(Duration time) {
    var unused = runUntil(() -> false, time);
  }

  private synchronized boolean runUntil(BooleanSupplier condition, Duration limit) {
    checkNoFailure();
    try {
      return cluster.time.runUntil(condition, limit);
    } catch (RuntimeException | AssertionError thrown) {
      failure = thrown;
      throw thrown;
    }
  }

  /** Throws what the simulation has thrown before, because a command turns that into its output. */
  synchronized void checkNoFailure() {
    if (failure != null) {
      throw new AssertionError("the simulation has failed", failure);
    }
  }
}
