package dev.drover.raft.ratis;

import dev.drover.raft.RaftSettings;
import dev.drover.raft.ReplicaDependencies;
import dev.drover.raft.log.LogFolder;
import dev.drover.raft.ratis.RatisServer.ListenAddresses;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.apache.ratis.RaftConfigKeys;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyServerBuilder;
import org.apache.ratis.util.SizeInBytes;
import org.apache.ratis.util.TimeDuration;

/**
 * Sets the properties of Ratis. All that the durability of entries depends on is set here, even if
 * it is the default.
 */
final class RatisProperties {
  private static final SizeInBytes SEGMENT_SIZE = SizeInBytes.valueOf("2MB");

  private static final SizeInBytes SNAPSHOT_CHUNK_SIZE = SizeInBytes.valueOf("4MB");

  /** Fits a part of a snapshot or an entry, with room to spare. */
  private static final SizeInBytes MAX_MESSAGE_SIZE = SizeInBytes.valueOf("16MB");

  /** The bytes of a call that may arrive before they are read. */
  private static final SizeInBytes FLOW_CONTROL_WINDOW = SizeInBytes.valueOf("1MB");

  /** Far more than the calls between two members. */
  private static final int MAX_CONCURRENT_CALLS = 64;

  private static final int MAX_METADATA_BYTES = 8 * 1024;

  /** Far more than a handshake between two members takes. */
  private static final Duration HANDSHAKE_TIMEOUT = Duration.ofSeconds(10);

  /** The time without traffic before a connection is checked, and the time for the response. */
  private static final Duration KEEP_ALIVE_TIME = Duration.ofSeconds(30);

  private static final SizeInBytes PREALLOCATED_SIZE = SizeInBytes.valueOf("1MB");

  /** Far more than Ratis adds to an entry in a message, and again to that on the disk. */
  private static final int ENTRY_OVERHEAD_BYTES = 16 * 1024;

  /** The total size of pending appends. */
  private static final SizeInBytes MAX_PENDING_SIZE = SizeInBytes.valueOf("64MB");

  /** The one before the newest may still be on its way to another member. */
  private static final int KEPT_SNAPSHOTS = 2;

  /**
   * Keeps a member from closing its log after its machine was suspended. It only steps down and
   * continues.
   */
  private static final Duration NEVER = Duration.ofDays(3650);

  /**
   * Retries at a constant interval, so that a member is found soon after it returns. The number of
   * retries is unlimited, because Ratis would retry without any pause after the last one.
   */
  private static final String RETRY_POLICY = "1ms,10, 500ms," + Integer.MAX_VALUE;

  /** A single member need not wait for others. */
  private static final Duration SINGLE_MEMBER_ELECTION_MIN = Duration.ofMillis(1);

  private static final Duration SINGLE_MEMBER_ELECTION_MAX = Duration.ofMillis(5);

  /** Longer than a candidate waits. It cancels its requests when its election ends. */
  private static final Duration VOTE_TIMEOUT = Duration.ofMinutes(1);

  private RatisProperties() {}

  static RaftProperties of(
      ReplicaDependencies replicaDependencies,
      LogFolder logFolder,
      ListenAddresses listenAddresses) {
    RaftProperties properties = new RaftProperties();
    RaftSettings settings = replicaDependencies.settings();
    RaftConfigKeys.Rpc.setType(properties, new ResendingLogAppender.ResendingRpcType());
    RaftServerConfigKeys.setStorageDir(properties, List.of(logFolder.groupsFolder().toFile()));
    RaftServerConfigKeys.setRemovedGroupsDir(
        properties, logFolder.folder().resolve("removed").toFile());
    RaftServerConfigKeys.setCloseThreshold(properties, toTimeDuration(NEVER));
    RaftServerConfigKeys.Rpc.setTimeoutMin(
        properties, toTimeDuration(settings.minElectionTimeout()));
    RaftServerConfigKeys.Rpc.setTimeoutMax(
        properties, toTimeDuration(settings.maxElectionTimeout()));
    RaftServerConfigKeys.LeaderElection.setLeaderStepDownWaitTime(
        properties, toTimeDuration(settings.electionPauseAfterStepDown()));
    RaftServerConfigKeys.LeaderElection.setPreVote(properties, true);
    RaftServerConfigKeys.Write.setElementLimit(properties, settings.maxPendingAppends());
    RaftServerConfigKeys.Write.setByteLimit(properties, MAX_PENDING_SIZE);
    setLogProperties(properties);
    setBufferSizes(properties, settings);
    setSnapshotProperties(properties, settings);
    // no append is repeated with the same call id
    RaftServerConfigKeys.RetryCache.setExpiryTime(
        properties, toTimeDuration(settings.maxElectionTimeout()));
    GrpcConfigKeys.Server.setHost(properties, listenAddresses.available().get(0).getHostString());
    GrpcConfigKeys.Server.setPort(properties, replicaDependencies.self().port());
    GrpcConfigKeys.setMessageSizeMax(properties, MAX_MESSAGE_SIZE);
    GrpcConfigKeys.setFlowControlWindow(properties, FLOW_CONTROL_WINDOW);
    return properties;
  }

  private static void setLogProperties(RaftProperties properties) {
    RaftServerConfigKeys.Log.setUseMemory(properties, false);
    RaftServerConfigKeys.Log.setUnsafeFlushEnabled(properties, false);
    RaftServerConfigKeys.Log.setAsyncFlushEnabled(properties, false);
    // a commit index on disk could be wrong after a power failure
    RaftServerConfigKeys.Log.setLogMetadataEnabled(properties, false);
    RaftServerConfigKeys.Log.setCorruptionPolicy(
        properties, RaftServerConfigKeys.Log.CorruptionPolicy.EXCEPTION);
    RaftServerConfigKeys.Log.setSegmentSizeMax(properties, SEGMENT_SIZE);
    RaftServerConfigKeys.Log.setPreallocatedSize(properties, PREALLOCATED_SIZE);
  }

  /** Ratis keeps buffers of these sizes all the time, so they just fit the largest entry. */
  private static void setBufferSizes(RaftProperties properties, RaftSettings settings) {
    int appendBytes = settings.maxEntryBytes() + ENTRY_OVERHEAD_BYTES;
    RaftServerConfigKeys.Log.Appender.setBufferByteLimit(
        properties, SizeInBytes.valueOf(appendBytes));
    RaftServerConfigKeys.Log.setWriteBufferSize(
        properties, SizeInBytes.valueOf(appendBytes + ENTRY_OVERHEAD_BYTES));
  }

  private static void setSnapshotProperties(RaftProperties properties, RaftSettings settings) {
    RaftServerConfigKeys.Snapshot.setAutoTriggerEnabled(properties, true);
    RaftServerConfigKeys.Snapshot.setAutoTriggerThreshold(
        properties, settings.entriesPerSnapshot());
    RaftServerConfigKeys.Snapshot.setRetentionFileNum(properties, KEPT_SNAPSHOTS);
    // closing must not wait for a snapshot, least of all before a survivor continues alone
    RaftServerConfigKeys.Snapshot.setTriggerWhenStopEnabled(properties, false);
    RaftServerConfigKeys.Snapshot.setTriggerWhenRemoveEnabled(properties, false);
    RaftServerConfigKeys.Log.setPurgeUptoSnapshotIndex(properties, true);
    RaftServerConfigKeys.Log.setPurgeGap(properties, 1);
    RaftServerConfigKeys.Log.Appender.setInstallSnapshotEnabled(properties, true);
    RaftServerConfigKeys.Log.Appender.setRetryPolicy(properties, RETRY_POLICY);
    RaftServerConfigKeys.Log.Appender.setSnapshotChunkSizeMax(properties, SNAPSHOT_CHUNK_SIZE);
  }

  /**
   * Limits what a connection may use, where Ratis has no property for it. The age of a connection
   * is not limited, because a leader's appends are one long call.
   */
  static NettyServerBuilder limitConnections(NettyServerBuilder server) {
    server.handshakeTimeout(HANDSHAKE_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
    return server
        .maxConcurrentCallsPerConnection(MAX_CONCURRENT_CALLS)
        .maxInboundMetadataSize(MAX_METADATA_BYTES)
        .keepAliveTime(KEEP_ALIVE_TIME.toMillis(), TimeUnit.MILLISECONDS)
        .keepAliveTimeout(KEEP_ALIVE_TIME.toMillis(), TimeUnit.MILLISECONDS);
  }

  /**
   * Creates a transport whose vote requests can wait for a slow disk. Appends read the same
   * property later, and keep its short value, after which a lost response is noticed.
   */
  static <T> T withVoteTimeout(RaftProperties properties, Supplier<T> createTransport) {
    TimeDuration usual = RaftServerConfigKeys.Rpc.requestTimeout(properties);
    RaftServerConfigKeys.Rpc.setRequestTimeout(properties, toTimeDuration(VOTE_TIMEOUT));
    try {
      return createTransport.get();
    } finally {
      RaftServerConfigKeys.Rpc.setRequestTimeout(properties, usual);
    }
  }

  /** Makes the next group that is opened start its election at once. */
  static void electImmediately(RaftProperties properties) {
    RaftServerConfigKeys.Rpc.setFirstElectionTimeoutMin(
        properties, toTimeDuration(SINGLE_MEMBER_ELECTION_MIN));
    RaftServerConfigKeys.Rpc.setFirstElectionTimeoutMax(
        properties, toTimeDuration(SINGLE_MEMBER_ELECTION_MAX));
  }

  private static TimeDuration toTimeDuration(Duration duration) {
    return TimeDuration.valueOf(duration.toMillis(), TimeUnit.MILLISECONDS);
  }
}
