package dev.drover.cli.starter;

import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Creates all files of a starter or none, and never overwrites a file. */
final class StarterFiles {
  /** The new files and directories, the latest first. */
  private final Deque<Path> created = new ArrayDeque<>();

  private StarterFiles() {}

  /** Rejects a path that is in use, even by a dangling link. */
  static void requireUnused(List<Path> files, String hint) throws FileAlreadyExistsException {
    for (Path file : files) {
      if (Files.exists(file, LinkOption.NOFOLLOW_LINKS)) {
        throw new FileAlreadyExistsException(
            file.toString(), null, "already exists\nhint: " + hint);
      }
    }
  }

  /** Creates files with their directories. Only their owner can read the secrets. */
  static void create(Map<Path, String> texts, Map<Path, String> secrets) throws IOException {
    StarterFiles files = new StarterFiles();
    try {
      for (Map.Entry<Path, String> text : texts.entrySet()) {
        files.createFile(text.getKey(), text.getValue(), "rw-r--r--", "rwxr-xr-x");
      }
      for (Map.Entry<Path, String> secret : secrets.entrySet()) {
        files.createFile(secret.getKey(), secret.getValue() + "\n", "rw-------", "rwx------");
      }
    } catch (IOException failure) {
      for (Path path : files.created) {
        Files.deleteIfExists(path);
      }
      throw failure;
    }
  }

  private void createFile(Path file, String text, String mode, String folderMode)
      throws IOException {
    createFolder(file.getParent(), folderMode);
    created.push(Files.createFile(file, permissions(mode)));
    Files.writeString(
        file, text, StandardOpenOption.WRITE, StandardOpenOption.SYNC, LinkOption.NOFOLLOW_LINKS);
  }

  private void createFolder(@Nullable Path folder, String mode) throws IOException {
    if (folder != null && !Files.isDirectory(folder)) {
      createFolder(folder.getParent(), mode);
      created.push(Files.createDirectory(folder, permissions(mode)));
    }
  }

  private static FileAttribute<Set<PosixFilePermission>> permissions(String mode) {
    return PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(mode));
  }
}
