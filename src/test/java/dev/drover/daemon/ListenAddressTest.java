package dev.drover.daemon;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.drover.daemon.core.DaemonLogger;
import dev.drover.levels.TestLevel;
import dev.drover.transport.peer.Address;
import dev.drover.transport.peer.PeerRole;
import dev.drover.transport.peer.SiteConfiguration;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;

/**
 * Starts members with an address that cannot be used, here because another program listens there.
 */
@ResourceLock(TestCluster.SECOND_LOCK)
@Tag(TestLevel.REAL)
class ListenAddressTest {
  @TempDir Path folder;
  private final StringWriter log = new StringWriter();

  private MemberDaemon start(TestCluster cluster, List<Address> addresses) throws IOException {
    SiteConfiguration.Member member = cluster.member("a");
    cluster.members.set(
        0,
        new SiteConfiguration.Member(
            member.name(), addresses, member.replicationAddress(), member.isWitness()));
    DaemonLogger daemonLogger = new DaemonLogger(new PrintWriter(log));
    return new TestEnvironment(cluster.site("a", PeerRole.MEMBER), null, daemonLogger)
        .startMember(daemonLogger);
  }

  @Test
  void memberUsesItsOtherLinks() throws Exception {
    try (ServerSocket other = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        TestCluster cluster = new TestCluster(folder, "a")) {
      Address taken = new Address("127.0.0.1", other.getLocalPort());
      Address free = cluster.member("a").addresses().get(0);
      assertThrows(IOException.class, () -> start(cluster, List.of(taken)));
      try (MemberDaemon unused = start(cluster, List.of(taken, free))) {
        assertTrue(log.toString().contains("one link is unavailable"), log::toString);
        other.close();
        cluster.waitUntil(
            "the address is used as soon as it is free",
            () -> log.toString().contains(taken + ": this link works from now on"));
      }
    }
  }
}
