package dev.drover.cli.demo;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.function.IntPredicate;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;

/** Finds free consecutive ports on the loopback address. */
public final class FreePorts {
  private static final int MAX_ATTEMPTS = 100;

  /**
   * Ports up to {@link #HIGHEST_PORT} are below those that systems use for outgoing connections.
   */
  private static final int LOWEST_PORT = 10_000;

  private static final int HIGHEST_PORT = 32_000;

  private FreePorts() {}

  /**
   * Returns the first of {@code count} consecutive free ports.
   *
   * @throws IOException if no such ports were found
   */
  public static int findConsecutive(int count, RandomGenerator random) throws IOException {
    return findConsecutive(count, random, port -> false);
  }

  /** Does the same without trying the ports that are reserved for a later use. */
  public static int findConsecutive(int count, RandomGenerator random, IntPredicate isReserved)
      throws IOException {
    for (int i = 0; i < MAX_ATTEMPTS; i++) {
      int first = random.nextInt(LOWEST_PORT, HIGHEST_PORT - count);
      if (IntStream.range(first, first + count).noneMatch(isReserved) && areFree(first, count)) {
        return first;
      }
    }
    throw new IOException("could not find %d consecutive free ports on 127.0.0.1".formatted(count));
  }

  private static boolean areFree(int first, int count) {
    for (int port = first; port < first + count; port++) {
      try (ServerSocket socket = new ServerSocket()) {
        socket.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
      } catch (IOException taken) {
        return false;
      }
    }
    return true;
  }
}
