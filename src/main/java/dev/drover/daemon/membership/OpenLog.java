package dev.drover.daemon.membership;

import dev.drover.raft.replica.RaftReplica;
import org.jspecify.annotations.Nullable;

/** Port: this member's copy of the replicated log, which is opened some time after its start. */
@FunctionalInterface
public interface OpenLog {
  /** Returns the open log; null before it is opened. */
  @Nullable RaftReplica replica();
}
