package dev.drover.change;

import dev.drover.format.DurableFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Keeps the last configurations of a cluster as files on the operator's machine. Only their owner
 * can read them, because they may contain passwords.
 */
public final class ConfigurationCheckpoints {
  private static final int MAX_FILES = 10;

  private final Path folder;

  /** A kept configuration. */
  public record Checkpoint(String name, FileTime savedAt, Path file) {
    public ShownConfiguration read() throws IOException {
      return new ShownConfiguration(
          Long.parseLong(name.substring(0, name.indexOf('-'))),
          Files.readString(file, StandardCharsets.UTF_8));
    }
  }

  public ConfigurationCheckpoints(Path folder) {
    this.folder = folder;
  }

  /** Returns the checkpoints of a cluster, in the user's directory for such files. */
  public static ConfigurationCheckpoints of(String cluster, Map<String, String> environment) {
    String state = environment.getOrDefault("XDG_STATE_HOME", "");
    Path base =
        state.startsWith("/")
            ? Path.of(state)
            : Path.of(environment.getOrDefault("HOME", "/root"), ".local", "state");
    return new ConfigurationCheckpoints(
        base.resolve("drover").resolve(cluster.replaceAll("[^A-Za-z0-9_.-]|^\\.", "_")));
  }

  /** Keeps a configuration, unless it is empty, and deletes the oldest one beyond the limit. */
  public void save(ShownConfiguration configuration) throws IOException {
    if (configuration.text().isBlank()) {
      return;
    }
    Files.createDirectories(
        folder, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
    Path file = folder.resolve(configuration.mark());
    try {
      DurableFiles.createPrivate(file, configuration.text());
    } catch (FileAlreadyExistsException known) {
      // A merge may need it, so it must not be the next to go.
      Files.setLastModifiedTime(file, FileTime.from(Instant.now()));
    }
    for (Checkpoint old : list().stream().skip(MAX_FILES).toList()) {
      Files.deleteIfExists(old.file());
    }
  }

  /** Returns all checkpoints, the latest first. */
  public List<Checkpoint> list() throws IOException {
    if (!Files.isDirectory(folder)) {
      return List.of();
    }
    try (Stream<Path> files = Files.list(folder)) {
      return files
          .filter(file -> file.getFileName().toString().matches("\\d{1,18}-[0-9a-f]{8}"))
          .map(ConfigurationCheckpoints::checkpoint)
          .sorted(
              Comparator.comparing(Checkpoint::savedAt).thenComparing(Checkpoint::name).reversed())
          .toList();
    }
  }

  private static Checkpoint checkpoint(Path file) {
    try {
      return new Checkpoint(file.getFileName().toString(), Files.getLastModifiedTime(file), file);
    } catch (IOException deleted) {
      return new Checkpoint(file.getFileName().toString(), FileTime.fromMillis(0), file);
    }
  }

  /**
   * Finds a checkpoint.
   *
   * @param name its name, or only the index with which that begins
   */
  public Optional<Checkpoint> find(String name) throws IOException {
    return list().stream()
        .filter(each -> each.name().equals(name) || each.name().startsWith(name + "-"))
        .findFirst();
  }
}
