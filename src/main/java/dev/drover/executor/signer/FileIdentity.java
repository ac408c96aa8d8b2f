package dev.drover.executor.signer;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Optional;

/**
 * The device and inode of a file, which are the same under each of its paths and in each mount
 * namespace.
 */
record FileIdentity(Object key) {
  /** Follows links; empty if the file does not exist, or cannot be reached. */
  static Optional<FileIdentity> of(Path file) {
    try {
      return Optional.ofNullable(Files.readAttributes(file, BasicFileAttributes.class).fileKey())
          .map(FileIdentity::new);
    } catch (IOException unreachable) {
      return Optional.empty();
    }
  }

  /** Whether two paths lead to one existing file. */
  static boolean areSame(Path one, Path other) {
    Optional<FileIdentity> identity = of(one);
    return identity.isPresent() && identity.equals(of(other));
  }
}
