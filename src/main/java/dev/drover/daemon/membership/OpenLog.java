package dev.drover.daemon.membership;

import dev.drover.raft.replica.RaftReplica;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Port: this member's copy of the replicated log, which is opened some time after its start. */
public interface OpenLog {
  /** Returns the open log; null before it is opened. */
  @Nullable RaftReplica replica();

  /**
   * Returns, only once, the members that were up when this one opened a log of which it is the only
   * voter. They may have continued alone while this member was away.
   */
  Set<String> takeMembersMetAfterAbsence();
}
