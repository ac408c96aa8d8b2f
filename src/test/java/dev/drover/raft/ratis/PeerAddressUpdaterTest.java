package dev.drover.raft.ratis;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.raft.RaftMember;
import java.io.Closeable;
import java.io.IOException;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.util.PeerProxyMap;
import org.junit.jupiter.api.Test;

/** Fails if a release of Ratis keeps the addresses of its peers in other private fields. */
class PeerAddressUpdaterTest {
  private record Proxy(String address) implements Closeable {
    @Override
    public void close() {}
  }

  @Test
  void nextConnectionUsesTheNewAddress() throws IOException {
    RaftPeer former = RatisConversions.toPeer(new RaftMember("b", "127.0.0.1", 7801, false));
    RaftPeer moved = RatisConversions.toPeer(new RaftMember("b", "127.0.0.2", 7801, false));
    try (PeerProxyMap<Proxy> proxies =
        new PeerProxyMap<>("a", peer -> new Proxy(peer.getAddress()))) {
      assertThat(PeerAddressUpdater.replace(proxies, former)).isFalse();
      assertThat(proxies.getProxy(former.getId()).address()).isEqualTo(former.getAddress());

      assertThat(PeerAddressUpdater.replace(proxies, moved)).isTrue();
      proxies.resetProxy(moved.getId());
      assertThat(proxies.getProxy(moved.getId()).address()).isEqualTo(moved.getAddress());
    }
  }
}
