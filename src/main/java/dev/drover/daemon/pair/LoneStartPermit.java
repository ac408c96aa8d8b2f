package dev.drover.daemon.pair;

import dev.drover.daemon.core.NodeContext;
import dev.drover.format.DurableFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * Stores whether the pair needed no fencing when this member last had a leader. A member cannot
 * read that from its log before it has opened it. The file may be outdated, so the open log has the
 * last word. On the event loop only.
 */
final class LoneStartPermit {
  private final NodeContext context;
  private final Path file;

  /** Null until the disk has been read. */
  private @Nullable Boolean isStored;

  private String lastProblem = "";

  LoneStartPermit(NodeContext context) {
    this.context = context;
    this.file = context.site().dataFolder().resolve("may-start-alone");
  }

  boolean isGiven() {
    if (isStored == null) {
      isStored = Files.exists(file);
    }
    return isStored;
  }

  void set(boolean isGiven) {
    if (isGiven == isGiven()) {
      return;
    }
    try {
      if (isGiven) {
        DurableFiles.write(file, new byte[0]);
      } else {
        DurableFiles.delete(file);
      }
      isStored = isGiven;
    } catch (IOException e) {
      String problem = "cannot store whether this member may start alone: " + e.getMessage();
      if (!problem.equals(lastProblem)) {
        lastProblem = problem;
        context.logger().warn(problem);
      }
    }
  }
}
