package dev.drover.daemon;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.drover.client.CommandClient;
import dev.drover.levels.TestLevel;
import dev.drover.protocol.ClusterMessage;
import dev.drover.protocol.MessageCodec;
import dev.drover.transport.Disconnection.DisconnectReason;
import dev.drover.transport.RawTlsClient;
import dev.drover.transport.peer.Address;
import dev.drover.transport.peer.PeerRole;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;

/** Shows that a node's certificate alone does not make a program that node's daemon. */
@ResourceLock(TestCluster.SECOND_LOCK)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag(TestLevel.REAL)
class CertificateMisuseTest {
  private static final ClusterMessage STATUS_COMMAND =
      new ClusterMessage.CommandRequest(1, "x", "status", Map.of());

  private static final String CONFIGURATION =
      TestScripts.TWO_NODE_CONFIGURATION
          .replace("[a, b]", "[x, y]")
          .replace("\"a,b\"", "\"x,y\"")
          .replace("on: a", "on: x");

  private TestCluster cluster;
  private int logStart;

  @BeforeAll
  void start(@TempDir Path folder) throws Exception {
    cluster = new TestCluster(folder, "w", "x", "y").withSlowFailureDetection();
    cluster.start("w", "x", "y").applyConfiguration(CONFIGURATION);
    cluster.waitUntil("all nodes are reachable", () -> cluster.countLogLines(" is reachable") >= 6);
  }

  @BeforeEach
  void skipEarlierLog() {
    logStart = cluster.log().length();
  }

  @AfterAll
  void stop() throws Exception {
    cluster.close();
    assertEquals(List.of(), cluster.unexpectedErrors());
    assertEquals(List.of(), cluster.fencedNodes(), cluster::log);
  }

  private String logSinceStart() {
    return cluster.log().substring(logStart);
  }

  /** Sends frames with a certificate of the given node, and waits for a line in the log. */
  private void sendAndAwaitLog(String as, PeerRole role, String to, String line, byte[]... frames)
      throws Exception {
    Address address = cluster.member(to).addresses().get(0);
    try (RawTlsClient connection =
        new RawTlsClient(
            new InetSocketAddress(address.host(), address.port()),
            cluster.authority(),
            cluster.issueCertificate(as, role),
            "TLSv1.3")) {
      for (byte[] frame : frames) {
        connection.send(frame);
      }
      cluster.waitUntil(line, () -> logSinceStart().contains(line));
    }
    assertEquals(0, cluster.sendCommand("status", Map.of()).exitCode());
  }

  private static byte[] heartbeat() {
    return RawTlsClient.encodeMessage(0, 1, new byte[0]);
  }

  private static byte[] statusCommand(long sequence) {
    return RawTlsClient.encodeMessage(
        MessageCodec.kindOf(STATUS_COMMAND), sequence, MessageCodec.encode(STATUS_COMMAND));
  }

  @Test
  @Order(1)
  void memberRejectsItsOwnNameAndNamesThatItConnectsTo() throws Exception {
    sendAndAwaitLog(
        "x", PeerRole.MEMBER, "x", notAdmitted("member/x"), heartbeat(), statusCommand(2));
    sendAndAwaitLog("x", PeerRole.OPERATOR, "y", notAdmitted("operator/x"), statusCommand(1));
    sendAndAwaitLog(
        "y", PeerRole.MEMBER, "x", notAdmitted("member/y"), heartbeat(), statusCommand(2));
    sendAndAwaitLog(
        "x", PeerRole.WITNESS, "y", notAdmitted("witness/x"), heartbeat(), statusCommand(2));
    assertEquals(
        0,
        logSinceStart().lines().filter(line -> line.endsWith(" is reachable")).count(),
        logSinceStart());
  }

  private static String notAdmitted(String sender) {
    return "NOT_ADMITTED (`drover://ring/%s` may not connect here)".formatted(sender);
  }

  @Test
  @Order(3)
  void commandWithCertificateOfLostNodeDoesNotMakeItReachable() throws Exception {
    cluster.breakFencing();
    cluster.powerOff("x");
    cluster.waitUntil("x is unreachable", () -> logSinceStart().contains("x is unreachable"));
    logStart = cluster.log().length();
    sendAndAwaitLog(
        "x",
        PeerRole.MEMBER,
        "y",
        DisconnectReason.NO_HEARTBEAT + " (`drover://ring/member/x` ",
        statusCommand(1));
    assertEquals(
        0,
        logSinceStart().lines().filter(line -> line.equals("x is reachable")).count(),
        logSinceStart());
  }

  @Test
  @Order(2)
  void witnessNeitherSendsNorAcceptsCommands() throws Exception {
    sendAndAwaitLog(
        "w",
        PeerRole.WITNESS,
        "x",
        "drover://ring/witness/w sent a message that the role `witness` may not send",
        heartbeat(),
        statusCommand(2));
    sendAndAwaitLog("ann", PeerRole.OPERATOR, "w", notAdmitted("operator/ann"), statusCommand(1));
    IOException unasked =
        assertThrows(IOException.class, () -> cluster.sendCommandTo("w", "status", Map.of()));
    assertTrue(unasked.getMessage().startsWith("no member responds"), unasked::getMessage);
  }

  @Test
  void siteFileOfNodeSendsNoCommands() {
    IllegalArgumentException refused =
        assertThrows(
            IllegalArgumentException.class,
            () -> new CommandClient(cluster.site("x", PeerRole.MEMBER)));
    assertEquals("the role `member`: expected `operator`", refused.getMessage());
  }
}
