package dev.drover.daemon.membership;

import static dev.drover.waiting.Waiting.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.drover.daemon.membership.HostProbe.Result;
import dev.drover.transport.peer.Address;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class TcpHostProbeTest {
  @AutoClose private final TcpHostProbe hostProbe = new TcpHostProbe();

  private static final Duration TIMEOUT = Duration.ofMillis(400);

  @Test
  void listeningPortAccepts() throws IOException {
    try (ServerSocket listener = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      assertEquals(Result.ACCEPTED, hostProbe.probe(address(listener), TIMEOUT).join());
    }
  }

  @Test
  void closedPortRefuses() throws IOException {
    Address closed;
    try (ServerSocket listener = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      closed = address(listener);
    }
    assertEquals(Result.REFUSED, hostProbe.probe(closed, TIMEOUT).join());
  }

  @Test
  void fullQueueGivesNoAnswer() throws IOException {
    try (FullQueue fullQueue = new FullQueue()) {
      assertEquals(Result.NO_ANSWER, hostProbe.probe(address(fullQueue.socket), TIMEOUT).join());
      fullQueue.acceptTwo();
      assertEquals(Result.ACCEPTED, hostProbe.probe(address(fullQueue.socket), TIMEOUT).join());
      assertTrue(hostProbe.isAnyReachable(List.of(address(fullQueue.socket))).join());
    }
  }

  /** Linux itself retries only after a second. */
  @Test
  void laterAttemptIsAccepted() throws IOException {
    try (FullQueue fullQueue = new FullQueue()) {
      CompletableFuture<Result> result =
          CompletableFuture.supplyAsync(
              () -> hostProbe.probe(address(fullQueue.socket), Duration.ofMillis(900)).join(),
              task -> new Thread(task).start());
      await().pollDelay(Duration.ofMillis(50)).until(() -> true);
      fullQueue.acceptTwo();
      assertEquals(Result.ACCEPTED, result.join());
    }
  }

  /** A port with a full queue. Linux then drops connection attempts, as a broken link would. */
  private static final class FullQueue implements AutoCloseable {
    private final ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
    private final List<SocketChannel> waiting = new ArrayList<>();

    private FullQueue() throws IOException {
      for (int i = 0; i < 4; i++) {
        SocketChannel channel = SocketChannel.open();
        waiting.add(channel);
        channel.configureBlocking(false);
        channel.connect(new InetSocketAddress(socket.getInetAddress(), socket.getLocalPort()));
      }
    }

    private void acceptTwo() throws IOException {
      for (int i = 0; i < 2; i++) {
        socket.accept().close();
      }
    }

    @Override
    public void close() throws IOException {
      for (SocketChannel channel : waiting) {
        channel.close();
      }
      socket.close();
    }
  }

  @Test
  void unknownHostGivesNoAnswer() {
    assertEquals(
        Result.NO_ANSWER,
        hostProbe.probe(new Address("no-such-host.invalid", 7800), TIMEOUT).join());
  }

  private static Address address(ServerSocket socket) {
    return new Address("127.0.0.1", socket.getLocalPort());
  }
}
