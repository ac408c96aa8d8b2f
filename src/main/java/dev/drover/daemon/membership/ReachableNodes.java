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
  private final Set<PeerIdentity> heartbeatSenders = new HashSet<>();

  public ReachableNodes(Supplier<SiteConfiguration> site) {
    this.site = site;
  }

  /** Adds a node whose heartbeats arrive; a witness is ignored. */
  public void add(PeerIdentity peer) {
    if (peer.role() != PeerRole.WITNESS) {
      others.add(peer.name());
    }
  }

  /** Handles that heartbeats of a node arrive, or do not arrive any more. */
  public void heartbeatsChanged(PeerIdentity peer, boolean isUp) {
    if (isUp && !peer.role().isOperator()) {
      heartbeatSenders.add(peer);
    } else {
      heartbeatSenders.remove(peer);
    }
  }

  /** Returns whether heartbeats of a node arrive, even if it is faulty and so counts as lost. */
  public boolean sendsHeartbeats(String node) {
    return heartbeatSenders.stream().anyMatch(peer -> peer.name().equals(node));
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
