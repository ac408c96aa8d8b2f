package dev.drover.cli.setup;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.drover.cli.Drover;
import dev.drover.transport.Backoff;
import dev.drover.transport.Connection;
import dev.drover.transport.Connection.ConnectionListener;
import dev.drover.transport.ConnectionAcceptor;
import dev.drover.transport.ConnectionFactory;
import dev.drover.transport.ConnectionFactory.NetworkThreads;
import dev.drover.transport.ConnectionLimits;
import dev.drover.transport.Dialer;
import dev.drover.transport.Disconnection;
import dev.drover.transport.Frame;
import dev.drover.transport.TestCertificates;
import dev.drover.transport.peer.PeerIdentity;
import dev.drover.transport.peer.PeerRole;
import dev.drover.transport.peer.SiteConfiguration;
import dev.drover.transport.peer.SiteFileReader;
import dev.drover.transport.tls.TlsCredentials;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;

/** Creates a cluster's files with {@code drover cluster init}, and connects nodes with them. */
abstract class ClusterCommandTestBase {
  final StringWriter out = new StringWriter();
  final StringWriter err = new StringWriter();

  @TempDir Path temp;

  Path createCluster() {
    Path shop = temp.resolve("shop");
    assertEquals(0, run(initArguments(shop)), err::toString);
    return shop;
  }

  static String[] initArguments(Path folder) {
    return new String[] {
      "cluster",
      "init",
      "--cluster",
      "shop",
      "--member",
      "alice=127.0.0.1,localhost:7900",
      "--member",
      "bob=127.0.0.1:7802",
      "--witness",
      "carol=[::1]",
      "--worker",
      "box=box.example",
      "--days",
      "30",
      "--output-dir",
      folder.toString()
    };
  }

  /** Connects two nodes with their files, and returns the identity that the listening node sees. */
  static PeerIdentity identityOfConnectedPeer(Path folder, String listening, String dialling)
      throws Exception {
    Backoff backoff = new Backoff(Duration.ofMillis(50), Duration.ofMillis(200), new Random(1));
    SiteConfiguration listeningSite =
        SiteFileReader.read(folder.resolve(listening).resolve("site.yaml"));
    SiteConfiguration diallingSite =
        SiteFileReader.read(folder.resolve(dialling).resolve("site.yaml"));
    FirstPeerListener acceptedPeer = new FirstPeerListener();
    ScheduledExecutorService scheduler = Executors.newScheduledThreadPool(1);
    try (NetworkThreads networkThreads = new NetworkThreads();
        ConnectionAcceptor connectionAcceptor =
            new ConnectionFactory(
                    TlsCredentials.read(listeningSite.tls()),
                    ConnectionLimits.defaults(),
                    networkThreads)
                .listen(
                    new InetSocketAddress("127.0.0.1", 0),
                    TestCertificates.admitting("shop", Set.of(PeerRole.values())),
                    acceptedPeer);
        Dialer dialer =
            new ConnectionFactory(
                    TlsCredentials.read(diallingSite.tls()),
                    ConnectionLimits.defaults(),
                    networkThreads)
                .connect(
                    connectionAcceptor.boundAddress(),
                    listeningSite.identity(),
                    new FirstPeerListener(),
                    backoff,
                    scheduler)) {
      return acceptedPeer.peerIdentity.get(30, TimeUnit.SECONDS);
    } finally {
      scheduler.shutdownNow();
    }
  }

  /** Waits for the first peer that connects. */
  private static final class FirstPeerListener implements ConnectionListener {
    final CompletableFuture<PeerIdentity> peerIdentity = new CompletableFuture<>();

    @Override
    public void opened(Connection connection) {
      peerIdentity.complete(connection.peer());
    }

    @Override
    public void received(Connection connection, Frame frame) {}

    @Override
    public void closed(Connection connection, Disconnection why) {
      peerIdentity.completeExceptionally(new IOException(why.toString()));
    }

    @Override
    public void connectFailed(Disconnection why) {
      peerIdentity.completeExceptionally(new IOException(why.toString()));
    }
  }

  static List<String> fileNames(Path folder) throws IOException {
    try (Stream<Path> found = Files.list(folder)) {
      return found.map(each -> each.getFileName().toString()).sorted().toList();
    }
  }

  String allOutput() {
    return out + "\n" + err;
  }

  int run(String... args) {
    return Drover.run(new PrintWriter(out, true), new PrintWriter(err, true), args);
  }
}
