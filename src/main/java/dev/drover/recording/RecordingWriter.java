package dev.drover.recording;

import dev.drover.format.DurableFiles;
import dev.drover.format.InputException;
import dev.drover.transport.peer.SiteConfiguration;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Adds files to a member's directory of recordings, and deletes others to keep its limits. Not
 * thread-safe.
 */
public final class RecordingWriter {
  /** Recordings leave so much space to the replicated log, or a twentieth of a smaller disk. */
  private static final long RESERVED_BYTES = 256L << 20;

  private static final Pattern NUMBER = Pattern.compile("-(\\d{1,18})\\.recording\\.gz$");
  private static final String TEMPORARY_FILE = ".new";

  /** So many decisions at each end of a series are kept as long as any other decision. */
  private static final int KEPT_AT_ENDS = 5;

  private record SavedFile(Path file, long size) {}

  private final Path folder;
  private final SiteConfiguration.RecordingLimits limits;
  private final TreeMap<Long, SavedFile> recordings = new TreeMap<>();

  /** The rules, each with the number of the last recording that may need it. */
  private final Map<Path, Long> lastUses = new HashMap<>();

  private final Set<String> checkedRules = new HashSet<>();
  private final RecordingFolder reader;
  private long lastNumber;

  /** Finds the files of earlier daemons. */
  public RecordingWriter(Path folder, SiteConfiguration.RecordingLimits limits) throws IOException {
    this.folder = folder;
    this.limits = limits;
    this.reader = new RecordingFolder(folder);
    List<Path> files = RecordingFolder.listFiles(folder);
    for (Path file : files) {
      Matcher number = NUMBER.matcher(file.toString());
      if (number.find()) {
        recordings.put(Long.valueOf(number.group(1)), new SavedFile(file, Files.size(file)));
      }
    }
    lastNumber = recordings.isEmpty() ? 0 : recordings.lastKey();
    files.stream().filter(RecordingFolder::isRules).forEach(file -> lastUses.put(file, lastNumber));
  }

  public long nextNumber() {
    return lastNumber + 1;
  }

  /**
   * Saves a recording, and those of its rules that are not saved yet.
   *
   * @param rules by their version
   * @return the new files, which are not synced yet
   */
  public List<Path> write(Recording recording, Map<String, RecordedRules> rules)
      throws IOException {
    Files.createDirectories(
        folder, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
    long number = recording.summary().number();
    Map<Path, byte[]> contents = new LinkedHashMap<>();
    for (Map.Entry<String, RecordedRules> version : rules.entrySet()) {
      Path file =
          folder.resolve(
              version.getKey() + RecordingFolder.RULES_EXTENSION + RecordingFolder.COMPRESSED);
      if (!hasRules(version.getKey(), file)) {
        contents.put(file, RecordingFormat.compress(version.getValue()));
      }
      lastUses.put(file, number);
    }
    Path file =
        folder.resolve(
            recording.summary().id()
                + RecordingFolder.RECORDING_EXTENSION
                + RecordingFolder.COMPRESSED);
    byte[] content = RecordingFormat.compress(recording);
    contents.put(file, content);
    long size = contents.values().stream().mapToLong(bytes -> bytes.length).sum();
    if (size > limits.maxBytes()) {
      throw new IOException("the recording is larger than `max-megabytes` in the site file");
    }
    makeRoom(size);
    for (Map.Entry<Path, byte[]> each : contents.entrySet()) {
      writePrivate(each.getKey(), each.getValue());
    }
    recordings.put(number, new SavedFile(file, content.length));
    lastNumber = number;
    return List.copyOf(contents.keySet());
  }

  /**
   * Returns whether rules are saved and intact. They are not written again, because a power failure
   * before the sync would make all earlier recordings useless.
   */
  private boolean hasRules(String version, Path file) throws IOException {
    if (checkedRules.contains(version)) {
      return Files.exists(file);
    }
    try {
      var unused = reader.readRules(version);
      checkedRules.add(version);
      return true;
    } catch (InputException missingOrDamaged) {
      return false;
    }
  }

  private void makeRoom(long size) throws IOException {
    long used = recordings.values().stream().mapToLong(SavedFile::size).sum();
    for (Path rules : lastUses.keySet()) {
      used += Files.exists(rules) ? Files.size(rules) : 0;
    }
    FileStore disk = Files.getFileStore(folder);
    // The check comes first, so that a full disk does not cost old recordings as well.
    if (disk.getUsableSpace() - size < Math.min(RESERVED_BYTES, disk.getTotalSpace() / 20)) {
      throw new IOException("the disk is almost full");
    }
    used -= deleteUnusedRules();
    while (!recordings.isEmpty()
        && (recordings.size() >= limits.maxCount() || used + size > limits.maxBytes())) {
      long number = findDispensable();
      SavedFile deleted = Objects.requireNonNull(recordings.get(number));
      Files.deleteIfExists(deleted.file);
      recordings.remove(number);
      used -= deleted.size + deleteUnusedRules();
    }
  }

  /** Returns the number of a recording from the middle of a long series, or else the oldest. */
  private long findDispensable() throws IOException {
    List<RecordingSummary> all = reader.list(Instant.MIN).recordings();
    return Recurrences.findSeries(all, RecordingSummary::content, RecordingSummary::time).stream()
        .filter(series -> series.size() > 2 * KEPT_AT_ENDS)
        .max(Comparator.comparingInt(List::size))
        .map(RecordingWriter::findDensest)
        .filter(recordings::containsKey)
        .orElse(recordings.firstKey());
  }

  /**
   * Thins a series evenly, because a long hole would divide it into two that both keep their ends.
   */
  private static long findDensest(List<RecordingSummary> series) {
    Comparator<Integer> byHole =
        Comparator.comparing(
            i -> Duration.between(series.get(i - 1).time(), series.get(i + 1).time()));
    var middle = IntStream.range(KEPT_AT_ENDS, series.size() - KEPT_AT_ENDS).boxed();
    return series.get(middle.min(byHole).orElseThrow()).number();
  }

  /** Deletes the rules that no recording needs, and returns their size. */
  private long deleteUnusedRules() throws IOException {
    long firstNumber = recordings.isEmpty() ? nextNumber() : recordings.firstKey();
    long size = 0;
    for (Path rules : List.copyOf(lastUses.keySet())) {
      if (lastUses.getOrDefault(rules, firstNumber) < firstNumber) {
        size += Files.exists(rules) ? Files.size(rules) : 0;
        Files.deleteIfExists(rules);
        lastUses.remove(rules);
      }
    }
    return size;
  }

  private void writePrivate(Path file, byte[] content) throws IOException {
    Path temporaryFile = folder.resolve(TEMPORARY_FILE);
    try {
      Files.deleteIfExists(temporaryFile);
      Files.createFile(
          temporaryFile,
          PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
      Files.write(temporaryFile, content);
      Files.move(
          temporaryFile, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
    } finally {
      Files.deleteIfExists(temporaryFile);
    }
  }

  /** Makes files survive a power failure. */
  public void sync(List<Path> files) throws IOException {
    for (Path file : files) {
      try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
        channel.force(true);
      } catch (NoSuchFileException deleted) {
        // A later recording has taken its place.
      }
    }
    DurableFiles.syncFolder(folder);
  }
}
