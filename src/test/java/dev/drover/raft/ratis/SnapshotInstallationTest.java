package dev.drover.raft.ratis;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.waiting.Waiting;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotResult;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.util.TimeDuration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Passes late snapshots to a real server of Ratis. */
class SnapshotInstallationTest {
  private static final RaftGroupId GROUP = RaftGroupId.valueOf(new UUID(0, 1));
  private static final RaftPeer SELF = RaftPeer.newBuilder().setId("a").build();
  private static final RaftPeer REMOVED = RaftPeer.newBuilder().setId("b").build();

  @TempDir Path folder;

  @Test
  void snapshotOfAFormerLeaderChangesNoVoters() throws IOException {
    try (RaftServer server = createServer(SELF)) {
      server.start();
      RaftServer.Division member = server.getDivision(GROUP);
      Waiting.await().until(() -> member.getInfo().isLeaderReady());

      var reply = SnapshotInstallation.receive(server, snapshotOfTerm(0));

      assertThat(reply.getResult()).isEqualTo(InstallSnapshotResult.NOT_LEADER);
      assertThat(member.getRaftConf().getCurrentPeers()).containsExactly(SELF);
    }
  }

  @Test
  void logThatReachesBeyondASnapshotKeepsItsEntriesAndItsWriter() throws Exception {
    try (RaftServer server = createServer(SELF, REMOVED)) {
      server.start();
      var log = server.getDivision(GROUP).getRaftLog();
      for (long index = 0; index < 4; index++) {
        log.appendEntry(entry(index)).get(1, TimeUnit.MINUTES);
      }
      var request = snapshotOfTerm(1).toBuilder();
      request.getSnapshotChunkBuilder().setDone(true).getTermIndexBuilder().setIndex(2);

      var reply = SnapshotInstallation.receive(server, request.build());

      assertThat(reply.getResult()).isEqualTo(InstallSnapshotResult.ALREADY_INSTALLED);
      assertThat(log.getLastCommittedIndex()).isEqualTo(2);
      assertThat(log.appendEntry(entry(4)).get(1, TimeUnit.MINUTES)).isEqualTo(4);
    }
  }

  private static LogEntryProto entry(long index) {
    var entry = LogEntryProto.newBuilder().setTerm(1).setIndex(index);
    entry.getMetadataEntryBuilder().setCommitIndex(0);
    return entry.build();
  }

  private RaftServer createServer(RaftPeer... voters) throws IOException {
    RaftProperties properties = new RaftProperties();
    RaftServerConfigKeys.setStorageDir(properties, List.of(folder.toFile()));
    if (voters.length > 1) {
      // The other voter does not exist, so this one must not ask for its vote.
      RaftServerConfigKeys.Rpc.setTimeoutMin(properties, TimeDuration.ONE_MINUTE);
      RaftServerConfigKeys.Rpc.setTimeoutMax(properties, TimeDuration.ONE_MINUTE.multiply(2));
    }
    GrpcConfigKeys.Server.setHost(properties, "127.0.0.1");
    return RaftServer.newBuilder()
        .setServerId(SELF.getId())
        .setGroup(RaftGroup.valueOf(GROUP, voters))
        .setProperties(properties)
        .setStateMachine(new BaseStateMachine())
        .build();
  }

  private static InstallSnapshotRequestProto snapshotOfTerm(long term) {
    var request = InstallSnapshotRequestProto.newBuilder().setLeaderTerm(term);
    request.getServerRequestBuilder().setRequestorId(REMOVED.getId().toByteString());
    request.getServerRequestBuilder().getRaftGroupIdBuilder().setId(GROUP.toByteString());
    request.getSnapshotChunkBuilder().getTermIndexBuilder().setTerm(term);
    request
        .getLastRaftConfigurationLogEntryProtoBuilder()
        .getConfigurationEntryBuilder()
        .addPeers(SELF.getRaftPeerProto())
        .addPeers(REMOVED.getRaftPeerProto());
    return request.build();
  }
}
