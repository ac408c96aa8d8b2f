package dev.drover.daemon.messaging;

import dev.drover.daemon.core.DaemonLogger;
import dev.drover.daemon.messaging.NodeTransport.SiteAdmission;
import dev.drover.transport.Connection;
import dev.drover.transport.peer.Address;
import dev.drover.transport.peer.SiteConfiguration;
import java.net.InetSocketAddress;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * Records which links to other nodes are up, and since when. A link is an address to which one of
 * two nodes connects. It is up while heartbeats arrive over such a connection. On the event loop
 * only.
 */
public final class LinkStates {
  /**
   * A link to another node.
   *
   * @param address the other node's address on this link; if it is unknown, the address of this
   *     node to which the other one connects
   * @param since when the link went up or down, or when this node started
   */
  public record Link(Address address, boolean isUp, Instant since) {}

  private record Key(String node, String address) {}

  private static final class State {
    private final Set<String> connections = new HashSet<>();
    private Instant since = Instant.MIN;
  }

  private final Supplier<SiteConfiguration> site;
  private final InstantSource clock;
  private final DaemonLogger daemonLogger;
  private final Instant startedAt;
  private final Map<Key, State> states = new HashMap<>();

  /** Creates an instance in which all links are down. */
  public LinkStates(
      Supplier<SiteConfiguration> site, InstantSource clock, DaemonLogger daemonLogger) {
    this.site = site;
    this.clock = clock;
    this.daemonLogger = daemonLogger;
    this.startedAt = clock.instant();
  }

  /** Handles that heartbeats arrive over a connection, or do not arrive any more. */
  void heartbeatsChanged(Connection connection, boolean isUp) {
    String node = connection.peer().name();
    String address = format(connection.listenAddress());
    State state = states.computeIfAbsent(new Key(node, address), first -> new State());
    boolean wasUp = !state.connections.isEmpty();
    if (isUp) {
      state.connections.add(connection.id());
    } else {
      state.connections.remove(connection.id());
    }
    if (wasUp == state.connections.isEmpty()) {
      state.since = clock.instant();
      String link = "the link with %s at %s".formatted(node, addressOfOther(node, address));
      if (wasUp) {
        daemonLogger.warn(link + " is down");
      } else {
        daemonLogger.log(link + " is up");
      }
    }
  }

  /** Formats an address so that equal addresses have the same text. */
  static String format(InetSocketAddress address) {
    return new Address(address.getHostString(), address.getPort()).toString();
  }

  /** Does not look up a host name, because that could block the event loop. */
  private static String format(Address address) {
    return Address.isIp(address.host())
        ? format(NodeTransport.socketAddress(address))
        : address.toString();
  }

  /** Returns the links to another node, in the order of the site file. */
  public List<Link> linksTo(String node) {
    List<Address> connectedAddresses = addresses(node);
    List<Address> shownAddresses = addressesOfOther(node, connectedAddresses);
    return IntStream.range(0, connectedAddresses.size())
        .mapToObj(link -> link(node, connectedAddresses.get(link), shownAddresses.get(link)))
        .toList();
  }

  /**
   * Returns the addresses of another node, in the order of the links. The first addresses of two
   * nodes belong to the same link, and so on, unless one node has more of them.
   */
  private List<Address> addressesOfOther(String node, List<Address> connectedAddresses) {
    return site.get()
        .member(node)
        .map(SiteConfiguration.Member::addresses)
        .filter(own -> own.size() == connectedAddresses.size())
        .orElse(connectedAddresses);
  }

  private String addressOfOther(String node, String connectedAddress) {
    List<Address> connectedAddresses = addresses(node);
    return IntStream.range(0, connectedAddresses.size())
        .filter(link -> format(connectedAddresses.get(link)).equals(connectedAddress))
        .mapToObj(link -> addressesOfOther(node, connectedAddresses).get(link))
        .map(address -> format(address))
        .findFirst()
        .orElse(connectedAddress);
  }

  /** Returns whether at least one link to another node is up. */
  public boolean isAnyUp(String node) {
    return linksTo(node).stream().anyMatch(Link::isUp);
  }

  private Link link(String node, Address connectedAddress, Address shownAddress) {
    State state = states.get(new Key(node, format(connectedAddress)));
    return state == null
        ? new Link(shownAddress, false, startedAt)
        : new Link(shownAddress, !state.connections.isEmpty(), state.since);
  }

  /** Returns the addresses of the node that accepts the connections of both. */
  private List<Address> addresses(String node) {
    return site.get()
        .member(node)
        .filter(new SiteAdmission(site)::initiatesConnectionTo)
        .or(() -> site.get().member(site.get().node()))
        .map(SiteConfiguration.Member::addresses)
        .orElse(List.of());
  }
}
