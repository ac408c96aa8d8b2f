package dev.drover.raft.log;

import dev.drover.format.DurableFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.ratis.io.MD5Hash;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.statemachine.impl.SimpleStateMachineStorage;
import org.apache.ratis.util.MD5FileUtil;

/** The files of one Raft group. Unless a method says otherwise, Ratis must have closed them. */
public final class RatisLogFiles {
  private static final String SNAPSHOT_FOLDER_NAME = "sm";
  private static final String FORMER_SNAPSHOT_FOLDER_PREFIX = SNAPSHOT_FOLDER_NAME + ".tmp";

  private final Path groupFolder;

  public RatisLogFiles(Path groupFolder) {
    this.groupFolder = groupFolder;
  }

  public Path groupFolder() {
    return groupFolder;
  }

  /** Returns the directory in which Ratis keeps log, vote and members. */
  public Path currentFolder() {
    return groupFolder.resolve("current");
  }

  /** Returns the file in which Ratis keeps the voters, because a snapshot does not contain them. */
  public Path votersFile() {
    return currentFolder().resolve("raft-meta.conf");
  }

  Path closedSegment(long firstIndex, long lastIndex) {
    return currentFolder().resolve("log_" + firstIndex + "-" + lastIndex);
  }

  Path snapshotFolder() {
    return groupFolder.resolve(SNAPSHOT_FOLDER_NAME);
  }

  /**
   * Checks the checksums of all entries, and ends the last segment where a crash has interrupted a
   * write or a truncation.
   *
   * @return what was shortened, for the operator
   * @throws DamagedLogException if a crash does not explain a segment
   */
  public Optional<String> recoverLastSegment() throws IOException {
    List<LogSegmentFile> segments = listSegments();
    for (LogSegmentFile segment : segments) {
      boolean isLast = segment.equals(segments.get(segments.size() - 1));
      LogSegmentReader.Result result = read(segment, Long.MAX_VALUE);
      long lastIndex = segment.firstIndex() + result.entryCount() - 1;
      long expectedIndex = segment.lastIndex().orElse(lastIndex);
      if (lastIndex < expectedIndex) {
        if (!isLast || !isInterruptedTruncation(segment, result)) {
          throw new DamagedLogException(
              segment.file(),
              result.endPosition(),
              "the last entry is `%d`, expected %d".formatted(lastIndex, expectedIndex));
        }
        requireCommittedEntries(lastIndex);
        DurableFiles.replace(segment.file(), closedSegment(segment.firstIndex(), lastIndex));
        return Optional.of(
            "%s: completed an interrupted truncation after entry %d"
                .formatted(segment.file(), lastIndex));
      }
      if (result.hasTornEntry()) {
        if (!isLast || segment.lastIndex().isPresent()) {
          throw new DamagedLogException(
              segment.file(), result.endPosition(), "expected the end of the segment");
        }
        if (!mayDiscardIntactEntries()
            && new LogSegmentReader(segment.file()).hasEntryAfter(result.endPosition())) {
          throw new DamagedLogException(
              segment.file(), result.endPosition(), "an entry is missing before later ones");
        }
        requireCommittedEntries(lastIndex);
        DurableFiles.truncate(segment.file(), result.endPosition());
        return Optional.of(
            "%s: removed an incomplete write after entry %d".formatted(segment.file(), lastIndex));
      }
    }
    return Optional.empty();
  }

  /**
   * Checks whether intact entries behind a hole may count as part of a torn write. The commit mark
   * lags, so they may have been acknowledged. With more than two voters, this member could then
   * elect another one that lacks them too.
   */
  private boolean mayDiscardIntactEntries() throws IOException {
    LogEntryProto latest = new VotersFile(this).read().orElse(LogEntryProto.getDefaultInstance());
    for (LogSegmentFile segment : listSegments()) {
      for (LogEntryProto entry : new LogSegmentReader(segment.file()).readIntactEntries()) {
        if (entry.hasConfigurationEntry() && entry.getIndex() > latest.getIndex()) {
          latest = entry;
        }
      }
    }
    var voters = latest.getConfigurationEntry();
    return new CommitMark(this).read().isPresent()
        && Math.max(voters.getPeersCount(), voters.getOldPeersCount()) <= 2;
  }

  /**
   * Checks that the log lacks no entry that is known as committed, if its segments end at an index.
   *
   * @throws DamagedLogException if it lacks one
   */
  void requireCommittedEntries(long lastSegmentIndex) throws IOException {
    long last = Math.max(lastSegmentIndex, lastSnapshotIndex());
    long appliedVoters =
        new VotersFile(this)
            .read()
            .filter(voters -> voters.getTerm() > 0)
            .map(LogEntryProto::getIndex)
            .orElse(-1L);
    long committed = Math.max(appliedVoters, new CommitMark(this).read().orElse(-1));
    if (last < committed) {
      throw new DamagedLogException(
          currentFolder(),
          "the log ends at entry `%d`, but entry %d was committed".formatted(last, committed));
    }
  }

  /**
   * For a leader of a later term, Ratis cuts a file exactly behind an entry, and then renames it.
   */
  private boolean isInterruptedTruncation(LogSegmentFile segment, LogSegmentReader.Result result)
      throws IOException {
    return result.entryCount() > 0
        && Files.size(segment.file()) == result.endPosition()
        && lastEntryTerm() < new VoteFile(this).readTerm().orElse(0L);
  }

  /**
   * Moves the former snapshots back if the process ended while Ratis replaced their directory.
   * Without them, the log lacks its beginning, and no entry is ever applied.
   */
  public void restoreSnapshotFolder() throws IOException {
    Path folder = findSnapshotFolder();
    if (!folder.equals(snapshotFolder())) {
      DurableFiles.delete(snapshotFolder());
      DurableFiles.replace(folder, snapshotFolder());
    }
  }

  /** Returns the directory that has the snapshots, even if Ratis has moved it aside. */
  private Path findSnapshotFolder() throws IOException {
    if (lastSnapshot().isPresent()) {
      return snapshotFolder();
    }
    List<Path> formerFiles = new ArrayList<>();
    for (Path folder : listFiles(groupFolder)) {
      if (String.valueOf(folder.getFileName()).startsWith(FORMER_SNAPSHOT_FOLDER_PREFIX)) {
        formerFiles.addAll(listFiles(folder));
      }
    }
    return lastSnapshotOf(formerFiles).map(Path::getParent).orElseGet(this::snapshotFolder);
  }

  /**
   * Deletes the empty files that Ratis leaves on a full disk in place of a checksum or the voters.
   * It cannot read them.
   */
  public void deleteEmptyFiles() throws IOException {
    if (Files.exists(votersFile()) && Files.size(votersFile()) == 0) {
      DurableFiles.delete(votersFile());
    }
    for (Path file : listFiles(snapshotFolder())) {
      if (file.toString().endsWith(MD5FileUtil.MD5_SUFFIX) && Files.size(file) == 0) {
        DurableFiles.delete(file);
      }
    }
  }

  /**
   * Deletes all segments if they end before a snapshot. Ratis would keep the open segment, and
   * could never append to it.
   */
  void deleteSupersededSegments(long snapshotIndex) throws IOException {
    if (lastSegmentIndex() < snapshotIndex) {
      for (LogSegmentFile segment : listSegments()) {
        DurableFiles.delete(segment.file());
      }
    }
  }

  /** Returns the index of the last entry in the log or a snapshot, or -1 if there is none. */
  public long lastIndex() throws IOException {
    return Math.max(lastSnapshotIndex(), lastSegmentIndex());
  }

  /** Returns the highest term of an intact entry, or 0. */
  long lastEntryTerm() throws IOException {
    long term = 0;
    for (LogSegmentFile segment : listSegments()) {
      for (LogEntryProto entry : new LogSegmentReader(segment.file()).readIntactEntries()) {
        term = Math.max(term, entry.getTerm());
      }
    }
    return term;
  }

  private long lastSegmentIndex() throws IOException {
    long last = -1;
    for (LogSegmentFile segment : listSegments()) {
      last =
          Math.max(
              last,
              segment.lastIndex().isPresent()
                  ? segment.lastIndex().getAsLong()
                  : segment.firstIndex() + read(segment, Long.MAX_VALUE).entryCount() - 1);
    }
    return last;
  }

  /** Checks whether this log has ever had an entry. Ratis may have it open. */
  public boolean hasEntry() throws IOException {
    if (Math.max(lastSnapshotIndex(), new CommitMark(this).read().orElse(-1))
        > InitialSnapshot.INDEX) {
      return true;
    }
    for (LogSegmentFile segment : listSegments()) {
      if (segment.lastIndex().isPresent() || LogSegmentReader.hasEntry(segment.file())) {
        return true;
      }
    }
    return false;
  }

  /**
   * Copies the group to another directory. Files that never change again become hard links, as does
   * the commit mark, which is true of both. The others may still grow, so they are copied.
   */
  public void copyTo(RatisLogFiles other) throws IOException {
    for (String folderName : List.of("current", SNAPSHOT_FOLDER_NAME)) {
      Path targetFolder = Files.createDirectories(other.groupFolder().resolve(folderName));
      boolean hasSnapshots = folderName.equals(SNAPSHOT_FOLDER_NAME);
      Path sourceFolder = hasSnapshots ? findSnapshotFolder() : currentFolder();
      for (Path file : listFiles(sourceFolder)) {
        Path copy = targetFolder.resolve(String.valueOf(file.getFileName()));
        if (hasSnapshots
            || file.endsWith(VoteFile.KEPT_NAME)
            || file.endsWith(CommitMark.NAME)
            || LogSegmentFile.parse(file)
                .filter(segment -> segment.lastIndex().isPresent())
                .isPresent()) {
          Files.createLink(copy, file);
        } else {
          DurableFiles.copy(file, copy);
        }
      }
      DurableFiles.syncFolder(targetFolder);
    }
    DurableFiles.syncFolder(other.groupFolder());
  }

  private static LogSegmentReader.Result read(LogSegmentFile segment, long maxEntries)
      throws IOException {
    return new LogSegmentReader(segment.file()).read(maxEntries);
  }

  List<LogSegmentFile> listSegments() throws IOException {
    return listFiles(currentFolder()).stream()
        .map(LogSegmentFile::parse)
        .flatMap(Optional::stream)
        .sorted(Comparator.comparingLong(LogSegmentFile::firstIndex))
        .toList();
  }

  long lastSnapshotIndex() throws IOException {
    return lastSnapshotOf(listFiles(findSnapshotFolder()))
        .map(RatisLogFiles::snapshotIndex)
        .orElse(-1L);
  }

  /** Returns the snapshot that Ratis loads when it opens the group. */
  public Optional<Path> lastSnapshot() throws IOException {
    return lastSnapshotOf(listFiles(snapshotFolder()));
  }

  /** Lists the snapshots, the latest first. */
  List<Path> listSnapshots() throws IOException {
    return listFiles(findSnapshotFolder()).stream()
        .filter(file -> snapshotIndex(file) >= 0)
        .sorted(Comparator.comparingLong(RatisLogFiles::snapshotIndex).reversed())
        .toList();
  }

  static Path checksumFile(Path snapshot) {
    return MD5FileUtil.getDigestFileForFile(snapshot.toFile()).toPath();
  }

  static boolean hasWellFormedChecksum(Path snapshot) throws IOException {
    String line = "[0-9a-f]{32} [ *](.*/)?" + Pattern.quote(String.valueOf(snapshot.getFileName()));
    return Files.exists(checksumFile(snapshot))
        && Files.readString(checksumFile(snapshot), StandardCharsets.ISO_8859_1)
            .trim()
            .matches(line);
  }

  private static Optional<Path> lastSnapshotOf(List<Path> files) {
    return files.stream()
        .filter(file -> snapshotIndex(file) >= 0)
        .max(Comparator.comparingLong(RatisLogFiles::snapshotIndex));
  }

  private static long snapshotIndex(Path file) {
    Matcher name =
        SimpleStateMachineStorage.SNAPSHOT_REGEX.matcher(String.valueOf(file.getFileName()));
    return name.matches() ? Long.parseLong(name.group(2)) : -1;
  }

  /**
   * Compares a snapshot with its checksum.
   *
   * @return false if it has no checksum, because the process ended before it wrote one
   * @throws DamagedLogException if the two differ
   */
  public static boolean verifySnapshot(Path file) throws IOException {
    Path checksumFile = checksumFile(file);
    if (!Files.exists(checksumFile)) {
      return false;
    }
    String actual = MD5FileUtil.computeMd5ForFile(file.toFile()).toString();
    if (!Files.readString(checksumFile, StandardCharsets.ISO_8859_1).startsWith(actual + " ")) {
      throw new DamagedLogException(file, "the snapshot does not match its checksum");
    }
    return true;
  }

  /** Stores the checksum of a snapshot on disk, and returns it. */
  public static MD5Hash writeChecksum(Path snapshot) throws IOException {
    MD5Hash checksum = MD5FileUtil.computeMd5ForFile(snapshot.toFile());
    // The format is that of md5sum. On a full disk, the method of Ratis leaves an empty file.
    String line = checksum + " *" + snapshot.getFileName() + "\n";
    DurableFiles.write(checksumFile(snapshot), line.getBytes(StandardCharsets.UTF_8));
    return checksum;
  }

  static List<Path> listFiles(Path folder) throws IOException {
    try (Stream<Path> files = Files.list(folder)) {
      return files.toList();
    } catch (NoSuchFileException | NotDirectoryException e) {
      return List.of();
    }
  }

  /**
   * One file of a Ratis log. Its name is {@code log_FIRST-LAST}, or {@code log_inprogress_FIRST}
   * while entries are still added.
   *
   * @param firstIndex index of its first entry
   * @param lastIndex index of its last entry, or empty while entries are still added
   */
  record LogSegmentFile(Path file, long firstIndex, OptionalLong lastIndex) {
    private static final Pattern CLOSED_NAME = Pattern.compile("log_(\\d+)-(\\d+)");
    private static final Pattern OPEN_NAME = Pattern.compile("log_inprogress_(\\d+)");

    /** Parses the name of a file. Returns empty if the file is not a segment. */
    static Optional<LogSegmentFile> parse(Path file) {
      String name = String.valueOf(file.getFileName());
      Matcher closed = CLOSED_NAME.matcher(name);
      if (closed.matches()) {
        return Optional.of(
            new LogSegmentFile(
                file,
                Long.parseLong(closed.group(1)),
                OptionalLong.of(Long.parseLong(closed.group(2)))));
      }
      Matcher open = OPEN_NAME.matcher(name);
      return open.matches()
          ? Optional.of(
              new LogSegmentFile(file, Long.parseLong(open.group(1)), OptionalLong.empty()))
          : Optional.empty();
    }
  }
}
