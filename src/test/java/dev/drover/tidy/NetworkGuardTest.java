package dev.drover.tidy;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NoRouteToHostException;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Uses only calls that send no packet, so that even a broken guard reaches no other machine. */
class NetworkGuardTest {
  @ParameterizedTest
  @ValueSource(strings = {"203.0.113.9", "::ffff:203.0.113.9"})
  void rejectsOtherMachines(String host) {
    assertThatThrownBy(() -> connect(host))
        .isInstanceOf(NoRouteToHostException.class)
        .hasMessageContaining("tests may connect only");
  }

  @Test
  void rejectsDatagramsToOtherMachines() throws IOException {
    DatagramChannel closed = DatagramChannel.open();
    closed.close();

    assertThatThrownBy(
            () -> closed.send(ByteBuffer.allocate(0), new InetSocketAddress("203.0.113.9", 7800)))
        .hasMessageContaining("tests may send only");
  }

  /** No resolver can ask for a name with an empty label. */
  @Test
  void rejectsLookupsOfOtherNames() {
    assertThatThrownBy(() -> InetAddress.getByName("node..invalid"))
        .hasMessageContaining("tests may not look up");
  }

  @ParameterizedTest
  @ValueSource(strings = {"127.0.0.1", "127.3.0.9", "localhost"})
  void allowsLoopback(String host) {
    assertThatCode(() -> connect(host)).doesNotThrowAnyException();
  }

  /** This passes the same check as a connection of TCP. */
  private static void connect(String host) throws IOException {
    try (DatagramChannel channel = DatagramChannel.open()) {
      channel.connect(new InetSocketAddress(host, 7800));
    }
  }
}
