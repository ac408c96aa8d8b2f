package dev.drover.daemon;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.drover.levels.TestLevel;
import dev.drover.model.AgentId;
import dev.drover.model.plan.PlannedAgentCall;
import dev.drover.model.status.OperationResult;
import dev.drover.model.task.Task;
import dev.drover.protocol.ClusterMessage;
import dev.drover.protocol.FencingAssignment;
import dev.drover.protocol.LeaderToken;
import dev.drover.protocol.MessageCodec;
import dev.drover.protocol.NodeReport;
import dev.drover.protocol.OperationAssignment;
import dev.drover.protocol.OperationReport;
import dev.drover.state.OperationHistoryWriter;
import dev.drover.state.PlannedOperation;
import dev.drover.transport.RawTlsClient;
import dev.drover.transport.peer.Address;
import dev.drover.transport.peer.PeerIdentity;
import dev.drover.transport.peer.PeerRole;
import dev.drover.transport.peer.SiteConfiguration;
import dev.drover.transport.pki.CertificateIssuer;
import dev.drover.transport.pki.CertificateIssuer.Credential;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Sends invalid messages to a running cluster of two members. The cluster must log why it rejects
 * them, and continue.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag(TestLevel.REAL)
class InvalidMessagesTest {
  private static final int ASK = 11;
  private static final LeaderToken LATER_TERM = new LeaderToken(99, 99, 99);

  @TempDir static Path folder;
  private TestCluster cluster;
  private String leader;

  @BeforeAll
  void start() throws Exception {
    cluster = new TestCluster(folder, "a", "b", "agent1").withSlowFailureDetection();
    cluster.start("a", "b").applyConfiguration(TestScripts.TWO_NODE_CONFIGURATION);
    cluster.waitUntil(
        "web is monitored", () -> cluster.log().contains("web on a: monitor succeeded"));
    cluster.waitUntil("a member leads", () -> !cluster.leader().isEmpty());
    leader = cluster.leader();
  }

  @AfterAll
  void close() throws Exception {
    cluster.close();
  }

  /** The attempts, each with a part of the line that the cluster logs. */
  private enum Attempt {
    NO_CERTIFICATE("NO_CERTIFICATE"),
    OTHER_AUTHORITY("UNTRUSTED"),
    UNLISTED_WORKER("NOT_ADMITTED"),
    PLAIN_TEXT("PLAIN_TEXT"),
    WORKER_ANNOUNCES_LEADERSHIP(PeerRole.WORKER, ClusterMessage.LeaderAnnouncement.class),
    WORKER_ASSIGNS_OPERATION(PeerRole.WORKER, ClusterMessage.OperationAssignmentMessage.class),
    WORKER_SENDS_LOG_STATUS(PeerRole.WORKER, ClusterMessage.LogStatus.class),
    WORKER_REQUESTS_FENCING(PeerRole.WORKER, ClusterMessage.FencingAssignmentMessage.class),
    WORKER_REPORTS_FENCING(PeerRole.WORKER, ClusterMessage.FencingResultMessage.class),
    WORKER_SENDS_FENCED_NOTICE(PeerRole.WORKER, ClusterMessage.FencedNotice.class),
    WORKER_GRANTS_LEASE(PeerRole.WORKER, ClusterMessage.LeaseGrant.class),
    UNLISTED_WITNESS("NOT_ADMITTED"),
    OPERATOR_SENDS_RESULT(PeerRole.OPERATOR, ClusterMessage.OperationResultMessage.class),
    OPERATOR_SENDS_REPORT(PeerRole.OPERATOR, ClusterMessage.NodeReportMessage.class),
    REPORT_FOR_OTHER_NODE("agent1 sent a message for `a`: rejected"),
    RESULT_FOR_OTHER_NODE("agent1 sent a message for `a`: rejected"),
    REPORT_WITH_RESULT_OF_OTHER_NODE("agent1 sent a message for `a`: rejected"),
    SHUTDOWN_OF_OTHER_NODE("agent1 sent a message for `a`: rejected"),
    LEASE_REQUEST_FOR_OTHER_NODE("agent1 sent a message for `a`: rejected"),
    TOO_LONG("ann: BAD_LENGTH"),
    TRUNCATED("ann: TRUNCATED"),
    REPLAYED("ann: OUT_OF_SEQUENCE"),
    INCOMPLETE_FRAME("/agent1 at 127.0.0.1:"),
    GARBAGE("ann sent an invalid message: Unrecognized token 'garbage'"),
    NULL_FIELD("ann sent an invalid message: Invalid `null` value"),
    NULL_MESSAGE("ann sent an invalid message: `null`"),
    MISSING_FIELD("ann sent an invalid message: Missing required creator property 'by'"),
    DEEP_NESTING("ann sent an invalid message: Document nesting depth"),
    UNKNOWN_KIND("ann sent an invalid message: kind `99`"),
    FLOOD("ann sends messages faster than they are handled");

    private final String logLine;

    Attempt(String logLine) {
      this.logLine = logLine;
    }

    /** An attempt to send a message that a role may not send. */
    Attempt(PeerRole role, Class<? extends ClusterMessage> type) {
      this(
          "sent a message that the role `%s` may not send: %s"
              .formatted(role.text(), type.getSimpleName()));
    }
  }

  @ParameterizedTest
  @EnumSource(Attempt.class)
  void isRejectedWithoutEffect(Attempt attempt) throws Exception {
    int before = cluster.log().length();
    List<String> callsBefore = changingCalls();
    try (AutoCloseable connection = attempt(attempt)) {
      cluster.waitUntil(
          attempt.logLine, () -> cluster.log().substring(before).contains(attempt.logLine));
    }
    ClusterMessage.CommandResponse status = cluster.sendCommand("status", Map.of());
    assertEquals(0, status.exitCode(), status.text());
    assertEquals(leader, cluster.leader());
    assertTrue(cluster.isRunning("web", "a"));
    assertEquals(callsBefore, changingCalls());
    assertEquals(List.of(), cluster.fencedNodes());
    String newLines = cluster.log().substring(before);
    assertTrue(!newLines.contains("internal error") && !newLines.contains(": lost ("), newLines);
  }

  private List<String> changingCalls() {
    return cluster.agentCalls().stream().filter(call -> !call.startsWith("monitor")).toList();
  }

  private AutoCloseable attempt(Attempt attempt) throws Exception {
    return switch (attempt) {
      case NO_CERTIFICATE -> connect(null).send(new byte[1]);
      case OTHER_AUTHORITY -> connect(foreignCredential()).send(new byte[1]);
      case UNLISTED_WORKER ->
          connect(cluster.issueCertificate("agent2", PeerRole.WORKER)).send(new byte[1]);
      case UNLISTED_WITNESS ->
          connect(cluster.issueCertificate("w", PeerRole.WITNESS)).send(heartbeat(1));
      case PLAIN_TEXT -> sendPlainText(socketAddress(leadingMember().addresses().get(0)));
      case WORKER_ANNOUNCES_LEADERSHIP ->
          sendAsWorker(new ClusterMessage.LeaderAnnouncement(LATER_TERM));
      case WORKER_ASSIGNS_OPERATION ->
          sendAsWorker(new ClusterMessage.OperationAssignmentMessage(stopOperation("a")));
      case WORKER_SENDS_LOG_STATUS ->
          sendAsWorker(
              new ClusterMessage.LogStatus(
                  "agent1", 99, "", true, true, false, MessageCodec.VERSION, true));
      case WORKER_REQUESTS_FENCING ->
          sendAsWorker(
              new ClusterMessage.FencingAssignmentMessage(
                  new FencingAssignment(LATER_TERM, 1, "a", "off", 0, 0, 0, null)));
      case WORKER_REPORTS_FENCING ->
          sendAsWorker(
              new ClusterMessage.FencingResultMessage(
                  new FencingAssignment(LATER_TERM, 1, "a", "off", 0, 0, 0, null),
                  true,
                  "",
                  null,
                  null));
      case WORKER_SENDS_FENCED_NOTICE -> sendAsWorker(new ClusterMessage.FencedNotice(LATER_TERM));
      case WORKER_GRANTS_LEASE ->
          sendAsWorker(new ClusterMessage.LeaseGrant(LATER_TERM, 1, 0, false));
      case LEASE_REQUEST_FOR_OTHER_NODE ->
          sendAsWorker(new ClusterMessage.LeaseRequest("a", "b1", 1, 0, 5000, true));
      case OPERATOR_SENDS_RESULT ->
          sendAsOperator(new ClusterMessage.OperationResultMessage(stopResult("a")));
      case OPERATOR_SENDS_REPORT ->
          sendAsOperator(
              new ClusterMessage.NodeReportMessage(
                  new NodeReport("ann", "1", List.of(), List.of())));
      case REPORT_FOR_OTHER_NODE ->
          sendAsWorker(
              new ClusterMessage.NodeReportMessage(new NodeReport("a", "1", List.of(), List.of())));
      case RESULT_FOR_OTHER_NODE ->
          sendAsWorker(new ClusterMessage.OperationResultMessage(stopResult("a")));
      case REPORT_WITH_RESULT_OF_OTHER_NODE ->
          sendAsWorker(
              new ClusterMessage.NodeReportMessage(
                  new NodeReport("agent1", "1", List.of(), List.of(stopResult("a")))));
      case SHUTDOWN_OF_OTHER_NODE -> sendAsWorker(new ClusterMessage.ShutdownRequest("a"));
      case TOO_LONG -> sendAsOperator().send(new byte[] {127, 0, 0, 0});
      case TRUNCATED -> {
        try (RawTlsClient connection = sendAsOperator()) {
          yield connection.send(heartbeat(1)).send(Arrays.copyOf(heartbeat(2), 9));
        }
      }
      case REPLAYED -> sendAsOperator().send(heartbeat(1)).send(heartbeat(1));
      case INCOMPLETE_FRAME ->
          connect(cluster.issueCertificate("agent1", PeerRole.WORKER))
              .send(heartbeat(1))
              .send(Arrays.copyOf(commandFrame(2, "{}"), 16));
      case GARBAGE -> sendAsOperator().send(commandFrame(1, "garbage"));
      case NULL_FIELD ->
          sendAsOperator()
              .send(commandFrame(1, "{\"number\":1,\"by\":\"ann\",\"verb\":null,\"words\":{}}"));
      case NULL_MESSAGE -> sendAsOperator().send(commandFrame(1, "null"));
      case MISSING_FIELD -> sendAsOperator().send(commandFrame(1, "{\"number\":1}"));
      case DEEP_NESTING ->
          sendAsOperator().send(commandFrame(1, "{\"x\":" + "[".repeat(1_000_000)));
      case UNKNOWN_KIND ->
          sendAsOperator().send(RawTlsClient.encodeMessage(99, 1, new byte[] {'{', '}'}));
      case FLOOD -> sendAsOperator().send(flood());
    };
  }

  private static byte[] flood() throws IOException {
    ByteArrayOutputStream frames = new ByteArrayOutputStream();
    for (int i = 1; i <= 2000; i++) {
      ClusterMessage command = new ClusterMessage.CommandRequest(i, "ann", "status", Map.of());
      frames.write(RawTlsClient.encodeMessage(ASK, i, MessageCodec.encode(command)));
    }
    return frames.toByteArray();
  }

  private SiteConfiguration.Member leadingMember() {
    return cluster.site(leader, PeerRole.MEMBER).member(leader).orElseThrow();
  }

  private static InetSocketAddress socketAddress(Address address) {
    return new InetSocketAddress(address.host(), address.port());
  }

  private RawTlsClient sendAsWorker(ClusterMessage clusterMessage) throws Exception {
    return connect(cluster.issueCertificate("agent1", PeerRole.WORKER))
        .send(heartbeat(1))
        .send(frame(2, clusterMessage));
  }

  private RawTlsClient sendAsOperator(ClusterMessage clusterMessage) throws Exception {
    return sendAsOperator().send(frame(1, clusterMessage));
  }

  private RawTlsClient sendAsOperator() throws Exception {
    return connect(cluster.issueCertificate("ann", PeerRole.OPERATOR));
  }

  private RawTlsClient connect(@Nullable Credential own) throws Exception {
    return new RawTlsClient(
        socketAddress(leadingMember().addresses().get(0)), cluster.authority(), own, "TLSv1.3");
  }

  private static Credential foreignCredential() throws Exception {
    CertificateIssuer issuer = new CertificateIssuer(Clock.systemUTC(), new SecureRandom());
    Credential authority = issuer.createAuthority("ring", Duration.ofDays(1));
    return issuer.issue(
        authority,
        new PeerIdentity("ring", PeerRole.MEMBER, "b"),
        List.of("127.0.0.1"),
        Duration.ofHours(1));
  }

  private static Socket sendPlainText(InetSocketAddress address) throws IOException {
    Socket socket = new Socket(address.getAddress(), address.getPort());
    socket.getOutputStream().write("GET / HTTP/1.0\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
    return socket;
  }

  private static byte[] frame(long sequence, ClusterMessage clusterMessage) {
    return RawTlsClient.encodeMessage(
        MessageCodec.kindOf(clusterMessage), sequence, MessageCodec.encode(clusterMessage));
  }

  private static byte[] heartbeat(long sequence) {
    return RawTlsClient.encodeMessage(0, sequence, new byte[0]);
  }

  private static byte[] commandFrame(long sequence, String json) {
    return RawTlsClient.encodeMessage(ASK, sequence, json.getBytes(StandardCharsets.UTF_8));
  }

  private static OperationAssignment stopOperation(String node) {
    AgentId agent = new AgentId("ocf", "test", "service");
    OperationHistoryWriter.HistoryEntry entry =
        OperationHistoryWriter.HistoryEntry.simple("web", "web", agent, Task.STOP, 0, 0);
    PlannedOperation plannedOperation =
        new PlannedOperation(node, false, entry, false, null, false, Map.of());
    return new OperationAssignment(
        LATER_TERM,
        1,
        plannedOperation,
        new PlannedAgentCall(agent, Map.of(), Map.of(), 0, 1000, "x", null));
  }

  private static OperationReport stopResult(String node) {
    return new OperationReport(1, false, stopOperation(node), OperationResult.exited(0));
  }
}
