package dev.drover.daemon.leader;

import dev.drover.daemon.core.NodeContext;
import dev.drover.daemon.core.ReplicatedState;
import dev.drover.model.config.Configuration;
import dev.drover.model.config.NodeConfig;
import dev.drover.protocol.MessageCodec;
import dev.drover.raft.log.LogIdentity;
import dev.drover.state.ConfigurationOverride;
import dev.drover.state.EligibilityRecord;
import dev.drover.state.LogEntry;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Marks the nodes for which an {@link EligibilityRecord} cannot vouch: all after an accepted loss
 * of changes, and those that are new. The leader decides nothing until the marks are applied. On
 * the event loop only.
 */
public final class EligibilityKeeper {
  private static final String AUTHOR = "drover";
  private static final Duration RETRY_INTERVAL = Duration.ofSeconds(1);
  private static final Duration POLL_INTERVAL = Duration.ofMillis(100);
  private static final int MAX_POLLS = 100;

  private final NodeContext context;
  private final ReplicatedState replicatedState;
  private final Supplier<@Nullable ActiveLeader> activeLeader;

  /** Whether an operator has accepted a loss, and the records are not void yet. */
  private boolean isVoidingDue;

  EligibilityKeeper(
      NodeContext context,
      ReplicatedState replicatedState,
      Supplier<@Nullable ActiveLeader> activeLeader) {
    this.context = context;
    this.replicatedState = replicatedState;
    this.activeLeader = activeLeader;
  }

  /** Returns a version for a record that a leader is about to write. */
  public String newVersion(ActiveLeader leader, String id) {
    long index = replicatedState.current().snapshot().configurationIndex();
    return EligibilityRecord.newVersion(latestLoss(leader), index, id);
  }

  /** Returns the changes that void a record. */
  public List<ConfigurationOverride> toVoiding(EligibilityRecord record, ActiveLeader leader) {
    return record.toVoiding(newVersion(leader), configuration());
  }

  /** Whether marks of this class are on their way. */
  public boolean isWriting() {
    ActiveLeader leader = activeLeader.get();
    return leader != null && leader.awaitsOverrides();
  }

  /**
   * Voids the records that are older than the latest loss of the log. Their versions show that, so
   * the next leader does it if this one fails first.
   */
  void leaderCreated(ActiveLeader leader) {
    long loss = latestLoss(leader);
    List<EligibilityRecord> outdated =
        records().stream().filter(record -> isVoidingDue || record.predates(loss)).toList();
    isVoidingDue = false;
    write(leader, outdated, record -> toVoiding(record, leader));
  }

  /** A loss that was accepted here has not happened if another member leads with its log. */
  void otherMemberLeads() {
    isVoidingDue = false;
  }

  /** Voids all records, at once or when this member has begun to lead. */
  public void lossAccepted() {
    ActiveLeader leader = activeLeader.get();
    if (leader == null) {
      isVoidingDue = true;
    } else {
      write(leader, records(), record -> toVoiding(record, leader));
    }
  }

  /**
   * Marks the nodes that a leader is about to learn of. One that was renamed, or removed and added
   * again, has lost its marks and may have outdated data.
   */
  public void configurationChanged(ActiveLeader leader) {
    List<EligibilityRecord> records = records();
    if (records.isEmpty()) {
      return;
    }
    Configuration known = leader.state().configuration();
    List<String> added =
        configuration().nodes().stream()
            .map(NodeConfig::name)
            .filter(node -> known.findNode(node).isEmpty())
            .toList();
    if (!added.isEmpty()) {
      write(leader, records, record -> record.toAddition(newVersion(leader), added));
    }
  }

  /** Waits a limited time for the voiding, and passes on what the operator must know about it. */
  public void explainVoiding(Consumer<String> explanation) {
    explainVoiding(explanation, MAX_POLLS);
  }

  private void explainVoiding(Consumer<String> explanation, int pollsLeft) {
    if (pollsLeft > 0 && (activeLeader.get() == null || isWriting())) {
      context.loop().schedule(POLL_INTERVAL, () -> explainVoiding(explanation, pollsLeft - 1));
      return;
    }
    explanation.accept(
        records().stream()
            .filter(record -> configuration().findResource(record.primitive()).isPresent())
            .map(EligibilityRecord::explainVoiding)
            .collect(Collectors.joining("\n")));
  }

  private void write(
      ActiveLeader leader,
      List<EligibilityRecord> records,
      Function<EligibilityRecord, List<ConfigurationOverride>> toChanges) {
    if (!records.isEmpty()) {
      leader.overridesRequested();
      append(leader, () -> records.stream().map(toChanges).flatMap(List::stream).toList());
    }
  }

  /** Each attempt has new versions, because one that has failed may still be committed. */
  private void append(ActiveLeader leader, Supplier<List<ConfigurationOverride>> changes) {
    LogEntry entry =
        new LogEntry.OverrideChange(changes.get(), AUTHOR, context.currentTimeMillis());
    var unused =
        leader
            .appendInOwnTerm(MessageCodec.encode(entry))
            .whenComplete(
                (result, problem) ->
                    context.loop().execute(() -> appendEnded(leader, changes, problem)));
  }

  private void appendEnded(
      ActiveLeader leader,
      Supplier<List<ConfigurationOverride>> changes,
      @Nullable Throwable problem) {
    if (leader != activeLeader.get()) {
      return;
    }
    if (problem == null) {
      configurationChanged(leader);
      leader.overridesApplied(configuration());
    } else {
      context.logger().warn("nodes are not marked as ineligible yet: " + problem.getMessage());
      leader.schedule(RETRY_INTERVAL, now -> append(leader, changes));
    }
  }

  private String newVersion(ActiveLeader leader) {
    return newVersion(leader, Long.toHexString(context.machine().random().nextLong()));
  }

  private static long latestLoss(ActiveLeader leader) {
    return LogIdentity.latestLoss(leader.token().epoch());
  }

  private List<EligibilityRecord> records() {
    return EligibilityRecord.allOf(replicatedState.current().snapshot().overrides());
  }

  private Configuration configuration() {
    return replicatedState.current().state().configuration();
  }
}
