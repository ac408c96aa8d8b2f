package dev.drover.transport;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.drover.transport.peer.Address;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

class ReservedPortsTest {
  @Test
  void portStaysOpenWhenItIsTakenOver() throws IOException {
    Address address = new Address("127.0.0.1", TestPorts.reserve(1));
    InetSocketAddress socketAddress = new InetSocketAddress(address.host(), address.port());
    ServerSocketChannel taken;
    try (ReservedPorts ports = new ReservedPorts(List.of(address));
        SocketChannel early = SocketChannel.open(socketAddress)) {
      taken = Objects.requireNonNull(ports.take(socketAddress));
      assertEquals(-1, early.read(ByteBuffer.allocate(1)), "a waiting connection is closed");
    }

    try (taken;
        SocketChannel later = SocketChannel.open(socketAddress)) {
      assertTrue(later.isConnected());
    }
  }
}
