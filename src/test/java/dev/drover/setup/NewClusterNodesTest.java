package dev.drover.setup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.drover.transport.peer.Address;
import dev.drover.transport.peer.PeerRole;
import dev.drover.transport.peer.SiteConfiguration;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class NewClusterNodesTest {
  @Test
  void onlyMembersGetNetworkCheckAddresses() {
    NewClusterNodes clusterNodes = new NewClusterNodes("shop", 7801);
    clusterNodes.add("a=10.0.0.1", PeerRole.MEMBER);
    clusterNodes.add("w=10.0.0.2", PeerRole.WITNESS);
    clusterNodes.addNetworkCheck("192.0.2.1");
    clusterNodes.addNetworkCheck("192.0.2.2:22");
    Map<String, SiteConfiguration> sites =
        clusterNodes.createSiteConfigurations(Path.of("/var/lib/drover"));
    assertEquals(
        List.of(new Address("192.0.2.1", 7), new Address("192.0.2.2", 22)),
        sites.get("a").networkCheckAddresses());
    assertEquals(List.of(), sites.get("w").networkCheckAddresses());
    IllegalArgumentException error =
        assertThrows(IllegalArgumentException.class, () -> clusterNodes.addNetworkCheck("a b"));
    assertEquals("found `a b`, expected HOST or HOST:PORT, such as 10.0.0.1", error.getMessage());
  }
}
