package dev.drover.raft.log;

import dev.drover.format.DurableFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.thirdparty.com.google.protobuf.InvalidProtocolBufferException;

/**
 * The file in which Ratis keeps the entry with the latest voters. Ratis ignores a failure to write
 * it, although it is the only record of the voters once that entry is purged.
 */
public final class VotersFile {
  private final RatisLogFiles log;

  public VotersFile(RatisLogFiles log) {
    this.log = log;
  }

  /**
   * Reads the entry; empty if the file is missing or invalid. Its term is 0 unless this member has
   * applied it from its own log.
   */
  Optional<LogEntryProto> read() throws IOException {
    try {
      return Optional.of(LogEntryProto.parseFrom(Files.readAllBytes(log.votersFile())))
          .filter(entry -> entry.getSerializedSize() > 0);
    } catch (NoSuchFileException | InvalidProtocolBufferException e) {
      return Optional.empty();
    }
  }

  /**
   * Reads who has a vote in a closed log, or is gaining or losing it. The file may lag behind the
   * entries. Returns no names if neither has any.
   */
  public Set<String> readLatestNames() throws IOException {
    LogEntryProto latest = read().orElse(LogEntryProto.getDefaultInstance());
    for (var segment : log.listSegments()) {
      for (LogEntryProto entry : new LogSegmentReader(segment.file()).readIntactEntries()) {
        if (entry.hasConfigurationEntry() && entry.getIndex() >= latest.getIndex()) {
          latest = entry;
        }
      }
    }
    RaftConfigurationProto voters = latest.getConfigurationEntry();
    return Stream.concat(voters.getPeersList().stream(), voters.getOldPeersList().stream())
        .map(peer -> peer.getId().toStringUtf8())
        .collect(Collectors.toSet());
  }

  /** Ensures that these voters, or later ones, are on disk. Ratis may have the log open. */
  public void store(LogEntryProto voters) throws IOException {
    if (read().filter(stored -> stored.getIndex() >= voters.getIndex()).isPresent()) {
      DurableFiles.syncFolder(log.currentFolder());
    } else {
      DurableFiles.write(log.votersFile(), voters.toByteArray());
    }
  }
}
