package dev.drover.daemon.membership;

import dev.drover.transport.peer.PeerIdentity;
import dev.drover.transport.peer.PeerRole;
import dev.drover.transport.peer.SiteConfiguration;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Supplier;

/** Tracks the reachable nodes that can run resources. On the event loop only. */
public final class ReachableNodes {
  private final Supplier<SiteConfiguration> site;
  private final Set<String> others = new HashSet<>();

  public ReachableNodes(Supplier<SiteConfiguration> site) {
    this.site = site;
  }

  /** Adds a node whose heartbeats arrive; a witness is ignored. */
  public void add(PeerIdentity peer) {
    if (peer.role() != PeerRole.WITNESS) {
      others.add(peer.name());
    }
  }

  /** Removes a node that is lost. */
  public void remove(String node) {
    others.remove(node);
  }

  /** Returns the reachable nodes, with this one unless it is a witness. */
  public Set<String> names() {
    Set<String> names = new HashSet<>(others);
    if (site.get().role() != PeerRole.WITNESS) {
      names.add(site.get().node());
    }
    return names;
  }

  /** Returns the reachable nodes that are members, which can fence others. */
  public Set<String> members() {
    Set<String> members = names();
    members.removeIf(node -> site.get().member(node).isEmpty());
    return members;
  }

  public boolean contains(String node) {
    return names().contains(node);
  }
}
