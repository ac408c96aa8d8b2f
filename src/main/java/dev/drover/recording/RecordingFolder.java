package dev.drover.recording;

import dev.drover.format.InputException;
import dev.drover.format.Prose;
import dev.drover.protocol.ClusterActivity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Reads a directory with recordings and their rules: that of a member, or of an unpacked report.
 * Not thread-safe.
 */
public final class RecordingFolder implements RecordingSource {
  /** The name of the directory in a member's data directory, and in a report. */
  public static final String NAME = "recordings";

  public static final String RECORDING_EXTENSION = ".recording";
  public static final String RULES_EXTENSION = ".rules";
  static final String COMPRESSED = ".gz";

  private static final int MAX_FILES = 100_000;

  /** Identifies the content of a file, so that it is read only once. */
  private record FileVersion(Path file, long size, FileTime modified) {}

  private final Path folder;
  private Map<FileVersion, RecordingSummary> summaries = new HashMap<>();

  public RecordingFolder(Path folder) {
    this.folder = folder;
  }

  /** Returns whether a file has the name of a recording. */
  public static boolean isRecording(Path file) {
    return hasExtension(file, RECORDING_EXTENSION);
  }

  /** Returns whether a file has the name of recorded rules. */
  public static boolean isRules(Path file) {
    return hasExtension(file, RULES_EXTENSION);
  }

  private static boolean hasExtension(Path file, String extension) {
    return file.toString().endsWith(extension) || file.toString().endsWith(extension + COMPRESSED);
  }

  /** Returns the files of a directory, sorted by name; none if it does not exist. */
  static List<Path> listFiles(Path folder) throws IOException {
    try (Stream<Path> files = Files.list(folder)) {
      return files.limit(MAX_FILES).sorted().toList();
    } catch (NoSuchFileException missing) {
      return List.of();
    }
  }

  @Override
  public RecordingList list(Instant since) throws IOException {
    Map<FileVersion, RecordingSummary> found = new HashMap<>();
    List<RecordingList.Gap> gaps = new ArrayList<>();
    for (Path file : listFiles(folder).stream().filter(RecordingFolder::isRecording).toList()) {
      try {
        BasicFileAttributes attributes = Files.readAttributes(file, BasicFileAttributes.class);
        FileVersion version =
            new FileVersion(file, attributes.size(), attributes.lastModifiedTime());
        RecordingSummary known = summaries.get(version);
        found.put(
            version,
            known != null
                ? known
                : RecordingFormat.decodeSummary(Files.newInputStream(file), file.toString()));
      } catch (NoSuchFileException deleted) {
        // The recorder has made room for a later one.
      } catch (InputException invalid) {
        gaps.add(
            new RecordingList.Gap(
                RecordingList.Gap.Kind.UNREADABLE, null, String.valueOf(invalid.getMessage())));
      } catch (IOException unreadable) {
        gaps.add(
            new RecordingList.Gap(
                RecordingList.Gap.Kind.UNREADABLE,
                null,
                "cannot read `%s`: %s".formatted(file, unreadable)));
      }
    }
    summaries = found;
    return new RecordingList(
        found.values().stream().filter(summary -> !summary.time().isBefore(since)).toList(),
        gaps,
        null);
  }

  @Override
  public ClusterActivity readActivity(Set<String> unreachable) throws IOException, InputException {
    return ActivityFile.read(folder);
  }

  @Override
  public Recording read(RecordingSummary summary) throws IOException, InputException {
    // A listed file may have been renamed.
    Optional<Path> listed =
        summaries.entrySet().stream()
            .filter(entry -> entry.getValue().equals(summary))
            .map(entry -> entry.getKey().file)
            .findAny();
    return listed.isPresent() ? readFile(listed.get()) : read(summary.node(), summary.number());
  }

  /** Reads a recording of a member by its number. */
  public Recording read(String node, long number) throws IOException, InputException {
    return readFile(find(node + "-" + number + RECORDING_EXTENSION));
  }

  /** Reads the recording in a file. */
  public static Recording readFile(Path file) throws IOException, InputException {
    return RecordingFormat.decode(Files.newInputStream(file), file.toString(), Recording.class);
  }

  @Override
  public RecordedRules readRules(Recording recording, String version)
      throws IOException, InputException {
    return readRules(version);
  }

  /** Reads a version of rules. */
  public RecordedRules readRules(String version) throws IOException, InputException {
    Path file = find(RecordedRules.checkVersion(version) + RULES_EXTENSION);
    RecordedRules rules =
        RecordingFormat.decode(Files.newInputStream(file), file.toString(), RecordedRules.class);
    if (!rules.version().equals(version)) {
      throw new InputException(
          file.toString(),
          new Prose("changed rules"),
          "the rules that were recorded",
          "use `--rules DIR` to replay with other rules");
    }
    return rules;
  }

  private Path find(String name) throws InputException {
    return Stream.of(name + COMPRESSED, name)
        .map(folder::resolve)
        .filter(Files::exists)
        .findFirst()
        .orElseThrow(() ->
            new InputException(
                folder.toAbsolutePath().toString(),
                "no file `%s`".formatted(name),
                "a recording together with its rules",
                "a member keeps only its latest recordings; when you copy one, also copy the `.rules` files beside it"));
  }
}
