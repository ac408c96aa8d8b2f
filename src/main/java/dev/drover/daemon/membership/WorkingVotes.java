package dev.drover.daemon.membership;

import dev.drover.daemon.messaging.LinkStates;
import dev.drover.protocol.DiskProblem;
import dev.drover.raft.replica.RaftReplica;
import java.time.Duration;
import java.util.Collection;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Tells the leader on which votes it can rely before it lets another voter go. A vote counts only
 * if its member stores the entries of the log. On the event loop only.
 */
public final class WorkingVotes {
  /** A voter answers the leader's log several times a second. */
  private static final Duration MAX_SILENCE = Duration.ofSeconds(3);

  /** The name of the leader. */
  private final String self;

  private final OpenLog log;
  private final LinkStates links;
  private final HealthExchange health;

  public WorkingVotes(String self, OpenLog log, LinkStates links, HealthExchange health) {
    this.self = self;
    this.log = log;
    this.links = links;
    this.health = health;
  }

  /** Returns whether the vote of a voter helps to commit entries. */
  public boolean contains(String voter) {
    return findProblem(voter).isEmpty();
  }

  /** Explains in parentheses, after a space, which of some votes do not count; empty if all do. */
  public String describeMissing(Collection<String> voters) {
    String problems =
        voters.stream()
            .sorted()
            .flatMap(voter -> findProblem(voter).stream())
            .collect(Collectors.joining("; "));
    return problems.isEmpty() ? "" : " (" + problems + ")";
  }

  /** Returns why the vote of a member does not count, as a clause; empty if it counts. */
  public Optional<String> findProblem(String voter) {
    boolean isSelf = voter.equals(self);
    if (!isSelf && !links.isAnyUp(voter)) {
      return Optional.of(voter + " is unreachable");
    }
    DiskProblem disk = health.problemOf(voter);
    if (disk != null) {
      return Optional.of(disk.describe(voter));
    }
    if (health.isFaulty(voter)) {
      return Optional.of("the daemon of " + voter + " keeps restarting");
    }
    RaftReplica replica = log.replica();
    if (replica == null || !replica.hasVote(voter)) {
      return Optional.of(voter + " has no vote");
    }
    return isSelf || replica.hasResponded(voter, MAX_SILENCE)
        ? Optional.empty()
        : Optional.of(voter + " does not receive the cluster state");
  }
}
