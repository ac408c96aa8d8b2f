package dev.drover.analysis.observation;

import dev.drover.protocol.DiskProblem;
import dev.drover.protocol.SyncTimes;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** What a member knows about the disks and daemons of all members, including its own. */
public interface HealthReports {
  /** Returns why a member cannot store anything; null if it has reported no problem. */
  @Nullable DiskProblem problemOf(String member);

  /** Returns how long a member's disk takes for a sync, if that is known. */
  Optional<SyncTimes> syncTimesOf(String member);

  /** Returns how long the log has not committed an entry that waits. */
  int secondsWithoutCommit();

  /** Returns how much slow disks delay an election and its first commit; zero if all are fast. */
  Duration electionDelay();

  /** Whether a member answers, but cannot work. */
  boolean isFaulty(String member);

  /** Returns the nodes whose daemons have restarted several times in the last five minutes. */
  List<String> restartingNodes();
}
