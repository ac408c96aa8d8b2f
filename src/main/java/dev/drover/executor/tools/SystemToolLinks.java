package dev.drover.executor.tools;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * Links the agents' tools into {@code /usr/sbin} while the daemon runs, for agents that call them
 * by that path. A file of Pacemaker is never changed, and its package replaces a link silently.
 */
public final class SystemToolLinks implements AutoCloseable {
  /** The directory of programs for administrators. */
  public static final Path FOLDER = Path.of("/usr/sbin");

  /** The target of all links. The packages' scripts find the links by this name, too. */
  static final String DISPATCHER = "drover-tool";

  /** Pacemaker may be removed while the daemon runs, as after a migration. */
  private static final int REFRESH_SECONDS = 5;

  private final Path folder;
  private final Path dispatcher;
  private final ScheduledExecutorService thread;
  private boolean isClosed;

  /**
   * Creates the links whose names are free, now and regularly.
   *
   * @param thread is shut down together with this object
   */
  public SystemToolLinks(Path folder, Path toolFolder, ScheduledExecutorService thread) {
    this.folder = folder;
    this.dispatcher = toolFolder.resolve(DISPATCHER);
    this.thread = thread;
    refresh();
    var unused =
        thread.scheduleWithFixedDelay(
            this::refresh, REFRESH_SECONDS, REFRESH_SECONDS, TimeUnit.SECONDS);
  }

  /** Returns the tools whose paths in a directory do not lead to those in the tool folder. */
  public static List<Path> findMissing(Path folder, Path toolFolder) {
    return AgentTools.TOOLS.stream()
        .map(folder::resolve)
        .filter(link -> !toolFolder.resolve(DISPATCHER).equals(targetOf(link)))
        .toList();
  }

  /** Returns the target of a link, or the path itself if it is no link. */
  private static Path targetOf(Path link) {
    try {
      return Files.readSymbolicLink(link);
    } catch (IOException e) {
      return link;
    }
  }

  private synchronized void refresh() {
    for (String tool : AgentTools.TOOLS) {
      Path link = folder.resolve(tool);
      Path target = targetOf(link);
      try {
        // A link to another data directory remains from a daemon that was killed.
        if (target.endsWith(DISPATCHER) && (isClosed || !target.equals(dispatcher))) {
          Files.delete(link);
        }
        if (!isClosed) {
          Files.createSymbolicLink(link, dispatcher);
        }
      } catch (IOException e) {
        // The name is taken, or the directory is read-only. A start that needs the link says so.
      }
    }
  }

  /** Removes the links. */
  @Override
  public synchronized void close() {
    isClosed = true;
    thread.shutdown();
    refresh();
  }
}
