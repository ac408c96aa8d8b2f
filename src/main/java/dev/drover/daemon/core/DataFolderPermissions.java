package dev.drover.daemon.core;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;

/**
 * Creates the daemon's data directory, and restricts access to its owner. The directory contains
 * the configuration with the passwords of fencing devices.
 */
public final class DataFolderPermissions {
  private static final Set<PosixFilePermission> PRIVATE =
      PosixFilePermissions.fromString("rwx------");

  private DataFolderPermissions() {}

  /**
   * Creates the directory if it is missing, and removes the permissions of other users.
   *
   * @throws IOException if that is impossible
   */
  public static void ensurePrivate(Path data, DaemonLogger daemonLogger) throws IOException {
    Files.createDirectories(data, PosixFilePermissions.asFileAttribute(PRIVATE));
    Set<PosixFilePermission> found = Files.getPosixFilePermissions(data);
    if (!found.equals(PRIVATE)) {
      Files.setPosixFilePermissions(data, PRIVATE);
      daemonLogger.warn(
          "`%s` had the permissions `%s`: only its owner may access it now, because it contains passwords"
              .formatted(data, PosixFilePermissions.toString(found)));
    }
  }
}
