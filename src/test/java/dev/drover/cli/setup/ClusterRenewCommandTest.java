package dev.drover.cli.setup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.drover.transport.peer.PeerIdentity;
import dev.drover.transport.peer.PeerRole;
import dev.drover.transport.pki.PemFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests {@code drover cluster renew}. */
class ClusterRenewCommandTest extends ClusterCommandTestBase {
  @Test
  void replacesTheKeyAndKeepsTheOldFiles() throws Exception {
    Path shop = createCluster();
    Path alice = shop.resolve("alice");
    byte[] key = Files.readAllBytes(alice.resolve("node.key"));
    byte[] certificate = Files.readAllBytes(alice.resolve("node.pem"));
    assertEquals(0, run("cluster", "renew", "--node", "alice", shop.toString()), err::toString);
    assertTrue(out.toString().contains("Renewed the certificate and key of `alice`"), allOutput());
    assertFalse(Arrays.equals(key, Files.readAllBytes(alice.resolve("node.key"))));
    assertArrayEquals(key, Files.readAllBytes(alice.resolve("node.key.old")));
    assertArrayEquals(certificate, Files.readAllBytes(alice.resolve("node.pem.old")));
    assertEquals(
        new PeerIdentity("shop", PeerRole.MEMBER, "bob"),
        identityOfConnectedPeer(shop, "alice", "bob"));
    assertEquals(
        0, run("cluster", "renew", "--node", "operator", shop.toString()), this::allOutput);
    assertEquals(
        new PeerIdentity("shop", PeerRole.OPERATOR, "operator"),
        identityOfConnectedPeer(shop, "alice", "operator"));
    assertEquals(
        List.of(
            "authority.pem",
            "node.key",
            "node.key.old",
            "node.pem",
            "node.pem.old",
            "operator",
            "site.yaml"),
        fileNames(alice));
    assertEquals(
        List.of(
            "authority.pem",
            "operator.key",
            "operator.key.old",
            "operator.pem",
            "operator.pem.old",
            "site.yaml"),
        fileNames(alice.resolve("operator")));
    assertEquals(
        new PeerIdentity("shop", PeerRole.OPERATOR, "operator-alice"),
        identityOfConnectedPeer(shop, "bob", "alice/operator"));
  }

  @Test
  void daysLimitOnlyTheOperatorsThatBelongToNoNode() throws Exception {
    Path shop = createCluster();
    assertOnlyOperatorExpiresAfter(30, shop);
    assertEquals(0, run("cluster", "renew", "--days", "5", shop.toString()), this::err);
    assertOnlyOperatorExpiresAfter(5, shop);
  }

  private static void assertOnlyOperatorExpiresAfter(int days, Path shop) throws Exception {
    assertThat(daysLeft(shop.resolve("operator"), "operator")).isEqualTo(days - 1);
    assertThat(daysLeft(shop.resolve("alice"), "node")).isGreaterThan(19 * 365);
    assertThat(daysLeft(shop.resolve("alice/operator"), "operator")).isGreaterThan(19 * 365);
  }

  private static long daysLeft(Path folder, String name) throws Exception {
    Instant end = new PemFiles(folder).readCertificate(name).getNotAfter().toInstant();
    return Duration.between(Instant.now(), end).toDays();
  }

  @Test
  void renewsAllNodesAndOperators() throws Exception {
    Path shop = createCluster();
    assertEquals(
        0, run("cluster", "operator", "add", "ann", "--role", "read", shop.toString()), this::err);
    List<String> folders =
        List.of("alice", "alice/operator", "bob", "box", "carol", "operator", "operator-ann");
    Map<String, byte[]> keys = new HashMap<>();
    for (String folder : folders) {
      keys.put(folder, Files.readAllBytes(findKey(shop.resolve(folder))));
    }
    out.getBuffer().setLength(0);
    assertEquals(0, run("cluster", "renew", shop.toString()), this::err);
    for (String folder : folders) {
      assertFalse(
          Arrays.equals(keys.get(folder), Files.readAllBytes(findKey(shop.resolve(folder)))),
          folder);
    }
    assertEquals(
        """

        Next, copy them to the nodes. A running Drover loads them within seconds:
          scp -p DIR/alice/node.{key,pem} root@127.0.0.1:/etc/drover/
          scp -p DIR/alice/operator/operator.{key,pem} root@127.0.0.1:/etc/drover/operator/
          scp -p DIR/bob/node.{key,pem} root@127.0.0.1:/etc/drover/
          scp -p DIR/bob/operator/operator.{key,pem} root@127.0.0.1:/etc/drover/operator/
          scp -p DIR/box/node.{key,pem} root@box.example:/etc/drover/
          scp -p DIR/carol/node.{key,pem} root@[0:0:0:0:0:0:0:1]:/etc/drover/
          scp -p DIR/carol/operator/operator.{key,pem} root@[0:0:0:0:0:0:0:1]:/etc/drover/operator/

        Operators on other machines need their new files, too:
          DIR/operator, valid until TIME
          DIR/operator-ann, valid until TIME
        An operator who was removed stays removed.
        """,
        out.toString()
            .replace(shop.toString(), "DIR")
            .replaceFirst(".*\\n", "")
            .replaceAll("until \\S+", "until TIME"));
    assertEquals(
        new PeerIdentity("shop", PeerRole.READER, "ann"),
        identityOfConnectedPeer(shop, "alice", "operator-ann"));
  }

  private String err() {
    return err.toString();
  }

  private static Path findKey(Path folder) {
    Path node = folder.resolve("node.key");
    return Files.exists(node) ? node : folder.resolve("operator.key");
  }

  @Test
  void changesNothingIfOneCertificateCannotBeRenewed() throws IOException {
    Path shop = createCluster();
    byte[] key = Files.readAllBytes(shop.resolve("alice/node.key"));
    Files.writeString(shop.resolve("bob/node.pem"), "damaged");
    assertEquals(65, run("cluster", "renew", shop.toString()), this::err);
    assertArrayEquals(key, Files.readAllBytes(shop.resolve("alice/node.key")));
  }

  @Test
  void rejectsAnotherAuthority() throws IOException {
    Path shop = createCluster();
    Path other = temp.resolve("other");
    assertEquals(0, run(initArguments(other)), err::toString);
    for (String file : List.of("authority.pem", "authority.key")) {
      Files.delete(shop.resolve(file));
      Files.copy(other.resolve(file), shop.resolve(file));
    }
    byte[] before = Files.readAllBytes(shop.resolve("alice/node.pem"));
    assertEquals(65, run("cluster", "renew", "--node", "alice", shop.toString()));
    assertTrue(
        err.toString()
            .contains("expected a certificate of `alice`, and the authority that issued it"),
        allOutput());
    assertArrayEquals(before, Files.readAllBytes(shop.resolve("alice/node.pem")));
  }

  @Test
  void requiresTheKeyOfTheAuthority() throws IOException {
    Path shop = createCluster();
    Files.delete(shop.resolve("authority.key"));
    assertEquals(66, run("cluster", "renew", "--node", "alice", shop.toString()));
    assertEquals("error: " + shop.resolve("authority.key") + ": file not found\n", err.toString());
    assertFalse(Files.exists(shop.resolve("alice/node.pem.old")));
  }

  @ParameterizedTest
  @ValueSource(strings = {"::ffff:1.2.3.4", "2001:db8::10.0.0.1", "::", "1:2:3:4:5:6:7::", "a..b"})
  void acceptsEveryValidAddress(String host) throws Exception {
    Path shop = createCluster();
    assertEquals(
        0,
        run("cluster", "renew", "--node", "alice", "--address", host, shop.toString()),
        this::allOutput);
  }

  @Test
  void suggestsANodeForAMisspelledOne() throws IOException {
    Path shop = createCluster();
    assertEquals(64, run("cluster", "renew", "--node", "alcie", shop.toString()));
    assertEquals(
        "error: found `alcie`, expected a node that has a directory in "
            + shop
            + "\nhint: did you mean `alice`?\nhint: see `drover cluster renew --help`\n",
        err.toString());
    assertEquals(64, run("cluster", "renew", "--node", "../shop", shop.toString()));
  }

  @Test
  void rejectsTheCertificateOfAnotherNode() throws IOException {
    Path shop = createCluster();
    Files.copy(
        shop.resolve("bob/node.pem"),
        shop.resolve("alice/node.pem"),
        StandardCopyOption.REPLACE_EXISTING);

    assertThat(run("cluster", "renew", shop.toString())).isNotZero();
    assertThat(err()).contains("found a certificate of `bob`", "expected one of `alice`");
    assertThat(shop.resolve("bob/node.pem.old")).doesNotExist();
  }
}
