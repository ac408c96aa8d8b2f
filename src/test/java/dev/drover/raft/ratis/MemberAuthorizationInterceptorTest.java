package dev.drover.raft.ratis;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.drover.levels.TestLevel;
import dev.drover.raft.EpochAndTerm;
import dev.drover.raft.RaftRpcClient;
import dev.drover.raft.TestCluster;
import dev.drover.raft.TestNode;
import dev.drover.transport.peer.PeerIdentity;
import dev.drover.transport.peer.PeerRole;
import dev.drover.transport.peer.SiteConfiguration;
import dev.drover.transport.tls.TlsCredentials;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Path;
import java.util.List;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests that invalid requests are rejected with their reason, and do not disturb the member. */
@ResourceLock(TestCluster.LOCK)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag(TestLevel.REAL)
class MemberAuthorizationInterceptorTest {
  private static final int TOO_LONG = 17 << 20;

  @TempDir static Path root;
  private TestCluster cluster;
  private TestNode leader;

  /** A listed member that is not running. */
  private TestNode witness;

  @BeforeAll
  void start() throws Exception {
    cluster = TestCluster.of(root, 1);
    cluster.createCluster();
    leader = cluster.leader();
    witness = cluster.add(true);
  }

  @AfterAll
  void stop() throws Exception {
    cluster.close();
  }

  private enum InvalidRequest {
    NO_CERTIFICATE(Status.Code.UNAVAILABLE, ""),
    OTHER_AUTHORITY(Status.Code.UNAVAILABLE, ""),
    PLAIN_TEXT(Status.Code.UNAVAILABLE, ""),
    AGENT(Status.Code.PERMISSION_DENIED, "not a member of this cluster"),
    OPERATOR(Status.Code.PERMISSION_DENIED, "not a member of this cluster"),
    UNLISTED(Status.Code.PERMISSION_DENIED, "not a member of this cluster"),
    LISTED_AS_SOMETHING_ELSE(Status.Code.PERMISSION_DENIED, "not a member of this cluster"),
    IN_ITS_OWN_NAME(Status.Code.PERMISSION_DENIED, "not a member of this cluster"),
    ADMINISTRATOR(Status.Code.PERMISSION_DENIED, "this service is not available"),
    VOTE_OF_ANOTHER(Status.Code.PERMISSION_DENIED, "`b` sent a request in the name of `x`"),
    VOTE_WITHOUT_NAME(Status.Code.PERMISSION_DENIED, "`b` sent a request in the name of ``"),
    APPEND_OF_ANOTHER(Status.Code.PERMISSION_DENIED, "`b` sent a request in the name of `x`"),
    SNAPSHOT_OF_ANOTHER(Status.Code.PERMISSION_DENIED, "`b` sent a request in the name of `x`"),
    ELECTION_OF_ANOTHER(Status.Code.PERMISSION_DENIED, "`b` sent a request in the name of `x`"),
    ANOTHER_AFTER_ITSELF(Status.Code.PERMISSION_DENIED, "`b` sent a request in the name of `x`"),
    TOO_LONG(Status.Code.RESOURCE_EXHAUSTED, "gRPC message exceeds maximum size 16777216"),
    LONG_METADATA(Status.Code.INTERNAL, "Header size exceeded max allowed size (8192)"),
    GARBAGE(Status.Code.UNKNOWN, ""),
    TRUNCATED(Status.Code.UNKNOWN, "");

    private final Status.Code code;
    private final String message;

    InvalidRequest(Status.Code code, String message) {
      this.code = code;
      this.message = message;
    }
  }

  @ParameterizedTest
  @EnumSource(InvalidRequest.class)
  void rejectsInvalidRequestAndKeepsWorking(InvalidRequest invalidRequest) throws Exception {
    EpochAndTerm before = leader.leadershipListener.epochAndTerm().orElseThrow();
    Status end = Status.OK;
    try (RaftRpcClient client = createClient(invalidRequest)) {
      end = send(invalidRequest, client);
    }
    assertEquals(invalidRequest.code, end.getCode(), end::toString);
    assertTrue(end.toString().contains(invalidRequest.message), end::toString);
    assertEquals(before, leader.leadershipListener.epochAndTerm().orElseThrow());
    leader.appendAndWait("after " + invalidRequest);
  }

  private RaftRpcClient createClient(InvalidRequest invalidRequest) throws Exception {
    return switch (invalidRequest) {
      case NO_CERTIFICATE ->
          RaftRpcClient.withoutCertificate(leader.member, leader.tlsFiles.authority());
      case OTHER_AUTHORITY -> {
        SiteConfiguration.TlsFiles otherFiles =
            new TestCluster(root, 10).issueFiles(new PeerIdentity("shop", PeerRole.WITNESS, "b"));
        yield createClient(
            new SiteConfiguration.TlsFiles(
                leader.tlsFiles.authority(), otherFiles.certificate(), otherFiles.key()));
      }
      case PLAIN_TEXT -> RaftRpcClient.withoutTls(leader.member);
      case AGENT ->
          createClient(cluster.issueFiles(new PeerIdentity("shop", PeerRole.WORKER, "x")));
      case OPERATOR ->
          createClient(cluster.issueFiles(new PeerIdentity("shop", PeerRole.OPERATOR, "x")));
      case UNLISTED ->
          createClient(cluster.issueFiles(new PeerIdentity("shop", PeerRole.MEMBER, "x")));
      case LISTED_AS_SOMETHING_ELSE ->
          createClient(cluster.issueFiles(new PeerIdentity("shop", PeerRole.MEMBER, "b")));
      case IN_ITS_OWN_NAME -> createClient(leader.tlsFiles);
      default -> createWitnessClient();
    };
  }

  private RaftRpcClient createClient(SiteConfiguration.TlsFiles keys) throws Exception {
    return RaftRpcClient.withCertificate(leader.member, keys);
  }

  private RaftRpcClient createWitnessClient() throws Exception {
    return createClient(witness.tlsFiles);
  }

  private Status send(InvalidRequest invalidRequest, RaftRpcClient client) throws Exception {
    return switch (invalidRequest) {
      case ADMINISTRATOR -> client.listGroups();
      case VOTE_WITHOUT_NAME -> client.requestVote("");
      case APPEND_OF_ANOTHER -> client.sendAppends(RaftRpcClient.createAppend("x", 0));
      case SNAPSHOT_OF_ANOTHER -> client.installSnapshot("x");
      case ELECTION_OF_ANOTHER -> client.startElection("x");
      case ANOTHER_AFTER_ITSELF ->
          client.sendAppends(createOldAppend(), RaftRpcClient.createAppend("x", 0));
      case TOO_LONG -> client.sendAppends(RaftRpcClient.createAppend("b", TOO_LONG));
      case LONG_METADATA -> client.requestVoteWithMetadata(10_000);
      case GARBAGE -> client.requestVoteWithBytes(new byte[] {(byte) 0xFF, 1, 2, 3});
      case TRUNCATED -> client.requestVoteWithBytes(RaftRpcClient.truncatedVoteRequest());
      default -> client.requestVote("x");
    };
  }

  private AppendEntriesRequestProto createOldAppend() {
    return RaftRpcClient.oldAppend("b", leader.member.name(), leader.replica().logIdentity().id());
  }

  @Test
  void rejectsReplayedAppendOfEarlierTerm() throws Exception {
    EpochAndTerm before = leader.leadershipListener.epochAndTerm().orElseThrow();
    List<String> lines = leader.stateMachine.entries();
    try (RaftRpcClient client = createWitnessClient()) {
      assertEquals(List.of("NOT_LEADER", "NOT_LEADER"), client.sendTwice(createOldAppend()));
    }
    assertEquals(before, leader.leadershipListener.epochAndTerm().orElseThrow());
    assertEquals(lines, leader.stateMachine.entries());
  }

  @Test
  void closesEndlessHandshake() throws Exception {
    try (Socket endless = new Socket(leader.member.host(), leader.member.port())) {
      endless.setSoTimeout((int) SECONDS.toMillis(60));
      endless.getOutputStream().write(new byte[] {22, 3, 1, 1});
      assertEquals(-1, endless.getInputStream().read());
    } catch (IOException reset) {
      assertEquals("Connection reset", reset.getMessage());
    }
    leader.appendAndWait("still");
  }

  @Test
  void rejectsWorkerNodeCertificateAsOwn() throws Exception {
    SiteConfiguration.TlsFiles agent =
        cluster.issueFiles(new PeerIdentity("shop", PeerRole.WORKER, "x"));
    IllegalArgumentException failure =
        assertThrows(
            IllegalArgumentException.class,
            () -> RatisTls.of(TlsCredentials.read(agent), (peer, time) -> true));
    assertEquals(
        "the certificate of `O=shop, OU=agent, CN=x`: expected one of a member or witness",
        failure.getMessage());
    RatisTls.of(TlsCredentials.read(leader.tlsFiles), (peer, time) -> true);
  }
}
