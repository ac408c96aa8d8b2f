package dev.drover.daemon;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.drover.cli.Drover;
import dev.drover.daemon.core.DaemonLogger;
import dev.drover.daemon.core.NodeDirectory;
import dev.drover.daemon.core.NodeListFile;
import dev.drover.daemon.membership.StartupLogSelection;
import dev.drover.daemon.rules.RulesTrial;
import dev.drover.levels.TestLevel;
import dev.drover.protocol.MessageCodec;
import dev.drover.protocol.OperatorRequest;
import dev.drover.raft.RaftRpcClient;
import dev.drover.recording.RecordingFormat;
import dev.drover.state.ClusterStateSnapshot;
import dev.drover.transport.RawTlsClient;
import dev.drover.transport.peer.Address;
import dev.drover.transport.peer.NodeList;
import dev.drover.transport.peer.PeerRole;
import dev.drover.transport.peer.SiteConfiguration;
import dev.drover.transport.peer.SiteFileWriter;
import dev.drover.transport.pki.CertificateIssuer.Credential;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;

/** Removes {@code a} from a pair of real daemons, and tests what {@code b} does afterwards. */
@ResourceLock(TestCluster.SECOND_LOCK)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag(TestLevel.REAL)
class RemovedNodeTest {
  private Path folder;
  private TestCluster cluster;
  private Credential removed;

  @BeforeAll
  void removeNode(@TempDir Path temporaryFolder) throws Exception {
    folder = temporaryFolder;
    cluster = new TestCluster(folder, "a", "b");
    Files.writeString(
        folder.resolve("ann.yaml"), SiteFileWriter.write(cluster.site("ann", PeerRole.OPERATOR)));
    removed = cluster.issueCertificate("a", PeerRole.MEMBER);
    cluster
        .start("a", "b")
        .applyConfiguration("cluster: ring\nnodes: [a, b]\noptions: {fencing-enabled: false}\n");
    run("node", "standby", "a");
    run("cluster", "backup", folder.resolve("before.tar.gz").toString());
    cluster.shutDown("a");
    cluster.waitUntil(
        "the removal begins",
        () -> cluster.sendCommand("nodes-change", Map.of("leaving", "a")).succeeded());
    cluster.waitUntil(
        "a is removed", () -> cluster.daemon("b").nodes().site().nodeList().wasRemoved("a"));
  }

  @AfterAll
  void stop() throws Exception {
    cluster.close();
    assertThat(cluster.unexpectedErrors()).isEmpty();
  }

  private String run(String... command) {
    StringWriter out = new StringWriter();
    PrintWriter writer = new PrintWriter(out, true);
    String[] arguments =
        Stream.concat(
                Stream.of(command), Stream.of("--site", folder.resolve("ann.yaml").toString()))
            .toArray(String[]::new);
    assertThat(Drover.run(writer, writer, arguments)).as(out::toString).isZero();
    return out.toString();
  }

  @Test
  void messagePortRejectsItsCertificate() throws Exception {
    Address address = cluster.member("b").addresses().get(0);
    try (RawTlsClient client =
        new RawTlsClient(
            new InetSocketAddress(address.host(), address.port()),
            cluster.authority(),
            removed,
            "TLSv1.3")) {
      client.send(RawTlsClient.encodeMessage(0, 1, new byte[0]));
      cluster.waitUntil(
          "the handshake fails",
          () -> cluster.log().contains("belongs to a node that was removed"));
    }
  }

  @Test
  void replicationPortRejectsItsCertificate() throws Exception {
    try (RaftRpcClient client =
        RaftRpcClient.withCertificate(
            StartupLogSelection.raftMember(cluster.member("b")), cluster.tls("a"))) {
      // A certificate that passes the handshake gets another code.
      assertThat(client.requestVote("a").getCode()).isEqualTo(Status.Code.UNAVAILABLE);
    }
    try (RaftRpcClient client =
        RaftRpcClient.withCertificate(
            StartupLogSelection.raftMember(cluster.member("b")), cluster.tls("ann"))) {
      assertThat(client.requestVote("a").getCode()).isEqualTo(Status.Code.PERMISSION_DENIED);
    }
  }

  @Test
  void backupHasTheListAndEarlierOneBringsNoNodeBack() throws Exception {
    Path after = folder.resolve("after.tar.gz");
    run("cluster", "backup", after.toString());
    NodeList saved = cluster.daemon("b").nodes().site().nodeList();
    try (InputStream archive = new GZIPInputStream(Files.newInputStream(after))) {
      assertThat(new String(archive.readAllBytes(), StandardCharsets.UTF_8))
          .containsSubsequence(
              "/nodes.json", new String(MessageCodec.toJson(saved), StandardCharsets.UTF_8));
    }

    run("node", "standby", "b");
    assertThat(run("cluster", "restore", folder.resolve("before.tar.gz").toString()))
        .contains("restored");
    assertThat(run("cluster", "restore", after.toString())).contains("already matches");
    assertThat(cluster.daemon("b").nodes().site().nodeList()).isEqualTo(saved);
  }

  @Test
  void statesForSimulationsAndTrialsHaveTheList() throws Exception {
    byte[] compressed =
        Base64.getDecoder()
            .decode(
                cluster
                    .sendCommand(new OperatorRequest.ShowState().encode().verb(), Map.of())
                    .text());
    ClusterStateSnapshot shown =
        RecordingFormat.decode(
            new ByteArrayInputStream(compressed), "the state", ClusterStateSnapshot.class);

    assertThat(RulesTrial.withRules(shown, Map.of()).nodes().names()).containsExactly("b");
  }

  @Test
  void daemonRejectsTheCertificateOfAnotherNode(@TempDir Path other) throws Exception {
    try (TestCluster swapped = new TestCluster(other, "a", "b")) {
      Files.copy(
          swapped.tls("b").certificate(),
          swapped.tls("a").certificate(),
          StandardCopyOption.REPLACE_EXISTING);
      Files.copy(
          swapped.tls("b").key(), swapped.tls("a").key(), StandardCopyOption.REPLACE_EXISTING);

      assertThatThrownBy(() -> swapped.start("a"))
          .hasMessageContaining(
              "of `drover://ring/member/b`, expected one of `drover://ring/member/a`");
    }
  }

  @Test
  void addedNodeDiscardsTheListOfAnotherCluster() throws Exception {
    SiteConfiguration site = cluster.site("c", PeerRole.WORKER);
    NodeList.Change addition =
        new NodeList.Change(NodeList.Phase.AWAITED, "c", null, false, false, "ann", 0);
    NodeList awaited =
        site.nodeList().with(new NodeList.NewNode("c", null, 2000)).withChange(addition);
    NodeListFile file = NodeListFile.in(Files.createDirectories(site.dataFolder()));
    DaemonLogger logger = new DaemonLogger(new PrintWriter(new StringWriter()));

    file.write(new NodeList(9, List.of(), List.of("c"), Map.of("c", 1000L), null));
    assertThat(NodeDirectory.open(site.withNodes(awaited), logger).site().nodeList())
        .isEqualTo(awaited);

    file.write(awaited.withChange(null));
    assertThat(NodeDirectory.open(site.withNodes(awaited), logger).site().nodeList().change())
        .isNull();

    file.write(awaited.without("c").withChange(null));
    assertThat(NodeDirectory.findRemoval(site.withNodes(awaited))).isPresent();
  }
}
