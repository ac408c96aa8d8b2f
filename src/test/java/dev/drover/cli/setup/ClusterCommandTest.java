package dev.drover.cli.setup;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.drover.format.InputException;
import dev.drover.transport.peer.Address;
import dev.drover.transport.peer.PeerIdentity;
import dev.drover.transport.peer.PeerRole;
import dev.drover.transport.peer.SiteConfiguration;
import dev.drover.transport.peer.SiteFileReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests {@code drover cluster init}. */
class ClusterCommandTest extends ClusterCommandTestBase {
  @Test
  void createsPrivateFilesForEveryNode() throws IOException {
    Path shop = createCluster();
    assertEquals(
        List.of(
            "",
            "alice",
            "alice/authority.pem",
            "alice/node.key",
            "alice/node.pem",
            "alice/operator",
            "alice/operator/authority.pem",
            "alice/operator/operator.key",
            "alice/operator/operator.pem",
            "alice/operator/site.yaml",
            "alice/site.yaml",
            "authority.key",
            "authority.key.txt",
            "authority.pem",
            "bob",
            "bob/authority.pem",
            "bob/node.key",
            "bob/node.pem",
            "bob/operator",
            "bob/operator/authority.pem",
            "bob/operator/operator.key",
            "bob/operator/operator.pem",
            "bob/operator/site.yaml",
            "bob/site.yaml",
            "box",
            "box/authority.pem",
            "box/node.key",
            "box/node.pem",
            "box/site.yaml",
            "carol",
            "carol/authority.pem",
            "carol/node.key",
            "carol/node.pem",
            "carol/operator",
            "carol/operator/authority.pem",
            "carol/operator/operator.key",
            "carol/operator/operator.pem",
            "carol/operator/site.yaml",
            "carol/site.yaml",
            "operator",
            "operator/authority.pem",
            "operator/operator.key",
            "operator/operator.pem",
            "operator/site.yaml"),
        allFiles(shop));
    try (Stream<Path> paths = Files.walk(shop)) {
      for (Path each : paths.toList()) {
        assertEquals(
            Files.isDirectory(each) ? "rwx------" : "rw-------",
            PosixFilePermissions.toString(Files.getPosixFilePermissions(each)),
            each::toString);
      }
    }
    assertEquals(List.of("shop"), fileNames(temp), "no draft is left");
  }

  @Test
  void siteFilesNameEveryNodeWithItsRole() throws IOException, InputException {
    Path shop = createCluster();
    SiteConfiguration alice = SiteFileReader.read(shop.resolve("alice/site.yaml"));
    assertEquals(new PeerIdentity("shop", PeerRole.MEMBER, "alice"), alice.identity());
    assertEquals(
        List.of(
            new SiteConfiguration.Member(
                "alice",
                List.of(new Address("127.0.0.1", 7800), new Address("localhost", 7900)),
                new Address("127.0.0.1", 7801),
                false),
            new SiteConfiguration.Member(
                "bob",
                List.of(new Address("127.0.0.1", 7802)),
                new Address("127.0.0.1", 7803),
                false),
            new SiteConfiguration.Member(
                "carol", List.of(new Address("::1", 7800)), new Address("::1", 7801), true)),
        alice.members());
    assertEquals(List.of("box"), alice.workerNodes());
    assertEquals(shop.resolve("alice/node.key"), alice.tls().key());
    for (String name : List.of("bob", "carol", "box", "operator")) {
      SiteConfiguration other = SiteFileReader.read(shop.resolve(name).resolve("site.yaml"));
      assertEquals(alice.members(), other.members());
      assertEquals(name, other.node());
    }
    assertEquals(PeerRole.OPERATOR, SiteFileReader.read(shop.resolve("operator/site.yaml")).role());
    assertEquals(PeerRole.WORKER, SiteFileReader.read(shop.resolve("box/site.yaml")).role());
    for (String name : List.of("alice", "bob", "carol")) {
      SiteConfiguration there =
          SiteFileReader.read(shop.resolve(name).resolve("operator/site.yaml"));
      assertEquals(
          new PeerIdentity("shop", PeerRole.OPERATOR, "operator-" + name), there.identity());
      assertEquals(alice.members(), there.members());
    }
  }

  @Test
  void nodesConnectWithTheNewCertificates() throws Exception {
    Path shop = createCluster();
    assertEquals(
        new PeerIdentity("shop", PeerRole.OPERATOR, "operator"),
        identityOfConnectedPeer(shop, "alice", "operator"));
    assertEquals(
        new PeerIdentity("shop", PeerRole.MEMBER, "bob"),
        identityOfConnectedPeer(shop, "alice", "bob"));
    assertEquals(
        new PeerIdentity("shop", PeerRole.OPERATOR, "operator-bob"),
        identityOfConnectedPeer(shop, "alice", "bob/operator"));
  }

  @Test
  void commandsRejectTheCertificateOfANode() throws IOException {
    Path shop = createCluster();
    Path box = shop.resolve("box/site.yaml");
    assertEquals(65, run("status", "--site", box.toString()), this::allOutput);
    assertEquals(
        """
        error: BOX/site.yaml: found `agent`, expected the role `operator`: only the node's daemon may use the certificate of a node
        hint: copy the directory `operator` that `drover cluster init` created to BOX/operator
        """,
        err.toString().replace(shop.resolve("box").toString(), "BOX"));
    Path operatorSite = shop.resolve("alice/operator/site.yaml");
    Files.writeString(operatorSite, "role: clerk\n");
    for (String file : List.of("alice/site.yaml", "alice/none.yaml")) {
      err.getBuffer().setLength(0);
      assertEquals(65, run("status", "--site", shop.resolve(file).toString()), this::allOutput);
      assertTrue(
          err.toString().startsWith("error: " + operatorSite + ":"),
          "the operator's is read: " + allOutput());
    }
    Files.copy(box, operatorSite, StandardCopyOption.REPLACE_EXISTING);
    err.getBuffer().setLength(0);
    assertEquals(
        65, run("events", "--site", shop.resolve("alice/site.yaml").toString()), this::allOutput);
    assertTrue(
        err.toString().startsWith("error: " + operatorSite + ": found `agent`, expected the role"),
        allOutput());
  }

  @Test
  void keepsAnExistingFolder() throws IOException {
    Path shop = createCluster();
    byte[] key = Files.readAllBytes(shop.resolve("authority.key"));
    assertEquals(73, run(initArguments(shop)));
    assertEquals("error: " + shop + ": already exists\n", err.toString());
    assertArrayEquals(key, Files.readAllBytes(shop.resolve("authority.key")));
  }

  @ParameterizedTest
  @CsvSource({
    "30, 60, 0",
    "shop, staging, 65",
    "bob=127.0.0.1:7802, bob=127.0.0.1:7804, 65",
    "--witness, --member, 65",
    "box=box.example, crate=box.example, 65"
  })
  void ifMissingAcceptsOnlyTheSameNodes(String before, String after, int exitCode)
      throws IOException {
    Path shop = createCluster();
    byte[] key = Files.readAllBytes(shop.resolve("authority.key"));
    List<String> arguments = new ArrayList<>(List.of(initArguments(shop)));
    arguments.set(arguments.indexOf(before), after);
    arguments.add("--if-missing");
    assertEquals(exitCode, run(arguments.toArray(String[]::new)), this::allOutput);
    assertArrayEquals(key, Files.readAllBytes(shop.resolve("authority.key")));
  }

  @Test
  void daemonChecksASiteFile() throws IOException {
    Path site = createCluster().resolve("box/site.yaml");
    assertEquals(0, run("daemon", "--check", "--site", site.toString()), this::allOutput);
    Files.writeString(site, Files.readString(site) + "wachdog: none\n");
    assertEquals(65, run("daemon", "--check", "--site", site.toString()), this::allOutput);
  }

  @Test
  void printsTheNextSteps() throws IOException {
    Path shop = createCluster();
    assertEquals(
        """
        Created the files of cluster `shop`:
          DIR/alice          member
          DIR/bob            member
          DIR/carol          witness
          DIR/box            agent
          DIR/operator       for operators, who can send commands from any machine
          DIR/authority.key  issues certificates: do not copy it to a node

        Next, copy the directory of each node to that node (as root; /etc/drover must not exist there yet):
          scp -rp DIR/alice root@127.0.0.1:/etc/drover
          scp -rp DIR/bob root@127.0.0.1:/etc/drover
          scp -rp DIR/carol root@[::1]:/etc/drover
          scp -rp DIR/box root@box.example:/etc/drover

        Then start the daemon on each member and witness (as root):
          systemctl enable --now drover
        Start worker nodes as docs/worker-nodes.md describes.

        Commands then work on members and witnesses. Other machines need the directory `operator`, whose certificate expires in 30 days.
        """,
        out.toString().replace(shop.toString(), "DIR"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      value = {
        "my shop;alice=a;found `my shop`, expected the name of a cluster",
        "shop;alice;found `alice`, expected NAME=HOST[:PORT][,HOST[:PORT]] for a member",
        "shop;../x=a;found `../x`, expected the name of a node",
        "shop;operator=a;found `operator`, expected another name",
        "shop;operator-b=a;found `operator-b`, expected another name",
        "shop;a123456789b123456789c123456789d123456789e123456789f1234=a;found `a123456789b123456789c123456789d123456789e123456789f1234`, expected at most 54 characters",
        "shop;alice=a:0;found `a:0`, expected HOST or HOST:PORT",
        "shop;alice=a,,b;found ``, expected HOST or HOST:PORT",
        "shop;alice=a,a;found `a:7800` of `alice` a second time",
        "shop;carol=a;found `carol` twice",
      })
  void rejectsInvalidNodesWithoutCreatingFiles(String cluster, String member, String message)
      throws IOException {
    int code =
        run(
            "cluster",
            "init",
            "--cluster",
            cluster,
            "--member",
            member,
            "--witness",
            "carol=c",
            "--output-dir",
            temp.resolve("shop").toString());
    assertEquals(64, code, this::allOutput);
    assertTrue(err.toString().startsWith("error: " + message), allOutput());
    assertEquals(List.of(), fileNames(temp));
  }

  @ParameterizedTest
  @CsvSource({"--days, 0", "--days, 3651", "--replication-port, 0", "--replication-port, 65536"})
  void rejectsNumbersOutOfRange(String option, String value) throws IOException {
    List<String> args = new ArrayList<>(List.of(initArguments(temp.resolve("shop"))));
    args.removeAll(List.of("--days", "30"));
    args.addAll(List.of(option, value));
    assertEquals(64, run(args.toArray(String[]::new)));
    assertTrue(err.toString().startsWith("error: found `" + value + "`, expected"), allOutput());
    assertEquals(List.of(), fileNames(temp));
  }

  @Test
  void installsNoWorkerNodes() throws IOException {
    List<String> args = new ArrayList<>(List.of(initArguments(temp.resolve("shop"))));
    args.add("--install");
    assertEquals(64, run(args.toArray(String[]::new)));
    assertTrue(err.toString().contains("found `--worker` with `--install`"), allOutput());
    assertEquals(List.of(), fileNames(temp));
  }

  @Test
  void everyNodeHasItsOwnKey() throws IOException {
    Path shop = createCluster();
    assertNotEquals(
        Files.readString(shop.resolve("alice/node.key")),
        Files.readString(shop.resolve("bob/node.key")));
  }

  private static List<String> allFiles(Path folder) throws IOException {
    try (Stream<Path> found = Files.walk(folder)) {
      return found.map(each -> folder.relativize(each).toString()).sorted().toList();
    }
  }

  @Test
  void warnsOfMoreThanSevenVoters() {
    for (int voters : List.of(7, 8)) {
      List<String> arguments = new ArrayList<>(List.of(initArguments(temp.resolve("of" + voters))));
      for (int i = 3; i < voters; i++) {
        arguments.add("--member=n%d=192.0.2.%d".formatted(i, i));
      }
      assertEquals(0, run(arguments.toArray(String[]::new)), err::toString);
      assertEquals(voters > 7, err.toString().contains("at most 7 are supported"), err::toString);
    }
  }
}
