package dev.drover.loading;

import dev.drover.format.FolderWalk;
import dev.drover.format.InputException;
import dev.drover.format.Prose;
import dev.drover.format.SetAsideFiles;
import dev.drover.rules.source.PolicyManifest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Expands the files and directories that a user specifies. */
public final class FolderSearch {
  private FolderSearch() {}

  /** Selects files in a directory. */
  @FunctionalInterface
  public interface FileFilter {
    /** Returns whether to include the file. */
    boolean accepts(Path file) throws IOException;
  }

  /**
   * Replaces each directory by the accepted files below it, sorted by path. Other paths are kept.
   * The manifest of a policy is never among the files of a directory.
   *
   * @param missing what a directory without accepted files lacks, such as {@code no test}
   * @param expected the directory that was expected instead
   * @throws InputException if a directory contains no accepted file
   */
  public static List<Path> find(
      List<Path> paths, FileFilter filter, String missing, String expected)
      throws IOException, InputException {
    List<Path> files = new ArrayList<>();
    for (Path path : paths) {
      List<Path> found = Files.isDirectory(path) ? findBelow(path, filter) : List.of(path);
      if (found.isEmpty()) {
        throw new InputException(path.toString(), new Prose(missing), expected);
      }
      files.addAll(found);
    }
    return files;
  }

  private static List<Path> findBelow(Path folder, FileFilter filter) throws IOException {
    List<Path> found = new ArrayList<>();
    for (Path file : FolderWalk.list(folder, any -> true)) {
      // Editors mark an open file by a hidden link that leads nowhere.
      boolean isLock = !Files.exists(file) && SetAsideFiles.contains(file);
      if (!isLock && PolicyManifest.read(file).isEmpty() && filter.accepts(file)) {
        found.add(file.normalize());
      }
    }
    return found;
  }
}
