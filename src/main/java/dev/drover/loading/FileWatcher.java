package dev.drover.loading;

import java.io.IOException;
import java.nio.file.FileVisitOption;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Finds changes of rule files, tests and cluster files. It compares their attributes periodically.
 * Unlike notifications, that also works for renamed directories, links and network file systems.
 */
public final class FileWatcher {
  private static final Pattern WATCHED_NAME = Pattern.compile("(?is)[^.].*\\.(drl|feature|ya?ml)");
  private static final Duration MIN_INTERVAL = Duration.ofMillis(100);
  private static final Duration MAX_INTERVAL = Duration.ofSeconds(2);

  /** The files of the last change are checked this often, because they are likely to be next. */
  private static final Duration RECENT_FILES_INTERVAL = Duration.ofMillis(20);

  private static final int MAX_RECENT_FILES = 4;

  /** An editor may need several operations to save a file. */
  private static final Duration QUIET_TIME = Duration.ofMillis(40);

  private static final int MAX_QUIET_ATTEMPTS = 25;

  /** The pause is this many times as long as a scan, so that large directories cost little. */
  private static final int PAUSE_FACTOR = 30;

  private static final int MAX_DEPTH = 32;

  private record Version(FileTime time, long size, @Nullable Object fileKey) {}

  private final List<Path> roots;
  private final Set<Path> otherFiles = new HashSet<>();
  private Map<Path, Version> known;
  private List<Path> recentFiles = List.of();
  private long nextScanNanos = System.nanoTime();
  private boolean hasChanges;

  /** Watches files, and all below directories. They need not exist yet. */
  public FileWatcher(List<Path> roots) {
    this.roots = roots.stream().map(FileWatcher::identity).toList();
    known = scan();
  }

  /** Returns the form of a path in which changes are reported. */
  public static Path identity(Path path) {
    return path.toAbsolutePath().normalize();
  }

  /** Adds files to watch, whatever their names are. */
  public synchronized void alsoWatch(Set<Path> files) {
    for (Path file : files) {
      if (otherFiles.add(file) && !known.containsKey(file)) {
        scan(file, 0, known);
      }
    }
  }

  /** Returns whether a file has changed. It may be called often, and scans only now and then. */
  public synchronized boolean hasChanges() {
    long start = System.nanoTime();
    if (!hasChanges && start - nextScanNanos >= 0) {
      hasChanges = !scan().equals(known);
      long pause = (System.nanoTime() - start) * PAUSE_FACTOR;
      nextScanNanos =
          start + Math.min(MAX_INTERVAL.toNanos(), Math.max(MIN_INTERVAL.toNanos(), pause));
    }
    return hasChanges;
  }

  /** Waits until files were changed, created or deleted, and returns them. */
  public synchronized Set<Path> awaitChanges() throws InterruptedException {
    Set<Path> changed = new TreeSet<>();
    while (changed.isEmpty()) {
      while (!hasChanges() && !hasRecentFileChanged()) {
        wait(RECENT_FILES_INTERVAL.toMillis());
      }
      Map<Path, Version> current = scanWhenQuiet();
      changed.addAll(known.keySet());
      changed.addAll(current.keySet());
      changed.removeIf(file -> Objects.equals(known.get(file), current.get(file)));
      known = current;
      hasChanges = false;
      recentFiles = changed.stream().limit(MAX_RECENT_FILES).toList();
    }
    return changed;
  }

  /** Returns whether a file of the last change has changed again. */
  synchronized boolean hasRecentFileChanged() {
    Map<Path, Version> current = new HashMap<>();
    recentFiles.forEach(file -> scan(file, 0, current));
    return recentFiles.stream()
        .anyMatch(file -> !Objects.equals(known.get(file), current.get(file)));
  }

  private Map<Path, Version> scanWhenQuiet() throws InterruptedException {
    Map<Path, Version> current = scan();
    for (int attempt = 0; attempt < MAX_QUIET_ATTEMPTS; attempt++) {
      Thread.sleep(QUIET_TIME.toMillis());
      Map<Path, Version> previous = current;
      current = scan();
      if (current.equals(previous)) {
        break;
      }
    }
    return current;
  }

  private Map<Path, Version> scan() {
    Map<Path, Version> versions = new HashMap<>();
    roots.forEach(root -> scan(root, MAX_DEPTH, versions));
    otherFiles.stream()
        .filter(file -> !versions.containsKey(file))
        .forEach(file -> scan(file, 0, versions));
    return versions;
  }

  private static void scan(Path root, int depth, Map<Path, Version> versions) {
    try {
      Files.walkFileTree(
          root,
          Set.of(FileVisitOption.FOLLOW_LINKS),
          depth,
          new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult preVisitDirectory(Path folder, BasicFileAttributes attributes) {
              return folder.endsWith(".git")
                  ? FileVisitResult.SKIP_SUBTREE
                  : FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
              if (attributes.isRegularFile()
                  && (file.equals(root)
                      || WATCHED_NAME.matcher(file.getFileName().toString()).matches())) {
                versions.put(
                    file,
                    new Version(
                        attributes.lastModifiedTime(), attributes.size(), attributes.fileKey()));
              }
              return FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFileFailed(Path file, IOException missingOrLoop) {
              return FileVisitResult.CONTINUE;
            }
          });
    } catch (IOException deletedMeanwhile) {
      // The files that are missing in this scan count as changed.
    }
  }
}
