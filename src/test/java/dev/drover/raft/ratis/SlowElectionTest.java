package dev.drover.raft.ratis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.drover.raft.engine.ElectionPacer;
import dev.drover.raft.engine.RaftNode;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.Map;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.DivisionProperties;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.util.TimeDuration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests the two places at which Ratis is made to follow the {@link ElectionPacer}. */
class SlowElectionTest {
  private static final long TERM = 2;

  private final ElectionPacer pacer = new ElectionPacer(Duration.ofSeconds(1), () -> 0);
  private final RaftNode.Listener listener =
      answering(RaftNode.Listener.class, Map.of("elections", pacer, "mayElect", true));

  /** Returns an object with a fixed result for each name of a method. */
  private static <T> T answering(Class<T> type, Map<String, Object> results) {
    return type.cast(
        Proxy.newProxyInstance(
            type.getClassLoader(),
            new Class<?>[] {type},
            (proxy, method, arguments) -> results.get(method.getName())));
  }

  @BeforeEach
  void beginSlowElection() {
    pacer.expectSyncsOf(Duration.ofSeconds(2));
    pacer.leaderSeen(TERM - 1);
    pacer.termSeen(TERM);
  }

  private CandidateTimeout timeoutOf(boolean isCandidate) {
    DivisionProperties configured =
        answering(
            DivisionProperties.class,
            Map.of(
                "minRpcTimeout",
                TimeDuration.ONE_SECOND,
                "maxRpcTimeout",
                TimeDuration.ONE_SECOND));
    DivisionInfo info =
        answering(DivisionInfo.class, Map.of("getCurrentTerm", TERM, "isCandidate", isCandidate));
    return new CandidateTimeout(
        answering(RaftServer.Division.class, Map.of("properties", configured, "getInfo", info)),
        listener);
  }

  @Test
  void onlyTheWaitForVotesIsLonger() {
    CandidateTimeout candidate = timeoutOf(true);

    assertThat(candidate.minRpcTimeoutMs()).isEqualTo(9_000);
    assertThat(candidate.maxRpcTimeoutMs()).isEqualTo(9_000);
    assertThat(candidate.minRpcTimeoutMs()).as("the next pre-vote").isEqualTo(1_000);
    assertThat(timeoutOf(false).minRpcTimeoutMs()).as("a follower").isEqualTo(1_000);
  }

  @Test
  void preVoteIsRefusedUntilTheElectionHasAResult() throws IOException {
    RequestVoteReplyProto reply = RequestVoteReplyProto.getDefaultInstance();
    RaftServer server =
        ElectionGuard.wrap(
            RaftServer.class, answering(RaftServer.class, Map.of("requestVote", reply)), listener);
    RequestVoteRequestProto vote = RequestVoteRequestProto.getDefaultInstance();
    RequestVoteRequestProto preVote = vote.toBuilder().setPreVote(true).build();

    assertThatThrownBy(() -> server.requestVote(preVote)).hasMessage("an election is in progress");
    assertThat(server.requestVote(vote)).isSameAs(reply);
    pacer.leaderSeen(TERM);
    assertThat(server.requestVote(preVote)).isSameAs(reply);
  }
}
