package dev.drover.format;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.FileSystemLoopException;
import java.nio.file.FileVisitOption;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/** Lists the files below a directory that a user specifies, and shows how they begin. */
public final class FolderWalk {
  private static final int BEGINNING_BYTES = 64 << 10;

  private FolderWalk() {}

  /**
   * Returns all files and broken links, sorted by path. It follows links to directories, unless
   * they form a loop.
   *
   * @param isEntered selects the directories below the given one
   */
  public static List<Path> list(Path folder, Predicate<Path> isEntered) throws IOException {
    List<Path> files = new ArrayList<>();
    Files.walkFileTree(
        folder,
        Set.of(FileVisitOption.FOLLOW_LINKS),
        Integer.MAX_VALUE,
        new SimpleFileVisitor<>() {
          @Override
          public FileVisitResult preVisitDirectory(Path path, BasicFileAttributes attributes) {
            return path.equals(folder) || isEntered.test(path)
                ? FileVisitResult.CONTINUE
                : FileVisitResult.SKIP_SUBTREE;
          }

          @Override
          public FileVisitResult visitFile(Path path, BasicFileAttributes attributes) {
            if (attributes.isRegularFile() || attributes.isSymbolicLink()) {
              files.add(path);
            }
            return FileVisitResult.CONTINUE;
          }

          @Override
          public FileVisitResult visitFileFailed(Path path, IOException failure)
              throws IOException {
            if (failure instanceof FileSystemLoopException || !isEntered.test(path)) {
              return FileVisitResult.CONTINUE;
            }
            throw failure;
          }
        });
    return files.stream().sorted().toList();
  }

  /** Returns the beginning of a file, to guess its format; empty if it cannot be read. */
  public static String readBeginning(Path file) {
    try (InputStream content = Files.newInputStream(file)) {
      return UnicodeText.decodeLeniently(content.readNBytes(BEGINNING_BYTES));
    } catch (IOException unreadable) {
      return "";
    }
  }
}
