package dev.drover.executor.signer;

import dev.drover.model.signer.DataDirectory;
import dev.drover.model.signer.DatabaseLayout;
import dev.drover.model.status.DatabaseUse;
import java.io.IOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Reads in {@code /proc} which databases some processes have open, at one moment. Its methods
 * block.
 *
 * <p>Only files that are open for writing count, so a backup is no client. Directories are compared
 * by their identity: a container has other paths, and a copy made of hard links has the same files.
 */
final class OpenDatabases {
  private static final int MAX_DATABASES = 100;
  private static final int MAX_FILES_PER_PROCESS = 100_000;

  /**
   * The databases of some processes.
   *
   * @param holders the processes that have any database open
   * @param hasExpected whether one of them is the database in the data directory
   * @param others the directories of the other databases
   * @param isComplete whether the files of all processes could be read
   */
  record Found(Set<Long> holders, boolean hasExpected, Set<String> others, boolean isComplete) {
    /** Returns the result for the processes of one client; empty if they have no database. */
    Optional<DatabaseUse> toUse() {
      // With two databases, the blocks could be those of either.
      return others.stream()
          .findFirst()
          .map(DatabaseUse::elsewhere)
          .or(() -> Optional.of(DatabaseUse.CONFIRMED).filter(use -> hasExpected));
    }
  }

  private final Path procFolder;
  private final DatabaseLayout layout;
  private final Set<FileIdentity> expected = new HashSet<>();

  /** The names of the expected databases, which differ from the layout's behind a link. */
  private final Set<Path> expectedNames = new HashSet<>();

  OpenDatabases(Path procFolder, DataDirectory directory) {
    this.procFolder = procFolder;
    layout = directory.layout();
    List<Path> places = List.of(Path.of(directory.path()));
    for (String level : layout.levels()) {
      places = places.stream().flatMap(place -> list(place, level)).limit(MAX_DATABASES).toList();
    }
    places.forEach(this::expect);
  }

  private static Stream<Path> list(Path folder, String pattern) {
    String[] names = folder.toFile().list((parent, name) -> name.matches(pattern));
    return names == null ? Stream.empty() : Stream.of(names).map(folder::resolve);
  }

  private void expect(Path database) {
    try {
      expectedNames.add(database.toRealPath().getFileName());
      FileIdentity.of(database).ifPresent(expected::add);
    } catch (IOException removed) {
      // Then no client has it open.
    }
  }

  Found of(Collection<Long> processes) {
    Set<Long> holders = new TreeSet<>();
    Set<String> others = new TreeSet<>();
    boolean hasExpected = false;
    boolean isComplete = true;
    for (long pid : processes) {
      try {
        for (OpenFile file : listCandidates(procFolder.resolve(Long.toString(pid)))) {
          if (isExpected(file)) {
            hasExpected = true;
            holders.add(pid);
          } else if (layout.findDirectoryOf(file.name().toString()).isPresent()) {
            others.add(describeDirectoryOf(file));
            holders.add(pid);
          }
        }
      } catch (NoSuchFileException exited) {
        // It has nothing open any more.
      } catch (IOException | DirectoryIteratorException forbidden) {
        isComplete = false;
      }
    }
    return new Found(holders, hasExpected, others, isComplete);
  }

  /**
   * A file that a process has open.
   *
   * @param name its path as the kernel shows it
   * @param path the path by which this process reaches it
   */
  private record OpenFile(Path name, Path path) {}

  private List<OpenFile> listCandidates(Path process) throws IOException {
    List<OpenFile> files = new ArrayList<>();
    try (DirectoryStream<Path> descriptors = Files.newDirectoryStream(process.resolve("fd"))) {
      int count = 0;
      for (Path descriptor : descriptors) {
        if (++count > MAX_FILES_PER_PROCESS) {
          throw new IOException("too many open files");
        }
        readCandidate(process, descriptor).ifPresent(files::add);
      }
    }
    return files;
  }

  /** Touches no file with an unrelated name, because its file system may hang. */
  private Optional<OpenFile> readCandidate(Path process, Path descriptor) throws IOException {
    try {
      Path name = Files.readSymbolicLink(descriptor);
      if (!mayBelongToDatabase(name) || !isWritable(descriptor)) {
        return Optional.empty();
      }
      // A file that was deleted has no path.
      return Stream.of(name, process.resolve("root").resolve(name.getRoot().relativize(name)))
          .filter(path -> FileIdentity.areSame(path, descriptor))
          .map(path -> new OpenFile(name, path))
          .reduce((onMachine, inNamespace) -> inNamespace);
    } catch (NoSuchFileException closed) {
      return Optional.empty();
    }
  }

  private boolean mayBelongToDatabase(Path name) {
    Path parent = name.getParent();
    return name.isAbsolute()
        && parent != null
        && (layout.findDirectoryOf(name.toString()).isPresent()
            || expectedNames.contains(parent.getFileName())
            || expectedNames.contains(name.getFileName()));
  }

  /** The mode of the link shows how the file was opened, see proc(5). */
  private static boolean isWritable(Path descriptor) throws IOException {
    return Files.getPosixFilePermissions(descriptor, LinkOption.NOFOLLOW_LINKS)
        .contains(PosixFilePermission.OWNER_WRITE);
  }

  private boolean isExpected(OpenFile file) {
    return Stream.of(file.path(), file.path().resolveSibling("."))
        .flatMap(path -> FileIdentity.of(path).stream())
        .anyMatch(expected::contains);
  }

  private String describeDirectoryOf(OpenFile file) {
    String directory = layout.findDirectoryOf(file.name().toString()).orElseThrow();
    return FileIdentity.areSame(file.name(), file.path())
        ? directory
        : directory + " of its container";
  }
}
