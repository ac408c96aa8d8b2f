package dev.drover.raft;

import dev.drover.format.DurableFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The content of a directory at one moment, by relative paths. */
record FolderImage(Set<Path> folders, Map<Path, ByteBuffer> files) {
  /** Says what the image contains for a file. */
  interface Content {
    ByteBuffer of(Path file) throws IOException;
  }

  static FolderImage of(Path root) throws IOException {
    return of(root, file -> ByteBuffer.wrap(Files.readAllBytes(file)));
  }

  static FolderImage of(Path root, Content content) throws IOException {
    List<Path> folders = new ArrayList<>();
    Map<Path, ByteBuffer> files = new TreeMap<>();
    try (Stream<Path> paths = Files.walk(root)) {
      for (Path path : paths.toList()) {
        if (Files.isDirectory(path)) {
          folders.add(root.relativize(path));
        } else if (!path.endsWith("in_use.lock")) {
          files.put(root.relativize(path), content.of(path));
        }
      }
    }
    return new FolderImage(Set.copyOf(folders), files);
  }

  /** Replaces a directory by this image. */
  void restore(Path root) throws IOException {
    DurableFiles.deleteWithoutSync(root);
    for (Path folder : folders) {
      Files.createDirectories(root.resolve(folder));
    }
    for (var file : files.entrySet()) {
      Files.write(
          root.resolve(file.getKey()),
          Arrays.copyOf(file.getValue().array(), file.getValue().limit()));
    }
  }
}
