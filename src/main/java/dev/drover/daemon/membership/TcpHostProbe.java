package dev.drover.daemon.membership;

import dev.drover.daemon.membership.HostProbe.Result;
import dev.drover.format.DaemonThreads;
import dev.drover.transport.peer.Address;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.nio.channels.UnresolvedAddressException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * Opens TCP connections to learn whether a machine accepts them, rejects them or does not answer.
 */
public final class TcpHostProbe implements HostProbe, AutoCloseable {
  /** Enough to probe a thousand lost nodes within two seconds. */
  private static final int MAX_PROBE_THREADS = 256;

  /**
   * The number of connection attempts in one probe. Linux itself retries only after a second (RFC
   * 6298), which is too late for an unstable link.
   */
  private static final int ATTEMPTS = 5;

  private static final int LOOPBACK_TIMEOUT_MILLIS = 200;
  private static final String ENGLISH_REFUSAL = "refused";

  /** The C library's message for a refused connection, in the language of this process. */
  private static final String LOCAL_REFUSAL = provokeRefusal();

  private final ExecutorService threads = createProbeThreads();

  private static ExecutorService createProbeThreads() {
    ThreadPoolExecutor threads =
        new ThreadPoolExecutor(
            MAX_PROBE_THREADS,
            MAX_PROBE_THREADS,
            10,
            TimeUnit.SECONDS,
            new LinkedBlockingQueue<>(),
            DaemonThreads.named("call"));
    threads.allowCoreThreadTimeOut(true);
    return threads;
  }

  @Override
  public CompletableFuture<Result> probe(Address address, Duration timeout) {
    try {
      return CompletableFuture.supplyAsync(() -> awaitAnswer(address, timeout), threads);
    } catch (RejectedExecutionException closed) {
      return CompletableFuture.completedFuture(Result.NO_ANSWER);
    }
  }

  @Override
  public void close() {
    threads.shutdownNow();
  }

  /** Returns the first answer of a machine within the timeout. Blocks. */
  private static Result awaitAnswer(Address address, Duration timeout) {
    List<SocketChannel> channels = new ArrayList<>();
    try (Selector selector = Selector.open()) {
      try {
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
          Result result = connect(address, selector, channels);
          if (result == Result.NO_ANSWER) {
            result = awaitConnection(selector, timeout.dividedBy(ATTEMPTS));
          }
          if (result != Result.NO_ANSWER) {
            return result;
          }
        }
        return Result.NO_ANSWER;
      } finally {
        for (SocketChannel channel : channels) {
          channel.close();
        }
      }
    } catch (IOException | UnresolvedAddressException e) {
      return Result.NO_ANSWER;
    }
  }

  private static Result connect(Address address, Selector selector, List<SocketChannel> channels)
      throws IOException {
    SocketChannel channel = SocketChannel.open();
    channels.add(channel);
    channel.configureBlocking(false);
    try {
      if (channel.connect(new InetSocketAddress(address.host(), address.port()))) {
        return Result.ACCEPTED;
      }
      channel.register(selector, SelectionKey.OP_CONNECT);
      return Result.NO_ANSWER;
    } catch (ConnectException refused) {
      return resultOf(refused);
    }
  }

  private static Result awaitConnection(Selector selector, Duration timeout) throws IOException {
    long end = System.nanoTime() + timeout.toNanos();
    for (long remaining = timeout.toNanos(); remaining > 0; remaining = end - System.nanoTime()) {
      selector.select(Math.max(1, Duration.ofNanos(remaining).toMillis()));
      for (SelectionKey key : selector.selectedKeys()) {
        Result result = finishConnect((SocketChannel) key.channel());
        if (result != Result.NO_ANSWER) {
          return result;
        }
        key.cancel();
      }
      selector.selectedKeys().clear();
    }
    return Result.NO_ANSWER;
  }

  private static Result finishConnect(SocketChannel channel) {
    try {
      return channel.finishConnect() ? Result.ACCEPTED : Result.NO_ANSWER;
    } catch (ConnectException refused) {
      return resultOf(refused);
    } catch (IOException e) {
      return Result.NO_ANSWER;
    }
  }

  /** Distinguishes a refused connection from a timeout, which has the same exception. */
  private static Result resultOf(ConnectException failure) {
    String message = String.valueOf(failure.getMessage());
    return message.contains(ENGLISH_REFUSAL) || message.contains(LOCAL_REFUSAL)
        ? Result.REFUSED
        : Result.NO_ANSWER;
  }

  /** Connects to a port that this process has bound, but at which it does not listen. */
  private static String provokeRefusal() {
    try (Socket closedPort = new Socket();
        Socket client = new Socket()) {
      closedPort.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
      client.connect(closedPort.getLocalSocketAddress(), LOOPBACK_TIMEOUT_MILLIS);
      return ENGLISH_REFUSAL;
    } catch (IOException e) {
      return e instanceof ConnectException ? String.valueOf(e.getMessage()) : ENGLISH_REFUSAL;
    }
  }
}
