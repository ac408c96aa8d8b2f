package dev.drover.daemon;

import dev.drover.raft.TcpRelay;
import dev.drover.transport.peer.Address;
import dev.drover.transport.peer.SiteConfiguration;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Replicates between the members of a test cluster through relays that can be cut. Each member
 * listens on an address that the others do not know.
 */
final class TestNetwork implements AutoCloseable {
  private static final String PUBLIC_HOST = "127.0.0.1";
  private static final String HIDDEN_HOST = "127.0.1.1";

  private final Map<String, TcpRelay> replicationRelays = new LinkedHashMap<>();

  TestNetwork(List<SiteConfiguration.Member> members) throws IOException {
    for (SiteConfiguration.Member member : members) {
      replicationRelays.put(
          member.name(),
          new TcpRelay(PUBLIC_HOST, HIDDEN_HOST, member.replicationAddress().port()));
    }
  }

  /** Drops all replication to a member silently. */
  void dropReplicationTo(String name) {
    replicationRelays.get(name).dropAllTraffic();
  }

  /** Returns a member with the address on which it really listens. */
  SiteConfiguration.Member hiddenMember(SiteConfiguration.Member member) {
    Address front = member.addresses().get(0);
    Address behind = new Address(HIDDEN_HOST, front.port());
    return new SiteConfiguration.Member(
        member.name(), List.of(front, behind), member.replicationAddress(), member.isWitness());
  }

  @Override
  public void close() throws IOException {
    for (TcpRelay relay : replicationRelays.values()) {
      relay.close();
    }
  }
}
