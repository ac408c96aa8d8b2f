package dev.drover.raft.ratis;

import dev.drover.raft.engine.RaftNode;
import java.io.IOException;
import java.lang.reflect.Field;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.DivisionProperties;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.util.TimeDuration;

/**
 * Lengthens the time in which a candidate waits for votes. Ratis 3.3.0 has one fixed timeout for
 * candidates, followers and leaders, so this class replaces a group's properties by reflection.
 */
final class CandidateTimeout implements DivisionProperties {
  /** Ratis reads the minimum and then the maximum, and fails if they do not fit together. */
  private static final ThreadLocal<Duration> EXTRA_TIME =
      ThreadLocal.withInitial(() -> Duration.ZERO);

  private final DivisionProperties configured;
  private final DivisionInfo group;
  private final RaftNode.Listener listener;
  private final AtomicLong termOfLastWait = new AtomicLong();

  CandidateTimeout(RaftServer.Division division, RaftNode.Listener listener) {
    this.configured = division.properties();
    this.group = division.getInfo();
    this.listener = listener;
  }

  /** Applies the timeout to all elections of a group after its first one. */
  static void install(RaftServer.Division division, RaftNode.Listener listener) throws IOException {
    try {
      field(division, "divisionProperties").set(division, new CandidateTimeout(division, listener));
    } catch (ReflectiveOperationException e) {
      throw unsupported(e);
    }
  }

  /** Applies the timeout to the first election too, for which Ratis has separate properties. */
  static void includeFirstElection(RaftServer.Division division) throws IOException {
    try {
      ((AtomicBoolean) field(division, "firstElectionSinceStartup").get(division)).set(false);
    } catch (ReflectiveOperationException e) {
      throw unsupported(e);
    }
  }

  private static Field field(RaftServer.Division division, String name)
      throws NoSuchFieldException {
    Field field = division.getClass().getDeclaredField(name);
    field.setAccessible(true);
    return field;
  }

  private static IOException unsupported(ReflectiveOperationException cause) {
    return new IOException(
        "the election timeout of this version of Ratis cannot be changed", cause);
  }

  @Override
  public TimeDuration minRpcTimeout() {
    long term = group.getCurrentTerm();
    // A pre-vote keeps the term, and needs no disk.
    boolean awaitsVotes = termOfLastWait.getAndSet(term) != term && group.isCandidate();
    EXTRA_TIME.set(awaitsVotes ? listener.elections().extraVoteTime() : Duration.ZERO);
    return lengthen(configured.minRpcTimeout());
  }

  @Override
  public TimeDuration maxRpcTimeout() {
    TimeDuration max = lengthen(configured.maxRpcTimeout());
    EXTRA_TIME.remove();
    return max;
  }

  private static TimeDuration lengthen(TimeDuration timeout) {
    return timeout.add(EXTRA_TIME.get().toMillis(), TimeUnit.MILLISECONDS);
  }

  @Override
  public TimeDuration rpcSleepTime() {
    return configured.rpcSleepTime();
  }

  @Override
  public TimeDuration rpcSlownessTimeout() {
    return configured.rpcSlownessTimeout();
  }
}
