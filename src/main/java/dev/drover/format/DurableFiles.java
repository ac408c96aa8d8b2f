package dev.drover.format;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.FileSystems;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermissions;
import org.jspecify.annotations.Nullable;

/** Changes files so that a change survives a power failure as soon as the method has returned. */
public final class DurableFiles {
  private DurableFiles() {}

  /** Writes a file completely or not at all, and replaces an existing one. */
  public static void write(Path file, byte[] content) throws IOException {
    Path temporaryFile = file.resolveSibling(file.getFileName() + ".new");
    writeAndSync(
        temporaryFile,
        content,
        StandardOpenOption.CREATE,
        StandardOpenOption.TRUNCATE_EXISTING,
        StandardOpenOption.WRITE);
    replace(temporaryFile, file);
  }

  /**
   * Replaces the content of an existing file completely or not at all. The file keeps its
   * permissions, its group and, if the user may set it, its owner. A symbolic link is followed.
   */
  public static void replaceContent(Path file, byte[] content) throws IOException {
    Path target = file.toRealPath();
    PosixFileAttributes attributes = Files.readAttributes(target, PosixFileAttributes.class);
    Path temporaryFile = Files.createTempFile(parentOf(target), ".new", "");
    try {
      writeAndSync(temporaryFile, content, StandardOpenOption.WRITE);
      copyOwner(attributes, temporaryFile);
      Files.setPosixFilePermissions(temporaryFile, attributes.permissions());
      replace(temporaryFile, target);
    } finally {
      Files.deleteIfExists(temporaryFile);
    }
  }

  private static void copyOwner(PosixFileAttributes attributes, Path file) throws IOException {
    PosixFileAttributeView view = Files.getFileAttributeView(file, PosixFileAttributeView.class);
    if (!view.readAttributes().group().equals(attributes.group())) {
      view.setGroup(attributes.group());
    }
    if (!view.getOwner().equals(attributes.owner())) {
      try {
        view.setOwner(attributes.owner());
      } catch (FileSystemException notSuperuser) {
        // Only the superuser can give a file away; this user may write it as one of its group.
      }
    }
  }

  /**
   * Writes a new file in UTF-8 that only its owner may read, completely or not at all.
   *
   * @throws java.nio.file.FileAlreadyExistsException if the file exists
   */
  public static void createPrivate(Path file, String text) throws IOException {
    Path temporaryFile =
        Files.createTempFile(
            parentOf(file),
            ".new",
            "",
            PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
    try {
      writeAndSync(temporaryFile, text.getBytes(StandardCharsets.UTF_8), StandardOpenOption.WRITE);
      // a link, because a move would replace an existing file
      Files.createLink(file, temporaryFile);
    } finally {
      Files.deleteIfExists(temporaryFile);
    }
    syncFolder(parentOf(file));
  }

  private static void writeAndSync(Path file, byte[] content, OpenOption... options)
      throws IOException {
    try (FileChannel out = FileChannel.open(file, options)) {
      ByteBuffer bytes = ByteBuffer.wrap(content);
      while (bytes.hasRemaining()) {
        out.write(bytes);
      }
      out.force(true);
    }
  }

  /**
   * Moves a file or directory to another name in the same directory, and replaces an existing file.
   */
  public static void replace(Path from, Path to) throws IOException {
    Files.move(from, to, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
    syncFolder(parentOf(to));
  }

  /** Copies a file. The caller syncs the target directory, once for all its files. */
  public static void copy(Path from, Path to) throws IOException {
    Files.copy(from, to);
    try (FileChannel out = FileChannel.open(to, StandardOpenOption.WRITE)) {
      out.force(true);
    }
  }

  /** Truncates a file to a length in bytes. */
  public static void truncate(Path file, long length) throws IOException {
    try (FileChannel out = FileChannel.open(file, StandardOpenOption.WRITE)) {
      out.truncate(length);
      out.force(true);
    }
  }

  /** Deletes a file, or a directory with its content, if the path exists. */
  public static void delete(Path path) throws IOException {
    if (deleteWithoutSync(path)) {
      syncFolder(parentOf(path));
    }
  }

  /**
   * Deletes a file, or a directory with its content, if the path exists. After a power failure it
   * may exist again, which does not matter for temporary files.
   *
   * @return whether the path existed
   */
  public static boolean deleteWithoutSync(Path path) throws IOException {
    try {
      Files.walkFileTree(path, new TreeDeleter());
      return true;
    } catch (NoSuchFileException e) {
      return false;
    }
  }

  private static Path parentOf(Path path) {
    Path parent = path.toAbsolutePath().getParent();
    return parent == null ? path : parent;
  }

  /** Syncs the names in a directory: which files were created, renamed or deleted. */
  public static void syncFolder(Path folder) throws IOException {
    if (!folder.getFileSystem().equals(FileSystems.getDefault())) {
      return; // Other file systems cannot open a directory.
    }
    try (FileChannel channel = FileChannel.open(folder, StandardOpenOption.READ)) {
      channel.force(true);
    }
  }

  private static final class TreeDeleter extends SimpleFileVisitor<Path> {
    @Override
    public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) throws IOException {
      Files.delete(file);
      return FileVisitResult.CONTINUE;
    }

    @Override
    public FileVisitResult postVisitDirectory(Path folder, @Nullable IOException failure)
        throws IOException {
      if (failure != null) {
        throw failure;
      }
      Files.delete(folder);
      return FileVisitResult.CONTINUE;
    }
  }
}
