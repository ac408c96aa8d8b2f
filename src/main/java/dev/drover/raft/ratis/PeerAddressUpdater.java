package dev.drover.raft.ratis;

import dev.drover.format.DaemonThreads;
import dev.drover.raft.RaftMember;
import dev.drover.raft.ReplicaDependencies;
import java.io.Closeable;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.server.RaftServerRpcWithProxy;
import org.apache.ratis.util.IOUtils;
import org.apache.ratis.util.PeerProxyMap;

/**
 * Makes Ratis use the present addresses of the members. By itself it keeps the first address that
 * it has seen for a name until the process ends, even one from an old entry of the log.
 */
final class PeerAddressUpdater {
  private final ReplicaDependencies dependencies;
  private final Map<RaftMember, List<String>> registered = new HashMap<>();
  private final Map<String, RaftMember> connected = new HashMap<>();

  private boolean isFirstUpdate = true;

  PeerAddressUpdater(ReplicaDependencies dependencies) {
    this.dependencies = dependencies;
  }

  /** Registers the links of members that are new, or have changed. */
  synchronized void registerLinks() {
    dependencies
        .additionalHosts()
        .get()
        .forEach((member, hosts) -> {
          if (!member.equals(dependencies.self()) && !hosts.equals(registered.put(member, hosts))) {
            MemberAddresses.register(member, hosts, InetSocketAddress::new);
            connected.remove(member.name());
          }
        });
  }

  /** Replaces the connections to members whose addresses have changed. */
  synchronized void update(RaftServerRpcWithProxy<?, ?> rpc, Consumer<RaftMember> reconnect) {
    registerLinks();
    for (RaftMember member : dependencies.additionalHosts().get().keySet()) {
      if (!member.equals(dependencies.self())) {
        boolean hasChanged = !member.equals(connected.put(member.name(), member)) && !isFirstUpdate;
        // Each time, because Ratis may add an old address while it renews the entry.
        if (replace(rpc.getProxies(), RatisConversions.toPeer(member)) || hasChanged) {
          reconnect.accept(member);
        }
      }
    }
    isFirstUpdate = false;
  }

  /**
   * Ratis 3.3 has no method that forgets a peer, so this replaces the entry in a private map. It
   * holds the lock under which Ratis itself renews entries.
   *
   * @return whether Ratis had another address
   */
  static boolean replace(PeerProxyMap<?> proxies, RaftPeer peer) {
    try {
      Optional<?> formerProxy;
      synchronized (readField(proxies, "resetLock")) {
        proxies.addRaftPeers(List.of(peer));
        Map<?, ?> entries = (Map<?, ?>) readField(proxies, "peers");
        Object entry = Objects.requireNonNull(entries.get(peer.getId()));
        if (((RaftPeer) readField(entry, "peer")).getAddress().equals(peer.getAddress())) {
          return false;
        }
        entries.remove(peer.getId());
        proxies.addRaftPeers(List.of(peer));
        Method retire = entry.getClass().getDeclaredMethod("setNullProxyAndClose");
        retire.setAccessible(true);
        formerProxy = (Optional<?>) retire.invoke(entry);
      }
      // Ratis waits 3 s for calls to end.
      formerProxy.ifPresent(proxy ->
          DaemonThreads.start("raft-close", () -> IOUtils.cleanup(null, (Closeable) proxy)));
      return true;
    } catch (ReflectiveOperationException e) {
      throw new LinkageError("this version of Ratis keeps its peers elsewhere", e);
    }
  }

  private static Object readField(Object owner, String name) throws ReflectiveOperationException {
    Field field = owner.getClass().getDeclaredField(name);
    field.setAccessible(true);
    return field.get(owner);
  }
}
