package dev.drover.rules;

import dev.drover.rules.compiler.CompiledRules;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Caches compiled rules on disk by the hash of their text, so that edited rules are compiled once.
 *
 * <p>Cached classes run as code. The cache therefore ignores a directory or file that another user
 * owns or can write. If it cannot write, the rules are compiled again next time.
 */
final class RuleCache {
  static final int MAX_ENTRIES = 16;

  private static final Set<PosixFilePermission> WRITABLE_BY_OTHERS =
      Set.of(PosixFilePermission.GROUP_WRITE, PosixFilePermission.OTHERS_WRITE);
  private static final String FILE_SUFFIX = ".rules";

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
    if (cache != null && Path.of(cache).isAbsolute()) {
      return new RuleCache(Path.of(cache, "drover", "rules"), System.getProperty("user.name", ""));
    }
    return home.startsWith("/")
        ? new RuleCache(
            Path.of(home, ".cache", "drover", "rules"), System.getProperty("user.name", ""))
        : null;
  }

  /** Finds the rules with a hash; null if they are missing, damaged or not safe to run. */
  @Nullable CompiledRules find(String hash) {
    Path file = folder.resolve(hash + FILE_SUFFIX);
    try {
      if (!Files.exists(file) || !isOwnedAndPrivate(folder) || !isOwnedAndPrivate(file)) {
        return null;
      }
      CompiledRules found = CompiledRules.fromBytes(Files.readAllBytes(file));
      Files.setLastModifiedTime(file, FileTime.from(java.time.Instant.now()));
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
      Path temporaryFile = Files.createTempFile(folder, hash, ".part");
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
    try (Stream<Path> found = Files.list(folder)) {
      List<Path> newestFirst =
          found
              .filter(file -> file.toString().endsWith(FILE_SUFFIX))
              .sorted(Comparator.comparing(RuleCache::lastUsed).reversed())
              .toList();
      for (Path old :
          newestFirst.subList(Math.min(MAX_ENTRIES, newestFirst.size()), newestFirst.size())) {
        Files.deleteIfExists(old);
      }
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
