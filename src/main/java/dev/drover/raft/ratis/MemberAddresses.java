package dev.drover.raft.ratis;

import dev.drover.raft.RaftMember;
import dev.drover.transport.HostLookup;
import dev.drover.transport.peer.Address;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * The addresses of one member, one for each link, and which one to try first.
 *
 * <p>Ratis knows only one address of a member. {@link ReconnectingLoadBalancer} uses it to find the
 * others here. gRPC shares load balancer policies in the whole process, so this registry is static
 * too.
 */
public final class MemberAddresses {
  private static final Map<String, MemberAddresses> BY_TARGET = new ConcurrentHashMap<>();

  private final List<Link> links;

  private final AtomicInteger preferredIndex = new AtomicInteger();

  private MemberAddresses(List<Link> links) {
    this.links = links;
  }

  /**
   * Registers the addresses of a member, and waits for the first lookup of each.
   *
   * @param additionalHosts hosts other than the member's own
   * @param resolver returns the address of a host and port, which is unresolved if there is none
   */
  static void register(
      RaftMember member,
      List<String> additionalHosts,
      BiFunction<String, Integer, InetSocketAddress> resolver) {
    List<String> hosts =
        Stream.concat(Stream.of(member.host()), additionalHosts.stream()).distinct().toList();
    String target = RatisConversions.toPeer(member).getAddress();
    MemberAddresses before = BY_TARGET.get(target);
    if (hosts.size() == 1 && Address.isIp(member.host())) {
      BY_TARGET.remove(target);
    } else if (before == null
        || !before.links.stream().map(link -> link.host).toList().equals(hosts)) {
      List<Link> links = hosts.stream().map(host -> new Link(member, host, resolver)).toList();

      BY_TARGET.put(target, new MemberAddresses(links));
    }
  }

  /** Finds the addresses by the one that Ratis knows. Returns null for a single IP address. */
  public static @Nullable MemberAddresses of(String target) {
    return BY_TARGET.get(target);
  }

  boolean hasSeveralLinks() {
    return links.size() > 1;
  }

  /** Returns the index of the address to try first. */
  int preferredIndex() {
    return preferredIndex.get();
  }

  /**
   * Returns the last known address at an index, and looks it up again for the next attempt. Never
   * blocks. Indexes after the last one start again with the first.
   */
  SocketAddress get(int index) {
    return links.get(Math.floorMod(index, links.size())).lookup.getAndRefresh();
  }

  /** Makes an address that has answered the first to try. */
  void prefer(int index) {
    preferredIndex.set(index);
  }

  /** Makes the next address the first to try, because the current one does not respond. */
  public void preferNext() {
    preferredIndex.incrementAndGet();
  }

  /** One host of a member, whose name may not resolve. */
  private static final class Link {
    private final RaftMember member;
    private final String host;
    private final BiFunction<String, Integer, InetSocketAddress> resolver;

    private final AtomicBoolean isFailing = new AtomicBoolean();
    private final HostLookup lookup;

    Link(RaftMember member, String host, BiFunction<String, Integer, InetSocketAddress> resolver) {
      this.member = member;
      this.host = host;
      this.resolver = resolver;
      this.lookup = new HostLookup(resolve(), this::resolve);
    }

    private InetSocketAddress resolve() {
      InetSocketAddress found = resolver.apply(host, member.port());

      if (!isFailing.getAndSet(found.isUnresolved()) && found.isUnresolved()) {
        LoggerFactory.getLogger("drover")
            .warn(
                "replication to {}: the host name `{}` cannot be resolved, retrying; hint: check DNS, or add it to /etc/hosts",
                member.name(),
                host);
      }
      return found;
    }
  }
}
