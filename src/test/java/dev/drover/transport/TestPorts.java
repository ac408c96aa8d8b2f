package dev.drover.transport;

import dev.drover.cli.demo.FreePorts;
import java.io.IOException;
import java.util.BitSet;
import java.util.Random;

/**
 * Hands out loopback ports, each only once. A free port may belong to a concurrent test whose
 * server has not started yet, or is restarting.
 */
public final class TestPorts {
  private static final BitSet RESERVED = new BitSet();

  private TestPorts() {}

  /** Returns the first of {@code count} consecutive free ports. */
  public static synchronized int reserve(int count) throws IOException {
    int first = FreePorts.findConsecutive(count, new Random(), RESERVED::get);
    RESERVED.set(first, first + count);
    return first;
  }
}
