package dev.drover.rules;

import dev.drover.rules.compiler.CompiledRules;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Caches compiled rules on disk, so that an edited rule is compiled once. An entry holds the result
 * of one compilation, and the entries that were not used for the longest time are deleted.
 *
 * <p>Cached classes run as code. The cache therefore ignores a directory or file that another user
 * owns or can write. If it cannot write, the rules are compiled again next time.
 */
final class RuleCache {
  static final int MAX_ENTRIES = 128;
  private static final long MAX_BYTES = 64 << 20;

  /** After this time, a temporary file is the remainder of a process that was killed. */
  private static final Duration MAX_WRITE_TIME = Duration.ofHours(1);

  private static final Set<PosixFilePermission> WRITABLE_BY_OTHERS =
      Set.of(PosixFilePermission.GROUP_WRITE, PosixFilePermission.OTHERS_WRITE);
  private static final String FILE_SUFFIX = ".rules";
  private static final String TEMPORARY_SUFFIX = ".part";

  private final Path folder;
  private final String owner;

  /**
   * Creates a cache.
   *
   * @param folder the directory of the cache, which need not exist yet
   * @param owner the user who must own the directory and its files
   */
  RuleCache(Path folder, String owner) {
    this.folder = folder;
    this.owner = owner;
  }

  /** Returns the cache of the current user; null if the user has no home directory. */
  static @Nullable RuleCache forCurrentUser() {
    String cache = System.getenv("XDG_CACHE_HOME");
    String home = System.getProperty("user.home", "");
    String user = System.getProperty("user.name", "");
    if (cache != null && Path.of(cache).isAbsolute()) {
      return new RuleCache(Path.of(cache, "drover", "rules"), user);
    }
    return home.startsWith("/") ? new RuleCache(Path.of(home, ".cache/drover/rules"), user) : null;
  }

  /** Finds entries that contain parts with these keys, as far as there are any. */
  List<CompiledRules> findAll(Set<String> keys) {
    Set<String> missing = new HashSet<>(keys);
    List<CompiledRules> found = new ArrayList<>();
    for (Path file : listNewestFirst(FILE_SUFFIX)) {
      if (!missing.isEmpty() && containsAny(file, missing)) {
        String name = file.getFileName().toString();
        CompiledRules entry = find(name.substring(0, name.length() - FILE_SUFFIX.length()));
        if (entry != null) {
          found.add(entry);
          missing.removeAll(entry.ruleNames().keySet());
        }
      }
    }
    return found;
  }

  private static boolean containsAny(Path file, Set<String> keys) {
    try (InputStream bytes = new BufferedInputStream(Files.newInputStream(file))) {
      return CompiledRules.readKeys(bytes).stream().anyMatch(keys::contains);
    } catch (IOException deletedOrDamaged) {
      return false;
    }
  }

  /** Finds the rules with a hash; null if they are missing, damaged or not safe to run. */
  @Nullable CompiledRules find(String hash) {
    Path file = folder.resolve(hash + FILE_SUFFIX);
    try {
      if (!Files.exists(file) || !isOwnedAndPrivate(folder) || !isOwnedAndPrivate(file)) {
        return null;
      }
      CompiledRules found = CompiledRules.fromBytes(Files.readAllBytes(file));
      Files.setLastModifiedTime(file, FileTime.from(Instant.now()));
      return found;
    } catch (IOException unreadable) {
      return null;
    }
  }

  /**
   * Stores rules. The file gets its name only when it is complete, so that no reader sees a part.
   */
  void store(String hash, CompiledRules rules) {
    try {
      createFolder();
      if (!isOwnedAndPrivate(folder)) {
        return;
      }
      Path temporaryFile = Files.createTempFile(folder, hash, TEMPORARY_SUFFIX);
      try {
        Files.write(temporaryFile, rules.toBytes());
        Files.move(
            temporaryFile, folder.resolve(hash + FILE_SUFFIX), StandardCopyOption.ATOMIC_MOVE);
      } finally {
        Files.deleteIfExists(temporaryFile);
      }
      deleteOldest();
    } catch (IOException notWritable) {
      // the rules are compiled again next time
    }
  }

  private void createFolder() throws IOException {
    Files.createDirectories(folder.getParent());
    try {
      Files.createDirectory(
          folder,
          PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
    } catch (FileAlreadyExistsException exists) {
      // the caller checks its owner
    }
  }

  private boolean isOwnedAndPrivate(Path path) throws IOException {
    PosixFileAttributes attributes =
        Files.readAttributes(path, PosixFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
    return !attributes.isSymbolicLink()
        && attributes.owner().getName().equals(owner)
        && attributes.permissions().stream().noneMatch(WRITABLE_BY_OTHERS::contains);
  }

  private void deleteOldest() throws IOException {
    List<Path> entries = listNewestFirst(FILE_SUFFIX);
    long bytes = 0;
    for (int i = 0; i < entries.size(); i++) {
      bytes += entries.get(i).toFile().length();
      if (i >= MAX_ENTRIES || (i > 0 && bytes > MAX_BYTES)) {
        Files.deleteIfExists(entries.get(i));
      }
    }
    for (Path file : listNewestFirst(TEMPORARY_SUFFIX)) {
      if (lastUsed(file).toInstant().plus(MAX_WRITE_TIME).isBefore(Instant.now())) {
        Files.deleteIfExists(file);
      }
    }
  }

  /** Reads each time once, because other processes may change it during the sort. */
  private List<Path> listNewestFirst(String suffix) {
    try (Stream<Path> found = Files.list(folder)) {
      return found
          .filter(file -> file.toString().endsWith(suffix) && Files.isRegularFile(file))
          .map(file -> Map.entry(file, lastUsed(file)))
          .sorted(Map.Entry.comparingByValue(Comparator.reverseOrder()))
          .map(Map.Entry::getKey)
          .toList();
    } catch (IOException | UncheckedIOException missing) {
      return List.of();
    }
  }

  private static FileTime lastUsed(Path file) {
    try {
      return Files.getLastModifiedTime(file);
    } catch (IOException deleted) {
      return FileTime.fromMillis(0);
    }
  }
}
