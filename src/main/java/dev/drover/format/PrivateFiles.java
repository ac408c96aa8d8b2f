package dev.drover.format;

import java.io.IOException;
import java.io.Writer;
import java.nio.channels.Channels;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;

/**
 * Writes the output of a command that can contain passwords, so that only its owner can read it.
 * Unlike with {@link DurableFiles#createPrivate}, the file may exist, or be a pipe or a device.
 */
public final class PrivateFiles {
  private static final Set<PosixFilePermission> OWNER_ONLY =
      PosixFilePermissions.fromString("rw-------");

  private PrivateFiles() {}

  /** Writes a text in UTF-8, in place of what the file contains. */
  public static void write(Path file, String text) throws IOException {
    try (Writer writer = open(file)) {
      writer.write(text);
    }
  }

  /** Opens a file for a text in UTF-8, which replaces what it contains. */
  public static Writer open(Path file) throws IOException {
    restrict(file);
    Set<StandardOpenOption> options =
        Set.of(
            StandardOpenOption.CREATE,
            StandardOpenOption.TRUNCATE_EXISTING,
            StandardOpenOption.WRITE);
    return Channels.newWriter(
        Files.newByteChannel(file, options, PosixFilePermissions.asFileAttribute(OWNER_ONLY)),
        StandardCharsets.UTF_8);
  }

  /** Keeps other users from reading a file, if it exists. */
  public static void restrict(Path file) throws IOException {
    if (!Files.isRegularFile(file)) {
      return;
    }
    Set<PosixFilePermission> permissions = Files.getPosixFilePermissions(file);
    permissions.retainAll(OWNER_ONLY);
    try {
      Files.setPosixFilePermissions(file, permissions);
    } catch (FileSystemException notTheOwner) {
      // The file's owner has decided who may read it.
    }
  }
}
