package dev.drover.protocol.socket;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.drover.cli.Drover;
import dev.drover.cli.common.SiteOption;
import dev.drover.cli.status.MinimalStatusClient;
import dev.drover.client.CommandClient;
import dev.drover.daemon.TestCluster;
import dev.drover.levels.TestLevel;
import dev.drover.protocol.ClusterMessage.CommandRequest;
import dev.drover.protocol.ClusterMessage.CommandResponse;
import dev.drover.protocol.OperatorRequest.ShowStatus;
import dev.drover.protocol.socket.CommandSocket.EncodedResponse;
import dev.drover.transport.peer.Address;
import dev.drover.transport.peer.OperatorRole;
import dev.drover.transport.peer.PeerIdentity;
import dev.drover.transport.peer.PeerRole;
import dev.drover.transport.peer.SiteConfiguration;
import dev.drover.transport.peer.SiteConfiguration.Member;
import dev.drover.transport.peer.SiteFileWriter;
import dev.drover.transport.tls.TlsCredentials;
import java.io.EOFException;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;

/** Sends commands to a running member through its socket. */
@ResourceLock(TestCluster.SECOND_LOCK)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag(TestLevel.REAL)
class CommandSocketTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  private Path directory;
  private TestCluster cluster;
  private CommandSocket socket;

  @BeforeAll
  void start(@TempDir Path temporary) throws Exception {
    directory = temporary;
    cluster = new TestCluster(directory, "a");
    socket =
        new CommandSocket(
            CommandSocket.in(cluster.site("a", PeerRole.MEMBER).dataFolder()).file(), TIMEOUT);
    // A killed daemon leaves its socket behind.
    Files.createDirectories(socket.file().getParent());
    Files.createFile(socket.file());
    cluster.start("a").awaitLeader();
    cluster.applyConfiguration("{nodes: {a: {attributes: {db_password: secret-word}}}}");
  }

  @AfterAll
  void stop() throws Exception {
    cluster.close();
    assertFalse(Files.exists(socket.file()));
  }

  private CommandResponse send(String sender, String verb) throws IOException {
    EncodedResponse response =
        socket.send(cluster.tls(sender).certificate(), verb, Map.of(), TIMEOUT);
    return response == null ? null : response.decode();
  }

  @Test
  void onlyTheOwnerCanOpenIt() throws IOException {
    assertEquals(
        "rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(socket.file())));
  }

  @Test
  void serverNoticesThatAClientHasLeft(@TempDir Path own) throws Exception {
    CompletableFuture<Void> hasLeft = new CompletableFuture<>();
    CommandSocketServer.Handler silent =
        new CommandSocketServer.Handler() {
          @Override
          public void checkLeader(Consumer<Boolean> respond) {
            respond.accept(true);
          }

          @Override
          public void handleLocalCommand(
              PeerIdentity operator,
              Instant certificateTime,
              CommandRequest command,
              Consumer<CommandResponse> respond,
              CompletableFuture<Void> disconnection) {
            var unused = disconnection.thenAccept(hasLeft::complete);
          }
        };
    CommandSocket other = new CommandSocket(own.resolve("socket"), TIMEOUT);
    var authority = TlsCredentials.read(cluster.tls("a")).trustManager();
    Path certificate = cluster.tls("ann").certificate();

    try (var unused = new CommandSocketServer(other, authority, peer -> null, silent)) {
      assertThrows(
          IOException.class,
          () -> other.send(certificate, "status", Map.of(), Duration.ofMillis(100)));

      // The server would otherwise wait for the response for longer than this.
      hasLeft.get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
    }
  }

  @Test
  void commandOnAMemberNeedsNoNetworkAndIsAttributedToItsOperator() throws Exception {
    Path site =
        Files.writeString(
            directory.resolve("site.yaml"),
            SiteFileWriter.write(cluster.site("a", PeerRole.MEMBER)));
    StringWriter output = new StringWriter();
    PrintWriter out = new PrintWriter(output, true);
    try (ServerSocket silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      Address address = new Address("127.0.0.1", silent.getLocalPort());
      SiteConfiguration operator =
          cluster
              .site("ann", PeerRole.OPERATOR)
              .withOnlyMember(
                  new Member("a", List.of(address), new Address("127.0.0.1", 1), false));
      Files.writeString(
          Files.createDirectory(directory.resolve("operator")).resolve("site.yaml"),
          SiteFileWriter.write(operator));

      assertEquals(
          0,
          Drover.run(out, out, "property", "set", "batch-limit=3", "--site", site.toString()),
          output::toString);
      assertEquals(0, Drover.run(out, out, "status", "--site", site.toString()), output::toString);
    }

    assertTrue(output.toString().contains("by ann"), output::toString);
  }

  @Test
  void rememberedRouteOfStatusEndsWithItsOperator(@TempDir Path own) throws Exception {
    // Only the route of a node's operator is remembered, because that certificate does not expire.
    String operator = "operator-a";
    cluster.addOperator(operator, OperatorRole.READ);
    Path site =
        Files.writeString(
            own.resolve("site.yaml"), SiteFileWriter.write(cluster.site("a", PeerRole.MEMBER)));
    Files.writeString(
        Files.createDirectory(own.resolve("operator")).resolve("site.yaml"),
        SiteFileWriter.write(cluster.site(operator, PeerRole.OPERATOR)));
    Path administrator =
        Files.writeString(
            own.resolve("ann.yaml"), SiteFileWriter.write(cluster.site("ann", PeerRole.OPERATOR)));
    MinimalStatusClient client = new MinimalStatusClient(SiteOption.of(site), own, "status");
    StringWriter output = new StringWriter();
    PrintWriter out = new PrintWriter(output, true);
    for (int call = 0; call < 3; call++) {
      assertEquals(0, client.run(out, out), output::toString);
    }
    assertThat(own.resolve("drover.route")).exists();

    assertEquals(
        0,
        Drover.run(out, out, "cluster", "operator", "remove", operator, "--site=" + administrator));

    assertEquals(1, client.run(out, out));
    assertThat(output.toString()).contains("error: the operator `operator-a` was removed");
  }

  @Test
  void roleAndRemovalOfTheOperatorApply() throws Exception {
    cluster.addOperator("rita", OperatorRole.READ);

    assertThat(send("ann", "config-show").text()).contains("secret-word");
    assertThat(send("rita", "config-show").text()).contains("db_password: \"***\"");
    assertTrue(send("rita", "config-apply").text().startsWith("this command requires the role"));

    Path site =
        Files.writeString(
            directory.resolve("ann.yaml"),
            SiteFileWriter.write(cluster.site("ann", PeerRole.OPERATOR)));
    PrintWriter ignored = new PrintWriter(new StringWriter());
    assertEquals(
        0,
        Drover.run(
            ignored, ignored, "cluster", "operator", "remove", "rita", "--site", site.toString()));
    assertTrue(send("rita", "status").text().startsWith("the operator `rita` was removed"));
  }

  @Test
  void memberWithoutALeaderLeavesCommandsToOthers(@TempDir Path otherDirectory) throws Exception {
    try (TestCluster other = new TestCluster(otherDirectory, "a", "b", "c")) {
      other.start("a");
      Path file = CommandSocket.in(other.site("a", PeerRole.MEMBER).dataFolder()).file();

      assertTrue(Files.exists(file));
      assertNull(
          new CommandSocket(file, TIMEOUT)
              .send(other.tls("ann").certificate(), "status", Map.of(), TIMEOUT));
    }
  }

  @Test
  void certificateOfANodeOrAnotherAuthorityIsNotAdmitted(@TempDir Path otherDirectory)
      throws Exception {
    assertNull(send("a", "status"));
    try (TestCluster other = new TestCluster(otherDirectory, "a")) {
      assertNull(socket.send(other.tls("ann").certificate(), "status", Map.of(), TIMEOUT));
    }
  }

  @Test
  void oversizedMessageEndsOnlyItsConnection() throws IOException {
    try (SocketChannel channel = SocketChannel.open(UnixDomainSocketAddress.of(socket.file()))) {
      channel.write(ByteBuffer.allocate(8).putInt(1).putInt(Integer.MAX_VALUE).flip());
      try (SocketConversation daemon = new SocketConversation(channel)) {
        assertThrows(EOFException.class, () -> daemon.receive(TIMEOUT));
      }
    }
    assertTrue(send("ann", "status").succeeded());
  }

  @Test
  void commandUsesTheNetworkIfTheDaemonIsMissingOrSuspended() throws IOException {
    CommandSocket other = new CommandSocket(directory.resolve("other.sock"), Duration.ofMillis(50));
    CommandClient client = new CommandClient(cluster.site("ann", PeerRole.OPERATOR), other);

    assertTrue(client.send(ShowStatus.full(false)).succeeded());
    try (ServerSocketChannel suspended = ServerSocketChannel.open(StandardProtocolFamily.UNIX)) {
      suspended.bind(UnixDomainSocketAddress.of(other.file()));
      assertTrue(client.send(ShowStatus.full(false)).succeeded());
    }
  }
}
