package dev.drover.raft.ratis;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.format.DaemonThreads;
import dev.drover.raft.RaftMember;
import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.util.PeerProxyMap;
import org.junit.jupiter.api.Test;

/** Fails if a release of Ratis keeps the addresses of its peers in other private fields. */
class PeerAddressUpdaterTest {
  private record Proxy(String address, CompletableFuture<Boolean> closed) implements Closeable {
    @Override
    public void close() {
      closed.complete(true);
    }
  }

  @Test
  void nextConnectionUsesTheNewAddress() throws IOException {
    RaftPeer former = RatisConversions.toPeer(new RaftMember("b", "127.0.0.1", 7801, false));
    RaftPeer moved = RatisConversions.toPeer(new RaftMember("b", "127.0.0.2", 7801, false));
    try (PeerProxyMap<Proxy> proxies =
        new PeerProxyMap<>("a", peer -> new Proxy(peer.getAddress(), new CompletableFuture<>()))) {
      assertThat(PeerAddressUpdater.replace(proxies, former)).isFalse();
      Proxy formerProxy = proxies.getProxy(former.getId());
      assertThat(formerProxy.address()).isEqualTo(former.getAddress());

      assertThat(PeerAddressUpdater.replace(proxies, moved)).isTrue();
      assertThat(proxies.getProxy(moved.getId()).address()).isEqualTo(moved.getAddress());
      assertThat(formerProxy.closed()).succeedsWithin(Duration.ofSeconds(20));
      proxies.resetProxy(moved.getId());
      assertThat(proxies.getProxy(moved.getId()).address()).isEqualTo(moved.getAddress());
    }
  }

  @Test
  void keepsTheNewAddressWhileRatisRenewsTheEntry() throws InterruptedException {
    try (PeerProxyMap<Closeable> proxies = new PeerProxyMap<>("a", peer -> () -> {})) {
      RaftPeer first = RatisConversions.toPeer(new RaftMember("b", "127.0.0.1", 1, false));
      PeerAddressUpdater.replace(proxies, first);
      AtomicBoolean isDone = new AtomicBoolean();
      Thread resets =
          DaemonThreads.start(
              "resets",
              () -> {
                while (!isDone.get()) {
                  proxies.resetProxy(first.getId());
                }
              });
      try {
        for (int port = 2; port < 20_000; port++) {
          RaftPeer moved = RatisConversions.toPeer(new RaftMember("b", "127.0.0.1", port, false));
          PeerAddressUpdater.replace(proxies, moved);
          assertThat(PeerAddressUpdater.replace(proxies, moved)).isFalse();
        }
      } finally {
        isDone.set(true);
        resets.join();
      }
    }
  }
}
