package dev.drover.cli.policy;

import dev.drover.format.DurableFiles;
import dev.drover.format.InputException;
import dev.drover.format.Prose;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Arrays;
import java.util.Map;
import java.util.stream.Stream;

/** Creates a directory with all of its files or none, and never overwrites a file. */
final class NewDirectory {
  private NewDirectory() {}

  /** Returns whether a path does not exist, or is an empty directory. */
  static boolean isUnused(Path folder) throws IOException {
    if (!Files.isDirectory(folder)) {
      return !Files.exists(folder);
    }
    try (Stream<Path> files = Files.list(folder)) {
      return files.findAny().isEmpty();
    }
  }

  /** Returns whether a directory already has these texts, and no other rule files. */
  static boolean contains(Path folder, Map<String, String> texts) throws IOException {
    for (Map.Entry<String, String> text : texts.entrySet()) {
      Path file = folder.resolve(text.getKey());
      byte[] content = text.getValue().getBytes(StandardCharsets.UTF_8);
      if (!Files.isRegularFile(file)
          || Files.size(file) != content.length
          || !Arrays.equals(Files.readAllBytes(file), content)) {
        return false;
      }
    }
    try (Stream<Path> files = Files.walk(folder, 2)) {
      return files
          .map(file -> folder.relativize(file).toString())
          .allMatch(name -> !name.endsWith(".drl") || texts.containsKey(name));
    }
  }

  /**
   * Creates a directory.
   *
   * @param texts the text of each file by its path below the directory
   * @param copies the original of each further file by its path below the directory
   * @throws InputException if the directory is in use, or a path leads out of it
   */
  static void create(Path folder, Map<String, String> texts, Map<String, Path> copies)
      throws IOException, InputException {
    if (!isUnused(folder)) {
      throw new InputException(
          folder.toString(),
          new Prose("existing files"),
          "a new or empty directory",
          "choose another name");
    }
    if (Files.isDirectory(folder)) {
      // Replacing the directory would change its permissions, and it may be the working directory.
      write(folder.toAbsolutePath().normalize(), texts, copies);
      return;
    }
    Path parent = folder.toAbsolutePath().normalize().resolveSibling("");
    Files.createDirectories(parent);
    Path unfinished = Files.createTempDirectory(parent, folder.getFileName() + ".");
    try {
      write(unfinished, texts, copies);
      Files.setPosixFilePermissions(unfinished, PosixFilePermissions.fromString("rwxr-xr-x"));
      Files.move(unfinished, folder, StandardCopyOption.ATOMIC_MOVE);
    } finally {
      DurableFiles.deleteWithoutSync(unfinished);
    }
  }

  private static void write(Path folder, Map<String, String> texts, Map<String, Path> copies)
      throws IOException, InputException {
    for (Map.Entry<String, String> text : texts.entrySet()) {
      Files.writeString(prepare(folder, text.getKey()), text.getValue());
    }
    for (Map.Entry<String, Path> copy : copies.entrySet()) {
      Files.copy(copy.getValue(), prepare(folder, copy.getKey()));
    }
  }

  private static Path prepare(Path folder, String name) throws IOException, InputException {
    Path file = folder.resolve(name).normalize();
    if (!file.startsWith(folder)) {
      throw new InputException("the rules", name, "a path below their directory");
    }
    Files.createDirectories(file.resolveSibling(""));
    return file;
  }
}
