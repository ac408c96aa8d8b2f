package dev.drover.raft.ratis;

import dev.drover.raft.RaftMember;
import dev.drover.raft.ReplicaDependencies;
import java.lang.reflect.Field;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.server.RaftServerRpcWithProxy;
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
        .forEach(
            (member, hosts) -> {
              if (!member.equals(dependencies.self())
                  && !hosts.equals(registered.put(member, hosts))) {
                MemberAddresses.register(member, hosts);
                connected.remove(member.name());
              }
            });
  }

  /** Replaces the connections to members whose addresses have changed. */
  synchronized void update(RaftServerRpcWithProxy<?, ?> rpc, Consumer<RaftMember> reconnect) {
    registerLinks();
    for (RaftMember member : dependencies.additionalHosts().get().keySet()) {
      if (!member.equals(dependencies.self())
          && !member.equals(connected.put(member.name(), member))) {
        if (replace(rpc.getProxies(), RatisConversions.toPeer(member)) || !isFirstUpdate) {
          reconnect.accept(member);
        }
      }
    }
    isFirstUpdate = false;
  }

  /**
   * Ratis 3.3 has no method that forgets a peer, so this changes a private field.
   *
   * @return whether Ratis had another address
   */
  static boolean replace(PeerProxyMap<?> proxies, RaftPeer peer) {
    try {
      proxies.addRaftPeers(List.of(peer));
      Field peers = PeerProxyMap.class.getDeclaredField("peers");
      peers.setAccessible(true);
      Object entry = ((Map<?, ?>) peers.get(proxies)).get(peer.getId());
      if (entry == null) {
        return false;
      }
      Field field = entry.getClass().getDeclaredField("peer");
      field.setAccessible(true);
      RaftPeer former = (RaftPeer) field.get(entry);
      field.set(entry, peer);
      return !former.getAddress().equals(peer.getAddress());
    } catch (ReflectiveOperationException e) {
      throw new LinkageError("this version of Ratis keeps its peers elsewhere", e);
    }
  }
}
