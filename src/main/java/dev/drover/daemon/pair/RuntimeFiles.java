package dev.drover.daemon.pair;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.UUID;

/** Names what a member keeps in a runtime directory that several nodes of a machine may share. */
final class RuntimeFiles {
  private RuntimeFiles() {}

  static Path of(String kind, Path runtimeFolder, Path dataFolder) {
    byte[] node =
        dataFolder.toAbsolutePath().normalize().toString().getBytes(StandardCharsets.UTF_8);
    return runtimeFolder.resolve(kind + "-" + UUID.nameUUIDFromBytes(node));
  }
}
