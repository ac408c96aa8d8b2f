package dev.drover.raft.ratis;

import dev.drover.format.DaemonThreads;
import dev.drover.raft.LogProgress;
import dev.drover.raft.log.CommitMark;
import dev.drover.raft.log.LogFolder;
import dev.drover.raft.log.RatisLogFiles;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Advances the {@link CommitMark} of an open log in its own thread, so that no commit waits. */
final class CommitMarkWriter {
  private static final Duration INTERVAL = Duration.ofSeconds(1);

  /** A hung disk must not keep the log open. */
  private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(5);

  private final LogFolder folder;
  private final Supplier<@Nullable RatisGroupView> group;
  private final ScheduledExecutorService thread;
  private long writtenIndex = Long.MIN_VALUE;

  CommitMarkWriter(String member, LogFolder folder, Supplier<@Nullable RatisGroupView> group) {
    this.folder = folder;
    this.group = group;
    this.thread =
        Executors.newSingleThreadScheduledExecutor(DaemonThreads.named("raft-mark-" + member));
    var unused =
        thread.scheduleWithFixedDelay(this::write, 0, INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
  }

  private void write() {
    RatisGroupView openGroup = group.get();
    LogProgress progress = openGroup == null ? null : openGroup.progress();
    if (openGroup == null || progress == null || progress.committed() <= writtenIndex) {
      return;
    }
    try {
      // Ratis commits no further than this member has synced.
      new CommitMark(new RatisLogFiles(folder.groupFolder(openGroup.logIdentity().id())))
          .advanceTo(progress.committed());
      writtenIndex = progress.committed();
    } catch (IOException isReportedAsDiskProblem) {
      // The former index is still true, and the next attempt follows.
    }
  }

  /** Writes the mark for the last time. The group must still be open. */
  void close() {
    if (thread.isShutdown()) {
      return;
    }
    thread.execute(this::write);
    thread.shutdown();
    try {
      thread.awaitTermination(CLOSE_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
