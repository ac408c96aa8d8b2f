package dev.drover.cli.setup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.drover.setup.ClusterFolder;
import dev.drover.transport.peer.PeerIdentity;
import dev.drover.transport.peer.PeerRole;
import dev.drover.transport.peer.SiteConfiguration;
import dev.drover.transport.peer.SiteFileReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests {@code drover cluster operator}. */
class ClusterOperatorCommandTest extends ClusterCommandTestBase {
  /** The roles in certificates that members of the first release accept. */
  private static final Set<String> FIRST_RELEASE_ROLES =
      Set.of("member", "agent", "witness", "operator");

  private int add(Path shop, String name, String role) {
    return run("cluster", "operator", "add", name, "--role", role, shop.toString());
  }

  @ParameterizedTest
  @CsvSource({"read, READER", "operate, LIMITED_OPERATOR", "administer, OPERATOR"})
  void certificateContainsNameAndRole(String role, PeerRole expected) throws Exception {
    Path shop = createCluster();
    assertEquals(0, add(shop, "ann", role), this::allOutput);
    assertEquals(
        new PeerIdentity("shop", expected, "ann"),
        identityOfConnectedPeer(shop, "alice", "operator-ann"));
    SiteConfiguration site = SiteFileReader.read(shop.resolve("operator-ann/site.yaml"));
    assertEquals(PeerRole.OPERATOR, site.role());
    assertEquals(SiteFileReader.read(shop.resolve("operator/site.yaml")).members(), site.members());
  }

  /** Otherwise an old member would let everyone do everything. */
  @Test
  void firstReleaseRejectsLimitedRoles() {
    assertThat(FIRST_RELEASE_ROLES).contains(PeerRole.OPERATOR.text());
    for (PeerRole role : List.of(PeerRole.READER, PeerRole.LIMITED_OPERATOR)) {
      assertTrue(!FIRST_RELEASE_ROLES.contains(role.text()), role::text);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"alice", "operator", "operator-bob", "a/b", ""})
  void rejectsNamesOfNodesAndInvalidOnes(String name) throws IOException {
    Path shop = createCluster();
    List<String> before = fileNames(shop);
    assertEquals(64, add(shop, name, "read"), this::allOutput);
    assertTrue(err.toString().startsWith("error: found `" + name + "`, expected"), allOutput());
    assertEquals(before, fileNames(shop));
  }

  @Test
  void existingOperatorIsKept() {
    Path shop = createCluster();
    assertEquals(0, add(shop, "ann", "read"), this::allOutput);
    assertEquals(73, add(shop, "ann", "administer"), this::allOutput);
  }

  @ParameterizedTest
  @CsvSource({"read, 0", "administer, 73"})
  void ifMissingAcceptsOnlyTheSameRole(String role, int exitCode) throws IOException {
    String shop = createCluster().toString();
    assertEquals(0, run("cluster", "operator", "add", "--if-missing", "--role=read", "ann", shop));
    Path file = Path.of(shop, "operator-ann/operator.key");
    String key = Files.readString(file);
    assertEquals(
        exitCode, run("cluster", "operator", "add", "--if-missing", "--role=" + role, "ann", shop));
    assertEquals(key, Files.readString(file));
  }

  @Test
  void findsOperatorsByTheNamesInTheirCertificates() throws IOException {
    Path shop = createCluster();
    assertEquals(0, add(shop, "ann", "read"), this::allOutput);

    assertEquals(
        List.of("operator-alice", "operator-bob", "operator-carol", "operator", "ann"),
        new ClusterFolder(shop).findOperators());
  }
}
