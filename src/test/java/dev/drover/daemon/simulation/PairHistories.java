package dev.drover.daemon.simulation;

import static dev.drover.raft.log.LogIdentity.followsTakeoverWithoutFencing;
import static dev.drover.raft.log.LogIdentity.isLoneStart;
import static dev.drover.raft.log.LogIdentity.latestLoss;

import dev.drover.raft.log.LogIdentity;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Shows the {@link ChangeCheck} one history, although both members of a pair without fencing may
 * commit entries. It is that of the latest log that a running member has.
 */
final class PairHistories {
  private final SimulatedCluster cluster;

  /** The entries of each log, which begin with those that it has copied. */
  private final Map<LogIdentity, List<byte[]>> logs = new HashMap<>();

  /** The log from which each other log was copied. */
  private final Map<LogIdentity, LogIdentity> originals = new HashMap<>();

  private @Nullable LogIdentity followed;

  PairHistories(SimulatedCluster cluster) {
    this.cluster = cluster;
  }

  void logCopied(LogIdentity original, LogIdentity copy) {
    originals.put(copy, original);
  }

  void committed(LogIdentity log, byte[] entry) {
    List<byte[]> entries = logs.computeIfAbsent(log, first -> new ArrayList<>());
    entries.add(entry);
    cluster.changes.noteCommands(entry);
    if (log.equals(followed)) {
      cluster.changes.committed(entry);
    } else if (followed == null || log.epoch() > followed.epoch() || !isOpen(followed)) {
      if (followed != null && (lacksTakeover(log, followed) || isLoneStart(log.epoch()))) {
        cluster.changes.lossAccepted();
      }
      followed = log;
      entries.forEach(cluster.changes::committed);
    }
  }

  /** A takeover itself loses nothing. Only what one member has done after its own can be lost. */
  private boolean lacksTakeover(LogIdentity next, LogIdentity previous) {
    List<LogIdentity> kept = withOriginals(next).toList();
    return withOriginals(previous).anyMatch(log -> beganByTakeover(log) && !kept.contains(log));
  }

  private Stream<LogIdentity> withOriginals(LogIdentity log) {
    return Stream.iterate(log, Objects::nonNull, originals::get);
  }

  private boolean beganByTakeover(LogIdentity log) {
    LogIdentity original = originals.get(log);
    return isLoneStart(log.epoch())
        || (original != null
            && followsTakeoverWithoutFencing(log.epoch())
            && latestLoss(original.epoch()) < latestLoss(log.epoch()));
  }

  private boolean isOpen(LogIdentity log) {
    return cluster.machines().stream()
        .flatMap(machine -> cluster.raft.identityOfOpenLog(machine.name).stream())
        .anyMatch(log::equals);
  }

  /**
   * Whether a member leads as the only voter of a log that a takeover without fencing has begun.
   */
  boolean leadsAfterTakeover(SimulatedMachine machine) {
    return cluster.raft.isOnlyVoter(machine.name)
        && logLedBy(machine).filter(log -> followsTakeoverWithoutFencing(log.epoch())).isPresent();
  }

  /** Whether a member leads a log other than the one that is followed. */
  boolean leadsOtherLog(SimulatedMachine machine) {
    return followed != null && logLedBy(machine).filter(log -> !log.equals(followed)).isPresent();
  }

  private Optional<LogIdentity> logLedBy(SimulatedMachine machine) {
    return cluster
        .raft
        .identityOfOpenLog(machine.name)
        .filter(log -> cluster.raft.leads(machine.name));
  }
}
