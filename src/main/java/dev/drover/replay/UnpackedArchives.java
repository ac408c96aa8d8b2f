package dev.drover.replay;

import dev.drover.format.CompressedInput;
import dev.drover.format.DurableFiles;
import dev.drover.format.InputException;
import dev.drover.format.InputFile;
import dev.drover.format.Prose;
import dev.drover.recording.ActivityFile;
import dev.drover.recording.RecordingFolder;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;

/**
 * Unpacks the clusters in reports that {@code crm_report} and {@code drover cluster report} create.
 * The unpacked files are private, and exist until this object is closed.
 */
public final class UnpackedArchives implements AutoCloseable {
  /** The configuration in a report of Drover. */
  private static final String CLUSTER_FILE = "configuration.yaml";

  private static final int MAX_FILES = 10_000;
  private static final long MAX_BYTES = 512L << 20;

  /** The archive behind each directory. */
  private final Map<Path, Path> archives = new LinkedHashMap<>();

  /**
   * Replaces each tar archive by a directory with the CIBs, cluster files, recordings and events.
   *
   * @throws InputException if an archive is damaged or too large
   */
  public List<Path> unpack(List<Path> paths) throws IOException, InputException {
    List<Path> unpacked = new ArrayList<>();
    for (Path path : paths) {
      unpacked.add(Files.isRegularFile(path) && InputFile.isTarArchive(path) ? unpack(path) : path);
    }
    return unpacked;
  }

  private Path unpack(Path archive) throws IOException, InputException {
    Path folder = Files.createTempDirectory("drover-simulate-");
    archives.put(folder, archive);
    long remaining = MAX_BYTES;
    int files = 0;
    boolean hasCluster = false;
    try (InputStream content = CompressedInput.unpack(InputFile.openStream(archive))) {
      TarArchiveInputStream tar = new TarArchiveInputStream(content, "UTF-8");
      for (TarArchiveEntry entry = tar.getNextEntry(); entry != null; entry = tar.getNextEntry()) {
        Path target = folder.resolve(entry.getName()).normalize();
        if (!entry.isFile() || !target.startsWith(folder)) {
          continue;
        }
        remaining -= entry.getSize();
        if (++files > MAX_FILES || remaining < 0) {
          throw new InputException(
              archive.toString(), new Prose("a larger archive"), "at most 10000 files and 512 MB");
        }
        byte[] bytes = tar.readNBytes((int) entry.getSize());
        boolean hasEvents =
            target.endsWith(ActivityFile.NAME) || target.endsWith(ActivityFile.EVENTS_TEXT);
        boolean isCluster =
            target.endsWith(CLUSTER_FILE)
                || RecordingFolder.isRecording(target)
                || RecordingFolder.isRules(target)
                || InputFile.isCib(new ByteArrayInputStream(bytes));
        if (isCluster || hasEvents) {
          Files.createDirectories(Objects.requireNonNull(target.getParent()));
          Files.write(target, bytes);
          hasCluster |= isCluster;
        }
      }
    } catch (CompressedInput.DamagedArchiveException damaged) {
      throw damaged.describe(archive.toString());
    }
    if (!hasCluster) {
      throw new InputException(
          archive.toString(),
          new Prose("no file to simulate"),
          "an archive with CIBs or cluster files");
    }
    return folder;
  }

  /** Replaces the names of temporary directories in a text by those of the archives. */
  public String withArchiveNames(String text) {
    String replaced = text;
    for (Map.Entry<Path, Path> entry : archives.entrySet()) {
      replaced = replaced.replace(entry.getKey().toString(), entry.getValue().toString());
    }
    return replaced;
  }

  /** Replaces the names of temporary directories in the positions of mistakes. */
  public InputException withArchiveNames(InputException invalid) {
    return invalid.withSources(this::withArchiveNames);
  }

  @Override
  public void close() throws IOException {
    for (Path folder : archives.keySet()) {
      DurableFiles.deleteWithoutSync(folder);
    }
  }
}
