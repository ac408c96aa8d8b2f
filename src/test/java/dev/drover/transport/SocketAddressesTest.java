package dev.drover.transport;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.net.InetSocketAddress;
import org.junit.jupiter.api.Test;

class SocketAddressesTest {
  @Test
  void formatsWithoutSlash() {
    assertEquals("127.0.0.1:0", SocketAddresses.format(new InetSocketAddress("127.0.0.1", 0)));
    assertEquals("[0:0:0:0:0:0:0:1]:80", SocketAddresses.format(new InetSocketAddress("::1", 80)));
    assertEquals("n1:80", SocketAddresses.format(InetSocketAddress.createUnresolved("n1", 80)));
    assertEquals("an unknown address", SocketAddresses.format(null));
  }
}
